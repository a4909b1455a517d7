import type { Hex } from 'viem'
import { effectRowsOf } from '../../protocol/attest/after-write'
import type { RuntimeDeps } from '../deps'
import { blockedFeedsAfter } from './blocked-feeds'
import { judgeEffects } from './effects-verdict'
import { joinSentences, settledReason } from './finish'
import { isPrepared, loadRun } from './load'
import { outcomeOf } from './outcome'
import { loadSlotResults, type SlotResult } from './results/slot-results'

/**
 * Counts a run in its deployment’s failure streaks once all of its reports are mined and delivered, because its end may be many minutes
 * away. A run that this misses, for example in a crash or while a message is pending, is counted when it ends.
 */
export async function countMinedRun(deps: RuntimeDeps, id: Hex): Promise<void> {
  if (await deps.store.hasUnminedReport(id)) return
  const loaded = await loadRun(deps, id, ['settling'])
  if (!loaded || !isPrepared(loaded)) return
  const outcome = await outcomeOf(deps, loaded)
  const slots = (await loadSlotResults(deps, id, outcome.reports)).map(asIfFinal)
  if (slots.some(({ state }) => state !== 'delivered')) return
  const effects = effectRowsOf(loaded.bundle, outcome).length > 0 ? await deps.store.effects(id) : []
  const mined = { ...outcome, ...settledReason(outcome, slots) }
  const verdict = judgeEffects(mined, effects, [])
  if (!('end' in verdict)) return
  const why = verdict.kind === 'failed' ? { code: verdict.code, remedy: verdict.remedy } : {}
  const blockedFeeds = why.code === mined.code ? blockedFeedsAfter(loaded.bundle, outcome, slots) : undefined
  await deps.store.countMinedRun(id, { end: verdict.end, reason: joinSentences(verdict.details), ...why, blockedFeeds }, deps.clock.nowMs())
}

const asIfFinal = (slot: SlotResult): SlotResult =>
  slot.state === 'pending' && slot.settlement?.delivered ? { ...slot, state: 'delivered' } : slot
