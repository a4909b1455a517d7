import { formatDuration } from '../../../../bricks/kit'
import { formatMinute } from '../../deploy/format-time'
import { BRICK_ID } from '../../evaluate/brick-titles'
import { isTolerated } from '../deadlines'
import type { HealthFacts } from '../facts'
import { describeFailingFeeds } from '../failing-feeds'
import { type Delay, STUCK_MESSAGES } from '../find-delays'
import { formatCapped } from '../open-items'
import { asSentence } from './as-sentence'
import { deploymentSubjectOf, type Problem } from './finding'
import { openItemProblems } from './open-item-problems'

/** The number of consecutive failed runs that raise an alert at once, unless the owner chooses another number. */
export const MIN_FAILING = 5
/** An owner who has chosen a threshold is alerted about a failing feed at the latest this long after its heartbeat. */
const OVERDUE_MS = 600_000
/** How long a message may be retried while its run also waits for something else. */
const MAX_RETRYING_MS = 300_000
const NEVER = Number.POSITIVE_INFINITY

export const HELD_PREFIX = '(held) '
export const feedSubjectOf = (node: string): string => `(feed) ${node}`

/** Says how to release the values of a deployment. */
export const holdRemedy = (deploymentId: string): string =>
  `Check the source. If it is right, choose “Release” on the deployment’s page, or run: phat deployments release ${deploymentId} --key-file KEY`

const rounded = (value: string): string => Number(value).toLocaleString('en-US', { maximumSignificantDigits: 7 })
const formatMinutes = (ms: number): string => formatDuration(ms < 60_000 ? ms : Math.round(ms / 60_000) * 60_000)

/** An owner who has chosen a threshold accepts that many failed runs, until `latestMs`. */
const alertMsOfStreak = ({ details }: HealthFacts, runs: number, latestMs = NEVER): number | undefined =>
  runs >= (details?.alertAfter ?? MIN_FAILING) ? 0 : details?.alertAfter ? latestMs : undefined

/** Finds failed runs, held values and open items. A pause does not end them. */
export function* unfinishedWork(facts: HealthFacts, nowMs: number): Iterable<Problem> {
  const { failures, details, status } = facts
  if (failures && status !== 'closed') {
    const { runs, sinceMs } = failures
    const { code, reason, remedy, failedMs, lastRunId: runId } = details?.failing ?? {}
    yield {
      cause: status !== 'running' || isTolerated(failures, facts, nowMs) ? 'run_failed' : 'runs_failing',
      message: `The last ${runs === 1 ? 'run' : `${runs} runs`} did not succeed.`,
      headline: `${runs === 1 ? 'A run' : `${runs} runs in a row`} did not succeed.`,
      subject: '',
      detail: asSentence(reason),
      code,
      remedy,
      runId,
      runs,
      failedMs,
      sinceMs,
      alertMs: alertMsOfStreak(facts, runs),
      isOutsideBricks: reason !== undefined && ![...reason.matchAll(BRICK_ID)].some(([, id]) => id),
      ...details?.explained,
    }
  }
  for (const { node, name, value, reference, expected, sinceMs, releaseMs, isAccepted } of facts.heldValues ?? []) {
    const surprise = expected
      ? `outside the expected range of ${expected.min || '−∞'} to ${expected.max || '∞'}`
      : `too far from the last written value, ${rounded(reference)}`
    yield {
      cause: 'value_held',
      subject: HELD_PREFIX + node,
      sinceMs,
      remedy: holdRemedy(details?.id ?? 'ID'),
      message: `A value is held, because it is ${expected ? 'outside the expected range' : 'too far from the last written one'}.`,
      headline: `${name}: The value ${rounded(value)} is ${surprise}.`,
      ...(releaseMs !== null && { harm: `It is held until ${formatMinute(releaseMs)}, and then written.` }),
      ...(isAccepted && { harm: 'The owner has released it.', remedy: 'The next run writes it.' }),
      recovery: `“${name}” is no longer held. No action is needed.`,
    }
  }
  yield* openItemProblems(facts)
}

export const failingFeedsOf = (facts: HealthFacts, nowMs: number) =>
  facts.feedStreaks?.filter((one) => !isTolerated(one, facts, nowMs)) ?? []

/** Each feed has a subject of its own, so that one which fails for weeks does not hide the next. */
export const feedProblems = (facts: HealthFacts, heartbeatMs: number | null, nowMs: number): Problem[] =>
  failingFeedsOf(facts, nowMs).map((feed) => ({
    cause: 'feeds_failing',
    subject: feedSubjectOf(feed.node),
    message: describeFailingFeeds(feed, 0),
    sinceMs: feed.sinceMs,
    detail: asSentence(facts.details?.failingFeeds?.reason),
    remedy: facts.details?.failingFeeds?.remedy,
    runId: facts.details?.lastRun?.id,
    recovery: `${feed.description} is no longer failing.`,
    alertMs: alertMsOfStreak(facts, feed.runs, feed.sinceMs + (heartbeatMs ?? NEVER) + OVERDUE_MS),
  }))

/** Describes overdue work. Delays have the subject of failed runs, until `withSeparateFaults` has told them apart. */
export function* delayProblems(facts: HealthFacts, delays: readonly Delay[], nowMs: number): Iterable<Problem> {
  const { details, failures, retryingSinceMs = null } = facts
  const retried = delays.find(({ isRetry }) => isRetry)
  if (retried || (retryingSinceMs !== null && nowMs - retryingSinceMs >= MAX_RETRYING_MS))
    yield {
      cause: 'effect_retrying',
      subject: deploymentSubjectOf('effect_retrying'),
      sinceMs: retryingSinceMs ?? retried?.sinceMs,
      message: STUCK_MESSAGES.retrying,
      detail: asSentence(details?.retrying?.detail),
      remedy: details?.retrying?.remedy,
      runId: retried?.runId,
    }
  for (const { cause, message, sinceMs, deadlineMs, runId, targets } of delays.filter(({ isRetry }) => !isRetry))
    yield {
      cause,
      message,
      sinceMs,
      deadlineMs,
      runId: runId ?? details?.lastRun?.id,
      subject: '',
      ...(cause === 'write_late' && lateTargetsOf(facts, targets)),
      headline: cause === 'write_overdue' ? 'The feed is stale.' : undefined,
      detail: `The delay is ${formatMinutes(nowMs - sinceMs)}. ${explainDelay(facts, runId)}`.trim(),
      alertMs: cause === 'read_late' && failures && details?.alertAfter ? NEVER : undefined,
    }
}

function lateTargetsOf(facts: HealthFacts, targets: Delay['targets']): Pick<Problem, 'chain' | 'feeds' | 'recovery'> {
  const chain = targets[0]?.chain
  const name = facts.chains.find(({ id }) => id === chain)?.name ?? chain
  // A write to another chain may still be overdue, under an alert of its own.
  const recovery = facts.targets.some((one) => one.chain !== chain) ? `No write to ${name} is overdue any more.` : undefined
  return { chain, feeds: targets.map(({ node }) => feedSubjectOf(node)), recovery }
}

function explainDelay({ details, queue }: HealthFacts, runId: string | undefined): string {
  const run = details?.delayedRuns?.find(({ id }) => id === runId)
  if (run) return `Run ${run.number}${run.reason ? `: ${asSentence(run.reason)}` : ` is still ${run.status}, and has reported no error.`}`
  if (queue)
    return `The queue’s length is ${formatCapped(queue.count)}. ${asSentence(details?.queueReason) || 'It waits for an earlier run.'}`
  return details?.lastRun ? `The last run: ${asSentence(details.lastRun.reason)}` : ''
}
