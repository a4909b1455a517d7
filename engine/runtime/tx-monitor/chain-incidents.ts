import type { Hex } from 'viem'
import { Fault } from '../../../bricks/kit'
import type { BlockRef, Chain, ChainSettings, Clock, RunChange } from '../../interfaces'
import { createLruCachePerDeps } from '../async/lru-cache'
import type { RuntimeDeps } from '../deps'
import { advanceRun } from '../runs/advance'
import { joinSentences } from '../runs/finish'

/** The delay reason last stored for each settling run, by run id. It prevents writing the same reason on every poll. */
const storedReasons = createLruCachePerDeps<string>(10_000)

/** Stores a fault as the `reason` of a settling run, so that the run’s page shows why the settlement is delayed. Repeats are skipped. */
export async function setDelayReason(deps: RuntimeDeps, run: Hex, { message, remedy }: Pick<Fault, 'message' | 'remedy'>): Promise<void> {
  const reasons = storedReasons(deps)
  const reason = joinSentences([message, remedy])
  if (reasons.get(run) === reason) return
  await advanceRun(deps, { run, from: ['settling'], waitsFor: 'relayer', reason }).catch(() => false)
  reasons.set(run, reason)
}

/** Returns the fields that clear a reason stored by `setDelayReason`, to be merged into the run’s next change. Empty if no reason was stored. */
export function clearDelayReason(deps: RuntimeDeps, run: Hex): Pick<RunChange, 'waitsFor' | 'reason'> {
  if (storedReasons(deps).get(run) === undefined) return {}
  storedReasons(deps).delete(run)
  return { waitsFor: null, reason: '' }
}

const stalledFault = (message: string): Fault =>
  new Fault('chain_stalled', message, {
    remedy:
      'The settlement waits. If the RPC node is behind, add another RPC URL. If the chain only mines blocks for transactions, set its finality tag to latest with 0 confirmations.',
    retry: true,
  })

/** Returns a `chain_stalled` fault if the newest final block is older than the chain’s finality timeout. Always null for a local chain. */
export const finalityOverdueFault = ({ name, local, finality }: ChainSettings, ageMs: number): Fault | null =>
  local || ageMs <= finality.timeoutMs
    ? null
    : stalledFault(`${name} takes longer than ${Math.ceil(finality.timeoutMs / 1_000)} s to finalise a block.`)

/**
 * Creates a stall detector, to be called after each poll with the newest block. It returns a `chain_stalled` fault once that block has not
 * changed for five block times (at least 30 s) while a transaction or settlement is pending.
 */
export function createStallDetector(
  { name, local, blockTimeMs }: ChainSettings,
  clock: Clock,
): (head: BlockRef, isAwaited: boolean) => Fault | null {
  const timeoutMs = Math.max(5 * blockTimeMs, 30_000)
  let last: { hash: Hex; atMs: number } | undefined
  return ({ hash, number }, isAwaited) => {
    const atMs = clock.monotonicMs()
    if (local || !isAwaited) last = undefined
    else if (last?.hash !== hash) last = { hash, atMs }
    return last && atMs - last.atMs > timeoutMs ? stalledFault(`${name} shows no block after ${number}.`) : null
  }
}

/** Tracks an outage of one chain: `reportOutage` shows the fault on every run with an open settlement there, and `end` clears it again. */
export function createIncidentTracker(
  deps: RuntimeDeps,
  chain: Chain,
): { reportOutage(fault: Fault): Promise<number>; end(): Promise<void> } {
  let failures = 0
  const runs = new Set<Hex>()
  return {
    /** Records a failure and returns the number of consecutive failures before it, for exponential backoff. */
    async reportOutage(fault) {
      for (const { run } of await deps.store.openSettlements(chain.settings.id).catch(() => [])) runs.add(run)
      for (const run of runs) await setDelayReason(deps, run, fault)
      return failures++
    },
    async end() {
      failures = 0
      for (const run of runs) {
        const change = clearDelayReason(deps, run)
        if (change.reason !== undefined) await advanceRun(deps, { run, from: ['settling'], ...change })
      }
      runs.clear()
    },
  }
}
