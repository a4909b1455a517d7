import { groupBy } from '../../agree/group-by'
import { formatMinute } from '../../deploy/format-time'
import { quorumOf } from '../../deploy/quorum'
import type { HealthFacts } from '../facts'
import { describeFailover } from '../failover'
import { timingOf } from '../find-delays'
import { SAFE_WATCH_CHECK } from '../safe-watch'
import { THROTTLED_FOR_MS } from '../throttling'
import { describeTriggerProblem } from '../trigger-problem'
import { CAUSE_NAMES, CAUSES } from './causes'
import { chainProblems } from './chain-problems'
import { cardOf, chainSubjectOf, type Finding, type Problem } from './finding'
import { delayProblems, feedProblems, unfinishedWork } from './run-problems'
import { withSeparateFaults } from './separate-faults'
import { createRootFinder } from './symptoms'

/** How long a trigger’s error is tolerated. RPC nodes occasionally drop a request, and the next poll retries it. */
const TRIGGER_RETRY_MS = 30_000
/** Longer than a node takes to count as offline, so that the restart of a node does not fail its deployments. */
const OFFLINE_MS = 60_000

/**
 * Returns everything that is wrong with a deployment, the most urgent first. Health, cards, alerts, metrics and uptime are views of it.
 * @example findingsOf(facts, Date.now()).map(({ cause }) => cause) // ['relayer_unfunded', 'write_late', 'relayer_low']
 */
export function findingsOf(facts: HealthFacts, nowMs: number, { heartbeatMs, delays } = timingOf(facts, nowMs)): Finding[] {
  const found = [...unfinishedWork(facts, nowMs)]
  if (facts.status === 'running') {
    found.push(...(facts.checked ?? []), ...installationProblems(facts, nowMs), ...chainProblems(facts))
    found.push(...triggerProblems(facts, nowMs), ...feedProblems(facts, heartbeatMs, nowMs), ...delayProblems(facts, delays, nowMs))
  } else found.push(...(facts.checked ?? []).filter(({ check }) => check === SAFE_WATCH_CHECK))
  found.sort((a, b) => CAUSE_NAMES.indexOf(a.cause) - CAUSE_NAMES.indexOf(b.cause))
  const problems = withSeparateFaults(found, facts)
  const rootOf = createRootFinder(problems, facts)
  const findings = problems.map((problem) => {
    const [{ level, harm, remedy }, root] = [CAUSES[problem.cause], rootOf(problem)]
    const texts = { headline: problem.headline ?? problem.message, harm: problem.harm ?? harm, remedy: problem.remedy || remedy }
    return { ...problem, ...texts, level, sinceMs: problem.sinceMs ?? null, card: cardOf(root.subject), isSymptom: root !== problem }
  })
  // Many feeds can be late for one reason, which a card says once.
  return [...groupBy(findings, ({ card, cause, subject, chain }) => `${card} ${cause} ${subject} ${chain}`).values()].flatMap(
    ([first]) => first ?? [],
  )
}

function* installationProblems(
  { isOnHold, isEngineUp, restore, failovers = [], operators, lastRead, changedMs }: HealthFacts,
  nowMs: number,
): Iterable<Problem> {
  if (isOnHold) yield { cause: 'restore_unconfirmed', subject: '(restore)', message: 'The installation is on hold after a restore.' }
  else if (!isEngineUp) yield { cause: 'engine_down', subject: '(engine)', message: 'No engine is running, so no run starts.' }
  if (restore?.state === 'unconfirmed') {
    const message = `This installation was restored from a backup of ${formatMinute(restore.backupMs)}.`
    yield { cause: 'restore_unreviewed', subject: '(restore)', message, sinceMs: restore.restoredMs }
  }
  // Each failover has a subject of its own, so that neither an open alert nor its cooldown holds back the next one.
  for (const failover of failovers) {
    const { noticedMs } = failover
    yield { cause: 'database_failover', subject: `(failover) ${noticedMs}`, message: describeFailover(failover), sinceMs: noticedMs }
  }
  if (!operators) return
  const { n, q } = quorumOf(operators.length)
  const polls = operators.flatMap(({ isBanned, seenMs }) => (isBanned ? [] : (seenMs ?? 0))).sort((a, b) => b - a)
  // A run that was just signed proves a quorum as well as a poll does.
  const quorumMs = polls.length < q ? 0 : Math.max(polls[q - 1] ?? 0, lastRead?.atMs ?? 0)
  if (nowMs - quorumMs <= OFFLINE_MS) return
  const message = `Operators online: ${polls.filter((seenMs) => nowMs - seenMs <= OFFLINE_MS).length} of ${n}. A run needs ${q}.`
  // The time of a ban is unknown. An earlier start would make it part of an outage that the owner already knows of.
  yield { cause: 'operators_offline', subject: '(operators)', message, sinceMs: quorumMs || null, deadlineMs: quorumMs || changedMs }
}

const REJECTIONS = {
  queue_full: 'the deployment’s queue is full',
  backlog_full: 'too many runs are waiting',
  messages_throttled: 'they exceed a rate limit',
}

function* triggerProblems(facts: HealthFacts, nowMs: number): Iterable<Problem> {
  const { trigger, triggerErrorSinceMs: sinceMs, lastThrottled, watchedChain: chain, details } = facts
  if (trigger === 'missing')
    yield {
      cause: 'trigger_missing',
      subject: '(trigger)',
      message: 'This installation does not have the trigger’s brick, so no run starts.',
    }
  if (sinceMs !== null && nowMs - sinceMs > TRIGGER_RETRY_MS) {
    const { text: message, overText: recovery } = describeTriggerProblem(facts.triggerErrorCode)
    const { message: detail, remedy } = details?.triggerError ?? {}
    yield { cause: 'trigger_failing', subject: chainSubjectOf('following'), message, recovery, detail, remedy, sinceMs, chain }
  }
  if (!lastThrottled || Math.abs(nowMs - lastThrottled.atMs) > THROTTLED_FOR_MS) return
  const cause = lastThrottled.code === 'queue_full' || lastThrottled.code === 'backlog_full' ? lastThrottled.code : 'messages_throttled'
  yield { cause, subject: '(messages)', message: `Webhook messages are being rejected, because ${REJECTIONS[cause]}.` }
}
