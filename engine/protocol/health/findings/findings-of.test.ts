import { describe, expect, test } from 'vitest'
import { healthOf } from '../health-of'
import { shownHealthOf } from '../shown-health'
import { CAUSE_NAMES, CAUSES, LEVELS } from './causes'
import { cardOf, deploymentSubjectOf, publicSubjectOf } from './finding'
import { findingsOf } from './findings-of'
import { delayProblems } from './run-problems'

const MINUTE = 60_000
const NOW = 1_000 * MINUTE
const ago = (minutes: number) => NOW - minutes * MINUTE
const chain = { id: 'eip155:1', name: 'Ethereum', blockTimeMs: 2000, finalityTimeoutMs: 30 * MINUTE, problem: null }
const webhook = {
  status: 'running',
  changedMs: 0,
  isEngineUp: true,
  chains: [chain],
  lastWrite: null,
  lastRead: null,
  hasSucceeded: true,
  trigger: 'on_demand',
  nextDue: () => null,
  maxSkipMs: null,
  nextDueMs: null,
  checkedMs: null,
  triggerErrorSinceMs: null,
  targets: [],
  missingWrites: [],
  failures: null,
  openRuns: [],
}
const found = (change) => findingsOf({ ...webhook, ...change }, NOW)
const health = (change) => healthOf({ ...webhook, ...change }, NOW)
const checked = (...causes: string[]) => ({ checked: causes.map((cause) => ({ cause, subject: cause, message: 'It is so.' })) })
const stall = (id: string) => ({ stalls: [{ chain: id, name: 'Chain', block: 7, sinceMs: ago(9) }] })
const seen = (...agesMs: number[]) => ({ operators: agesMs.map((ageMs) => ({ seenMs: NOW - ageMs })) })
const failures = { runs: 2, sinceMs: ago(9) }
const feed = { node: 'eth', description: 'ETH / USD', runs: 2, sinceMs: ago(9) }
const held = { node: 'limit', name: 'ETH', value: '90', reference: '50', sinceMs: ago(9), releaseMs: null }
const unfinished = {
  failures,
  heldValues: [held],
  openItems: [{ cause: 'delivery_reverted', count: 1, oldestMs: ago(90) }],
  isEngineUp: false,
  ...checked('relayer_low'),
}

test.each([
  ['a stalled chain that it writes to', stall('eip155:1'), 'failing', ['chain_stalled']],
  ['a stalled chain that it only reads', stall('eip155:10'), 'degraded', ['read_chain_stalled']],
  ['a node that is behind', { nodesBehind: { message: '', sinceMs: ago(9) } }, 'failing', ['node_behind']],
  ['an unconfirmed restore', { restore: { state: 'unconfirmed', backupMs: 0, restoredMs: 1 } }, 'healthy', ['restore_unreviewed']],
  ['a confirmed restore', { restore: { state: 'confirmed', backupMs: 0, restoredMs: 1 } }, 'healthy', []],
  ['a hold without an engine', { isOnHold: true, isEngineUp: false }, 'failing', ['restore_unconfirmed']],
  ['a quorum that polled a minute ago', seen(NOW, 0, MINUTE, 0), 'healthy', []],
  ['a quorum that polled earlier', seen(NOW, 0, MINUTE + 1, 0), 'failing', ['operators_offline']],
  ['silent operators who have just signed', { ...seen(NOW, NOW, NOW, NOW), lastRead: { atMs: NOW } }, 'healthy', []],
  ['a trigger’s error of 30 seconds', { triggerErrorSinceMs: NOW - 30_000 }, 'healthy', []],
  ['a longer error of its trigger', { triggerErrorSinceMs: NOW - 30_001 }, 'failing', ['trigger_failing']],
  ['a message that is retried for four minutes', { retryingSinceMs: ago(4) }, 'healthy', []],
  ['a message that is retried for five minutes', { retryingSinceMs: ago(5) }, 'late', ['effect_retrying']],
  ['a run that only retries a message', { openRuns: [{ phase: 'retrying', sinceMs: ago(4) }] }, 'late', ['effect_retrying']],
  ['advice', checked('backup_overdue'), 'healthy', ['backup_overdue']],
  ['advice and a low balance', checked('backup_overdue', 'relayer_low'), 'degraded', ['relayer_low', 'backup_overdue']],
  ['a low balance and no grant', checked('relayer_low', 'safe_not_granted'), 'failing', ['safe_not_granted', 'relayer_low']],
  ['unfinished work in a pause', { ...unfinished, status: 'paused' }, 'paused', ['value_held', 'open_items', 'run_failed']],
  [
    'a grant left after closing',
    { checked: [{ cause: 'safe_too_wide', subject: 'a', check: 'safe/limits' }], status: 'closed' },
    'closed',
    ['safe_too_wide'],
  ],
  ['failed runs before it was closed', { failures, status: 'closed' }, 'closed', []],
])('a deployment with %s', (_, change, shown, causes) => {
  const result = health(change)
  expect([shownHealthOf(result), result.findings.map(({ cause }) => cause)]).toEqual([shown, causes])
})

test.each([
  ['failing', 'bricks_held group_moved group_frozen feed_not_moved safe_not_granted safe_allowance_differs'],
  ['degraded', 'transaction_stuck transaction_cancelled committee_degraded operator_outdated enclave_outdated safe_too_wide source_gone'],
  ['degraded', 'sources_apart rate_above_limit events_skipped check_failed settings_lost'],
  ['healthy', 'bricks_changed workflow_outdated fork_gas_low answer_gas_low source_unchanged'],
])('a deployment is shown as %s after any of: %s', (shown, causes) => {
  for (const cause of causes.split(' ')) expect(shownHealthOf(health(checked(cause))), cause).toBe(shown)
})

test('causes are ordered by level, apart from another allowance, which ranks below delays', () => {
  const ranks = CAUSE_NAMES.filter((name) => name !== 'safe_allowance_differs').map((name) => LEVELS.indexOf(CAUSES[name].level))
  expect(ranks).toEqual(ranks.toSorted())
  expect(health({ ...checked('safe_allowance_differs'), retryingSinceMs: ago(5) }).state).toBe('late')
})

test('only an outage of a running deployment is its problem, and a retried message keeps its released cause', () => {
  expect(health(checked('relayer_low')).problem).toBeNull()
  expect(health({ ...unfinished, status: 'paused' }).problem).toBeNull()
  expect(health({ retryingSinceMs: ago(5) }).problem).toMatchObject({ cause: 'run_stuck', sinceMs: ago(5) })
})

test('a moved feed does not fail the other feeds, but a missing grant does', () => {
  const stateWith = (cause: string) => health({ feedStreaks: [feed], ...checked(cause) }).otherFeedsState
  expect(['feed_not_moved', 'safe_not_granted'].map(stateWith)).toEqual(['healthy', 'failing'])
})

test('a failed run is shown before a degraded state', () => {
  const degraded = { state: 'healthy', findings: [{ level: 'degraded' }] }
  expect(['succeeded', 'failed'].map((lastOutcome) => shownHealthOf({ ...degraded, lastOutcome }))).toEqual(['degraded', 'last_run_failed'])
})

test('a symptom is on the card of its cause, and a stall that is found twice is listed once', () => {
  const change = { ...stall('eip155:1'), chains: [{ ...chain, problem: 'stalled' }], ...checked('transaction_stuck') }
  const [cause, ...others] = found(change)
  expect(cause).toMatchObject({ isSymptom: false, sinceMs: ago(9), detail: expect.stringContaining('since block 7') })
  expect(others).toMatchObject([{ cause: 'transaction_stuck', isSymptom: true, card: cause.card }])
})

test('offline operators count from the last moment with a quorum, and a ban from the last change', () => {
  expect(found(seen(0, 9 * MINUTE, 5 * MINUTE, 0))).toMatchObject([
    { sinceMs: ago(5), deadlineMs: ago(5), message: 'Operators online: 2 of 4. A run needs 3.' },
  ])
  const operators = [true, true, false, false].map((isBanned) => ({ isBanned, seenMs: NOW }))
  expect(found({ operators, changedMs: 7 })).toMatchObject([{ sinceMs: null, deadlineMs: 7 }])
})

test.each([
  [4, null, undefined, undefined],
  [5, null, 0, 0],
  [2, 2, 0, 0],
  [9, 10, Number.POSITIVE_INFINITY, ago(9) + 70 * MINUTE],
])('%i failed runs with the threshold %s alert at %s, and those of a feed at %s', (runs, alertAfter, forRuns, forFeed) => {
  const facts = { ...webhook, failures: { ...failures, runs }, feedStreaks: [{ ...feed, runs }], details: { alertAfter } }
  const findings = findingsOf(facts, NOW, { heartbeatMs: 60 * MINUTE, delays: [] })
  expect(findings.map(({ alertMs }) => alertMs)).toEqual([forRuns, forFeed])
})

test.each([
  ['fetch: It answered 500.', false],
  ['No quorum. fetch: It answered 500.', false],
  ['The feed “a. b: c” could not be read.', true],
  [undefined, false],
])('whether runs with the reason %j failed outside their bricks', (reason, isOutsideBricks) => {
  expect(found({ failures, details: { failing: { reason } } })).toMatchObject([{ isOutsideBricks }])
})

test.each([
  [{}, { headline: 'ETH: The value 90 is too far from the last written value, 50.', harm: CAUSES.value_held.harm }],
  [{ expected: { min: '', max: '80' } }, { headline: expect.stringContaining('expected range of −∞ to 80') }],
  [{ releaseMs: MINUTE + 1 }, { harm: 'It is held until 1970-01-01 00:01 UTC, and then written.' }],
  [
    { releaseMs: MINUTE, isAccepted: true },
    { harm: 'The owner has released it.', remedy: 'The next run writes it.' },
  ],
])('a value that is held with %j is explained, without figures in its public message', (change, texts) => {
  expect(found({ heldValues: [{ ...held, ...change }] })).toMatchObject([{ ...texts, message: expect.not.stringMatching(/\d/) }])
})

test('open items offer the fix of failed runs only if they began together', () => {
  const fix = { kind: 'test_safe' }
  const fixOf = (oldestMs: number) =>
    found({ failures, details: { explained: { fix }, firstOpenItems: [] }, openItems: [{ cause: 'unknown', count: 1, oldestMs }] })[1].fix
  expect([ago(8), ago(90)].map(fixOf)).toEqual([fix, undefined])
})

describe('a delay', () => {
  const describeDelay = (delay, facts = {}) =>
    [...delayProblems({ ...webhook, ...facts }, [{ cause: 'read_late', sinceMs: ago(5), targets: [], ...delay }], NOW)][0]

  test('has its own subject only if it began well after the last failed run', () => {
    const subjectAfter = (failedMs) => {
      const facts = { ...webhook, failures, details: { failing: { failedMs } } }
      return findingsOf(facts, NOW, { delays: [{ cause: 'read_late', sinceMs: ago(5), targets: [] }] })[1].subject
    }
    const subjects = [ago(6), ago(7), null].map(subjectAfter)
    expect(subjects).toEqual(['', deploymentSubjectOf('delay'), ''])
  })

  test('of a reading waits for the owner’s threshold of failed runs, and one of a write does not', () => {
    const patient = { failures, details: { alertAfter: 9 } }
    expect(describeDelay({}, patient).alertMs).toBe(Number.POSITIVE_INFINITY)
    expect(describeDelay({ cause: 'write_late' }, patient).alertMs).toBeUndefined()
    for (const change of [{ failures: null }, { details: {} }]) expect(describeDelay({}, { ...patient, ...change }).alertMs).toBeUndefined()
  })

  test('of a write names its chain, its feeds and its own run', () => {
    const details = { lastRun: { id: 'b', reason: 'done' }, delayedRuns: [{ id: 'a', number: 3, reason: 'no gas' }] }
    const late = describeDelay({ cause: 'write_late', runId: 'a', targets: [{ node: 'eth', chain: chain.id }] }, { details })
    expect(late).toMatchObject({ chain: chain.id, feeds: ['(feed) eth'], runId: 'a', detail: expect.stringContaining('Run 3: No gas.') })
  })
})

test('the API hides a deployment’s subjects, and names outside ASCII get different cards', () => {
  expect([deploymentSubjectOf('delay'), '(feed) eth'].map(publicSubjectOf)).toEqual(['', '(feed) eth'])
  expect(['', '(feed) eth'].map(cardOf)).toEqual(['finding-runs', 'finding-feed-eth'])
  expect(cardOf('金')).not.toBe(cardOf('銀'))
})

test('a short Safe leads the card of the items that wait for it, and the released problem still names the open items', () => {
  const short = { cause: 'safe_short_of_funds', subject: '(open items) safe_short_of_funds', message: 'A Safe is short.' }
  const { findings, problem } = health({ checked: [short], openItems: [{ cause: 'safe_short_of_funds', count: 5, oldestMs: ago(9) }] })
  expect(findings).toMatchObject([
    { cause: 'safe_short_of_funds', isSymptom: false },
    { cause: 'open_items', isSymptom: true, card: findings[0].card },
  ])
  expect(problem).toMatchObject({ cause: 'open_items', sinceMs: ago(9) })
})
