import { formatDuration } from '../../../bricks/kit'
import type { WatchedDeployment } from '../../adapters/prisma/store'
import type { OpenIncident, RunRecord } from '../../interfaces'
import type { Delay } from '../../protocol/health/find-delays'
import type { DeploymentHealth } from '../../protocol/health/health-of'
import { NODE_BEHIND_REMEDY } from '../../protocol/health/nodes-behind'
import { describeOpenItems, formatCapped, OPEN_ITEMS_SUBJECT } from '../../protocol/health/open-items'
import { MIN_OUTAGE_MS } from './chain-incidents'
import { alertedDelayOf, DELAY_TEXTS } from './delay-incident'

/** The number of consecutive runs that must fail before the owner is alerted, unless the owner chooses another number. */
export const MIN_FAILING = 5
/** How long a message must have been retried to raise an alert. Its run only fails hours later, when it is given up. */
const RETRYING_MS = 300_000

type DelayedRun = Pick<RunRecord, 'number' | 'status' | 'reason'>
type Problem = Omit<OpenIncident, 'deploymentId' | 'subject' | 'mend'>

/**
 * Returns the incident that concerns a deployment as a whole. Of several problems, it reports the one that explains the most. `run` is the
 * one that `alertedDelayOf` names.
 */
export function incidentOf(
  deployment: WatchedDeployment,
  health: DeploymentHealth | undefined,
  nowMs: number,
  run?: DelayedRun | null,
): OpenIncident | undefined {
  const { id, failing, alertAfter, hasOpenIncident } = deployment
  const streak = failing && failingRuns(failing)
  const problem =
    (failing && failing.runs >= (alertAfter ?? MIN_FAILING) ? streak : undefined) ??
    (health && (spentBudget(health, nowMs) ?? nodesBehind(health, nowMs) ?? lateWork(deployment, health, nowMs, run))) ??
    retriedMessage(deployment, nowMs) ??
    // A deployment has not recovered while its last run has failed, for example because the retried message was given up.
    (hasOpenIncident ? streak : undefined)
  return problem ? { deploymentId: id, subject: '', mend: null, ...problem } : undefined
}

/** Returns the incident of a deployment’s open items. It has a subject of its own, so that no other problem hides it or ends it. */
export function openItemsIncidentOf(
  { id, firstOpenItem: first }: WatchedDeployment,
  health: DeploymentHealth | undefined,
): OpenIncident | undefined {
  if (!health?.openItems) return undefined
  const { count, oldestMs } = health.openItems
  return {
    deploymentId: id,
    subject: OPEN_ITEMS_SUBJECT,
    code: 'open_items',
    text: `${describeOpenItems(count)}${first ? ` Run ${first.runNumber}: ${asSentence(first.reason)}` : ''}`,
    remedy: 'The deployment’s page lists each item with its remedy. Dismiss those that need nothing more.',
    overText: 'No item is open any more.',
    mend: null,
    sinceMs: oldestMs,
  }
}

function failingRuns(failing: NonNullable<WatchedDeployment['failing']>): Problem {
  const { runs, code, reason, remedy, sinceMs, lastRunId } = failing
  const text = `${runs === 1 ? 'A run' : `${runs} runs in a row`} did not succeed. ${asSentence(reason)}`
  return { code, text, remedy, overText: 'Runs succeed again.', sinceMs, streak: { runs, lastRunId } }
}

function spentBudget({ problem }: DeploymentHealth, nowMs: number): Problem | undefined {
  if (problem?.cause !== 'budget_spent') return undefined
  return {
    code: 'budget_spent',
    text: `${problem.message} Runs are skipped.`,
    remedy: 'Ask an admin to raise the budget, or wait for the next day (UTC).',
    overText: 'The gas budget allows runs again.',
    sinceMs: nowMs,
  }
}

function nodesBehind({ problem }: DeploymentHealth, nowMs: number): Problem | undefined {
  if (problem?.cause !== 'node_behind' || problem.sinceMs === null || nowMs - problem.sinceMs < MIN_OUTAGE_MS) return undefined
  const { cause: code, message: text, sinceMs } = problem
  return { code, text, remedy: NODE_BEHIND_REMEDY, overText: 'The chain has an RPC node that is up to date again.', sinceMs }
}

function lateWork(deployment: WatchedDeployment, health: DeploymentHealth, nowMs: number, run?: DelayedRun | null): Problem | undefined {
  const delay = alertedDelayOf(deployment, health, nowMs)
  if (!delay) return undefined
  // Failed runs explain unread sources best, and have a remedy of their own.
  if (delay.cause === 'read_late' && deployment.failing) return failingRuns(deployment.failing)
  const text = `${describeDelay(delay, health, nowMs)} ${explainDelay(deployment, health, run)}`.trim()
  return { ...DELAY_TEXTS[delay.cause], text, sinceMs: delay.sinceMs }
}

function describeDelay({ cause, message, sinceMs }: Delay, { heartbeatMs, queue }: DeploymentHealth, nowMs: number): string {
  const age = formatMinutes(nowMs - sinceMs)
  if (cause === 'queue_delayed' && queue)
    return `The queue’s length is ${formatCapped(queue.count)}, and its oldest item has waited for ${age}.`
  if (cause !== 'write_overdue') return `${message} The delay is ${age}.`
  return `The feed is stale: a write is ${age} overdue${heartbeatMs === null ? '' : `, and is expected every ${formatMinutes(heartbeatMs)}`}.`
}

function explainDelay({ lastRun, queueReason }: WatchedDeployment, { queue }: DeploymentHealth, run?: DelayedRun | null): string {
  if (run)
    return run.reason
      ? `Run ${run.number}: ${asSentence(run.reason)}`
      : `Run ${run.number} is still ${run.status}, and has reported no error.`
  if (queue) return asSentence(queueReason) || 'The queue is waiting for an earlier run.'
  return lastRun ? `The last run: ${asSentence(lastRun.reason)}` : ''
}

function retriedMessage({ retrying }: WatchedDeployment, nowMs: number): Problem | undefined {
  if (!retrying || nowMs - retrying.sinceMs < RETRYING_MS) return undefined
  return {
    code: 'effect_retrying',
    text: `A message or an upload keeps failing, and is being retried. ${asSentence(retrying.detail)}`,
    remedy: retrying.remedy,
    overText: 'Messages and uploads are delivered again.',
    sinceMs: retrying.sinceMs,
  }
}

const formatMinutes = (ms: number): string => formatDuration(ms < 60_000 ? ms : Math.round(ms / 60_000) * 60_000)

const asSentence = (text: string): string => {
  const first = text.charAt(0).toUpperCase() + text.slice(1)
  return first === '' || /[.!?]$/.test(first) ? first : `${first}.`
}
