// Decides what stays open when a run ends, and which earlier items its work supersedes. `advance_run` stores both with the end.

import { canonicalJson } from '../../../bricks/kit'
import type { NewOpenItem, RunChange, RunRecord } from '../../interfaces'
import type { Outcome, SlotReport } from '../../protocol/attest/attestation'
import type { TailResult } from '../../protocol/attest/evaluate-tail'
import { writesOf } from '../../protocol/attest/group-writes'
import { feedOrderOf, sentMsOf } from '../../protocol/attest/report-time'
import { isRetry, retryInputSchema } from '../../protocol/attest/retry'
import { dueEffects } from '../../protocol/attest/tail-result'
import { writeTrackersOf } from '../../protocol/attest/write-trackers'
import { hashOf } from '../../protocol/observe/witness'
import { triggerItem } from '../../protocol/record/lost-work'
import type { RunEnd } from '../../protocol/record/statuses'
import { triggerOf } from '../../protocol/schedule/due'
import type { Bundle } from '../../workflow/bundle/bundle'
import { ownEntryOf } from '../../workflow/graph/of-node'
import type { RuntimeDeps } from '../deps'
import { deliveryOf } from './delivered'
import { latestValueVersion } from './latest-value'
import { type LoadedRun, loadVersion, type PreparedRun } from './load'
import { usesOutbox } from './outbox'
import { failureOf, type SlotResult, writeResultsOf } from './slot-results'
import { preventsRepeats, reservesState, tracksWritesOnly } from './state'

type Deps = Pick<RuntimeDeps, 'store' | 'catalogue' | 'gaps'>
type Items = Pick<RunChange, 'openItems' | 'supersedes' | 'itemsSentMs'>
interface Why {
  reason: string
  code?: string
  remedy?: string
}

/** The failures after which a call may have been made, or must not be made without its upload. */
const NOT_RETRYABLE = new Set(['call_not_repeated', 'proxy_call_failed', 'upload_failed'])
const RESTORED_REMEDY = 'The original installation may have carried this out after the backup, so check its receivers before you repeat it.'
const RETRY_REMEDY = 'Once the report has expired, you can have the call signed again.'
const REPEATED_REMEDY = 'The workflow makes this call again if a later run finds it due, so it cannot be signed again.'
const UNRECORDED_REMEDY = 'The workflow does not count this call as made. Once the report has expired, have the message sent as a new one.'
const LAST_WRITE_REMEDY = 'The workflow writes only once, so no later run makes up for this.'

const feedKey = (node: string): string => `feed/${node}`
const callKey = ({ node, chain, receiver }: SlotReport): string => `call/${node}/${chain}/${receiver}`
/** An upgrade queues the event of a run in progress again, under the same key with the new version’s suffix. */
const eventKey = ({ triggerKey }: RunRecord): string => `event/${triggerKey.replace(/:v\d+$/, '')}`

/** Dates the items of a message or event whose feed shows the newest one, so that a late one does not supersede them. */
function sentTimeOf({ catalogue }: Deps, run: RunRecord, { content }: Bundle): Items {
  const trigger = run.turn !== null && !run.act && feedOrderOf(content, catalogue) === 'sent' ? triggerOf(content, catalogue) : null
  return trigger ? { itemsSentMs: sentMsOf(trigger, run) } : {}
}

function describeRetried({ input }: RunRecord): string {
  const { receiver, run } = retryInputSchema.parse(input).report
  return `The call to ${receiver} of run ${run} was not signed again, and must be made another way.`
}

/** Returns the items of a run that ends without an undelivered report. A scheduled or manual run has none, because the next one replaces it. */
export async function itemsOfEnd(deps: Deps, run: RunRecord, end: RunEnd, why: Why): Promise<Items> {
  if (run.turn === null) return { openItems: [] }
  const requeued = /:v\d+$/.test(run.triggerKey) ? { supersedes: [eventKey(run)] } : {}
  const isFiltered = end === 'skipped' && run.status !== 'due' && run.status !== 'observing'
  if (end === 'settled' || end === 'cancelled' || isFiltered || why.code === 'block_replaced') return { openItems: [], ...requeued }
  const { bundle } = await loadVersion(deps, run.deploymentId, run.version)
  const { settlements, plan } = bundle.content
  const watch = triggerOf(bundle.content, deps.catalogue)?.watch
  // The next block replaces this one, as the next scheduled run does.
  if (watch?.kind === 'block' && run.act === null) return { openItems: [] }
  const [write, ...others] = settlements
  const onlyWritesFeed =
    write?.feed && others.length === 0 && tracksWritesOnly(deps.catalogue, bundle) && !plan.steps.some(({ kind }) => kind === 'effect')
  const key = run.act ? undefined : onlyWritesFeed ? feedKey(write.node) : watch ? eventKey(run) : undefined
  const isFromBackup = deps.gaps?.some(({ toMs }) => run.createdMs <= toMs)
  const remedy = isFromBackup ? RESTORED_REMEDY : (why.remedy ?? '')
  const reason = isRetry(run) ? `${describeRetried(run)} ${why.reason}` : why.reason
  return { openItems: [{ ...triggerItem({ reason, remedy }), ...(key && { key }) }], ...requeued, ...sentTimeOf(deps, run, bundle) }
}

/** Returns the bricks such as Only once that pass nothing on after this outcome, once its state is stored. */
function finishedBy({ catalogue }: Deps, bundle: Bundle, { reports, traces }: TailResult): string[] {
  const trackers = writeTrackersOf(bundle.content.plan.steps, catalogue).filter(({ writesOnce }) => writesOnce)
  if (trackers.length === 0) return []
  const made = [...reports.flatMap(writesOf).map(({ node }) => node), ...dueEffects(bundle, traces)]
  return trackers.flatMap(({ id, outputs }) => (outputs.some((output) => made.includes(output)) ? id : []))
}

const lastWriteItem = ({ reason, remedy }: Why): NewOpenItem =>
  triggerItem({ reason, remedy: [remedy, LAST_WRITE_REMEDY].filter(Boolean).join(' ') })

/**
 * Returns the item of a run that has no undelivered report, but a failed effect or a blocked output, if the workflow counts its one write
 * as made. Without `storesState`, that is so if the state was stored earlier, while an effect was being retried.
 */
export async function itemsOfLastWrite(
  deps: Deps,
  { run, bundle }: LoadedRun,
  outcome: TailResult,
  why: Why,
  storesState: boolean,
): Promise<Items> {
  const finished = finishedBy(deps, bundle, outcome)
  if (finished.length === 0) return {}
  const { values } = storesState ? { values: outcome.state } : await deps.store.state(run.deploymentId)
  const isStored = (id: string) => canonicalJson(ownEntryOf(values, id) ?? null) === canonicalJson(ownEntryOf(outcome.state, id) ?? null)
  return finished.some(isStored) ? { openItems: [lastWriteItem(why)] } : {}
}

/**
 * Returns the items of a run with reports: one for each undelivered call or feed write, and one for outputs that a failed brick has blocked.
 * `slots` are all of its reports.
 */
export async function itemsOfReports(
  deps: Deps,
  loaded: PreparedRun,
  outcome: TailResult,
  slots: readonly SlotResult[],
  why: Why = outcome,
): Promise<Items> {
  const { run, bundle } = loaded
  const isQueued = run.turn !== null
  const isFeed = (report: SlotReport) => deliveryOf(report, run.prepared).isFeed
  const isAnyDelivered = slots.some(({ state }) => state === 'delivered')
  // The next scheduled run replaces a feed’s lost value, unless a delivery to another target has ended the writing.
  const isLastWrite = isAnyDelivered && finishedBy(deps, bundle, outcome).length > 0
  const relevant = slots.flatMap(writeResultsOf).filter(({ report }) => isQueued || isLastWrite || !isFeed(report))
  const undelivered = relevant.filter(({ state }) => state !== 'delivered')
  // Without the stored state, the workflow does not know of the call, and makes it again while it is due.
  const isRepeated =
    undelivered.length > 0 && !usesOutbox(deps.catalogue, loaded) && !isAnyDelivered && (await reservesState(deps, loaded, outcome))
  const isGuarded = preventsRepeats(deps.catalogue, bundle)
  const latestKeys = new Map<number, string>()
  for (const { report } of relevant) {
    const madeBy = isFeed(report) ? null : await latestValueVersion(deps, run, report.slot)
    if (isFeed(report)) latestKeys.set(report.slot, feedKey(report.node))
    else if (madeBy === run.version) latestKeys.set(report.slot, `${callKey(report)}/v${madeBy}`)
  }
  const keyOf = (report: SlotReport) => latestKeys.get(report.slot) ?? workKeyOf(deps, loaded, outcome, report)

  const items = undelivered.flatMap((slot): NewOpenItem[] => {
    const { report } = slot
    if (isGuarded && isRepeated && !isQueued && !isFeed(report)) return []
    const failure = failureOf(slot)
    const { code = '', remedy = '' } = failure ?? why
    const isLeftToLaterRuns = !isFeed(report) && (isRepeated || isGuarded)
    const canRetry = !isFeed(report) && !isLeftToLaterRuns && !NOT_RETRYABLE.has(code) && !NOT_RETRYABLE.has(why.code ?? '')
    const key = isRepeated ? keyOf(report) : latestKeys.get(report.slot)
    const laterRemedy = isQueued && !isGuarded ? UNRECORDED_REMEDY : REPEATED_REMEDY
    const advice = [canRetry && !failure ? '' : remedy, isLeftToLaterRuns ? laterRemedy : canRetry ? RETRY_REMEDY : '']
    const target = { slot: report.slot, chain: report.chain, receiver: report.receiver, validUntilMs: Number(report.report.validUntil) }
    const texts = { reason: failure?.message ?? why.reason, remedy: advice.filter(Boolean).join(' ') }
    return [{ kind: isFeed(report) ? 'feed' : 'call', ...target, ...texts, canRetry, ...(key && { key }) }]
  })
  const isBlocked = outcome.code !== undefined && !outcome.reportsFailure
  const blocked = isBlocked && (isQueued || isLastWrite) ? [isLastWrite ? lastWriteItem(outcome) : triggerItem(outcome)] : []
  // A feed that ignored the value may hold one that is older than an open item’s.
  const keys = relevant.flatMap(({ report, isIgnored }) => (isIgnored ? [] : (keyOf(report) ?? [])))
  const openKeys = new Set(items.map(({ key }) => key))
  const supersedes = keys.filter((key) => openKeys.has(key) || !undelivered.some(({ report }) => keyOf(report) === key))
  const isRequeued = isQueued && /:v\d+$/.test(run.triggerKey)
  if (isRequeued) supersedes.push(eventKey(run))
  return { openItems: [...blocked, ...items], ...(supersedes.length > 0 && { supersedes }), ...sentTimeOf(deps, run, bundle) }
}

/**
 * Names the work of a call whose state is stored only after its delivery. A later run does the same work if it leaves the same state and, for
 * a message or event, makes the same call.
 */
function workKeyOf({ catalogue }: Deps, loaded: PreparedRun, { state }: Outcome, report: SlotReport): string | undefined {
  if (usesOutbox(catalogue, loaded) || tracksWritesOnly(catalogue, loaded.bundle)) return undefined
  return `${callKey(report)}/${hashOf('phat.work/1', [state, loaded.run.turn === null ? null : report.payload])}`
}
