import type { Store } from '../../adapters/prisma/store'
import type { ChainId, SubstrateChain } from '../../interfaces'
import { readBalance } from '../../protocol/polkadot/account-state'
import { accountOfKey, publicKeyOf } from '../../protocol/polkadot/accounts'
import { ERA_BLOCKS } from '../../protocol/polkadot/extrinsic'
import { type PollLoop, startPollLoop } from '../async/poll-loop'
import { markProgress } from '../async/stuck-loops'
import type { RuntimeDeps } from '../deps'
import type { ChainWatchers } from '../tx-monitor/watch-chains'
import { pollChain } from './poll-chain'
import { sendStep } from './sign-step'
import { type ChainView, createLeaderMemory, viewOf } from './view'

/** How many workers are refunded in one pass. */
const MAX_REFUNDS = 50

/**
 * Returns the balances of simulated workers that no committee needs to the relayer. That empties their accounts and resets their nonces, so
 * it waits until the era of their last extrinsic is over, which could otherwise be replayed.
 */
async function refundWorkers(view: ChainView, loop: AbortSignal): Promise<void> {
  const { deps, chain, final } = view
  const { id } = chain.settings
  const to = accountOfKey(publicKeyOf(deps.substrateRelayer))
  for (const { worker: index, account, deploymentId } of await deps.store.idleFundedWorkers(id, final.number - ERA_BLOCKS, MAX_REFUNDS)) {
    markProgress(loop)
    const { free, reserved } = await readBalance(chain, account, final.hash)
    const [[address], [key]] = await Promise.all([deps.workers.addresses([index]), deps.workers.publicKeys([index])])
    if (free === 0n && reserved === 0n) await deps.store.markRefunded(id, account)
    else if (reserved === 0n && address && key) {
      const member = { index, address, key }
      await sendStep(view, { id: null, deploymentId, plan: { members: [member], version: 1, acceptances: [] } }, member, {
        kind: 'refund',
        to,
      })
    }
  }
}

const IDLE_MS = 15_000
const RETRY_MS = 5_000
/** While extrinsics are in flight, the chain is polled twice a block, within these bounds. */
const POLL_MS = { min: 250, max: 3_000 }
const MAINTENANCE_MS = 600_000
/** Extrinsics are kept for a week, so that a trigger that catches up still recognises the events that they caused. */
const RETENTION_MS = 7 * 86_400_000

/** Sends and follows the extrinsics of every Substrate chain. Each chain has a loop of its own, so one that fails delays no other. */
export function watchSubstrateChains(deps: RuntimeDeps): ChainWatchers {
  const watched = new Map<ChainId, { chain: SubstrateChain; loop: PollLoop }>()
  const stopping = new Set<Promise<void>>()
  let isStopped = false

  function drop(id: ChainId, loop: PollLoop) {
    watched.delete(id)
    const end = loop.stop().finally(() => stopping.delete(end))
    stopping.add(end)
  }

  function follow() {
    if (isStopped) return
    for (const [id, { chain, loop }] of watched) if (deps.substrateChains.get(id) !== chain) drop(id, loop)
    for (const [id, chain] of deps.substrateChains) if (!watched.has(id)) watched.set(id, { chain, loop: leadChain(deps, chain) })
  }

  return {
    open: async () => follow(),
    follow,
    kick: (id) => watched.get(id)?.loop.kick(),
    async stop() {
      isStopped = true
      for (const [id, { loop }] of watched) drop(id, loop)
      await Promise.all(stopping)
    },
  }
}

/** Polls one chain whenever this engine holds its leader lock. A read-only chain is polled only for work from before it became so. */
function leadChain(deps: RuntimeDeps, chain: SubstrateChain): PollLoop {
  const { store, clock } = deps
  const { id, name, isWritable } = chain.settings
  const memory = createLeaderMemory()
  let lease: Awaited<ReturnType<Store['tryLead']>> = null
  let [discoverAtMs, maintainAtMs] = [0, 0]

  async function tryAcquireLease(): Promise<boolean> {
    if (lease) return true
    const acquiredLease = await store.tryLead(`substrate ${id}`)
    void acquiredLease?.lost.then(() => {
      if (lease === acquiredLease) lease = null
    })
    lease = acquiredLease
    return acquiredLease !== null
  }

  async function maintain(loop: AbortSignal) {
    maintainAtMs = clock.nowMs() + MAINTENANCE_MS
    await store.pruneExtrinsics(id, clock.nowMs() - RETENTION_MS)
    if ((await store.idleFundedWorkers(id, Number.MAX_SAFE_INTEGER, 1)).length > 0)
      await refundWorkers(await viewOf(deps, chain, memory), loop)
  }

  const onError = (message: string) => deps.log(`Writing to ${name}: ${message}`, { chain: id })
  const loop = startPollLoop({ clock, onError, retryMs: RETRY_MS }, async ({ signal }) => {
    if (!isWritable && (await store.busySubstrateAccounts(id)).length === 0) return IDLE_MS
    if (!(await tryAcquireLease())) return RETRY_MS
    if (isWritable && clock.nowMs() >= discoverAtMs) {
      discoverAtMs = clock.nowMs() + IDLE_MS
      await store.addSubstrateAccounts(id)
    }
    const isBusy = await pollChain(deps, chain, memory, signal)
    if (clock.nowMs() >= maintainAtMs) await maintain(signal)
    return isBusy ? Math.min(Math.max(chain.settings.blockTimeMs / 2, POLL_MS.min), POLL_MS.max) : IDLE_MS
  })
  return {
    kick() {
      discoverAtMs = 0
      loop.kick()
    },
    async stop() {
      await loop.stop()
      await lease?.release()
    },
  }
}
