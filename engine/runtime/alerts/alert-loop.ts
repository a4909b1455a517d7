import type { Hex } from 'viem'
import { Fault } from '../../../bricks/kit'
import type { AlertRecord, StoppedDeployment, WatchedDeployment } from '../../adapters/prisma/store'
import { groupBy } from '../../protocol/agree/group-by'
import { MIN_FAILING } from '../../protocol/health/findings/run-problems'
import { isSafeWatchSubject } from '../../protocol/health/safe-watch'
import { hideNodeHosts } from '../../protocol/record/hide-node-hosts'
import { type PollLoop, startPollLoop } from '../async/poll-loop'
import { markProgress } from '../async/stuck-loops'
import { assessDeployments, type HealthDeps } from '../health/assess-deployments'
import { takeStoppedTurns } from '../health/checks/safe-watch'
import { CLOSE_ALERT_TTL_MS, incidentsOfStop, isStopAlertActive } from './admin-stops'
import { type AlertChange, advanceAlerts } from './advance-alerts'
import { alertMessage, digestMessage, heldNameOf, holdDigests, testMessage } from './alert-messages'
import { isDue, keyOf, markAlertSent } from './alert-state'
import { isTestAlert } from './destinations'
import { recipientsOf, recordFailedAlert } from './failed-alert'
import { incidentsOf } from './incidents-of'
import { type Addressee, findAlertDestination, type Message, type MessengerDeps, sendNotification } from './messenger'
import { checksOfScan, findingsOfScan, isAlerted, isRecorded, isStopped } from './scan-rules'
import { isUnapprovedAlert, processUnapprovedAlerts } from './unapproved-actions'
import { isRecoveryUnproven } from './unproven-recovery'

const FULL_SCAN_INTERVAL_MS = 60_000
/** A due time of the first scan that is older than this belongs to an earlier outage. */
const MAX_FIRST_SCAN_AGE_MS = 300_000
/** Even an overdue first scan waits for this long, so that operators can reconnect. */
const MIN_FIRST_SCAN_DELAY_MS = 20_000
/** The interval between quick scans, which are cheap enough to run often. */
const QUICK_SCAN_INTERVAL_MS = 5_000
/**
 * If more alerts than this are due for one destination, they are combined into one message. This prevents a flood of messages when all
 * deployments fail together, for example because the engine’s machine lost its network.
 */
export const MAX_MESSAGES = 3

/** The dependencies of the alert loop. */
export interface AlertDeps extends HealthDeps, Omit<MessengerDeps, keyof HealthDeps> {
  log(message: string): void
  /** Set in a process that is no engine. Its scans run no checks, and report that no engine is running. */
  isStandby?: boolean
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
  // The first full scan is delayed, so that a restarted engine can work off its backlog before late runs are reported as incidents.
  // Its due time is stored, so that an engine which keeps crashing does not postpone it forever.
  const [startMs, startMonotonicMs] = [clock.nowMs(), clock.monotonicMs()]
  let nextFullScanMs: number | undefined

  async function scheduleFirstScan() {
    const dueMs = await store.scheduleFirstScan(startMs + FULL_SCAN_INTERVAL_MS, startMs - MAX_FIRST_SCAN_AGE_MS)
    return startMonotonicMs + firstScanDelayMs(dueMs, startMs)
  }

  async function scan(loop: AbortSignal) {
    const scanner = createAlertScanner(deps, loop)
    nextFullScanMs ??= await scheduleFirstScan()
    const isFullScan = clock.monotonicMs() >= nextFullScanMs
    if (!isFullScan && !(await scanner.isQuickScanDue())) return
    const lease = await store.tryLead('notices')
    if (isFullScan) nextFullScanMs = clock.monotonicMs() + FULL_SCAN_INTERVAL_MS
    if (lease) await (isFullScan ? scanner.fullScan() : scanner.quickScan()).finally(lease.release)
    if (isFullScan) await store.clearFirstScan()
  }
  const onError = (message: string) => log(`Alerts: ${message}`)
  return startPollLoop({ clock, onError, initialDelayMs: QUICK_SCAN_INTERVAL_MS, retryMs: QUICK_SCAN_INTERVAL_MS }, ({ signal }) =>
    scan(signal).then(() => QUICK_SCAN_INTERVAL_MS),
  )
}

/** Returns how long after an engine’s start its first full scan runs, if the stored due time is `dueMs`. */
export const firstScanDelayMs = (dueMs: number, startMs: number): number => Math.max(dueMs - startMs, MIN_FIRST_SCAN_DELAY_MS)

type DueItem = AlertChange & { of: WatchedDeployment | StoppedDeployment }

/**
 * Creates the scans of the alert loop. They cover running deployments, those that an admin has stopped, those whose Safes are still watched,
 * and newly added destinations.
 */
export function createAlertScanner(deps: AlertDeps, loop?: AbortSignal) {
  const { store, clock } = deps

  const save = async ({ alert, known }: AlertChange) => {
    if (JSON.stringify(alert) !== JSON.stringify(known)) await store.saveAlert(alert)
  }

  /** A delivered alert shows that a channel works, even if its test message failed. */
  async function clearFailedTest(to: Addressee, sentMs: number) {
    const failed = (await store.alerts(to.owner)).filter(({ problem, sinceMs }) => problem !== null && sinceMs <= sentMs)
    for (const test of failed)
      if (test.subject === (await findAlertDestination(deps, to))?.name) await store.saveAlert(markAlertSent(test, sentMs))
  }

  /** Sends one message for alerts that are due, and stores whether it was delivered. */
  async function sendAndRecord(items: readonly AlertChange[], to: Addressee, message: Message) {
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
    markProgress(loop)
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

  /** Checks the deployments `ids`, or else all, records their incidents, and sends the messages that are due. */
  async function scan(ids?: readonly Hex[]) {
    const all = await store.alerts()
    await processUnapprovedAlerts(deps, all, loop)
    await sendTestMessages(all)
    if (ids?.length === 0) return
    const alerts = all.filter((alert) => !isOneOff(alert) && (ids?.includes(alert.deploymentId) ?? true))
    const stored = groupBy<AlertRecord, string>(alerts, ({ deploymentId }) => deploymentId)
    const scope = ids ? 'quick' : 'full'
    const isEngineUp = !deps.isStandby
    const dueIds = ids ? [] : await takeStoppedTurns(deps)
    // The alerts about a Safe go on between its readings, and a recovery may still be unsent when its watch ends.
    const stoppedIds = [...dueIds, ...alerts.flatMap(({ deploymentId, subject }) => (isSafeWatchSubject(subject) ? deploymentId : []))]
    const checks = checksOfScan(scope, isEngineUp)
    const health = await assessDeployments(deps, { ids, stoppedIds, dueIds, checks, scope, hasDetails: true, isEngineUp })
    const affected = [...health].filter(([id, { findings }]) => findings[0] || stored.has(id))
    const nowMs = clock.nowMs()
    const assessed = (await store.watched(affected.map(([id]) => id))).map((of) => {
      const { state = 'closed', findings = [] } = health.get(of.id) ?? {}
      const own = stored.get(of.id)?.filter((alert) => isAlerted(state, alert)) ?? []
      const open = own.flatMap((alert) => (alert.state === 'new' || alert.state === 'told' ? alert.subject : []))
      const alerted = findingsOfScan(scope, findings).filter((finding) => isAlerted(state, finding))
      return { of, own, state, incidents: incidentsOf(of.id, alerted, open, nowMs) }
    })
    const history = assessed.flatMap(({ state, incidents }) => (isStopped(state) ? [] : incidents.filter(isRecorded)))
    // An engine records its own outage when it is back.
    if (isEngineUp) await store.recordIncidents(history, nowMs, ids)
    const stopped = (ids ? [] : await store.stopped(nowMs - CLOSE_ALERT_TTL_MS)).map((of) => ({
      of,
      own: stored.get(of.id)?.filter((alert) => isStopAlertActive(of, alert)) ?? [],
      incidents: incidentsOfStop(of),
    }))
    const changes = [...assessed, ...stopped].flatMap(({ of, own, incidents }) =>
      advanceAlerts(own, incidents, nowMs).map((one) => ({ ...one, of })),
    )
    const kept = new Set(changes.map(({ alert }) => keyOf(alert)))
    for (const alert of alerts) if (!kept.has(keyOf(alert))) await store.deleteAlert(alert)
    const due: DueItem[] = []
    for (const change of changes)
      if (change.isDue && ('stop' in change.of || !(await isRecoveryUnproven(deps, change.of, health.get(change.of.id), change.alert))))
        due.push(change)
      else await save(change)
    await sendAll(due)
  }

  const isOneOffMessageDue = async () => (await store.alerts()).some((alert) => isOneOff(alert) && isDue(alert, clock.nowMs()))
  const findChanged = async () => [...new Set([...(await store.changedStreaks(MIN_FAILING)), ...(await store.changedOpenItems())])]

  return {
    /** Whether a quick scan has anything to do. */
    isQuickScanDue: async () => (await isOneOffMessageDue()) || (await findChanged()).length > 0,
    /** Sends test messages to new alert channels, and reports the failure streaks and the open items that have just begun or ended. */
    quickScan: async () => scan(await findChanged()),
    fullScan: () => scan(),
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
