import { readFileSync } from 'node:fs'
import { describe, expect, test } from 'vitest'
import { deploymentHealthSchema } from '@/app/_schemas/deployment-health'
import { matchesHealth } from '@/app/_server/deployments/list-order'
import { writeMetrics } from '@/app/_server/monitoring/write-metrics'
import { deploymentStateOf } from '@/app/_server/status/public-feeds'
import { describeFindings } from '@/engine/cli/terminal/print-findings'
import { CAUSE_NAMES, CAUSES, type Cause, isOutage } from '@/engine/protocol/health/findings/causes'
import { healthOf } from '@/engine/protocol/health/health-of'
import { shownHealthOf } from '@/engine/protocol/health/shown-health'
import { alertMessage } from '@/engine/runtime/alerts/alert-messages'
import { isRecoveryUnproven } from '@/engine/runtime/alerts/unproven-recovery'
import { uptimeSampleOf } from '@/engine/runtime/health/sample-uptime'
import { EXCLUSIVE, FAULTS, factsAt, failedRuns, ID, MINUTE, PRIVATE, START_MS } from './faults.fixture'
import { firingRules } from './rules.fixture'
import { scan } from './scans.fixture'

const NOW = START_MS + 11 * MINUTE
const EVERY_MINUTE = Array.from({ length: 90 }, (_, minute) => minute)
const SILENT = ['restore_unconfirmed', 'run_failed', 'settings_lost', 'source_unchanged']
const outages = CAUSE_NAMES.filter((cause) => isOutage(CAUSES[cause]) && !SILENT.includes(cause))

function rowOf(...causes: Cause[]) {
  const changes = causes.map((cause) => FAULTS[cause](START_MS, NOW))
  const health = healthOf(factsAt(NOW, changes), NOW)
  const cards = health.findings.filter(({ isSymptom }) => !isSymptom)
  return { causes, name: causes.join(' + '), health, cards, alerted: cards.filter(({ cause }) => !SILENT.includes(cause)) }
}
const pairs = CAUSE_NAMES.flatMap((first, index) => CAUSE_NAMES.slice(index + 1).map((second) => [first, second]))
  .filter((pair) => !EXCLUSIVE.some((group) => pair.every((cause) => group.includes(cause))))
  .map((pair) => rowOf(...pair))
const singles = CAUSE_NAMES.map((cause) => rowOf(cause))
const rows = [rowOf(), ...singles, ...pairs]
const causesOf = (list) => list.map(({ cause }) => cause)
const bothOrders = (list) => [list, list.toReversed()]

describe('every cause, alone and in pairs', () => {
  test('is a finding, which no other hides', () => {
    for (const { name, causes, health } of singles) expect(causesOf(health.findings), name).toEqual(causes)
    for (const { name, causes, health } of pairs) expect(causesOf(health.findings), name).toEqual(expect.arrayContaining(causes))
  })

  test('has one state in the API, the badge, the filter, uptime and the status page, and no private text there', () => {
    for (const { name, causes, health } of rows) {
      const shown = causes.map((cause) => CAUSES[cause].level).find((level) => level !== 'advice') ?? 'healthy'
      const state = shown === 'degraded' ? 'healthy' : shown
      const reply = deploymentHealthSchema.parse(health)
      const views = {
        state: reply.state,
        badge: shownHealthOf(reply),
        filters: ['failing', 'late', 'degraded', 'healthy'].filter((filter) => matchesHealth({ health: reply }, filter)),
        uptime: uptimeSampleOf(health),
        statusPage: [deploymentStateOf(reply), reply.problem?.message],
      }
      expect(views, name).toEqual({
        state,
        badge: state === 'healthy' && causes.includes('run_failed') ? 'last_run_failed' : shown,
        filters: [...new Set([shown, state])],
        uptime: { isUp: state === 'healthy', isDegraded: shown === 'degraded' },
        statusPage: [shown, health.findings.find(isOutage)?.message],
      })
      expect(JSON.stringify([reply.problem, reply.findings]), name).not.toContain(PRIVATE)
    }
  })

  test('has its card’s words and link in one alert, and on the command line', () => {
    for (const { name, causes, health, cards, alerted } of rows) {
      const { findings } = health
      const textsOf = ({ headline, harm, remedy, card }) => [headline, harm, remedy, `/deployments/${ID}#${card}`]
      const missing = (texts, output) => texts.filter((text) => !output.some((line) => line.includes(text)))
      const printed = describeFindings({ id: ID, name, health, findings }, '')
      expect(missing([...cards.flatMap(textsOf), ...findings.map(({ headline }) => headline)], printed), name).toEqual([])
      const spans = causes.map((cause) => [FAULTS[cause], 0, 20])
      const messages = scan(spans, [11]).alerts.map((alert) => alertMessage({ name, alert }, '').text)
      expect([messages.length, missing(alerted.flatMap(textsOf), messages)], name).toEqual([alerted.length, []])
    }
  })

  test('sends one alert and one recovery for each card, whichever is recognised or ends first', () => {
    // Nothing scans an installation that is on hold.
    for (const { causes, health, alerted } of pairs.filter(({ causes }) => !causes.includes('restore_unconfirmed')))
      for (const [first, second] of bothOrders(causes))
        for (const [firstEnd, secondEnd] of alerted.length === 1 ? bothOrders([20, 25]) : [[20, 25]]) {
          // A cause without a start, such as a spent budget, is recognised as soon as it begins.
          const recognised = health.findings.find(({ cause }) => cause === second).sinceMs === null ? 0 : 12
          const spans = [
            [FAULTS[first], 0, firstEnd],
            [FAULTS[second], 0, secondEnd, recognised],
          ]
          const { alerts, recoveries } = scan(spans, [11, 12, 20, 25, 40])
          const [earlier, later] = firstEnd > secondEnd ? [second, first] : [first, second]
          // The alert about open items ends with its last item, so that the next item sends a new one.
          const endsWithItems = earlier === 'open_items' && alerts.every(({ subject }) => subject === '(open items) delivery_reverted')
          const isEarly = isOutage(CAUSES[later]) && recoveries.at(-1)?.minute !== (endsWithItems ? 20 : 25)
          const name = `${first} until ${firstEnd}, then ${second}`
          // The alert about a lost source does not say that runs fail, so another one follows it.
          const isEscalated = first === 'source_gone' && alerted.length === 1 && alerted[0].cause === second
          const expected = isEscalated ? [2, earlier === second ? 2 : 1] : [alerted.length, alerted.length]
          expect([alerts.length, recoveries.length, isEarly], name).toEqual([...expected, false])
        }
  })

  test('sends nothing again if 0.4.0 has sent its alert, or only that of a symptom', () => {
    for (const { name, causes, cards } of rows) {
      const spans = causes.map((cause) => [FAULTS[cause], 0, 20])
      const told = spans.flatMap((span) => scan([span], [11]).stored).map((alert) => ({ ...alert, outage: null }))
      for (const stored of cards.length === 1 ? [told, ...told.map((alert) => [alert])] : [told]) {
        const { alerts, recoveries } = scan(spans, [12, 13], stored)
        expect.soft([...alerts, ...recoveries], name).toEqual([])
      }
    }
  })

  test('fires a rule of the manual, as do causes that alternate and health that cannot be assessed', async () => {
    const parts = { database: true, engines: 1, chains: [], stalls: [], lags: [], blockingNonces: [] }
    const scrape = ({ health }) => writeMetrics({ nowMs: NOW, health: parts, assessed: health && new Map([[ID, health]]) })
    const instances = [...rows.map((row) => [row]), [{}], [rowOf('queue_full'), rowOf('queue_delayed')]]
    const scrapes = await Promise.all(instances.map((turns) => Promise.all(turns.map(scrape))))
    expect(scrapes[0][0].match(/^phat_findings.* 0$/gm)).toHaveLength(CAUSE_NAMES.length)
    const firing = firingRules(scrapes)
    const RULES = { failing: 'PhatDeploymentsFailing', late: 'PhatDeploymentsLate', degraded: 'PhatDeploymentsDegraded' }
    // These have rules of their own, on metrics that are older than findings.
    const OWN_RULE = ['source_gone', 'sources_apart', 'committee_degraded']
    for (const [index, { name, health }] of rows.entries()) {
      const ruled = health.findings.filter(({ cause, level }) => level !== 'advice' && !OWN_RULE.includes(cause))
      expect(firing[index], name).toEqual(ruled.map(({ cause, level }) => `${RULES[level]} ${cause}`).sort())
    }
    expect(firing.slice(-2)).toEqual([['PhatHealthUnknown'], [`${RULES.failing} queue_full`, `${RULES.late} queue_delayed`]])
  })

  test('has its level and its alert in the manual', () => {
    const manual = readFileSync(new URL('../../../docs/reference/health-states.md', import.meta.url), 'utf8')
    const listed = [...manual.matchAll(/^\| `(\w+)` \| (failing|late|degraded|advice) \| (.*?) \|/gm)].map((match) => match.slice(1))
    const delayOf = (ms) => (ms === 0 ? 'at once' : Number.isFinite(ms) ? `${ms / MINUTE} min` : 'none')
    const alertOf = ({ afterMs, code }) => `${delayOf(afterMs)}${code ? `, as \`${code}\`` : ''}`
    expect(listed).toEqual(CAUSE_NAMES.map((cause) => [cause, CAUSES[cause].level, alertOf(CAUSES[cause].alert)]))
  })
})

const faults = {
  ...FAULTS,
  movedFeed: (sinceMs) => ({ feedStreaks: [{ node: 'moved', description: 'BTC/USD', runs: 2, sinceMs }] }),
  expired: (sinceMs) => failedRuns(5, sinceMs, 'settlement_expired'),
  unread(sinceMs, nowMs) {
    const { details, failures } = failedRuns(5, sinceMs, 'agreement_shortfall', nowMs)
    return { failures, details: { failing: { ...details.failing, reason: 'Base cannot be reached.' } } }
  },
  reverted: (sinceMs) => failedRuns(5, sinceMs, 'delivery_reverted'),
}
const summaryOf = (sent) => sent.map(({ minute, code }) => `${minute} ${code}`)

test.each([
  ['relayer_unfunded', 'relayer_low write_late expired write_overdue'],
  ['chain_down', 'check_failed write_late trigger_failing expired write_overdue'],
  ['chain_down', 'read_late run_stuck unread'],
  ['chain_stalled', 'write_late transaction_stuck node_behind run_stuck queue_delayed queue_full'],
  ['engine_down', 'read_late run_overdue write_overdue'],
  ['operators_offline', 'committee_degraded runs_failing read_late write_overdue'],
  ['group_frozen', 'write_late reverted write_overdue'],
  ['runs_failing', 'source_gone read_late write_overdue'],
  ['feed_not_moved', 'movedFeed write_overdue'],
  ['value_held', 'write_overdue'],
])('%s is one outage with %s', (cause, symptoms) => {
  for (const end of [30, 40]) {
    const spans = symptoms.split(' ').map((one, index) => [faults[one], index, 32 + index])
    const { alerts, recoveries } = scan([[faults[cause], 0, end], ...spans], EVERY_MINUTE)
    expect(alerts.map(({ outage }) => outage)).toEqual([rowOf(cause).cards[0].card])
    expect(recoveries.map(({ minute }) => minute)).toEqual([Math.max(end, 31 + spans.length)])
  }
})

const allBut = (...causes) => outages.filter((cause) => !causes.includes(cause))

test.each([
  ['open_items', allBut('open_items')],
  ['value_held', allBut('value_held', 'write_overdue')],
  ['feeds_failing', [...allBut('feeds_failing', 'write_overdue'), 'source_gone']],
  ['feed_not_moved', allBut('feed_not_moved', 'write_overdue')],
  ['read_chain_stalled', ['runs_failing', 'read_late', 'write_overdue']],
  ['safe_allowance_differs', allBut('safe_allowance_differs')],
  ...['relayer_low', 'source_gone', 'committee_degraded', 'check_failed'].map((cause) => [cause, outages]),
  ...['relayer_unfunded', 'budget_spent', 'group_frozen', 'chain_down'].map((cause) => [cause, ['runs_failing', 'value_held']]),
])('an old %s does not silence an independent fault', (old, later) => {
  for (const cause of later) {
    const { alerts } = scan(
      [
        [FAULTS[old], 0, 99],
        [FAULTS[cause], 30, 99],
      ],
      [11, 41],
    )
    expect
      .soft(
        alerts.map(({ minute }) => minute),
        cause,
      )
      .toEqual([11, 41])
  }
})

test.each([
  ['chain_stalled', '0 chain_stalled', '(chain) stalled eip155:8453'],
  ['budget_spent', '0 budget_spent', '(deployment) budget_spent'],
  ['node_behind', '5 node_behind', '(deployment) node_behind'],
  ['effect_retrying', '5 effect_retrying', '(deployment) effect_retrying'],
  ['trigger_failing', '5 chain_not_followed', '(chain) following'],
  ['runs_failing', '3 too_few_sources', ''],
  ['feeds_failing', '3 feeds_failing', '(feed) out'],
  ['value_held', '0 value_held', '(held) limit'],
  ['write_late', '2 write_late', ''],
  ['read_late', '2 run_late', ''],
  ['run_overdue', '3 run_late', ''],
  ['run_stuck', '7 run_late', ''],
  ['queue_delayed', '6 queue_delayed', ''],
  ['trigger_behind', '3 trigger_behind', ''],
  ['write_overdue', '4 feed_stopped', ''],
])('%s alerts with the minute and code “%s”, under its stored subject', (cause, summary, subject) => {
  const { alerts } = scan([[FAULTS[cause], 0, 20]], EVERY_MINUTE)
  expect([summaryOf(alerts), alerts[0].subject]).toEqual([[summary], subject])
  if (!['chain_stalled', 'budget_spent', 'node_behind'].includes(cause)) expect(alerts[0].text).toContain(PRIVATE)
})

const always = (fault) => [fault, 0, 99]
const threshold = (alertAfter) => always(() => ({ details: { alertAfter } }))
const runs = (count) => always((sinceMs, nowMs) => failedRuns(count, sinceMs, undefined, nowMs))
const feed = (count) => always((sinceMs) => ({ feedStreaks: [{ node: 'out', description: 'ETH/USD', runs: count, sinceMs }] }))
const [stale, unread, held] = [FAULTS.write_overdue, FAULTS.read_late, FAULTS.value_held].map(always)

test.each([
  ['five failed runs, which also name the cause of a stale feed', [runs(5), stale], ['0 too_few_sources']],
  ['unread sources before five runs have failed', [runs(2), unread], ['2 too_few_sources']],
  ['fewer failed runs than the owner’s threshold', [runs(4), unread, threshold(5)], []],
  ['one failed run, with a threshold of one', [runs(1), threshold(1)], ['0 too_few_sources']],
  ['a feed that reaches the threshold', [feed(5), threshold(5)], ['0 feeds_failing']],
  ['a feed below the threshold, ten minutes after its heartbeat', [feed(4), threshold(5)], ['70 feeds_failing']],
  ['the same without a heartbeat', [feed(4), threshold(5), always(() => ({ maxSkipMs: null }))], []],
  ['a hold of a feed that is already stale', [stale, [FAULTS.value_held, 20, 99]], ['4 feed_stopped', '20 value_held']],
  ['one failed run during a long hold', [held, stale, [FAULTS.run_failed, 20, 21]], ['0 value_held']],
])('the alerts about %s', (_, spans, expected) => {
  const { alerts, recoveries } = scan(spans, EVERY_MINUTE)
  expect([summaryOf(alerts), recoveries]).toEqual([expected, []])
})

test.each([
  ['a symptom that outlasts its cause', [[FAULTS.value_held, 0, 20], stale], ['0 value_held', '30 feed_stopped'], []],
  [
    'a late feed during its cause’s cooldown',
    [
      [FAULTS.transaction_stuck, 0, 5],
      [FAULTS.transaction_stuck, 10, 99],
      [FAULTS.write_late, 12, 99],
    ],
    ['0 transaction_stuck', '13 transaction_stuck'],
    [5],
  ],
  [
    'a chain that is down once while a source fails',
    [runs(5), always(() => ({ readChains: ['eip155:8453'] })), [FAULTS.chain_down, 20, 21]],
    ['0 too_few_sources'],
    [],
  ],
  [
    'runs that failed only during an outage',
    [
      [FAULTS.chain_down, 0, 20],
      [faults.expired, 1, 80],
    ],
    ['1 chain_unreachable'],
    [80],
  ],
  [
    'a cause that returns before the next run',
    [
      [FAULTS.relayer_unfunded, 0, 20],
      [faults.expired, 1, 99],
      [FAULTS.relayer_unfunded, 70, 99],
    ],
    ['0 relayer_unfunded', '70 relayer_unfunded'],
    [],
  ],
  [
    'a run that fails after the open items were dismissed',
    [
      [FAULTS.open_items, 0, 20],
      [faults.reverted, 0, 50],
      [FAULTS.runs_failing, 50, 99],
    ],
    ['0 open_items', '50 too_few_sources'],
    [20],
  ],
])('the messages about %s', (_, spans, expected, recovered) => {
  const { alerts, recoveries } = scan(spans, EVERY_MINUTE)
  expect([summaryOf(alerts), recoveries.map(({ minute }) => minute)]).toEqual([expected, recovered])
})

test.each(['trigger_behind', 'run_stuck', 'queue_delayed', 'write_late', 'run_overdue'])(
  'a run that failed long ago changes neither the alerts nor the recovery of %s',
  (cause) => {
    const delays = [
      [FAULTS[cause], 20, 30],
      [FAULTS[cause], 110, 999],
    ]
    function messagesOf(spans) {
      const { alerts, recoveries } = scan([...spans, ...delays], [...Array(130).keys()])
      return summaryOf([...alerts, ...recoveries].filter(({ minute }) => minute >= 20))
    }
    expect(messagesOf([])).toHaveLength(3)
    for (const items of [[], [[FAULTS.open_items, 0, 5]], [[FAULTS.open_items, 0, 999]]])
      expect(messagesOf([...items, [faults.reverted, 0, 999]])).toEqual(messagesOf([]))
  },
)

test('an empty relayer on one chain does not hide a late write on another', () => {
  const unfunded = (sinceMs) => ({ checked: [{ ...FAULTS.relayer_unfunded(sinceMs).checked[0], chain: 'eip155:1' }] })
  const expiring = (sinceMs, nowMs) => failedRuns(5, sinceMs, 'settlement_expired', nowMs)
  const { alerts } = scan([always(unfunded), always(expiring), [FAULTS.write_late, 50, 99]], EVERY_MINUTE)
  expect(summaryOf(alerts)).toEqual(['0 relayer_unfunded', '52 write_late'])
})

test('a retried message that is given up has not recovered until a run succeeds', async () => {
  const [recovery] = scan([[FAULTS.effect_retrying, 0, 20]], EVERY_MINUTE).recoveries
  const isHeldBack = (failing) => isRecoveryUnproven({}, { failing }, undefined, recovery)
  expect([await isHeldBack({ code: 'effect_failed' }), await isHeldBack(null)]).toEqual([true, false])
})
