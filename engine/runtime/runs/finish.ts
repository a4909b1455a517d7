import type { Hex } from 'viem'
import { inOneLine } from '../../../bricks/kit/in-one-line'
import { summarizeItems } from '../../../bricks/kit/safe/summary'
import { SAFE_CALLS_ADDRESS } from '../../contracts/addresses.gen'
import type { RunChange, RunRecord, RunStatus, SettlementRecord } from '../../interfaces'
import { effectRowsOf } from '../../protocol/attest/after-write'
import type { Outcome } from '../../protocol/attest/attestation'
import type { TailResult } from '../../protocol/attest/evaluate-tail'
import type { DeliveryPolicy } from '../../protocol/delivery/policy'
import type { DeliveryRule } from '../../protocol/delivery/rules'
import { canResend, type FailedDelivery } from '../../protocol/record/failed-deliveries'
import { hasOnlyEffectsLeft, RUN_KINDS } from '../../protocol/record/run-status'
import type { RunEnd } from '../../protocol/record/statuses'
import { batchOf } from '../../protocol/settle/safe-batch/batch'
import { findBrick } from '../../workflow/compile/resolve'
import { createLruCachePerDeps } from '../async/lru-cache'
import type { RuntimeDeps } from '../deps'
import { advanceRun } from './advance'
import { blockedFeedsAfter } from './blocked-feeds'
import { type EffectsVerdict, judgeEffects } from './effects-verdict'
import { loadEndFacts, type SignedRun } from './end-facts'
import { isPrepared, type LoadedRun, loadRun, type PreparedRun } from './load'
import { openItemsOf } from './open-items'
import { cacheSizeOf, outcomeOf } from './outcome'
import { hasWrite, policyOfRun, ruleOf } from './policy'
import { failureOf, isComplete, isSlotUsed, loadSlotResults, type SlotResult, writeResultsOf } from './results/slot-results'
import { isWriteRow } from './results/write-results'
import { recordReports } from './safe/record-reports'
import { loadReviewedSlots, wakeForReview } from './safe/review-batches'
import { loadStateUse, statesOf, withoutLateState } from './state'
import { whyExpired, whyUnconfirmed } from './why-expired'

/** The reason why a run ended. It has a `code` and a `remedy` if the owner can act on it. */
export interface EndReason {
  reason: string
  code?: string
  remedy?: string
}

/** With `blockedFeeds`, health counts a run’s failure against those feeds, and not against the deployment. */
type RecordedEnd = EndReason & Pick<Outcome, 'blockedFeeds'>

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
  deps: RuntimeDeps,
  run: RunRecord,
  end: RunEnd,
  why: RecordedEnd,
  change: Partial<RunChange> = {},
  signed?: SignedRun,
): Promise<boolean> {
  const note = run.prepared?.note ?? run.note
  const reason = inOneLine(joinSentences([why.reason, note]))
  const endedMs = deps.clock.nowMs()
  // The next run replaces a scheduled one that signed nothing. Such a run must also end if its bundle cannot be read.
  const mayHaveItems = signed !== undefined || RUN_KINDS[run.kind].hasOwnInput
  const items = mayHaveItems ? openItemsOf(await loadEndFacts(deps, { run, end, why: { ...why, reason } }, change, signed)) : {}
  if (signed) items.openItems = await recordReports(deps, signed, items.openItems ?? [])
  const isEnded = await advanceRun(deps, {
    run: run.id,
    from: ACTIVE_STATUSES.slice(0, ACTIVE_STATUSES.indexOf(run.status === 'due' ? 'observing' : run.status) + 1),
    to: end,
    reason,
    endedMs,
    ...items,
    ...change,
    events: [...(change.events ?? []), { type: 'run.ended', data: { ...why, end, reason } }],
  })
  if (isEnded) deps.watcher?.ended({ run, end, code: why.code, atMs: endedMs })
  return isEnded
}

const NOTHING_SENT = 'Nothing was sent, because the id of every item had already been used.'

/**
 * Ends a settling run if every report is delivered, failed or expired. Returns false while a report or an effect is still pending.
 * `isUnconfirmed` says that a chain could not be asked about the undelivered reports.
 */
export async function finishIfSettled(deps: RuntimeDeps, id: Hex, { isUnconfirmed = false } = {}): Promise<boolean> {
  const loaded = await loadRun(deps, id, ['settling'])
  if (!loaded || !isPrepared(loaded)) return true
  const { run } = loaded
  const outcome = await outcomeOf(deps, loaded)
  if (outcome.reports.length === 0) return finishEffects(deps, { loaded, outcome, slots: [], why: outcome }, outcome)
  const slots = await loadReviewedSlots(deps, loaded, outcome.reports, 'others')
  if ((await wakeForReview(deps, loaded, slots)) || slots.some(({ state }) => state === 'unsent' || state === 'pending')) return false
  const delivered = slots.filter(({ state }) => state === 'delivered')
  const stored = await withoutLateState(deps, loaded, outcome)
  const blockedFeeds = blockedFeedsAfter(loaded.bundle, outcome, slots)
  if (slots.every(isComplete)) {
    const ended = delivered.length === 0 ? { ...stored, kind: 'skip' as const, reason: NOTHING_SENT } : stored
    const result = { ...outcome, ...ended, ...settledReason(ended, slots), blockedFeeds }
    return finishEffects(deps, { loaded, outcome, slots, why: outcome }, result)
  }
  const states = hasUsedStateSlot(policyOfRun(deps.catalogue, loaded), slots) ? statesOf(stored, run.prepared) : {}
  const why = { ...undeliveredReason(run, slots, isUnconfirmed), ...(blockedFeeds && { blockedFeeds }) }
  await endUndelivered(deps, loaded, delivered.length === 0 ? 'failed' : 'partly_settled', why, states)
  return true
}

/** Whether a chain has used the slot of a write that commits the run’s state, even with another call. That state is then stored. */
export const hasUsedStateSlot = (policy: DeliveryPolicy, slots: readonly SlotResult[]): boolean =>
  slots.filter(isSlotUsed).some(({ report }) => hasWrite(policy, report, 'commitsState'))

/** Whether a run that ends undelivered still has a report that can be delivered, and that its state would wait for. */
export function isDeliveryAwaited(
  { letsNextStart }: Pick<RunRecord, 'letsNextStart'>,
  slots: readonly SlotResult[],
  { stateStoredAt, untilMs, nowMs }: Pick<DeliveryRule, 'stateStoredAt'> & { untilMs: number; nowMs: number },
): boolean {
  const isDeliverable = nowMs < untilMs && !slots.every(isSlotUsed)
  return isDeliverable && stateStoredAt !== 'signed' && !letsNextStart
}

/** Ends a run that has undelivered reports. The run is claimed again at once, to follow them on chain (`followReports`). */
export async function endUndelivered(
  deps: RuntimeDeps,
  loaded: PreparedRun,
  end: RunEnd,
  why: RecordedEnd,
  change: Partial<RunChange>,
): Promise<void> {
  const outcome = await outcomeOf(deps, loaded)
  const nowMs = deps.clock.nowMs()
  const untilMs = Math.max(...outcome.reports.map(({ report }) => Number(report.validUntil)))
  const { stateStoredAt } = ruleOf(policyOfRun(deps.catalogue, loaded), outcome.reports)
  const slots = await loadSlotResults(deps, loaded.run.id, outcome.reports)
  const isAwaited = isDeliveryAwaited(loaded.run, slots, { stateStoredAt, untilMs, nowMs })
  const isReserved = isAwaited && (await loadStateUse(deps, loaded, outcome)) === 'reserved'
  const waiting = isReserved ? `Later runs wait until the call is delivered, or expires at ${new Date(untilMs).toISOString()}.` : ''
  // Such a state is stored already, unless an earlier release attested the run.
  const states = stateStoredAt === 'signed' ? statesOf(outcome, loaded.run.prepared) : {}
  const reason = joinSentences([why.reason, waiting])
  await endRun(deps, loaded.run, end, { ...why, reason }, { ...states, ...change, wakeMs: nowMs }, { loaded, outcome, slots, why })
}

const sentRuns = createLruCachePerDeps<PreparedRun>(1_000)

/**
 * Keeps a run whose only report this process has just stored, so that `finishSingleReport` need not read it back. That function only uses
 * fields that no longer change, and its write checks the run’s status.
 */
export const rememberSentRun = (deps: RuntimeDeps, loaded: PreparedRun): void =>
  sentRuns(deps).set(loaded.run.id, { ...loaded, run: { ...loaded.run, status: 'settling', waitsFor: null } }, cacheSizeOf(loaded))

/**
 * Fast path for a run whose only report is delivered and final: ends the run and stores `change` in one write. Returns false if the run does not
 * qualify for the fast path.
 */
export async function finishSingleReport(deps: RuntimeDeps, settlement: SettlementRecord, change: Partial<RunChange>): Promise<boolean> {
  const firstAttempt = sentRuns(deps).get(settlement.run)
  sentRuns(deps).delete(settlement.run)
  if (settlement.delivered === false || settlement.unwritten) return false
  const loaded = firstAttempt ?? (await loadRun(deps, settlement.run, ['settling']))
  if (!loaded || !isPrepared(loaded)) return false
  const outcome = await outcomeOf(deps, loaded)
  const [report, ...others] = outcome.reports
  if (!report || others.length > 0 || batchOf(report) || outcome.code !== undefined || effectRowsOf(loaded.bundle, outcome).length > 0)
    return false
  const slots = [{ report, settlement, state: 'delivered' }] as const
  const states = statesOf(firstAttempt ? outcome : await withoutLateState(deps, loaded, outcome), loaded.run.prepared)
  const why = settledReason(outcome, slots)
  return endRun(deps, loaded.run, 'settled', why, { ...states, ...change }, { loaded, outcome, slots, why })
}

/** Ends a run that has no undelivered report, as its effects decide. While one is pending, the run stays `settling` and false is returned. */
async function finishEffects(deps: RuntimeDeps, signed: SignedRun, outcome: TailResult): Promise<boolean> {
  const { loaded } = signed
  const { run, bundle } = loaded
  const rows = effectRowsOf(bundle, outcome).length > 0 ? await deps.store.effects(run.id) : []
  const verdict = verdictOf(deps, loaded, outcome, rows)
  if (verdict.kind === 'sending') return false
  if (verdict.kind === 'waiting') {
    const retryingSinceMs = run.retryingSinceMs ?? deps.clock.nowMs()
    const reason = joinSentences(verdict.details)
    const pending = rows.filter(({ status }) => status === 'pending')
    const awaitsWrite = pending.some((row) => isWriteRow(bundle, row))
    const waitsFor = pending.some(({ tries }) => tries > 0) ? 'effect_retry' : awaitsWrite ? 'write_result' : 'effect_attempt'
    // The reports have just become final, so the steps after them need not wait for the next check.
    const isResultDue = !hasOnlyEffectsLeft(run) && awaitsWrite
    const wake = isResultDue && { wakeMs: retryingSinceMs }
    await advanceRun(deps, { run: run.id, from: ['settling'], waitsFor, retryingSinceMs, reason, ...wake, ...statesToStore(run, outcome) })
    return false
  }
  await endByVerdict(deps, signed, outcome, verdict, { unlessEffectPending: true })
  return true
}

/**
 * Ends a run without reports in the write that stores `change`. `effects` are all of its effects as that change leaves them. Returns false
 * if one is pending, or if another process has advanced the run or stored the effect’s result.
 */
export async function finishByEffects(
  deps: RuntimeDeps,
  loaded: PreparedRun,
  outcome: TailResult,
  effects: JudgedEffects,
  change: Pick<RunChange, 'effects' | 'events'>,
): Promise<boolean> {
  const verdict = verdictOf(deps, loaded, outcome, effects)
  return 'end' in verdict && endByVerdict(deps, { loaded, outcome, slots: [], why: outcome }, outcome, verdict, change)
}

type JudgedEffects = Parameters<typeof judgeEffects>[1]

function verdictOf({ catalogue }: RuntimeDeps, { bundle }: LoadedRun, outcome: TailResult, effects: JudgedEffects): EffectsVerdict {
  const answers = bundle.content.plan.steps.filter(({ brick, version }) => findBrick(catalogue, brick, version)?.effect?.answer)
  return judgeEffects(
    outcome,
    effects,
    answers.map(({ id }) => id),
  )
}

/** A run whose effects are being retried has already stored its state and let later runs start, so it must not store it again. */
const statesToStore = (run: RunRecord, outcome: TailResult) => (hasOnlyEffectsLeft(run) ? {} : statesOf(outcome, run.prepared))

async function endByVerdict(
  deps: RuntimeDeps,
  signed: SignedRun,
  outcome: TailResult,
  verdict: Extract<EffectsVerdict, { end: RunEnd }>,
  change: Partial<RunChange>,
): Promise<boolean> {
  const { run } = signed.loaded
  const reason = joinSentences(verdict.details)
  const { code, blockedFeeds } = outcome
  const why =
    verdict.kind === 'failed'
      ? { reason, code: verdict.code, remedy: verdict.remedy, ...(blockedFeeds && verdict.code === code && { blockedFeeds }) }
      : { reason }
  const states = verdict.kind === 'done' || verdict.storesState ? statesToStore(run, outcome) : {}
  return endRun(deps, run, verdict.end, why, { ...change, ...states }, signed)
}

/** Returns the end reason of a run whose reports were all delivered. It has a code if a feed of a group rejected its value. */
export function settledReason({ reason }: Outcome, delivered: readonly SlotResult[]): EndReason {
  const writes = delivered.flatMap(writeResultsOf)
  const ignored = writes.flatMap(({ report, isIgnored }) => (isIgnored ? report.receiver : []))
  const paid = delivered.flatMap(({ review }) => review?.paid ?? [])
  const skipped = delivered.flatMap(({ review }) => review?.skipped ?? [])
  const notes = [
    ...(ignored.length > MAX_LISTED_FAILURES
      ? [`${ignored.length} feeds ignored their values, because they already held values that were observed later.`]
      : ignored.map((feed) => `The feed ${feed} ignored this value, because it already held a value that was observed later.`)),
    ...delivered.map((slot) => ('note' in slot && !slot.settlement?.superseded ? (slot.note ?? '') : '')),
    paid.length + skipped.length > 0 ? summarizeItems(paid, skipped).summary : '',
  ]
  const failures = writes.flatMap((write) => failureOf(write) ?? [])
  const [first] = failures
  if (!first) return { reason: joinSentences([reason, ...notes]) }
  const messages = failures.slice(0, MAX_LISTED_FAILURES).map(({ message }) => message)
  const count = writes.some(({ review }) => review) ? '' : `${failures.length} of ${writes.length} writes failed.`
  return { reason: joinSentences([...messages, count, reason, ...notes]), code: first.code, remedy: first.remedy }
}

/** The number of failed deliveries that a run’s reason spells out. The run’s page lists them all. */
const MAX_LISTED_FAILURES = 3

/** Resending fixes these failures only in some cases, such as after another runtime upgrade, so it is allowed but not advised. */
const RARELY_RESENT = new Set(['delivery_out_of_gas', 'request_closed', 'runtime_changed'])

/** Returns the end reason of a run whose delivery reverted. */
export function revertedReason({ code, message, remedy, receiver }: FailedDelivery): Required<EndReason> {
  const resend = 'Then choose Send again on the run’s page, unless the engine has already retried the call.'
  // The open item of a Safe’s report says whether it is sent as it is, or its source is read again.
  const isAdvised = canResend({ code }) && !RARELY_RESENT.has(code) && receiver !== SAFE_CALLS_ADDRESS
  return { reason: message, code, remedy: isAdvised ? `${remedy} ${resend}` : remedy }
}

function undeliveredReason(run: RunRecord, slots: readonly SlotResult[], isUnconfirmed: boolean): EndReason {
  const failures = slots.flatMap((slot) => (slot.state === 'failed' ? [slot.failure] : []))
  const expiredSlots = slots.filter(({ state }) => state === 'expired')
  const expired = expiredSlots.length
  const cause = run.reason && run.reason !== run.prepared?.note ? ` ${run.reason}` : ''
  const unconfirmed = isUnconfirmed ? whyUnconfirmed(expired, slots.length, cause) : undefined
  const missed = `${expired} of ${slots.length} reports did not reach their chain before they expired.${cause}`
  const expiry = expired === 0 ? '' : (unconfirmed?.reason ?? missed)
  const [first] = failures
  if (!first)
    return unconfirmed ?? whyExpired(expiry, { hasCause: cause !== '', hasTransaction: expiredSlots.some(({ settlement }) => settlement) })
  const messages = [...new Set(failures.map(({ message }) => message))].slice(0, MAX_LISTED_FAILURES)
  const count = slots.length === 1 ? '' : `${failures.length} of ${slots.length} deliveries failed.`
  return { ...revertedReason(first), reason: joinSentences([...messages, count, expiry]) }
}
