import { formatDuration } from '../../../bricks/kit'
import type { WatchedDeployment } from '../../adapters/prisma/store'
import type { OpenIncident } from '../../interfaces'
import type { DeploymentHealth } from '../../protocol/health/health-of'
import { describeOpenItems, formatCapped, OPEN_ITEMS_SUBJECT } from '../../protocol/health/open-items'

/** The number of consecutive runs that must fail before the owner is alerted, unless the owner chooses another number. */
export const MIN_FAILING = 5
/** How long a write, a trigger’s check or a queued run must be overdue to raise an alert. The deployment’s page shows it as late much sooner. */
export const OVERDUE_MS = 600_000
/** How long a message must have been retried to raise an alert. Its run only fails hours later, when it is given up. */
const RETRYING_MS = 300_000

type Problem = Omit<OpenIncident, 'deploymentId' | 'subject' | 'mend'>

/** Returns the incident that concerns a deployment as a whole. Of several problems, it reports the one that explains the most. */
export function incidentOf(deployment: WatchedDeployment, health: DeploymentHealth | undefined, nowMs: number): OpenIncident | undefined {
  const { id, failing, alertAfter, hasOpenIncident } = deployment
  const streak = failing && failingRuns(failing)
  const problem =
    (failing && failing.runs >= (alertAfter ?? MIN_FAILING) ? streak : undefined) ??
    (health &&
      (blockedRuns(deployment, health, nowMs) ?? staleFeed(deployment, health, nowMs) ?? delayedQueue(deployment, health, nowMs))) ??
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

/** Finds the problems that keep runs from starting, and therefore cause no failed run. */
function blockedRuns({ hasChainTrigger }: WatchedDeployment, { problem }: DeploymentHealth, nowMs: number): Problem | undefined {
  if (problem?.cause === 'budget_spent')
    return {
      code: 'budget_spent',
      text: `${problem.message} Runs are skipped.`,
      remedy: 'Ask an admin to raise the budget, or wait for the next day (UTC).',
      overText: 'The gas budget allows runs again.',
      sinceMs: nowMs,
    }
  // The problems of a chain trigger are reported, with their causes, by `chainIncidents`.
  if (hasChainTrigger) return undefined
  if (problem?.cause !== 'trigger_behind' || problem.sinceMs === null || nowMs - problem.sinceMs <= OVERDUE_MS) return undefined
  return {
    code: 'trigger_behind',
    text: problem.message,
    remedy: 'Check that the trigger’s sources respond.',
    overText: 'The trigger is up to date again.',
    sinceMs: problem.sinceMs,
  }
}

function staleFeed({ lastRun, hasOpenIncident }: WatchedDeployment, health: DeploymentHealth, nowMs: number): Problem | undefined {
  const { staleSinceMs, heartbeatMs } = health
  if (staleSinceMs === null || nowMs - staleSinceMs <= OVERDUE_MS) return undefined
  // A hold has its own alert. An earlier incident goes on, because the feed has not recovered.
  if (health.heldValues && !hasOpenIncident) return undefined
  const expected = heartbeatMs === null ? '' : `, and is expected every ${formatMinutes(heartbeatMs)}`
  const last = lastRun ? ` The last run: ${asSentence(lastRun.reason)}` : ''
  return {
    code: 'feed_stopped',
    text: `The feed is stale: a write is ${formatMinutes(nowMs - staleSinceMs)} overdue${expected}.${last}`,
    remedy: 'Check its runs, the chain’s node and the relayer’s balance.',
    overText: 'The feed is being written again.',
    sinceMs: staleSinceMs,
  }
}

function delayedQueue({ queueReason }: WatchedDeployment, { queue }: DeploymentHealth, nowMs: number): Problem | undefined {
  if (!queue || nowMs - queue.oldestMs <= OVERDUE_MS) return undefined
  const wait = `The queue’s length is ${formatCapped(queue.count)}, and its oldest item has waited for ${formatMinutes(nowMs - queue.oldestMs)}.`
  return {
    code: 'queue_delayed',
    text: `${wait} ${asSentence(queueReason)}`.trim(),
    remedy: 'Open the oldest unfinished run to see what it is waiting for.',
    overText: 'The queue has caught up.',
    sinceMs: queue.oldestMs,
  }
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
