import type { Hex } from 'viem'
import type { Outcome } from '../../attest/attestation'
import { findBrick } from '../../compile/resolve'
import { anyJson } from '../../observe/storable'
import type { RunEnd } from '../../record/statuses'
import type { RunChange, RunRecord, RunStatus, SettlementRecord } from '../../world'
import type { RuntimeWorld } from '../world'
import { advance } from './advance'
import { isPrepared, type LoadedRun, loadRun } from './load'
import { outcomeOf } from './outcome'

/** Why a run ended, in words; for an end that the owner can do something about, also what. */
export interface Why {
  reason: string
  code?: string
  remedy?: string
}

/** Puts what was said apart into one text: a reason such as “moved 0.1 % < 0.5 %” gets its full stop where something follows it. */
export const joinSentences = (parts: readonly string[]): string =>
  parts
    .filter(Boolean)
    .map((part, at, all) => (at < all.length - 1 && !/[.!?]$/.test(part) ? `${part}.` : part))
    .join(' ')

/** What a run goes through before it ends, in order. */
export const phases: readonly RunStatus[] = ['due', 'observing', 'attesting', 'settling']

/** Ends a run, together with what belongs to its last step. False when another process has taken it further than `run` is: that one knows better. */
export async function endRun(
  world: RuntimeWorld,
  run: RunRecord,
  end: RunEnd,
  why: Why,
  change: Partial<RunChange> = {},
): Promise<boolean> {
  const note = run.prepared?.note ?? (run.status === 'due' ? run.reason : '')
  const reason = joinSentences([why.reason, note])
  const endedMs = world.clock.nowMs()
  const isEnded = await advance(world, {
    run: run.id,
    from: phases.slice(0, phases.indexOf(run.status === 'due' ? 'observing' : run.status) + 1),
    to: end,
    reason,
    endedMs,
    ...change,
    events: [...(change.events ?? []), { type: 'run.ended', data: { ...why, end, reason } }],
  })
  if (isEnded) world.watcher?.ended({ run, end, code: why.code, atMs: endedMs })
  return isEnded
}

/** What stateful steps remember for the next run. */
export function statesOf({ state, stateVersion }: Outcome): Pick<RunChange, 'states'> {
  const states = Object.entries(state).map(([step, value]) => ({ step, version: stateVersion, value: anyJson.parse(value) }))
  return states.length > 0 ? { states } : {}
}

/** Ends a settling run once none of its slots can change any more. */
export async function finish(world: RuntimeWorld, id: Hex): Promise<boolean> {
  const loaded = await loadRun(world, id, ['settling'])
  if (!loaded || !isPrepared(loaded)) return true
  const { run } = loaded
  const outcome = await outcomeOf(world, loaded)
  if (outcome.reports.length === 0) return finishEffects(world, loaded, outcome)
  const settlements = new Map((await world.store.settlements(id)).map((one) => [one.slot, one]))
  const nowMs = world.clock.nowMs()
  const over = (slot: number, validUntilMs: number) => {
    const status = settlements.get(slot)?.status
    if (status === 'final' || status === 'abandoned') return true
    return (status === undefined || status === 'reverted') && nowMs > validUntilMs
  }
  if (!outcome.reports.every(({ slot, report }) => over(slot, Number(report.validUntil)))) return false
  const landed = outcome.reports.filter(({ slot }) => settlements.get(slot)?.status === 'final')
  const all = landed.length === outcome.reports.length
  const kept = landed.flatMap(({ slot }) => settlements.get(slot) ?? []).filter(({ delivered }) => delivered === false)
  if (all) await endRun(world, run, 'settled', whySettled(outcome, kept), statesOf(outcome))
  else
    await endRun(
      world,
      run,
      landed.length > 0 ? 'partly_settled' : 'failed',
      whyNot(run, landed.length, outcome),
      landed.length > 0 ? statesOf(outcome) : {},
    )
  return true
}

/** Ends a run together with its only report, which is final now. False when it has others. */
export async function finishFinal(world: RuntimeWorld, settlement: SettlementRecord, change: Partial<RunChange>): Promise<boolean> {
  const loaded = await loadRun(world, settlement.run, ['settling'])
  if (!loaded || !isPrepared(loaded)) return false
  const outcome = await outcomeOf(world, loaded)
  if (outcome.reports.length !== 1) return false
  const kept = settlement.delivered === false ? [settlement] : []
  return endRun(world, loaded.run, 'settled', whySettled(outcome, kept), { ...statesOf(outcome), ...change })
}

/** Ends a run that only has effects, once none of them is pending. */
async function finishEffects(world: RuntimeWorld, { run, bundle }: LoadedRun, outcome: Outcome): Promise<boolean> {
  const effects = await world.store.effects(run.id)
  if (effects.some(({ status }) => status === 'pending')) return false
  const failed = effects.filter(({ status }) => status === 'failed')
  const said = joinSentences(effects.map(({ detail }) => detail))
  // An answer to the caller never fails, and says nothing of the others.
  const answers = bundle.content.plan.steps.filter(({ brick, version }) => findBrick(world.catalogue, brick, version)?.effect?.answer)
  const isAnyDone = effects.some(({ step, status }) => status !== 'failed' && !answers.some(({ id }) => id === step))
  if (isAnyDone || (effects.length > 0 && failed.length === 0))
    await endRun(world, run, 'settled', { reason: said || outcome.reason }, statesOf(outcome))
  else
    await endRun(world, run, 'failed', {
      reason: said,
      code: 'effect_failed',
      remedy: 'Look at what each member met: the receiver may be down, or refuse what is sent.',
    })
  return true
}

function whySettled({ reason }: Outcome, kept: readonly SettlementRecord[]): Why {
  if (kept.length === 0) return { reason }
  const who = kept.map(({ receiver }) => receiver).join(', ')
  return {
    reason: joinSentences([reason, `The receiver ${who} refused the delivery; the report is kept on chain.`]),
    code: 'delivery_kept',
    remedy: 'Mend the receiver: anyone may redeliver the report until it expires.',
  }
}

function whyNot(run: RunRecord, landed: number, { reports }: Outcome): Why {
  const missing = reports.length - landed
  const cause = run.reason && run.reason !== run.prepared?.note ? ` ${run.reason}` : ''
  return {
    reason: `${missing} of ${reports.length} reports did not reach their chain before they expired.${cause}`,
    code: 'settlement_expired',
    remedy: 'Check the chain and the relayer’s balance; the next run carries a fresh report.',
  }
}
