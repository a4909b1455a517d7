import { describe, expect, it } from 'vitest'
import type { ChainFacts, HealthFacts } from './facts'
import { healthOf } from './health-of'
import { shownHealthOf } from './shown-health'

const MINUTE = 60_000
const HOUR = 60 * MINUTE
const DAY = 24 * HOUR
const NOW = 100 * DAY + 12 * HOUR

const every = (intervalMs: number) => (afterMs: number) => (Math.floor(afterMs / intervalMs) + 1) * intervalMs
const written = (ageMs: number) => ({ lastWrite: { atMs: NOW - ageMs, runEndedMs: NOW - ageMs + 1000 } })
const chain: ChainFacts = { id: 'base', name: 'Base', blockTimeMs: 2000, finalityTimeoutMs: 30 * MINUTE, problem: null }
const target = { node: 'out', slot: 0, chain: 'base', feed: 'ETH/USD', isGrouped: false, isUnconditional: false }
const read = (ageMs: number, hasTurn = false) => ({ lastRead: { atMs: NOW - ageMs, endedMs: null, hasTurn } })
/** A feed that runs every minute and has a heartbeat of an hour. */
const feed: HealthFacts = {
  status: 'running',
  changedMs: 0,
  isEngineUp: true,
  chains: [chain],
  ...written(10 * MINUTE),
  trigger: 'schedule',
  nextDue: every(MINUTE),
  maxSkipMs: HOUR,
  nextDueMs: NOW + MINUTE,
  targets: [target],
  awaitsFinality: false,
  missingWrites: [],
  ...read(0),
  hasSucceeded: true,
  failures: null,
  openRuns: [],
  checkedMs: null,
  triggerErrorSinceMs: null,
}
const webhook: Partial<HealthFacts> = { trigger: 'on_demand', nextDue: () => null, nextDueMs: null, lastWrite: null, targets: [] }
const pushedFeed = { ...webhook, targets: [target] }
const keeper = { targets: [{ ...target, feed: null }], awaitsFinality: true, maxSkipMs: null, ...read(14 * MINUTE, true) }
const watcher: Partial<HealthFacts> = { ...webhook, trigger: 'chain', checkedMs: NOW - 10_000 }
const openItems = [{ cause: 'messages_lost', count: 1, oldestMs: NOW - 9 * DAY }]
const health = (change: Partial<HealthFacts>) => healthOf({ ...feed, ...change }, NOW)

it.each<[string, Partial<HealthFacts>]>([
  ['a feed that skips within its heartbeat', written(59 * MINUTE)],
  ['a feed whose heartbeat write is being sent', written(62 * MINUTE)],
  ['a new feed', { lastWrite: null, changedMs: NOW - MINUTE }],
  ['a feed that was just resumed', { ...written(9 * DAY), changedMs: NOW - MINUTE }],
  ['a webhook that was never called', webhook],
  ['a webhook that was throttled some minutes ago', { ...webhook, lastThrottled: { code: 'backlog_full', atMs: NOW - 3 * MINUTE } }],
  ['a webhook that last wrote long ago', { ...webhook, ...written(90 * DAY) }],
  ['a keeper whose condition has not held for months', { maxSkipMs: null, ...written(90 * DAY) }],
  ['a keeper whose next message waits for finality', { ...webhook, ...keeper, queue: { count: 1, oldestMs: NOW - 13 * MINUTE } }],
  ['a keeper whose checks wait for finality', { ...keeper, trigger: 'poll', checkedMs: NOW - 14 * MINUTE }],
  [
    'a feed whose failed run is retried in five minutes',
    { nextDue: every(5 * MINUTE), ...read(9 * MINUTE), failures: { runs: 1, sinceMs: NOW - 299_000 } },
  ],
  ['a trigger on a quiet chain', watcher],
  ['a long queue that is being worked off', { ...webhook, queue: { count: 900, oldestMs: NOW - 4 * MINUTE } }],
  ['a chain trigger that lost one request', { ...watcher, triggerErrorSinceMs: NOW - 5000 }],
  ['a polling trigger that missed one check', { ...webhook, trigger: 'poll', nextDue: every(HOUR), checkedMs: NOW - 2 * HOUR }],
  ['one failed run that is retried within a minute', { failures: { runs: 1, sinceMs: NOW - 1000 } }],
  [
    'a keeper’s write that waits for finality',
    {
      ...keeper,
      maxSkipMs: 0,
      lastWrite: { atMs: NOW - 15 * MINUTE, runEndedMs: null },
      openRuns: [{ phase: 'finality', sinceMs: NOW - 15 * MINUTE }],
    },
  ],
  ['a committee with one node offline', { ...webhook, lastRead: null, operators: [NOW, NOW, NOW, null].map((seenMs) => ({ seenMs })) }],
])('%s is healthy', (_, change) => {
  expect(health(change)).toMatchObject({ state: 'healthy', problem: null, staleSinceMs: null })
})

it.each<[string, string, Partial<HealthFacts>]>([
  ['failing', 'engine_down', { isEngineUp: false }],
  ['failing', 'engine_down', { ...webhook, isEngineUp: false }],
  ['failing', 'restore_unconfirmed', { isEngineUp: false, isOnHold: true }],
  [
    'failing',
    'operators_offline',
    { ...webhook, lastRead: null, operators: [NOW, NOW, NOW - 2 * MINUTE, null].map((seenMs) => ({ seenMs })) },
  ],
  ['failing', 'operators_offline', { operators: [false, false, true, true].map((isBanned) => ({ seenMs: NOW, isBanned })) }],
  ['failing', 'chain_down', { chains: [chain, { ...chain, problem: 'down' }] }],
  ['failing', 'chain_stalled', { chains: [{ ...chain, problem: 'stalled' }] }],
  ['failing', 'chain_removed', { chains: [{ ...chain, problem: 'removed' }] }],
  ['failing', 'relayer_unfunded', { chains: [{ ...chain, problem: 'relayer_unfunded' }] }],
  ['failing', 'budget_spent', { chains: [{ ...chain, problem: 'budget_spent' }] }],
  ['failing', 'trigger_missing', { ...webhook, trigger: 'missing' }],
  ['failing', 'trigger_failing', { ...watcher, triggerErrorSinceMs: NOW - MINUTE }],
  ['failing', 'runs_failing', { failures: { runs: 2, sinceMs: NOW - MINUTE } }],
  ['failing', 'runs_failing', { ...webhook, failures: { runs: 1, sinceMs: NOW } }],
  ['failing', 'runs_failing', { nextDue: every(DAY), failures: { runs: 1, sinceMs: NOW } }],
  ['failing', 'runs_failing', { failures: { runs: 1, sinceMs: NOW - 10 * MINUTE } }],
  ['late', 'run_stuck', { ...webhook, openRuns: [{ phase: 'settling', sinceMs: NOW - 3 * MINUTE }] }],
  ['late', 'run_stuck', { openRuns: [{ phase: 'agreeing', sinceMs: NOW - 6 * MINUTE }] }],
  ['late', 'run_stuck', { openRuns: [{ phase: 'finality', sinceMs: NOW - HOUR }] }],
  ['late', 'run_stuck', { openRuns: [{ phase: 'retrying', sinceMs: NOW - 3 * MINUTE }] }],
  ['late', 'read_late', { ...read(3 * MINUTE), openRuns: [{ phase: 'finality', sinceMs: NOW - 3 * MINUTE }] }],
  ['late', 'read_late', { ...pushedFeed, openRuns: [{ phase: 'agreeing', sinceMs: NOW, createdMs: NOW - 67_000 }] }],
  ['late', 'read_late', { ...pushedFeed, queue: { count: 1, oldestMs: NOW - 67_000 } }],
  ['late', 'read_late', { ...watcher, targets: [target], ...read(2 * MINUTE, true), queue: { count: 1, oldestMs: NOW } }],
  ['late', 'queue_delayed', { ...webhook, ...keeper, queue: { count: 9, oldestMs: NOW - HOUR } }],
  ['late', 'run_overdue', { nextDueMs: NOW - 3 * MINUTE }],
  ['late', 'trigger_behind', { ...watcher, checkedMs: NOW - 6 * MINUTE }],
  ['late', 'trigger_behind', { ...watcher, checkedMs: null }],
  ['failing', 'backlog_full', { ...webhook, lastThrottled: { code: 'backlog_full', atMs: NOW - MINUTE } }],
  ['failing', 'messages_throttled', { ...webhook, lastThrottled: { code: 'too_many_runs', atMs: NOW - MINUTE } }],
  ['late', 'trigger_behind', { ...webhook, trigger: 'poll', nextDue: every(MINUTE), checkedMs: NOW - 5 * MINUTE }],
  ['failing', 'queue_full', { ...webhook, openItems, lastThrottled: { code: 'queue_full', atMs: NOW - MINUTE } }],
  ['failing', 'open_items', { openItems }],
  ['failing', 'open_items', { openItems, failures: { runs: 1, sinceMs: NOW - 1000 } }],
  ['late', 'queue_delayed', { ...webhook, queue: { count: 1, oldestMs: NOW - 6 * MINUTE } }],
  ['late', 'write_overdue', written(64 * MINUTE)],
  ['late', 'write_overdue', { maxSkipMs: 0, ...written(4 * MINUTE) }],
  ['late', 'write_overdue', { lastWrite: null }],
])('a deployment is %s because of %s (%#)', (state, cause, change) => {
  expect(health(change)).toMatchObject({ state, problem: { cause } })
})

it.each<[string, Partial<HealthFacts>]>([
  ['healthy', {}],
  ['upgraded', { isUpgradeUntested: true }],
  ['last_run_failed', { isUpgradeUntested: true, failures: { runs: 1, sinceMs: NOW - 1000 } }],
  ['waiting', { hasSucceeded: false, lastWrite: null, changedMs: NOW - MINUTE }],
  ['last_run_failed', { failures: { runs: 1, sinceMs: NOW - 1000 } }],
  ['last_run_failed', { hasSucceeded: false, failures: { runs: 1, sinceMs: NOW - 1000 } }],
  ['late', { hasSucceeded: false, lastWrite: null }],
  ['paused', { status: 'paused', failures: { runs: 1, sinceMs: NOW - 1000 } }],
])('a deployment is shown as %s (%#)', (shown, change) => expect(shownHealthOf(health(change))).toBe(shown))

it('reports a paused or closed deployment as such during an outage', () => {
  for (const status of ['paused', 'closed'] as const)
    expect(health({ status, isEngineUp: false, ...written(DAY) })).toMatchObject({ state: status, problem: null, staleSinceMs: null })
})

it('reports a stale feed beside the failure that causes it', () => {
  expect(health({ isEngineUp: false, ...written(2 * HOUR) })).toMatchObject({ state: 'failing', staleSinceMs: NOW - HOUR + MINUTE })
})

describe('a due value', () => {
  const missing = (ageMs: number, change = {}) => ({
    runId: '0x01',
    slot: 0,
    dueMs: NOW - ageMs,
    startedMs: NOW - ageMs,
    lostMs: null,
    idleMs: null,
    isOvertaken: false,
    deliveredSlots: [],
    hasEnded: false,
    hasReason: false,
    ...change,
  })
  const lost = { lostMs: NOW - 3000, idleMs: NOW - 1000, hasEnded: true }

  it.each<[string, number, Partial<HealthFacts>]>([
    ['45 s on a chain with fast blocks', 45_000, {}],
    ['three blocks on a chain with slow ones', 60_000, { chains: [{ ...chain, blockTimeMs: 20_000 }] }],
    ['15 s and three blocks on a faster schedule', 21_000, { nextDue: every(1000) }],
    ['15 s from a staggered start', 65_000, { nextDue: every(DAY), lastRead: { ...read(0).lastRead, startDelayMs: 50_000 } }],
    ['the same time on a daily schedule', 45_000, { nextDue: every(DAY) }],
    ['a minute and three blocks without a schedule', 66_000, { trigger: 'on_demand', nextDue: () => null }],
    ['the blocks of its own chain', 45_000, { chains: [chain, { ...chain, id: 'slow', blockTimeMs: 20_000 }] }],
    ['the grace period if it creates its feed', 140_000, { lastWrite: null, changedMs: NOW - 3 * MINUTE }],
    ['the grace period after a handover', 140_000, { handoverMs: NOW - 5 * MINUTE }],
    ['three more minutes on a Substrate chain', 186_000, { chains: [{ ...chain, writeMs: 3 * MINUTE }] }],
  ])('is late after %s', (_, limitMs, change) => {
    const causes = [limitMs, limitMs + 1].map((ageMs) => health({ ...change, missingWrites: [missing(ageMs)] }).problem?.cause)
    expect(causes).toEqual([undefined, 'write_late'])
  })

  it('excuses only the scheduled times that were skipped while it was being mined', () => {
    const minedLate = { ...read(2 * MINUTE), lastWrite: { atMs: NOW - 1000, runEndedMs: null } }
    const causes = [NOW + MINUTE, NOW - MINUTE].map((nextDueMs) => health({ ...minedLate, nextDueMs }).problem?.cause)
    expect(causes).toEqual([undefined, 'read_late'])
  })

  it('counts from a scheduled time that was missed before its run', () => {
    const states = [1, 2].map((minutes) => health({ missingWrites: [missing(0, { previousRunMs: NOW - minutes * MINUTE })] }).state)
    expect(states).toEqual(['healthy', 'late'])
  })

  it('is not made good by a run that counted on a pending write', () => {
    expect(health({ missingWrites: [missing(HOUR, lost)] }).state).toBe('healthy')
    expect(health({ missingWrites: [missing(HOUR, lost), missing(0)] }).state).toBe('healthy')
    expect(health({ missingWrites: [missing(HOUR, lost), missing(2000)] }).problem?.sinceMs).toBe(NOW - HOUR)
  })

  it('is late only on the chain that lacks it, until it is written there', () => {
    const targets = [target, { ...target, slot: 1, chain: 'other' }]
    const { lateFeeds } = health({ targets, missingWrites: [missing(HOUR, { ...lost, deliveredSlots: [1] })] })
    expect(lateFeeds).toEqual([{ node: 'out', chain: 'base' }])
    const apart = [target, { ...target, node: 'second', slot: 256, chain: 'other' }]
    expect(health({ targets: apart, missingWrites: [missing(HOUR, lost)] }).lateFeeds).toEqual(lateFeeds)
  })

  it('is made good by a later report only if that must contain its feed', () => {
    const group = (isUnconditional: boolean) => [0, 256].map((slot) => ({ ...target, slot, isGrouped: true, isUnconditional }))
    const missingWrites = [missing(HOUR, { isOvertaken: true })]
    const states = [[target], group(true), group(false), keeper.targets].map((targets) => health({ targets, missingWrites }).state)
    expect(states).toEqual(['healthy', 'healthy', 'late', 'late'])
  })
})

describe('the heartbeat', () => {
  it('is the longer of the brick’s heartbeat and the schedule’s interval', () => {
    expect(health({}).heartbeatMs).toBe(HOUR)
    expect(health({ nextDue: every(DAY) }).heartbeatMs).toBe(DAY)
    expect(health({ maxSkipMs: 0 }).heartbeatMs).toBe(MINUTE)
    expect(health(webhook).heartbeatMs).toBeNull()
  })

  it('as an upper limit requires a write in the last run before it expires', () => {
    const facts = {
      nextDue: (afterMs: number) => NOW + every(HOUR)(afterMs - NOW + 10 * MINUTE) - 10 * MINUTE,
      maxSkipMs: 90 * MINUTE,
      ...written(70 * MINUTE),
    }
    expect(health(facts)).toMatchObject({ state: 'healthy', writeDueMs: NOW + 50 * MINUTE })
    expect(health({ ...facts, isUpperLimit: true })).toMatchObject({ state: 'late', writeDueMs: NOW - 10 * MINUTE })
  })

  it('spans a break in the schedule', () => {
    const afterWeekend = (afterMs: number) => every(MINUTE)(Math.max(afterMs, NOW + DAY))
    const { state, heartbeatMs } = health({ nextDue: afterWeekend, maxSkipMs: 0, ...written(DAY) })
    expect(state).toBe('healthy')
    expect(heartbeatMs).toBeGreaterThan(2 * DAY)
    expect(health({ nextDue: afterWeekend, ...written(DAY) })).toMatchObject({ state, heartbeatMs: HOUR, writeDueMs: NOW + DAY + MINUTE })
  })
})

describe('feeds that fail while others go on', () => {
  const streak = (description: string, runs: number, ageMs: number) => ({ node: description, description, runs, sinceMs: NOW - ageMs })

  it('are named by the first, and all listed', () => {
    const feedStreaks = [streak('BTC/USD', 9, HOUR), streak('ETH/USD', 2, MINUTE), streak('SOL/USD', 2, MINUTE)]
    const problem = { cause: 'feeds_failing', message: 'BTC/USD and 2 more feeds are not being updated.', sinceMs: NOW - HOUR }
    expect(health({ feedStreaks, openItems })).toMatchObject({ state: 'failing', problem })
    const others = [{}, written(DAY), { nextDueMs: NOW - HOUR }, { openItems }, { isEngineUp: false }]
    const states = others.map((change) => health({ feedStreaks, ...change }).otherFeedsState)
    expect(states).toEqual(['healthy', 'healthy', 'late', 'failing', 'failing'])
    expect(health({ feedStreaks }).failingFeeds).toEqual(feedStreaks.map(({ runs: _, ...feed }) => feed))
    expect(health({ feedStreaks, failures: { runs: 2, sinceMs: NOW } })).toMatchObject({
      problem: { cause: 'runs_failing' },
      failingFeeds: { length: 3 },
    })
  })

  it('may each fail once, if the schedule retries soon', () => {
    const feedStreaks = [streak('BTC/USD', 1, 1000)]
    expect(health({ feedStreaks }).failingFeeds).toBeUndefined()
    expect(shownHealthOf(health({ feedStreaks }))).toBe('last_run_failed')
    expect(health({ feedStreaks, nextDue: every(DAY) }).problem?.message).toBe('BTC/USD is not being updated.')
  })
})

it('says from when senders must repeat their messages', () => {
  expect(health({ openItems, repeatFromMs: NOW }).problem.message).toContain(`at or after ${new Date(NOW).toISOString()}`)
})
