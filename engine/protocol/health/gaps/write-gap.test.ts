import { expect, it } from 'vitest'
import { bricks } from '../../../../bricks'
import { marketSource } from '../../../../bricks/kit/hours/markets.fixture'
import { isOpenAt } from '../../../../bricks/kit/hours/schedule'
import type { Nodes } from '../../../analysis/stress/stress.fixture'
import { bundleOf, feedGraph, guardedGraph } from '../../../runtime/testing/installation.fixture'
import { catalogueOf } from '../../../workflow/compile/resolve'
import type { Graph } from '../../../workflow/graph/graph'
import { marketsGraph } from '../../agree/markets.fixture'
import { availabilityOf } from '../../evaluate/availability'
import { tailProgram } from '../../evaluate/bundle-programs'
import { evaluate } from '../../evaluate/evaluate'
import { triggerOf } from '../../schedule/due'
import { isMaxSkipUpperLimit } from '../write-schedule'
import { closedGapsOf, quietIntervalsOf, writeGapsOf } from './write-gap'

const catalogue = catalogueOf(bricks)

const MINUTE = 60_000
const nowMs = 1_795_357_920_214
type Trigger = Parameters<typeof feedGraph>[1]
const cron = (expression: string): Trigger => ({ brick: 'cron', config: { expression } })
const gapOf = (graph: ReturnType<typeof feedGraph>) => writeGapsOf(bundleOf(graph).content, catalogue, nowMs)('write')

it('is a Deviation’s heartbeat, or the interval without a heartbeat', () => {
  expect(gapOf(guardedGraph('https://api.example.com', cron('*/5 * * * *')))).toBe(60 * MINUTE)
  expect(gapOf(feedGraph('https://api.example.com', cron('0 9 * * 1-5')))).toBe(24 * 60 * MINUTE)
})

it('is unknown where people or prices start the runs', () => {
  expect(gapOf(guardedGraph('https://api.example.com'))).toBeNull()
  expect(gapOf(feedGraph('https://api.example.com', { brick: 'price-move', config: {} }))).toBeNull()
})

const HOUR = 60 * MINUTE
const DAY = 24 * HOUR
const NEW_YORK = 'America/New_York'
const STOCK = `${NEW_YORK};0930-1600,0930-1600,0930-1600,0930-1600,0930-1600,C,C;`
/** The Thursday before New York’s clocks go forward. */
const START_MS = Date.UTC(2027, 2, 11)

const at = (expression: string, timeZone = 'UTC'): Nodes[string] => ['cron', { expression, timeZone }]
function contentOf(trigger: Nodes[string], heartbeatMs: number, openingHours?: string) {
  const sources = [marketSource('coin', openingHours ? { openingHours, maxAgeMs: 15 * MINUTE } : {})]
  return bundleOf(
    marketsGraph(['coin'], { trigger, 'coin-sources': ['sources', { sources }], 'coin-gate': ['deviation', { heartbeatMs }] }),
  ).content
}

it.each<[Nodes[string], string | undefined, number, number | null]>([
  [at('*/5 * * * *'), undefined, HOUR, null],
  [at('0 * * * *', NEW_YORK), undefined, HOUR, null],
  [at('0 18 * * *', NEW_YORK), undefined, 25 * HOUR, null],
  [at('0 0 1 * *'), undefined, 31 * DAY, null],
  [at('*/5 * * * 1-5'), undefined, HOUR, 2 * DAY + 5 * MINUTE],
  [at('0 18 * * 1-5'), undefined, DAY, 3 * DAY],
  [at('* 0-20 * * *'), undefined, HOUR, 3 * HOUR + MINUTE],
  [at('0 * * 1-7,9-12 *'), undefined, HOUR, 31 * DAY + HOUR],
  [at('*/5 * * * *'), STOCK, HOUR, 66.5 * HOUR + 20 * MINUTE],
  [at('*/5 * * * *'), `${STOCK}20270312/C,20270315/C`, HOUR, 112.5 * HOUR + 20 * MINUTE],
])('%j with the hours %s has gaps of %d and %s ms, also when asked during a closure', (trigger, hours, openMs, closedMs) => {
  const content = contentOf(trigger, HOUR, hours)
  for (const askedMs of [START_MS, START_MS + 3 * DAY])
    expect([writeGapsOf, closedGapsOf].map((gapsOf) => gapsOf(content, catalogue, askedMs)('coin-feed'))).toEqual([openMs, closedMs])
})

it.each<[Nodes[string], number, string?]>([
  [at('* * * * *'), 2 * MINUTE],
  [at('*/2 * * * *'), 150_000],
  [at('*/5 * * * *'), HOUR],
  [at('0 18 * * *', NEW_YORK), DAY],
  [at('0 */6 * * *', NEW_YORK), DAY],
  [at('0 1,2,9,20 * * 1-5'), 12 * HOUR],
  [['interval', { everyMs: HOUR, spreadMs: HOUR }], 190 * MINUTE],
  [at('0 * * * *'), DAY, STOCK],
])('after %j, a heartbeat of %d ms writes exactly when the next run would be too late', async (node, heartbeatMs, hours) => {
  const content = contentOf(node, heartbeatMs, hours)
  const trigger = triggerOf(content, catalogue, `0x${'9d'.repeat(32)}`)
  const schedule = availabilityOf('coin-gate', content.plan.steps, catalogue)?.schedule
  const duesMs: number[] = []
  for (let dueMs = trigger?.next(START_MS); dueMs && duesMs.length < 40; dueMs = trigger?.next(dueMs))
    if (!schedule || isOpenAt(schedule, dueMs)) duesMs.push(dueMs)
  expect(duesMs).toHaveLength(40)
  const run = { program: tailProgram(content, catalogue), host: {}, known: new Map([['coin', { value: '100' }]]) }
  // Each run starts late by the same time, as it does when many are due together.
  const [delayMs, landingMs] = [50_000, 45_000]
  let updatedAtMs = 0
  for (const [index, dueMs] of duesMs.slice(0, -1).entries()) {
    const settled = { 'coin-gate': [{ amount: '100', updatedAtMs }] }
    const { traces } = await evaluate({ ...run, settled, nowMs: dueMs + delayMs, trigger: { scheduledAtMs: dueMs } })
    const isLastChance = (duesMs[index + 1] ?? 0) + delayMs + landingMs > updatedAtMs + heartbeatMs
    expect(traces['coin-gate']?.outputs.due).toBe(isLastChance)
    if (isLastChance) updatedAtMs = dueMs + delayMs
  }
})

it.each([
  [DAY, 18 * HOUR],
  [25 * HOUR, DAY],
  [HOUR, 6 * HOUR],
])('with a run every 6 h, a heartbeat of %d ms costs a write every %d ms', (heartbeatMs, intervalMs) => {
  expect(quietIntervalsOf(contentOf(at('0 */6 * * *'), heartbeatMs), catalogue, nowMs)('coin-feed')).toBe(intervalMs)
})

it('a heartbeat is an upper limit, unless another feed is written in every run', () => {
  const isUpperLimit = (graph: Graph) => isMaxSkipUpperLimit(bundleOf(graph).content, catalogue)
  expect(isUpperLimit(marketsGraph(['coin', 'stock'], { 'stock-gate': ['deviation', { heartbeatMs: HOUR / 2 }] }))).toBe(true)
  expect(isUpperLimit(marketsGraph(['coin'], { always: ['feed-write', { description: 'always' }] }, 'coin.value>always.value'))).toBe(false)
})

it.each([
  ['no source is', [undefined], null],
  ['one source is', ['wait'], 2 * DAY + HOUR],
  ['only the source with the shorter wait is', ['wait', undefined], 2 * DAY + HOUR],
  ['two sources are', ['wait', 'wait'], 3 * DAY + HOUR],
])('an hourly feed’s longest gap includes the wait for a value’s day if %s known to publish ahead', (_, announcements, closedMs) => {
  const sources = announcements.map((announced, index) => ({
    name: `Bank ${index}`,
    request: { url: `https://bank${index}.example/` },
    guards: { maxAgeMs: (2 + index) * DAY },
    confirmed: {
      value: { path: '$.rate', as: 'decimal' },
      time: { paths: ['$.date'], format: 'date', example: '2026-01-30', ...(announced && { announced }) },
    },
  }))
  const nodes = { trigger: at('0 * * * *'), 'coin-sources': ['sources', { sources }], 'coin-gate': ['deviation', { heartbeatMs: HOUR }] }
  expect(closedGapsOf(bundleOf(marketsGraph(['coin'], nodes)).content, catalogue, START_MS)('coin-feed')).toBe(closedMs)
})
