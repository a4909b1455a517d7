// A signed report is public, and anyone can submit it until it expires. So the engine follows every report that it has failed to deliver,
// until the chain shows that it was delivered or can no longer be.

import { backoffDelayMs, Fault } from '../../../bricks/kit'
import type { SlotReport } from '../../protocol/attest/attestation'
import { withDecimalStrings } from '../../protocol/attest/families'
import type { NewRunEvent, RunEvent } from '../../protocol/record/events'
import { type FailedDelivery, SLOT_TAKEN_CODES } from '../../protocol/record/failed-deliveries'
import { triggerOf } from '../../protocol/schedule/due'
import { isQueuedTrigger } from '../../protocol/schedule/queue'
import type { RuntimeDeps } from '../deps'
import { destinationOf } from '../destinations'
import { findCallHolds } from '../fence/check-calls'
import type { CallHold } from '../fence/judge-call'
import { advanceRun } from '../runs/advance'
import { findBudgetSkipReason } from '../runs/budget'
import { hasNewerCall, originOfCall } from '../runs/call-origin'
import { deliveryOf } from '../runs/delivered'
import type { PreparedRun } from '../runs/load'
import { outcomeOf } from '../runs/outcome'
import type { FoundDelivery } from '../runs/results/confirm-delivery'
import { failureOf, isComplete, loadSlotResults, pollIntervalMs, type SlotResult } from '../runs/results/slot-results'
import { isOutdatedReport } from '../runs/safe/outdated-report'
import { isNextStateUndecided, loadStateUse } from '../runs/state'
import { targetReaderOf } from '../runs/target-reader'
import { adoptDeliveries, hasQuorum, nullIfFault } from './adopt-delivery'
import { MAX_SLEEP_MS } from './effects/effect'
import { recordUndecidedCheck } from './result-wait'

/** The RPC node that is asked for a delivery may be this far behind the one that showed the expiry. */
const MAX_NODE_LAG_MS = 60_000
const LATER_RUN_POLL_MS = 5_000
const ADOPTION_RETRY_MS = 60_000
/** A whole queue of calls may be waiting for their receiver, so each is checked after this fraction of its age. */
const QUEUED_BACKOFF = 32
/** The failures that do not depend on the receiver, so that a simulation says nothing about them. */
const UNSENDABLE = new Set([...SLOT_TAKEN_CODES, 'attestation_shortfall', 'call_not_repeated', 'call_repeats', 'report_changed'])

/**
 * Follows the undelivered reports of a run that has ended. It reopens the run if someone else has delivered one, or if one can be retried.
 * Returns the time of the next check in Unix ms, or null if nothing can change any more.
 */
export async function followReports(deps: RuntimeDeps, loaded: PreparedRun): Promise<number | null> {
  const { run } = loaded
  const signed = await deps.store.attestations(run.id)
  // Members may have signed any run that has an agreement.
  if (signed.length === 0 && !(await deps.store.agreement(run.id))) return null
  const outcome = await outcomeOf(deps, loaded)
  const undelivered = (await loadSlotResults(deps, run.id, outcome.reports)).filter((slot) => !isComplete(slot))
  // This is read first. If a report has expired in a final block, the check below sees every delivery that can ever happen.
  const deliverable = await Promise.all(undelivered.map((slot) => isDeliverable(deps, loaded, slot)))
  const { events, isWaiting, isIncomplete } = await checkUndelivered(deps, loaded, undelivered)
  const nowMs = deps.clock.nowMs()
  if (events.length > 0) {
    if (await isNextStateUndecided(deps, loaded, outcome)) return nowMs + LATER_RUN_POLL_MS
    const isSigned = undelivered.every(({ report }) => hasQuorum(loaded, signed, report.slot))
    // A later run adopts the state itself, unless it has started from the old one, and then stores the next.
    if (!isSigned && (await deps.store.hasNewerRunInProgress(run))) return nowMs + LATER_RUN_POLL_MS
    const change = isSigned ? { events } : await adoptDeliveries(deps, loaded, undelivered, events).catch(nullIfFault)
    if (!change) return nowMs + ADOPTION_RETRY_MS
    await advanceRun(deps, { run: run.id, from: [run.status], to: 'settling', reason: '', endedMs: null, wakeMs: nowMs, ...change })
    return nowMs
  }
  const delays = undelivered.flatMap((slot, at) => {
    const expiryMs = Number(slot.report.report.validUntil)
    const isUndecided = deliverable[at] || isIncomplete
    // A chain that never shows the expiry is not asked for ever. Later runs still check the report.
    if (!isUndecided || recordUndecidedCheck(deps, expiryMs).isWaitOver) return []
    // A report that only someone else would send is checked with backoff, because a busy deployment may have thousands of them.
    const ageMs = nowMs - (expiryMs - loaded.terms.validityMs)
    return Math.max(pollIntervalMs(deps, slot), isWaiting ? (run.turn === null ? 0 : ageMs / QUEUED_BACKOFF) : ageMs / 4)
  })
  return delays.length > 0 ? nowMs + Math.ceil(Math.min(...delays, MAX_SLEEP_MS)) : null
}

/** Whether a report can still be delivered. */
async function isDeliverable(deps: RuntimeDeps, { run }: PreparedRun, { report }: SlotResult): Promise<boolean> {
  const reader = targetReaderOf(deps, report.chain)
  if (!reader) return false
  const signed = deliveryOf(report, run.prepared)
  const delivery = { ...signed, validUntilMs: signed.validUntilMs + (deps.chains.get(report.chain)?.settings.local ? 0 : MAX_NODE_LAG_MS) }
  // A call can only be signed again once a block shows its expiry, which a chain that mines on demand must be made to do.
  const hasExpired = delivery.isFeed ? reader.hasExpired(delivery) : destinationOf(report.chain).confirmExpiry(deps, run.id, delivery)
  return !(await hasExpired.catch(() => false))
}

/** What the chain says about a run’s undelivered reports. */
interface Findings {
  /** The events that record the deliveries of others, and that make the engine send other reports again. Empty if there is neither. */
  events: NewRunEvent[]
  /** Whether the engine will send a report as soon as its receiver accepts it. */
  isWaiting: boolean
  /** Whether a chain could not be read. */
  isIncomplete: boolean
}

/** Checks on chain whether someone else has delivered any of these reports, and which of them the engine should send again now. */
export async function checkUndelivered(deps: RuntimeDeps, loaded: PreparedRun, slots: readonly SlotResult[]): Promise<Findings> {
  const findings: Findings = { events: [], isWaiting: false, isIncomplete: false }
  const retried: number[] = []
  for (const slot of slots.filter(({ report }) => targetReaderOf(deps, report.chain))) {
    const { slot: number, chain } = slot.report
    try {
      const found = isSearchedFor(slot) ? await destinationOf(chain).findDelivery(deps, loaded, slot) : null
      const retry = found ? 'never' : await decideRetry(deps, loaded, slot)
      if (found && !found.failure) findings.events.push(await relayedEventOf(deps, loaded, slot.report, found.hash))
      findings.events.push(...newFailuresOf(slot, found))
      if (retry === 'now') retried.push(number)
      findings.isWaiting ||= retry === 'later'
    } catch (error) {
      if (!(error instanceof Fault)) throw error
      findings.isIncomplete = true
    }
  }
  const reopens = retried.length > 0 || (findings.events.length > 0 && loaded.run.endedMs !== null)
  if (reopens) findings.events.push({ type: 'run.reopened', data: { slots: retried, isAutomatic: true } })
  return findings
}

/** Whether the chain is asked for a report’s delivery. A call that could not be compared is, because an RPC node may have caught up. */
export const isSearchedFor = (slot: SlotResult): boolean => slot.state !== 'pending' && failureOf(slot)?.code !== 'call_differs'

/** Returns the event for a delivery that does not count as this report’s, unless the report has already failed in that way. */
export function newFailuresOf(slot: SlotResult, found: FoundDelivery | null): NewRunEvent[] {
  const failure = found?.failure
  return failure && failure.code !== failureOf(slot)?.code ? [{ type: 'settlement.failed', data: failure }] : []
}

/** Whether a failure allows the engine to send a call again. With `unless_kept`, it does so only if the anchor has not stored the call. */
export function resendRuleOf({ code, revert, sent }: FailedDelivery): 'never' | 'unless_kept' | 'allowed' {
  if (UNSENDABLE.has(code)) return 'never'
  if (revert?.kind !== 'out_of_gas') return 'allowed'
  // A redelivery can get more gas than the owner signed for, so the owner must ask for it. A first delivery cannot.
  return sent ? 'never' : 'unless_kept'
}

/** A held call waits for the fence. A repeat is reopened, so that its item says what it repeats. */
export const retryOfHold = ({ code }: CallHold): 'now' | 'later' => (code === 'calls_held' ? 'later' : 'now')

/** Returns the event that records a report’s delivery by someone else’s transaction `hash`. */
async function relayedEventOf(deps: RuntimeDeps, loaded: PreparedRun, delivered: SlotReport, hash: string): Promise<NewRunEvent> {
  const { slot, chain, receiver, anchor, payload, report } = delivered
  const data = { slot, chain, receiver, hash, isRelayed: true as const }
  if (!deliveryOf(delivered, loaded.run.prepared).isFeed) return { type: 'settlement.skipped', data }
  const unwritten = await destinationOf(chain).findUnwritten?.(deps, loaded, delivered, hash)
  const feedReport = { anchor, payload, report: withDecimalStrings(report) }
  return { type: 'settlement.skipped', data: { ...data, feedReport, ...(unwritten?.length && { unwritten }) } }
}

/**
 * Decides whether the engine sends a reverted call again. It does so for a call that the anchor stores for redelivery, for one that the
 * fence has held, and for one that later runs wait for. Any other call is left to the owner, because a later run may do the same work.
 */
async function decideRetry(deps: RuntimeDeps, loaded: PreparedRun, slot: SlotResult): Promise<'now' | 'later' | 'never'> {
  const { report } = slot
  const { retries } = destinationOf(report.chain)
  const failure = failureOf(slot)
  if (!retries || !failure || deps.clock.nowMs() > Number(report.report.validUntil)) return 'never'
  const rule = resendRuleOf(failure)
  if (rule === 'never' || (rule === 'unless_kept' && (await retries.isKept(deps, report)))) return 'never'
  const outcome = await outcomeOf(deps, loaded)
  if ((await loadStateUse(deps, loaded, outcome)) !== 'reserved')
    if (!(failure.code === 'calls_held' || (await retries.isKept(deps, report))) || (await isSuperseded(deps, loaded, report.slot)))
      return 'never'
  const [deployment, events] = await Promise.all([deps.store.deployment(loaded.deployment.id), deps.store.events(loaded.run.id, 0)])
  if (deployment?.version !== loaded.run.version || deployment.status === 'closed') return 'never'
  if ((await deps.store.itemState(loaded.run.id, report.slot))?.closedAs === 'dismissed') return 'never'
  if (await isOutdatedReport(deps, loaded.run, report)) return 'never'
  if (deployment.status !== 'running' || isBackingOff(deps, slot, events) || (await findBudgetSkipReason(deps, loaded))) return 'later'
  // A simulation would show the signatures to an RPC node.
  const hold = (await findCallHolds(deps, loaded, outcome.reports)).get(report.slot)
  if (hold) return retryOfHold(hold)
  return (await retries.wouldSucceed(deps, loaded, report)) ? 'now' : 'later'
}

/**
 * Whether a later run has signed the same call. No other run handles a webhook message or a chain event, so such a call is only superseded
 * if it carries the latest value.
 */
async function isSuperseded(deps: RuntimeDeps, { run, bundle }: PreparedRun, slot: number): Promise<boolean> {
  const trigger = triggerOf(bundle.content, deps.catalogue, run.deploymentId)
  const hasOwnWork = (!trigger || isQueuedTrigger(trigger)) && !(await originOfCall(deps, run, slot)).isLatestValue
  return !hasOwnWork && hasNewerCall(deps, run, slot, run.version)
}

/** A call can pass every simulation and revert in every block, and each attempt costs gas. So the wait doubles from the second failure on. */
function isBackingOff(deps: RuntimeDeps, slot: SlotResult, events: readonly RunEvent[]): boolean {
  const failures = events.filter((event) => event.type === 'settlement.failed' && event.data.slot === slot.report.slot)
  const waitMs = failures.length < 2 ? 0 : backoffDelayMs(failures.length - 2, pollIntervalMs(deps, slot))
  return deps.clock.nowMs() < (failures.at(-1)?.at ?? 0) + waitMs
}
