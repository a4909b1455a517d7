import type { Hex } from 'viem'
import type { Outcome } from '../../attest/attestation'
import { findBrick } from '../../compile/resolve'
import { anyJson } from '../../observe/storable'
import type { RunEnd } from '../../record/statuses'
import type { RunChange, RunRecord, RunStatus, SettlementRecord } from '../../world'
import type { RuntimeWorld } from '../world'
import { advanceRun } from './advance'
import { isPrepared, type LoadedRun, loadRun } from './load'
import { outcomeOf } from './outcome'

/** The reason why a run ended. It has a `code` and a `remedy` if the owner can act on it. */
export interface EndReason {
  reason: string
  code?: string
  remedy?: string
}

/** Joins texts with spaces and drops empty ones. A part such as “moved 0.1 % < 0.5 %” gets a full stop if another part follows it. */
export const joinSentences = (parts: readonly string[]): string =>
  parts
    .filter(Boolean)
    .map((part, at, all) => (at < all.length - 1 && !/[.!?]$/.test(part) ? `${part}.` : part))
    .join(' ')

/** The statuses of an active run, in order. */
export const ACTIVE_STATUSES: readonly RunStatus[] = ['due', 'observing', 'attesting', 'settling']

/**
 * Ends a run, and stores `change` in the same transaction. Returns false, without writing, if another process has already advanced the run
 * beyond the status in `run`.
 */
export async function endRun(
  world: RuntimeWorld,
  run: RunRecord,
  end: RunEnd,
  why: EndReason,
  change: Partial<RunChange> = {},
): Promise<boolean> {
  const note = run.prepared?.note ?? (run.status === 'due' ? run.reason : '')
  const reason = joinSentences([why.reason, note])
  const endedMs = world.clock.nowMs()
  const isEnded = await advanceRun(world, {
    run: run.id,
    from: ACTIVE_STATUSES.slice(0, ACTIVE_STATUSES.indexOf(run.status === 'due' ? 'observing' : run.status) + 1),
    to: end,
    reason,
    endedMs,
    ...change,
    events: [...(change.events ?? []), { type: 'run.ended', data: { ...why, end, reason } }],
  })
  if (isEnded) world.watcher?.ended({ run, end, code: why.code, atMs: endedMs })
  return isEnded
}

/** Returns the change that stores the new values of the run’s stateful steps, for the next run to start from. */
export function statesOf({ state, stateVersion }: Outcome): Pick<RunChange, 'states'> {
  const states = Object.entries(state).map(([step, value]) => ({ step, version: stateVersion, value: anyJson.parse(value) }))
  return states.length > 0 ? { states } : {}
}

/** Ends a settling run if every report is final, abandoned or expired. Returns false while a report or an effect is still pending. */
export async function finishIfSettled(world: RuntimeWorld, id: Hex): Promise<boolean> {
  const loaded = await loadRun(world, id, ['settling'])
  if (!loaded || !isPrepared(loaded)) return true
  const { run } = loaded
  const outcome = await outcomeOf(world, loaded)
  if (outcome.reports.length === 0) return finishEffects(world, loaded, outcome)
  const settlements = new Map((await world.store.settlements(id)).map((one) => [one.slot, one]))
  const nowMs = world.clock.nowMs()
  const isSlotDone = (slot: number, validUntilMs: number) => {
    const status = settlements.get(slot)?.status
    if (status === 'final' || status === 'abandoned') return true
    return (status === undefined || status === 'reverted') && nowMs > validUntilMs
  }
  if (!outcome.reports.every(({ slot, report }) => isSlotDone(slot, Number(report.validUntil)))) return false
  const finalized = outcome.reports.filter(({ slot }) => settlements.get(slot)?.status === 'final')
  const all = finalized.length === outcome.reports.length
  const undelivered = finalized.flatMap(({ slot }) => settlements.get(slot) ?? []).filter(({ delivered }) => delivered === false)
  if (all) await endRun(world, run, 'settled', whySettled(outcome, undelivered), statesOf(outcome))
  else
    await endRun(
      world,
      run,
      finalized.length > 0 ? 'partly_settled' : 'failed',
      whyExpired(run, finalized.length, outcome),
      finalized.length > 0 ? statesOf(outcome) : {},
    )
  return true
}

/**
 * Fast path for a run whose only report has become final: ends the run and stores `change` in one write. Returns false if the run does not
 * qualify for the fast path.
 */
export async function finishSingleReport(world: RuntimeWorld, settlement: SettlementRecord, change: Partial<RunChange>): Promise<boolean> {
  const loaded = await loadRun(world, settlement.run, ['settling'])
  if (!loaded || !isPrepared(loaded)) return false
  const outcome = await outcomeOf(world, loaded)
  if (outcome.reports.length !== 1) return false
  const undelivered = settlement.delivered === false ? [settlement] : []
  return endRun(world, loaded.run, 'settled', whySettled(outcome, undelivered), { ...statesOf(outcome), ...change })
}

/** Ends a run that has effects but no reports, once no effect is pending. */
async function finishEffects(world: RuntimeWorld, { run, bundle }: LoadedRun, outcome: Outcome): Promise<boolean> {
  const effects = await world.store.effects(run.id)
  if (effects.some(({ status }) => status === 'pending')) return false
  const failed = effects.filter(({ status }) => status === 'failed')
  const details = joinSentences(effects.map(({ detail }) => detail))
  // An effect that responds to a webhook caller never fails, so it does not count as a success when other effects have failed.
  const answers = bundle.content.plan.steps.filter(({ brick, version }) => findBrick(world.catalogue, brick, version)?.effect?.answer)
  const isAnyDone = effects.some(({ step, status }) => status !== 'failed' && !answers.some(({ id }) => id === step))
  if (isAnyDone || (effects.length > 0 && failed.length === 0))
    await endRun(world, run, 'settled', { reason: details || outcome.reason }, statesOf(outcome))
  else
    await endRun(world, run, 'failed', {
      reason: details,
      code: 'effect_failed',
      remedy: 'Look at what each member met: the receiver may be down, or refuse what is sent.',
    })
  return true
}

function whySettled({ reason }: Outcome, undelivered: readonly SettlementRecord[]): EndReason {
  if (undelivered.length === 0) return { reason }
  const receivers = undelivered.map(({ receiver }) => receiver).join(', ')
  return {
    reason: joinSentences([reason, `The receiver ${receivers} refused the delivery; the report is kept on chain.`]),
    code: 'delivery_kept',
    remedy: 'Mend the receiver: anyone may redeliver the report until it expires.',
  }
}

function whyExpired(run: RunRecord, finalized: number, { reports }: Outcome): EndReason {
  const missing = reports.length - finalized
  const cause = run.reason && run.reason !== run.prepared?.note ? ` ${run.reason}` : ''
  return {
    reason: `${missing} of ${reports.length} reports did not reach their chain before they expired.${cause}`,
    code: 'settlement_expired',
    remedy: 'Check the chain and the relayer’s balance; the next run carries a fresh report.',
  }
}
