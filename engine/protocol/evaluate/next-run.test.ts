import { expect, test } from 'vitest'
import { bricks } from '../../../bricks'
import { bundleOf } from '../../analysis/rehearse/record.fixture'
import { catalogueOf } from '../../workflow/compile/resolve'
import { marketsGraph } from '../agree/markets.fixture'
import { availabilityOf } from './availability'
import { withBrickTitles } from './brick-titles'
import { nextRunClockOf, nextRunWithValue } from './next-run'

const catalogue = catalogueOf(bricks)
const triggerStep = (brick: string) => {
  const { config } = bricks.find((one) => one.id === brick && one.version === 1)
  return { id: 'start', brick, version: 1, kind: 'trigger', part: 'trigger', config: config.parse({}), inputs: {} }
}

test('the next run keeps this run’s jitter and up to a minute of its delay', () => {
  const clock = nextRunClockOf('start', [{ ...triggerStep('interval'), config: { everyMs: 3_600_000 } }], catalogue)
  const [dueMs, hourMs] = [7_000, 3_600_000]
  const delays = [-5, 0, 20_000, 600_000].map((lateMs) => clock({ scheduledAtMs: dueMs }, dueMs + lateMs) - dueMs - hourMs)
  expect(delays).toEqual([0, 0, 20_000, 60_000])
  expect(nextRunClockOf('start', [triggerStep('manual')], catalogue)({ scheduledAtMs: dueMs }, dueMs)).toBeUndefined()
})

test('a reason names bricks by their titles, and leaves quotations and other words alone', () => {
  const steps = [{ id: 'get', brick: 'http-fetch', version: 5 }]
  expect(withBrickTitles('get: It said “No. get: x”. Note: get: y', steps, catalogue)).toBe(
    'HTTP fetch failed: It said “No. get: x”. Note: get: y',
  )
})

test('after a weekend, the next value comes once the source has had time to update, but within an hour', () => {
  const { schedule } = availabilityOf('stock-gate', bundleOf(marketsGraph(['stock'])).content.plan.steps, catalogue)
  const everyMinute = (afterMs: number) => (Math.floor(afterMs / 60_000) + 1) * 60_000
  const minutesAfter = (time: string, from: string, warmUp: number) =>
    (nextRunWithValue(everyMinute, { schedule, warmUpMs: warmUp * 60_000 }, Date.parse(from)) - Date.parse(time)) / 60_000
  expect([0, 15, 600].map((warmUp) => minutesAfter('2026-11-23T14:30Z', '2026-11-20T20:59Z', warmUp))).toEqual([0, 15, 60])
  expect(minutesAfter('2026-11-20T18:00Z', '2026-11-20T18:00Z', 15)).toBe(1)
})
