import { describe, expect, test } from 'vitest'
import { hashText } from '../../../bricks/kit/numbers/hash-text'
import { demoHistory } from './history/demo'
import type { LoadedHistory } from './history/history'
import { feedWorkflow, historyOf, MINUTE_MS, type Node, repeat, run, START_MS, workflow } from './workflows.fixture'

const HOUR_MS = 60 * MINUTE_MS
const minutesOf = <T>(days: number, valueAt: (minute: number) => T): T[] => Array.from({ length: days * 1_440 }, (_, at) => valueAt(at))
const isKept = (minute: number, share: number) => (hashText(`${minute} of ${minute * 7_919}`) >>> 8) % 1_000 < 1_000 * share
const isOpen = (minute: number) => minute % 1_440 < 480

describe('a gap in the history', () => {
  test('has no runs, and a move across it is noted instead of counted', async () => {
    const values = [...repeat(100, 10), ...repeat(null, 120), ...repeat(150, 10)]
    const { history, minutes, own, noted, market } = await run(feedWorkflow(), historyOf(values))
    expect(history.gaps).toEqual([{ fromMs: START_MS + 10 * MINUTE_MS, toMs: START_MS + 130 * MINUTE_MS }])
    expect(minutes).toEqual([0, 130])
    expect(own).toMatchObject({ longestSilenceMs: 59 * MINUTE_MS, accuracy: { worstGapPercent: 0 } })
    expect(market.values).toEqual(values)
    expect(noted).toContain('The history has 1 gap, 2\u00a0h in all. 120 runs due then could not be replayed.')
    expect(noted).toContain('the feed would have been about 33.33\u00a0% from the market at 2026-11-02 02:10 UTC.')
  })

  test('of a single row is found, also if many rows are missing', async () => {
    const { history } = await run(feedWorkflow(), historyOf([1, 1, null, 1, null, 1, 1, null, 1, 1]))
    expect([history.stepMs, history.gapCount]).toEqual([MINUTE_MS, 3])
  })

  test('of a single row does not hide a jump', async () => {
    const { own } = await run(feedWorkflow(), historyOf([...repeat(100, 5), null, ...repeat(125, 5)]))
    expect(own?.accuracy?.worstGapPercent).toBe(20)
  })

  test('is found if most rows are missing', async () => {
    const { history } = await run(feedWorkflow(), historyOf(minutesOf(2, (at) => (isKept(at, 0.3) ? 100 : null))))
    expect(history.gapsMs / (history.toMs - history.fromMs)).toBeCloseTo(0.7, 1)
  })

  test('at the start or end of the requested period is found', async () => {
    const period = { fromMs: START_MS - 60 * MINUTE_MS, toMs: START_MS + 60 * MINUTE_MS }
    const { history } = await run(feedWorkflow(), { ...historyOf([1, 1, 1]), period })
    expect(history).toMatchObject({ ...period, gapCount: 2, gapsMs: 117 * MINUTE_MS })
  })

  test('is not the time between rows that are coarser than the schedule, which gets a note', async () => {
    const { history, runs, noted } = await run(feedWorkflow(), historyOf([1, 2, 3], 60 * MINUTE_MS))
    expect([history.gapCount, runs]).toEqual([0, 180])
    expect(noted).toContain('a value every 1\u00a0h, and the trigger checks every 1\u00a0min')
  })
})

describe('the monthly estimate', () => {
  const estimate = async (values: (number | string | null)[], percent: string, heartbeatMs: number) => {
    const grid = { percents: [percent], heartbeatsMs: [heartbeatMs] }
    const { own } = await run(feedWorkflow({ percent, heartbeatMs }), historyOf(values), grid)
    return { writes: own?.perMonth.feed ?? 0, silenceMs: own?.longestSilenceMs }
  }

  test.each([
    ['half of the minutes', (at: number) => isKept(at, 0.5), HOUR_MS, 732],
    ['the nights', isOpen, HOUR_MS, 732],
    ['the nights', isOpen, 24 * HOUR_MS, 30],
  ])('of a flat price without %s follows the heartbeat', async (_, isThere, heartbeatMs, writes) => {
    const values = minutesOf(4, (at) => (isThere(at) ? 100 : null))
    const found = await estimate(values, '1', heartbeatMs)
    expect(found.silenceMs).toBe(heartbeatMs - MINUTE_MS)
    expect(Math.abs(found.writes - writes)).toBeLessThanOrEqual(1)
  })

  test.each(['0.01', '0.2', '1'])('at a threshold of %s is close to that of the complete history', async (percent) => {
    const { values } = demoHistory({ days: 8, nowMs: START_MS })
    const { writes } = await estimate([...values], percent, 24 * HOUR_MS)
    for (const isThere of [isOpen, (at: number) => isKept(at, 0.7), (at: number) => at % 240 < 60]) {
      const partial = await estimate(
        values.map((value, at) => (isThere(at) ? value : null)),
        percent,
        24 * HOUR_MS,
      )
      expect(partial.writes / writes).toBeGreaterThan(0.75)
      expect(partial.writes / writes).toBeLessThan(1.25)
    }
  })

  test('is not multiplied by one short wait among writes that all follow a gap', async () => {
    const price = (at: number) => Math.round(1_000 * 1.02 ** (Math.floor(at / 1_440) + (at >= 5 ? 1 : 0)))
    const { writes, silenceMs } = await estimate(
      minutesOf(30, (at) => (isOpen(at) ? price(at) : null)),
      '1',
      24 * HOUR_MS,
    )
    expect(silenceMs).toBe(24 * HOUR_MS - MINUTE_MS)
    expect(Math.abs(writes - 31)).toBeLessThanOrEqual(3)
  })

  describe('of an hourly schedule', () => {
    const graph = feedWorkflow({ heartbeatMs: 24 * HOUR_MS }, { start: ['cron', { expression: '0 * * * *' }] })
    const grid = { percents: ['1'], heartbeatsMs: [24 * HOUR_MS] }

    test('does not repeat one jump in each of many short gaps without a move', async () => {
      const values = minutesOf(30, (at) => (at > 0 && at % 120 === 0 ? null : at < 30 ? 100 : 110))
      const { own, noted } = await run(graph, historyOf(values), grid)
      expect(own?.perMonth.feed).toBe(33)
      expect(noted).toContain('rough guess')
    })

    test('is close to that of the complete history if the gaps fall between the moves', async () => {
      const values = Array.from({ length: 720 }, (_, at) => (at % 4 === 1 ? null : (1_000 * 1.003 ** at).toFixed(2)))
      const { own } = await run(graph, historyOf(values, HOUR_MS), grid)
      expect(Math.abs((own?.perMonth.feed ?? 0) / 180 - 1)).toBeLessThan(0.15)
    })
  })

  test.each([7, 30])('of a schedule for a month’s first week is the same from %i days of history', async (days) => {
    const graph = workflow({ start: ['cron', { expression: '0 * 1-7 * *' }], feed: ['feed-write'] }, ['agree.value feed.value'])
    const { own } = await run(graph, historyOf(repeat(100, days * 24), HOUR_MS))
    expect((own?.perMonth.feed ?? 0) / ((12 * 168 * 30) / 365)).toBeCloseTo(1, 1)
  })

  test.each([
    ['* * 1-20 * *', (12 * 20 * 1_440 * 30) / 365],
    ['* * * 1-11 *', (334 * 1_440 * 30) / 365],
    ['0 * * 11 *', (30 * 24 * 30) / 365],
  ])('of the schedule %s is a year’s average, and says so', async (expression, average) => {
    const graph = workflow({ start: ['cron', { expression }], feed: ['feed-write'] }, ['agree.value feed.value'])
    const { own, noted } = await run(graph, historyOf(repeat(100, 7 * 24), HOUR_MS))
    expect((own?.perMonth.feed ?? 0) / average).toBeCloseTo(1, 1)
    expect(noted).toContain('a year’s average')
  })

  test.each([1, 3])('counts each of %i writes that a Price move trigger starts', async (jumps) => {
    const start: Node = ['price-move', { percent: '1', everyMs: MINUTE_MS, pair: 'ETH/USD' }]
    const both = feedWorkflow({}, { start, oracle: ['price-oracle', { pair: 'ETH/USD' }] })
    const graph = {
      ...both,
      nodes: both.nodes.filter(({ id }) => id !== 'fetch' && id !== 'select'),
      wires: [
        { from: { node: 'start', port: 'run' }, to: { node: 'oracle', port: 'run' } },
        { from: { node: 'oracle', port: 'price' }, to: { node: 'agree', port: 'value' } },
        ...both.wires.slice(3),
      ],
    }
    const values = minutesOf(10, (at) => 100 + 5 * Math.min(jumps, Math.floor(at / 1_500)))
    const { own } = await run(graph, historyOf(values), { percents: ['1'], heartbeatsMs: [HOUR_MS] })
    expect(own).toMatchObject({ count: jumps, perMonth: { feed: 3 * jumps } })
  })

  test('is called a rough guess if most runs fall into gaps', async () => {
    const { noted } = await run(feedWorkflow(), historyOf(minutesOf(30, (at) => (isOpen(at) ? 100 : null))), { percents: ['1'] })
    expect(noted).toContain('Most runs fall into gaps')
  })

  describe.each([
    ['has only trading hours', (at: number) => Math.floor(at / 1_440) % 7 < 5 && at % 1_440 >= 570 && at % 1_440 < 960],
    ['lacks each day’s last run', (at: number) => at % 1_440 !== 1_019],
  ])('of a weekday schedule whose history %s', (_, isThere) => {
    const start: Node = ['cron', { expression: '* 9-16 * * 1-5' }]
    const { values } = demoHistory({ days: 14, nowMs: START_MS })
    const partial = historyOf(values.map((value, at) => (isThere(at) ? value : null)))

    test('is one write for each due time without Deviation, and the weekend is its longest silence', async () => {
      const { own } = await run(workflow({ start, feed: ['feed-write'] }, ['agree.value feed.value']), partial)
      expect(own).toMatchObject({ perMonth: { feed: Math.ceil((10 * 480 * 30) / 14) }, longestSilenceMs: 64 * HOUR_MS + MINUTE_MS })
    })

    test('is close to that of the complete history behind Deviation', async () => {
      const writesOf = async (history: LoadedHistory) =>
        (await run(feedWorkflow({ percent: '0.1' }, { start }), history, { percents: ['0.1'] })).own?.perMonth.feed ?? 0
      expect((await writesOf(partial)) / (await writesOf(historyOf(values)))).toBeCloseTo(1, 1)
    })
  })

  test('of a weekday schedule counts its weekends, even if the history is one Monday', async () => {
    const graph = workflow({ start: ['cron', { expression: '* * * * 1-5' }], feed: ['feed-write'] }, ['agree.value feed.value'])
    expect((await run(graph, historyOf(repeat(100, 1_440)))).own?.perMonth.feed).toBe(Math.ceil((5 * 1_440 * 30) / 7))
  })

  test('does not repeat the first write of a short history every day', async () => {
    expect((await estimate(repeat(100, 1_440), '1', 7 * 24 * HOUR_MS)).writes).toBe(5)
  })

  test('of a feed without Deviation is one write for each due time', async () => {
    const graph = workflow({ feed: ['feed-write'] }, ['agree.value feed.value'])
    const { own, noted } = await run(graph, historyOf([1, 1, null, null, null, 1, 1]))
    expect(own).toMatchObject({ count: 4, perMonth: { feed: 43_200 }, longestSilenceMs: MINUTE_MS })
    expect(noted).toContain('the monthly figures are a rough guess')
  })
})
