import type { Hex } from 'viem'
import { backoffDelayMs, Fault } from '../../../bricks/kit'
import type { DueCopy } from '../../adapters/prisma/store'
import type { CopyProblem } from '../../interfaces'
import { OFFLINE_AFTER_MS } from '../../protocol/health/operator-uptime'
import { inBatches } from '../async/in-batches'
import { type PollLoop, startPollLoop } from '../async/poll-loop'
import type { RuntimeDeps } from '../deps'
import { sendCopy } from './send-copy'

const INTERVAL_MS = 3_000
/** Finding due copies reads every deployment, so it waits this long unless a deployment or a node has changed. */
const SCAN_INTERVAL_MS = 20_000
/** A node does not report every change of its policy, so both a refusal and a confirmation are checked again. Retries back off. */
const RETRY_MS = 40_000
const MAX_RETRY_MS = 900_000
const RECHECK_MS = 3_600_000
const MAX_COPIES_PER_SCAN = 100
/** How many copies a node is sent at a time, which leaves its queue free for runs. */
const MAX_CONCURRENT_COPIES = 4

type ConnectedNode = Awaited<ReturnType<RuntimeDeps['store']['connectedNodes']>>[number]

/**
 * Reconciles what nodes keep with the database: it sends each connected node the deployments that name it, until the node has confirmed
 * them. A confirmation lapses when the owner signs another act, or when the node reconnects, as it does after an upgrade or the loss of its
 * journal. Sending is idempotent, so several engines may run the loop.
 */
export function startCopyLoop(deps: RuntimeDeps): PollLoop {
  const { store, clock } = deps
  /** The nodes that are being sent copies. None is awaited, so a slow one does not delay the others. */
  const busy = new Set<Hex>()
  let scanned: { nodesKey: string; atMs: number } | undefined
  const onError = (message: string) => deps.log(`Sending deployments to their nodes: ${message}`)
  const kick = () => {
    scanned = undefined
    loop.kick()
  }

  const loop = startPollLoop({ clock, onError, retryMs: SCAN_INTERVAL_MS }, async ({ signal }) => {
    const nodes = (await connectedNodes(deps)).filter(({ address }) => !busy.has(address))
    const nodesKey = JSON.stringify(nodes)
    if (nodes.length === 0 || (scanned?.nodesKey === nodesKey && clock.monotonicMs() - scanned.atMs < SCAN_INTERVAL_MS)) return INTERVAL_MS
    scanned = { nodesKey, atMs: clock.monotonicMs() }
    const addresses = nodes.map(({ address }) => address)
    const due = await store.dueCopies(addresses, clock.nowMs(), MAX_COPIES_PER_SCAN)
    for (const node of nodes) {
      const copies = due.filter(({ address }) => address === node.address)
      if (copies.length === 0) continue
      busy.add(node.address)
      sendCopies(deps, node, copies, signal)
        .finally(() => busy.delete(node.address))
        .then(kick, (error: unknown) => signal.aborted || onError(Fault.from(error).message))
    }
    return INTERVAL_MS
  })
  return { kick, stop: loop.stop }
}

/** Returns the nodes that are online. */
export const connectedNodes = ({ store, clock }: RuntimeDeps): Promise<ConnectedNode[]> =>
  store.connectedNodes(clock.nowMs() - OFFLINE_AFTER_MS)

/** Sends copies to one node and stores its answers. It stops early if the node does not answer, which may have gone offline. */
export async function sendCopies(deps: RuntimeDeps, node: ConnectedNode, copies: readonly DueCopy[], signal?: AbortSignal): Promise<void> {
  const send = async (copy: DueCopy) => {
    const problem = await sendCopy(deps, copy.deployment, node).then(() => null, toProblem)
    if (signal?.aborted) return null
    const recheckMs = deps.clock.nowMs() + (problem && !copy.isClosed ? backoffDelayMs(copy.failures, RETRY_MS, MAX_RETRY_MS) : RECHECK_MS)
    await deps.store.saveCopy(copy, { problem, recheckMs })
    return problem
  }
  for (const batch of inBatches(copies, MAX_CONCURRENT_COPIES)) {
    const problems = await Promise.all(batch.map(send))
    if (signal?.aborted || problems.some((problem) => problem?.code === 'worker_silent')) return
  }
}

function toProblem(error: unknown): CopyProblem {
  const { code, message, remedy } = Fault.from(error)
  if (code === 'database_down') throw error
  return { code, message, remedy }
}
