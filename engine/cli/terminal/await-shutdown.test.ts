import { expect, test } from 'vitest'
import { createManualClock } from '../../runtime/testing/test-clock.fixture'
import { awaitShutdown, DRAIN_TIMEOUT_MS, STOP_TIMEOUT_MS } from './await-shutdown'

const NEVER = Number.POSITIVE_INFINITY

test.each([
  ['that ends is awaited', 2_500, 0, [true, 2_500]],
  ['that hangs is given up', NEVER, 0, [false, STOP_TIMEOUT_MS]],
  ['is awaited while runs are in progress', 100_500, 100_000, [true, 100_500]],
  ['that hangs after the last run is given up', NEVER, 100_000, [false, 100_000 + STOP_TIMEOUT_MS]],
  ['whose runs never end is given up', NEVER, NEVER, [false, DRAIN_TIMEOUT_MS]],
])('a shutdown %s', async (_, takesMs, runsMs, expected) => {
  const clock = createManualClock(0)
  const waiting = awaitShutdown(clock, clock.sleep(takesMs), () => clock.nowMs() <= runsMs)
  const result = waiting.then((hasEnded) => [hasEnded, clock.nowMs()])
  await clock.advance(2 * DRAIN_TIMEOUT_MS)
  expect(await result).toEqual(expected)
})

test('the error of a shutdown is passed on', async () => {
  await expect(awaitShutdown(createManualClock(0), Promise.reject(new Error('Closed twice.')))).rejects.toThrow('Closed twice.')
})
