import { expect, test } from 'vitest'
import { describeFindings } from '@/engine/cli/terminal/print-findings'
import { publicSubjectOf } from '@/engine/protocol/health/findings/finding'
import { healthOf } from '@/engine/protocol/health/health-of'
import { FAULTS, factsAt, ID, MINUTE, openItems, PRIVATE, START_MS } from './faults.fixture'
import { scan } from './scans.fixture'

const [row, short, unread] = [openItems('row_invalid'), openItems('safe_short_of_funds', 5), openItems('chain_unreachable', 5)]
const NONE_OPEN = 'No item is open any more.'

function messagesOf(spans, stored = []) {
  const { alerts, recoveries } = scan(spans, [...Array(240).keys()], stored)
  return {
    alerts: alerts.map(({ minute, subject }) => `${minute} ${subject}`),
    recoveries: recoveries.map(({ minute, overText }) => `${minute} ${overText}`),
  }
}

test('each cause has a finding that counts and quotes its items, and the released fields still cover all items', () => {
  const nowMs = START_MS + MINUTE
  const health = healthOf(factsAt(nowMs, [short(nowMs, nowMs), row(START_MS, nowMs)]), nowMs)
  expect(health).toMatchObject({
    openItems: { count: 6, oldestMs: START_MS },
    problem: { cause: 'open_items', message: 'Accepted work was not carried out: 6 items are open.', sinceMs: START_MS },
    findings: [
      { cause: 'open_items', headline: expect.stringContaining('1 item is open'), detail: `Run 7: ${PRIVATE} row_invalid.` },
      { cause: 'open_items', headline: expect.stringContaining('5 items are open'), detail: `Run 7: ${PRIVATE} safe_short_of_funds.` },
    ],
  })
  expect(health.findings.map(({ subject }) => publicSubjectOf(subject))).toEqual(['(open items)', '(open items)'])
  const printed = describeFindings({ id: ID, name: 'Salaries', health, findings: health.findings }, '')
  expect(printed.filter((line) => line.includes('Cause:'))).toEqual(['  Cause: row_invalid', '  Cause: safe_short_of_funds'])
})

test('a new cause alerts while an old one is open, and only the last recovery says that no item is open', () => {
  expect(
    messagesOf([
      [row, 0, 100],
      [short, 30, 50],
    ]),
  ).toEqual({
    alerts: ['0 (open items) row_invalid', '30 (open items) safe_short_of_funds'],
    recoveries: ['50 The items with the cause safe_short_of_funds are gone. Other items are still open.', `100 ${NONE_OPEN}`],
  })
})

test.each([0, 1])('a short Safe that is recognised %i minutes after its items shares their alert, which outlasts the top-up', (delay) => {
  const spans = [
    [row, 0, 999],
    [short, 30, 50],
    [FAULTS.safe_short_of_funds, 30 + delay, 40],
  ]
  expect(messagesOf(spans)).toEqual({
    alerts: ['0 (open items) row_invalid', '30 (open items) safe_short_of_funds'],
    recoveries: [expect.stringMatching(/^50 /)],
  })
})

test('more items with a known cause send no alert', () => {
  expect(
    messagesOf([
      [row, 0, 30],
      [openItems('row_invalid', 900), 30, 999],
    ]),
  ).toEqual({ alerts: ['0 (open items) row_invalid'], recoveries: [] })
})

test('causes that end together send one recovery', () => {
  expect(messagesOf([row, short, unread].map((fault) => [fault, 0, 20])).recoveries).toEqual([`20 ${NONE_OPEN}`])
})

test('work that only changes its cause has not recovered', () => {
  expect(
    messagesOf([
      [short, 0, 10],
      [unread, 10, 100],
    ]),
  ).toEqual({ alerts: ['0 (open items) safe_short_of_funds', '10 (open items) chain_unreachable'], recoveries: [`100 ${NONE_OPEN}`] })
})

test.each([1, 5, 15])('a cause that flips every %i minutes alerts at most once an hour', (minutes) => {
  const spans = Array.from({ length: 60 / minutes }, (_, at) => [at % 2 ? unread : short, at * minutes, (at + 1) * minutes])
  const { alerts, recoveries } = messagesOf(spans)
  expect(alerts).toEqual(['0 (open items) safe_short_of_funds', `${minutes} (open items) chain_unreachable`])
  expect(recoveries.length).toBeLessThanOrEqual(2)
  expect(recoveries.filter((text) => text.includes(NONE_OPEN))).toEqual([`60 ${NONE_OPEN}`])
})

test('a recovery that an earlier release has not sent waits for the items that have opened since', () => {
  const [told] = scan([[row, 0, 1]], [0]).stored
  const over = { ...told, subject: '(open items)', outage: 'finding-open-items', state: 'over' }
  expect(messagesOf([], [over]).recoveries).toEqual([`0 ${NONE_OPEN}`])
  expect(messagesOf([[short, 0, 20]], [over])).toEqual({ alerts: ['0 (open items) safe_short_of_funds'], recoveries: [`20 ${NONE_OPEN}`] })
})

test('a row that left its list before the upgrade sends no second alert, and does not silence its former cause', () => {
  const dropped = [openItems('row_dropped_before_upgrade'), 10, 200]
  expect(messagesOf([[short, 0, 10], dropped, [short, 100, 120]])).toEqual({
    alerts: ['0 (open items) safe_short_of_funds', '100 (open items) safe_short_of_funds'],
    recoveries: [expect.stringMatching(/^120 /), `200 ${NONE_OPEN}`],
  })
  expect(messagesOf([dropped]).alerts, 'nothing has announced it').toEqual(['10 (open items) row_dropped_before_upgrade'])
})
