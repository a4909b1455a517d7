import type { Hex } from 'viem'
import { Fault } from '../../../bricks/kit'
import type { BlockRef, Chain, ChainSettings, RunChange } from '../../world'
import { createLruCachePerWorld } from '../async/lru-cache'
import { advance } from '../runs/advance'
import { joinSentences } from '../runs/finish'
import type { RuntimeWorld } from '../world'

/** What runs that settle were last told to wait for. */
const told = createLruCachePerWorld<string>(10_000)

/** Says on a run’s page what keeps its settlement, once. */
export async function tellRun(world: RuntimeWorld, run: Hex, { message, remedy }: Fault): Promise<void> {
  const reasons = told(world)
  const reason = joinSentences([message, remedy])
  if (reasons.get(run) === reason) return
  await advance(world, { run, from: ['settling'], reason }).catch(() => false)
  reasons.set(run, reason)
}

/** Takes back what a run was told, with its next change. */
export function whenRecovered(world: RuntimeWorld, run: Hex): Pick<RunChange, 'reason'> {
  if (told(world).get(run) === undefined) return {}
  told(world).delete(run)
  return { reason: '' }
}

const stalled = (message: string): Fault =>
  new Fault('chain_stalled', message, {
    remedy:
      'The settlement waits. If the node is behind, add another RPC address; if the chain makes blocks only for transactions, set it to be final at the newest block with 0 on top.',
    retry: true,
  })

/** What runs are told when a chain’s newest final block is so old; null while that is in order. */
export const overdueOn = ({ name, local, finality }: ChainSettings, ageMs: number): Fault | null =>
  local || ageMs <= finality.timeoutMs
    ? null
    : stalled(`${name} takes longer than ${Math.ceil(finality.timeoutMs / 1_000)} s to call a block final.`)

/** Takes what each look found, and says when no block has come for long although something waits for one. */
export function createStandstill({ name, local, blockTimeMs }: ChainSettings): (head: BlockRef, isAwaited: boolean) => Fault | null {
  const timeoutMs = Math.max(5 * blockTimeMs, 30_000)
  let last: { hash: Hex; atMs: number } | undefined
  return ({ hash, number }, isAwaited) => {
    const atMs = performance.now()
    if (local || !isAwaited) last = undefined
    else if (last?.hash !== hash) last = { hash, atMs }
    return last && atMs - last.atMs > timeoutMs ? stalled(`${name} shows no block after ${number}.`) : null
  }
}

/** Tells the runs that wait for a chain while it cannot be followed. */
export function createIncidentTracker(world: RuntimeWorld, chain: Chain): { meet(fault: Fault): Promise<number>; end(): Promise<void> } {
  let failures = 0
  const runs = new Set<Hex>()
  return {
    /** Returns how often it has failed before. */
    async meet(fault) {
      for (const { run } of await world.store.openSettlements(chain.settings.id).catch(() => [])) runs.add(run)
      for (const run of runs) await tellRun(world, run, fault)
      return failures++
    },
    async end() {
      failures = 0
      for (const run of runs) {
        const change = whenRecovered(world, run)
        if (change.reason !== undefined) await advance(world, { run, from: ['settling'], ...change })
      }
      runs.clear()
    },
  }
}
