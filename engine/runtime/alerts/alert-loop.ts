import { Fault } from '../../../bricks/kit'
import type { AlertRecord, StoppedDeployment, Store, WatchedDeployment } from '../../adapters/prisma/store'
import type { Clock, Incident, OpenIncident } from '../../interfaces'
import { OPEN_ITEMS_SUBJECT } from '../../protocol/health/open-items'
import { hideNodeHosts } from '../../protocol/record/hide-node-hosts'
import { type PollLoop, startPollLoop } from '../async/poll-loop'
import { assessDeployments, type HealthDeps } from '../health/assess-deployments'
import { CLOSE_ALERT_TTL_MS, incidentsOfStop, isStopAlertActive } from './admin-stops'
import { alertMessage, digestMessage, holdDigests, testMessage } from './alert-messages'
import { isDue, keyOf, markAlertSent, nextAlertState } from './alert-state'
import { chainIncidents } from './chain-incidents'
import { alertedDelayOf } from './delay-incident'
import { isTestAlert } from './destinations'
import { recipientsOf, recordFailedAlert } from './failed-alert'
import { feedIncidentsOf } from './feed-incidents'
import { incidentOf, MIN_FAILING, openItemsIncidentOf } from './find-incidents'
import { findForkWarnings } from './fork-warnings'
import { heldNameOf, holdIncidentsOf } from './hold-incidents'
import { findLowFunds } from './low-funds'
import { type Addressee, findAlertDestination, type Message, type MessengerDeps, sendNotification } from './messenger'
import { findRestoreWarnings } from './restore-warnings'
import { isUnapprovedAlert, processUnapprovedAlerts } from './unapproved-actions'
import { isRecoveryUnproven } from './unproven-recovery'
import { watchCommittees } from './watch-committees'
import { watchSources } from './watch-sources'
import { watchSubstrate } from './watch-substrate'

const FULL_SCAN_INTERVAL_MS = 60_000
/** The interval between quick scans, which are cheap enough to run often. */
const QUICK_SCAN_INTERVAL_MS = 5_000
/**
 * If more alerts than this are due for one destination, they are combined into one message. This prevents a flood of messages when all
 * deployments fail together, for example because the engine’s machine lost its network.
 */
export const MAX_MESSAGES = 3

/** The dependencies of the alert loop. */
export interface AlertDeps extends MessengerDeps {
  store: Store
  clock: Clock
  chains: HealthDeps['chains']
  substrateChains: HealthDeps['substrateChains']
  log(message: string): void
  /** The web app’s URL as an admin configured it. Without it, alerts link to the URL at which their channel was saved. */
  publicUrl?: string | undefined
  /** The URL that the web app listens on, for channels that were saved without a URL. */
  localUrl?: string | undefined
}

/**
 * Scans deployments for incidents until stopped, and notifies the owner once when an incident begins and once when it ends. A leader lock
 * ensures that only one engine scans at a time.
 */
export function startAlertLoop(deps: AlertDeps): PollLoop {
  const { store, clock, log } = deps
  const scanner = createAlertScanner(deps)
  // The first full scan is delayed, so that a restarted engine can work off its backlog before late runs are reported as incidents.
  let nextFullScanMs = clock.monotonicMs() + FULL_SCAN_INTERVAL_MS

  async function scan() {
    const isFullScan = clock.monotonicMs() >= nextFullScanMs
    if (!isFullScan && !(await scanner.isQuickScanDue())) return
    const lease = await store.tryLead('notices')
    if (isFullScan) nextFullScanMs = clock.monotonicMs() + FULL_SCAN_INTERVAL_MS
    if (lease) await (isFullScan ? scanner.fullScan() : scanner.quickScan()).finally(lease.release)
  }
  const onError = (message: string) => log(`Alerts: ${message}`)
  return startPollLoop({ clock, onError, initialDelayMs: QUICK_SCAN_INTERVAL_MS, retryMs: QUICK_SCAN_INTERVAL_MS }, () =>
    scan().then(() => QUICK_SCAN_INTERVAL_MS),
  )
}

/** An alert being processed: `alert` is its new state, and `known` is the state stored in the database, if any. */
interface Item {
  alert: AlertRecord
  known: AlertRecord | undefined
}

type AlertSubject = WatchedDeployment | StoppedDeployment
type DueItem = Item & { of: AlertSubject }

/**
 * Creates the scans of the alert loop. They cover running deployments, those that an admin has stopped, and newly added destinations.
 */
export function createAlertScanner(deps: AlertDeps) {
  const { store, clock } = deps
  const sources = watchSources(deps)
  const scanSubstrate = watchSubstrate(deps)
  const scanCommittees = watchCommittees(deps)

  /** Returns the incidents that concern a whole deployment, or its open items, and with `isFullScan` its held values and failing feeds. */
  async function findOwnIncidents(watched: readonly WatchedDeployment[], { isFullScan = false } = {}): Promise<OpenIncident[]> {
    const health = await assessDeployments(deps, { ids: watched.map(({ id }) => id), isEngineUp: true })
    const nowMs = clock.nowMs()
    const found: (OpenIncident | undefined)[] = []
    for (const one of watched) {
      const own = health.get(one.id)
      const runId = own && alertedDelayOf(one, own, nowMs)?.runId
      const incident = incidentOf(one, own, nowMs, runId && (await store.run(runId)))
      found.push(await sources.blame(one, incident), openItemsIncidentOf(one, own))
      if (isFullScan) found.push(...holdIncidentsOf(one.id, own?.heldValues), ...feedIncidentsOf(one, own, nowMs))
    }
    return found.filter((incident) => incident !== undefined)
  }

  const save = async ({ alert, known }: Item) => {
    if (JSON.stringify(alert) !== JSON.stringify(known)) await store.saveAlert(alert)
  }

  /** A delivered alert shows that a channel works, even if its test message failed. */
  async function clearFailedTest(to: Addressee, sentMs: number) {
    const failed = (await store.alerts(to.owner)).filter(({ problem, sinceMs }) => problem !== null && sinceMs <= sentMs)
    for (const test of failed)
      if (test.subject === (await findAlertDestination(deps, to))?.name) await store.saveAlert(markAlertSent(test, sentMs))
  }

  /** Sends one message for alerts that are due, and stores whether it was delivered. */
  async function sendAndRecord(items: readonly Item[], to: Addressee, message: Message) {
    const nowMs = clock.nowMs()
    const recipients = recipientsOf(
      items.map(({ alert }) => alert),
      message.key,
    )
    const outcome = await sendNotification(deps, to, message, recipients).then(
      async (wasSent) => {
        if (wasSent) await clearFailedTest(to, nowMs)
        return (alert: AlertRecord) => (wasSent ? markAlertSent(alert, nowMs) : alert)
      },
      (error: unknown) => (alert: AlertRecord) => recordFailedAlert(alert, message.key, Fault.from(error), nowMs),
    )
    for (const { alert, known } of items) await save({ alert: outcome(alert), known })
  }

  async function sendTestMessages(alerts: readonly AlertRecord[]) {
    for (const alert of alerts.filter((one) => isTestAlert(one) && isDue(one, clock.nowMs()))) {
      const { message, deployment } = testMessage(alert)
      await sendAndRecord([{ alert, known: alert }], { owner: alert.deploymentId, deployment }, message)
    }
  }

  /** Sends the alerts that are due: one message each, or a combined one if a destination has more than `MAX_MESSAGES`. */
  async function sendAll(due: readonly DueItem[]) {
    const byDestination = new Map<string, { channel: string; to: Addressee; items: DueItem[] }>()
    for (const item of due) {
      const to = { owner: item.of.owner, deployment: item.of.id }
      const destination = await findAlertDestination(deps, to)
      // The owner has no destination. A resolved alert is dropped, and an open one is stored until a destination is added.
      if (!destination) await (item.alert.state === 'over' ? store.deleteAlert(item.alert) : save(item))
      else {
        const key = `${to.owner} ${destination.name}`
        byDestination.set(key, { channel: destination.name, to, items: [...(byDestination.get(key)?.items ?? []), item] })
      }
    }
    for (const { channel, to, items: all } of byDestination.values()) {
      const settings = await store.alertSettings(to.owner)
      const appUrl = deps.publicUrl ?? settings.find((one) => one.channel === channel)?.appUrl ?? deps.localUrl ?? ''
      const toNamedAlert = ({ alert, of }: DueItem) => ({ name: of.name, alert: withoutNodeHosts(alert, deps) })
      // A digest leaves out remedies and most of a long list, so held values have messages of their own.
      const holds = all.length > MAX_MESSAGES ? all.filter(({ alert }) => heldNameOf(alert) !== undefined) : []
      const namedHolds = holds.map((item) => ({ ...item, name: item.of.name }))
      for (const { alerts, message } of holdDigests(namedHolds, appUrl)) await sendAndRecord(alerts, to, message)
      const items = all.filter((item) => !holds.includes(item))
      if (items.length > MAX_MESSAGES) await sendAndRecord(items, to, digestMessage(items.map(toNamedAlert), appUrl))
      else for (const item of items) await sendAndRecord([item], to, alertMessage(toNamedAlert(item), appUrl))
    }
  }

  /** Advances the stored alerts to match the open incidents, and sends the messages that are due. */
  async function updateAlerts(subjects: readonly AlertSubject[], alerts: readonly AlertRecord[], open: readonly Incident[]) {
    const nowMs = clock.nowMs()
    const byId = new Map(subjects.map((one) => [one.id, one]))
    const incidents = new Map(open.map((incident) => [keyOf(incident), incident]))
    const before = new Map(alerts.map((alert) => [keyOf(alert), alert]))
    const due: DueItem[] = []
    for (const key of new Set([...before.keys(), ...incidents.keys()])) {
      const known = before.get(key)
      const incident = incidents.get(key)
      const of = byId.get((known ?? incident)?.deploymentId ?? '0x')
      const alert = isTracked(of, known, incident) ? nextAlertState(known, incident, nowMs) : null
      if (of && alert && isDue(alert, nowMs) && ('stop' in of || !(await isRecoveryUnproven(deps, of, alert))))
        due.push({ of, alert, known })
      else if (alert) await save({ alert, known })
      else if (known) await store.deleteAlert(known)
    }
    await sendAll(due)
  }

  const isOneOffMessageDue = async () => (await store.alerts()).some((alert) => isOneOff(alert) && isDue(alert, clock.nowMs()))
  const findChanged = async () => [...new Set([...(await store.changedStreaks(MIN_FAILING)), ...(await store.changedOpenItems())])]

  return {
    /** Whether a quick scan has anything to do. */
    isQuickScanDue: async () => (await isOneOffMessageDue()) || (await findChanged()).length > 0,
    /** Sends test messages to new alert channels, and reports the failure streaks and the open items that have just begun or ended. */
    async quickScan() {
      const all = await store.alerts()
      await processUnapprovedAlerts(deps, all)
      await sendTestMessages(all)
      const ids = await findChanged()
      if (ids.length === 0) return
      const watched = await store.watched(ids)
      const open = await findOwnIncidents(watched)
      await store.recordIncidents(open, clock.nowMs(), ids)
      const alerts = all.filter(
        ({ deploymentId, subject }) => (subject === '' || subject === OPEN_ITEMS_SUBJECT) && ids.includes(deploymentId),
      )
      await updateAlerts(watched, alerts, open.map(withoutStreak))
    },
    /** Checks every deployment for every kind of incident. */
    async fullScan() {
      const nowMs = clock.nowMs()
      const [watched, stopped, all] = await Promise.all([store.watched(), store.stopped(nowMs - CLOSE_ALERT_TTL_MS), store.alerts()])
      await processUnapprovedAlerts(deps, all)
      await sendTestMessages(all)
      const alerts = all.filter((alert) => !isOneOff(alert))
      const running = new Set(watched.map(({ id }) => id))
      // The Substrate scan comes first, because it records the stalls that the other checks report.
      const onSubstrate = await scanSubstrate(alerts)
      const open = [
        ...(await findOwnIncidents(watched, { isFullScan: true })),
        ...(await sources.scan(watched, alerts)),
        ...(await scanCommittees(watched, alerts)),
        ...[...onSubstrate, ...(await findLowFunds(deps, alerts)), ...(await chainIncidents(store, nowMs))].filter(({ deploymentId }) =>
          running.has(deploymentId),
        ),
      ]
      const unique = [...new Map(open.map((incident) => [keyOf(incident), incident])).values()]
      await store.recordIncidents(unique, nowMs)
      const warnings = await findForkWarnings(deps, alerts)
      warnings.push(...(await findRestoreWarnings(store, watched)))
      await updateAlerts([...watched, ...stopped], alerts, [...unique.map(withoutStreak), ...warnings, ...stopped.flatMap(incidentsOfStop)])
    },
  }
}

/**
 * Removes the hosts of RPC nodes from an alert. Alerts go to outside services, and some providers put the API key into a node’s host name.
 */
function withoutNodeHosts(alert: AlertRecord, { chains, substrateChains }: AlertDeps): AlertRecord {
  const rpcUrls = [...chains.values(), ...substrateChains.values()].flatMap(({ settings }) => settings.rpcUrls)
  return { ...alert, text: hideNodeHosts(alert.text, rpcUrls), remedy: hideNodeHosts(alert.remedy, rpcUrls) }
}

/** Whether an alert reports an event, and so has no incident that could end. */
const isOneOff = (alert: AlertRecord): boolean => isTestAlert(alert) || isUnapprovedAlert(alert)

const withoutStreak = ({ streak: _, ...incident }: OpenIncident): Incident => incident

/** Whether an alert is still tracked. `of`, its deployment, is undefined when the owner has paused or closed it, and so needs no alert. */
const isTracked = (of: AlertSubject | undefined, known: Incident | undefined, incident: Incident | undefined): boolean =>
  of !== undefined && (!('stop' in of) || isStopAlertActive(of, known, incident))
