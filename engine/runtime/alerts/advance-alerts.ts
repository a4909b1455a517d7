import type { AlertRecord } from '../../adapters/prisma/store'
import { isOutage } from '../../protocol/health/findings/causes'
import { cardOf, type Finding, publicSubjectOf } from '../../protocol/health/findings/finding'
import { OPEN_ITEMS_PREFIX } from '../../protocol/health/open-items'
import { DROPPED_BEFORE_UPGRADE } from '../../protocol/payments/texts'
import { ALERT_COOLDOWN_MS, isDue, markAlertSent, nextAlertState } from './alert-state'
import type { FoundIncident } from './incidents-of'
import { isReplacedCause, withItemRecovery } from './item-recoveries'

/** How long a symptom may outlast its cause before it sends an alert of its own. */
const AFTERMATH_MS = 600_000

/** The next state of an alert. `known` is the stored one. */
export interface AlertChange {
  alert: AlertRecord
  known: AlertRecord | undefined
}
type Change = AlertChange & { finding: Finding | undefined }

/**
 * Advances the alerts of one deployment, so that an outage sends one alert and one recovery. Only a cause sends an alert, and only the last
 * alert of an outage to end sends a recovery. Stored alerts that are not returned can be deleted.
 */
export function advanceAlerts(stored: readonly AlertRecord[], incidents: readonly FoundIncident[], nowMs: number) {
  const changes = [...new Set([...stored, ...incidents].map(({ subject }) => subject))].flatMap((subject): Change[] => {
    const known = stored.find((one) => one.subject === subject)
    const [[incident, finding] = []] = incidents
      .filter((one) => one.subject === subject)
      .map(({ finding, streak: _, ...incident }) => [incident, finding] as const)
    const alert = nextAlertState(known, incident, nowMs)
    return alert ? [{ alert, known, finding }] : []
  })
  const ended = changes.filter(({ alert }) => alert.state === 'over' && alert.outage)
  const justEnded = ended.flatMap(({ known }) => (known?.state === 'told' ? [known.outage] : []))
  for (const change of changes)
    if (wasSymptom(change) && justEnded.includes(change.known?.outage)) change.alert = { ...change.alert, nextMs: nowMs + AFTERMATH_MS }
  for (const change of changes) {
    const { finding } = change
    if (!finding || finding.isSymptom) continue
    const symptoms = changes.filter((other) => other !== change && other.finding?.card === finding.card)
    change.alert = advanceCause(change, finding, symptoms, changes, nowMs)
    for (const symptom of symptoms) symptom.alert = { ...symptom.alert, outage: change.alert.outage }
    // The cooldown of a cause must not silence a feed that is late for the first time. That starts the symptom’s own cooldown.
    const urgent = symptoms.find((one) => isUnannouncedOutage(one) && !one.known?.toldMs)
    if (!urgent || change.alert.state !== 'new' || change.alert.tries > 0 || !change.alert.toldMs || change.alert.nextMs <= nowMs) continue
    change.alert = { ...change.alert, nextMs: nowMs }
    urgent.alert = { ...urgent.alert, toldMs: nowMs }
  }
  // The cause comes last, so that its recovery is the one that is left.
  const isCause = ({ alert }: Change) => Number(alert.outage === cardOf(alert.subject))
  for (const change of ended.sort((a, b) => isCause(a) - isCause(b)))
    if (changes.some(({ alert }) => alert !== change.alert && alert.outage === change.alert.outage && wasAnnounced(alert)))
      change.alert = { ...change.alert, state: 'rest' }
  const othersOf = (alert: AlertRecord) => changes.flatMap((one) => (one.alert === alert ? [] : one.alert))
  for (const change of changes) change.alert = withItemRecovery(change.alert, othersOf(change.alert))
  function continues(alert: AlertRecord): boolean {
    if (alert.state !== 'over') return false
    if (alert.code === 'open_items') return isReplacedCause(alert, othersOf(alert))
    return changes.some((one) => one.alert.outage === alert.outage && isUnannouncedOutage(one))
  }
  return changes.map(({ alert, known, finding }) => ({
    alert,
    known,
    isDue: isDue(alert, nowMs) && !finding?.isSymptom && !finding?.isEnding && !continues(alert) && !isOldStreak({ alert, known, finding }),
  }))
}

const isUnannouncedOutage = ({ alert, finding }: Change): boolean => alert.state === 'new' && finding !== undefined && isOutage(finding)
const wasSymptom = ({ known }: Change): boolean => known?.state === 'new' && Boolean(known.outage) && known.outage !== cardOf(known.subject)
/** Whether runs have failed only while their cause lasted. Nothing but the next run can end such a streak. */
function isOldStreak(change: Change): boolean {
  const causeEndedMs = change.alert.nextMs - AFTERMATH_MS
  return wasSymptom(change) && (change.finding?.failedMs ?? Number.POSITIVE_INFINITY) <= causeEndedMs
}
const wasAnnounced = ({ state }: AlertRecord): boolean => state === 'told' || state === 'over'
const hasAnnouncedItems = ({ alert }: Change): boolean => alert.subject.startsWith(OPEN_ITEMS_PREFIX) && wasAnnounced(alert)

/** Decides whether a cause begins an outage, or continues one that the owner knows of. */
function advanceCause(change: Change, finding: Finding, symptoms: Change[], all: Change[], nowMs: number): AlertRecord {
  const { alert, known } = change
  const own = { ...alert, outage: finding.card }
  const over = all.filter((one) => one.alert.state === 'over' && known?.outage && one.alert.outage === known.outage)
  // A cause that sent no alert of its own leaves the recovery to the symptom that did.
  const wasOnlyAlert = over.length > 0 && over.every((one) => (one.alert.toldMs ?? 0) < one.alert.sinceMs)
  // A cause can return while its recovery still waits for the next run. Runs and feeds only seem to return, when their market reopens.
  const hasReturned = known?.state === 'over' && nowMs - known.nextMs > AFTERMATH_MS && alert.subject !== '' && !finding.runId
  const cooledMs = (alert.toldMs ?? 0) + ALERT_COOLDOWN_MS
  // Items may change their cause again before a delayed alert is due, which would lose the recovery that their owner still waits for.
  const staysTold = alert.code === 'open_items' && nowMs < cooledMs
  if (hasReturned && !staysTold) return { ...own, state: 'new', sinceMs: nowMs, nextMs: cooledMs }
  if (known?.state === 'rest' && known.outage && known.outage !== finding.card) own.nextMs = nowMs
  if (alert.state === 'told') return (isOutage(finding) || wasOnlyAlert) && alert.outage ? alert : own
  // These rows were announced under their former cause. Its recovery waits for them, as it does whenever items only change their cause.
  if (finding.itemCause === DROPPED_BEFORE_UPGRADE && all.some(hasAnnouncedItems)) return markAlertSent(own, nowMs)
  if (wasSymptom(change) && !isOutage(finding)) return { ...own, nextMs: Math.max(alert.nextMs, nowMs + AFTERMATH_MS) }
  if (isOldStreak(change) || (wasSymptom(change) && over.length > 0)) return alert
  // A stall can be recognised after its symptom was announced. So can any cause of an alert from 0.4.0, which has no `outage`, and
  // covered all problems of the whole deployment.
  const isWhole = ({ subject }: AlertRecord) => publicSubjectOf(subject) === ''
  const related = [...symptoms, ...all.filter((one) => isWhole(alert) && isWhole(one.alert) && one.finding && !one.known?.outage)]
  // The alert about a lost source says that the others still work, so it does not announce an outage.
  const isKnown = related.some(
    ({ known: told }) => told?.state === 'told' && (!told.outage || (told.code !== 'source_gone' && alert.sinceMs < (told.toldMs ?? 0))),
  )
  // An alert that is covered by another keeps `toldMs`, so that it starts no cooldown.
  return isKnown && !known?.tries ? { ...markAlertSent(own, nowMs), toldMs: alert.toldMs } : own
}
