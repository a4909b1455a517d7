import type { HealthState, LastOutcome } from '../record/statuses'
import type { HealthFacts } from './facts'
import { describeFailingFeeds, type FailingFeed } from './failing-feeds'
import { timingOf } from './find-delays'
import { isOutage } from './findings/causes'
import type { Finding } from './findings/finding'
import { findingsOf } from './findings/findings-of'
import { describeAllOpenItems, totalOpenItems } from './findings/open-item-problems'
import { failingFeedsOf } from './findings/run-problems'
import { availabilityAt } from './idle-writes'

/** The API’s `deploymentHealthSchema` describes its fields. */
export type DeploymentHealth = ReturnType<typeof healthOf>

/**
 * Sums up a deployment’s findings. It is `late` if its sources were not read on time or a due write is not on its chain, for
 * whatever reason. It is `failing` if an error is known, which then explains the delay or announces one.
 * @example healthOf(facts, Date.now()).state // 'late'
 */
export function healthOf(facts: HealthFacts, nowMs: number) {
  const timing = timingOf(facts, nowMs)
  const { heartbeatMs, writeDueMs, delays } = timing
  const findings = findingsOf(facts, nowMs, timing)
  const { queue = null, heldValues = [], feedStreaks = [] } = facts
  const lastOutcome: LastOutcome = facts.failures || feedStreaks.length > 0 ? 'failed' : facts.hasSucceeded ? 'succeeded' : 'none'
  const isRunning = facts.status === 'running'
  const late = [...new Set(delays.flatMap(({ targets }) => targets))].filter(({ feed }) => feed !== null)
  const failingFeeds = isRunning ? failingFeedsOf(facts, nowMs).map(({ runs: _, ...feed }) => feed) : []
  // An overdue write is left out, because it may be that of a failing feed. Each feed is checked against its own heartbeat.
  const others = findings.filter(({ cause }) => !['feeds_failing', 'write_overdue', 'feed_not_moved'].includes(cause))
  return {
    findings,
    delays,
    queue,
    openItems: totalOpenItems(facts),
    lastOutcome,
    heartbeatMs,
    state: facts.status === 'running' ? stateOf(findings) : facts.status,
    problem: isRunning ? problemOf(findings.find(isOutage), failingFeeds, facts) : null,
    isUpgradeUntested: facts.isUpgradeUntested ?? false,
    lastWriteMs: facts.lastWrite?.atMs ?? null,
    writeDueMs: isRunning ? writeDueMs : null,
    staleSinceMs: findings.find(({ cause }) => cause === 'write_overdue')?.sinceMs ?? null,
    ...(heldValues.length > 0 && { heldValues }),
    ...(isRunning && facts.lostSources?.[0] && { lostSources: facts.lostSources }),
    ...(isRunning && facts.writes && { availability: availabilityAt(facts.writes, facts.idleRuns, nowMs) }),
    ...(late.length > 0 && { lateFeeds: late.map(({ node, chain }) => ({ node, chain })) }),
    ...(failingFeeds.length > 0 && { failingFeeds, otherFeedsState: stateOf(others) }),
  }
}

const stateOf = ([worst]: readonly Finding[]): HealthState =>
  worst?.level === 'failing' || worst?.level === 'late' ? worst.level : 'healthy'

/** `problem` is a released field, in which all failing feeds share one sentence, as do all open items, and a retried message counts as a stuck run. */
function problemOf(finding: Finding | undefined, [feed, ...others]: readonly FailingFeed[], facts: HealthFacts) {
  if (!finding) return null
  if (finding.cause === 'open_items') return { cause: finding.cause, message: describeAllOpenItems(facts), sinceMs: finding.sinceMs }
  // Programs know a short Safe by its open items.
  if (finding.cause === 'safe_short_of_funds')
    return { cause: 'open_items' as const, message: finding.message, sinceMs: totalOpenItems(facts)?.oldestMs ?? finding.sinceMs }
  const message = finding.cause === 'feeds_failing' && feed ? describeFailingFeeds(feed, others.length) : finding.message
  return { cause: finding.cause === 'effect_retrying' ? 'run_stuck' : finding.cause, message, sinceMs: finding.sinceMs }
}
