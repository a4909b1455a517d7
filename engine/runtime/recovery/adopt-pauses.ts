import type { Hex } from 'viem'
import { Fault } from '../../../bricks/kit'
import { operatorCards } from '../../protocol/committee/committee'
import type { OwnerAct } from '../../protocol/deploy/act'
import { quorumOf } from '../../protocol/deploy/quorum'
import { operatorsOf, quorumOfTerms } from '../../protocol/deploy/terms'
import { isPausing } from '../../protocol/deploy/transfer'
import { inBatches } from '../async/in-batches'
import { type PollLoop, startPollLoop } from '../async/poll-loop'
import { markProgress } from '../async/stuck-loops'
import type { RuntimeDeps } from '../deps'
import { deploymentOfTask, loadVersion } from '../runs/load'
import { askOperators } from './ask-operators'
import { connectedNodes } from './copy-loop'
import { isOwnersAct } from './verify-recalled'

const INTERVAL_MS = { waiting: 5_000, refused: 60_000 }
const MAX_CONCURRENT = 4

/**
 * Pauses a running deployment if its nodes hold the owner’s signed pause or close, which a restore has lost. It needs a quorum’s answers,
 * because one node may have missed the resume that followed. Returns false if it must be tried again.
 */
export async function adoptPause(deps: RuntimeDeps, id: Hex): Promise<boolean> {
  const { store, clock, recover } = deps
  const newestAct = await store.newestAct(id)
  const seen = await store.deployment(id)
  if (seen?.status !== 'running' || !newestAct) return true
  const loaded = await loadVersion(deps, id, seen.version)
  const { signedAct, bundleText } = loaded.version
  const deployment = await deploymentOfTask(deps, loaded)
  const { results } = await askOperators(clock, operatorCards(operatorsOf(loaded.terms) ?? []), ({ address }) =>
    deps.nodes.recall({ deployment, signedAct, newestAct, bundleText, worker: { address } }),
  )
  if (results.length < quorumOfTerms(loaded.terms).q) return false

  const lost: OwnerAct[] = []
  for (const copy of results.flatMap(({ deployments }) => deployments.find((one) => one.deployment.id === id) ?? []))
    for (const signed of [copy.statusAct, copy.newestAct])
      if (signed && signed.act.nonce > newestAct.act.nonce && (await isOwnersAct({ deployment, recover }, signed))) lost.push(signed.act)
  const last = lost.sort((a, b) => b.nonce - a.nonce).find(({ action }) => ['pause', 'resume', 'transfer', 'close'].includes(action))
  if (!last || !(last.action === 'close' || isPausing(last))) return true
  if ((await store.newestAct(id))?.act.nonce !== newestAct.act.nonce) return false
  // The nodes accept a resume only if its nonce is above all that they have seen.
  await store.raiseNonce(seen.owner, Math.max(...lost.map(({ nonce }) => nonce)) + 1)
  const change = { seen, operatorStop: null, nextMs: null, cancel: null, catchUp: false, missesEvents: false, atMs: clock.nowMs() }
  if ((await store.applyStop({ ...change, status: 'paused' })) === 'stale') return false
  deps.log('A deployment was paused, because its nodes show that its owner stopped it after the backup.', { deployment: id })
  return true
}

/** Runs `adoptPause` once for each deployment of a restored installation, as soon as a quorum of its nodes is connected. */
export function startPauseAdoption(deps: RuntimeDeps): Pick<PollLoop, 'stop'> {
  const { store, clock } = deps
  if (!deps.gaps?.length) return { stop: async () => {} }
  const onError = (message: string) => deps.log(`Asking nodes for pauses after a restore: ${message}`)
  let pending: Set<{ id: Hex; operators: Hex[] }> | undefined
  const loop: PollLoop = startPollLoop({ clock, onError, retryMs: INTERVAL_MS.refused }, async ({ signal }) => {
    pending ??= new Set((await store.deploymentsOnOperators()).filter(({ isRunning }) => isRunning))
    const online = new Set((await connectedNodes(deps)).map(({ address }) => address))
    const due = [...pending].filter(({ operators }) => operators.filter((one) => online.has(one)).length >= quorumOf(operators.length).q)
    for (const batch of inBatches(due, MAX_CONCURRENT)) {
      if (signal.aborted) break
      markProgress(signal)
      const report = (error: unknown) => void (signal.aborted || onError(Fault.from(error).message))
      await Promise.all(batch.map((one) => adoptPause(deps, one.id).then((isDone) => isDone && pending?.delete(one), report)))
    }
    if (pending.size === 0) void loop.stop()
    return due.some((one) => pending?.has(one)) ? INTERVAL_MS.refused : INTERVAL_MS.waiting
  })
  // A silent node must not delay the engine’s shutdown.
  return { stop: async () => void loop.stop() }
}
