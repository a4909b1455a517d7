import { expect, onTestFinished, test } from 'vitest'
import { systemClock } from '../../adapters/clock/system-clock'
import { createManualClock } from '../testing/test-clock.fixture'
import { type PollContext, type PollOptions, startPollLoop } from './poll-loop'

/** Starts a loop on a manual clock, and records when each poll began and which errors were reported. */
function start(poll: (context: PollContext) => Promise<number>, options: Partial<PollOptions> = {}) {
  const clock = createManualClock(0)
  const polledAt: number[] = []
  const errors: string[] = []
  const loop = startPollLoop({ clock, onError: (message) => errors.push(message), ...options }, (context) => {
    polledAt.push(clock.nowMs())
    return poll(context)
  })
  onTestFinished(loop.stop)
  return { clock, loop, polledAt, errors }
}

test('polls after the initial delay, and then after the delay that each poll returns', async () => {
  const { clock, polledAt } = start(async () => 1_000, { initialDelayMs: 300 })
  await clock.advance(2_500)
  expect(polledAt).toEqual([300, 1_300, 2_300])
})

test('reports a poll that throws, and polls again after the retry delay', async () => {
  const { clock, polledAt, errors } = start(() => Promise.reject(new Error('The database is down.')), { retryMs: 400 })
  await clock.advance(500)
  expect(polledAt).toEqual([0, 400])
  expect(errors).toEqual([expect.stringContaining('The database is down.'), expect.stringContaining('The database is down.')])
})

test('a kick ends the delay, and kicks during a poll cause one more poll right after it', async () => {
  const { clock, loop, polledAt } = start(({ sleep }) => sleep(100).then(() => 60_000))
  await clock.advance(500)
  loop.kick()
  await clock.advance(50)
  loop.kick()
  loop.kick()
  await clock.advance(1_000)
  expect(polledAt).toEqual([0, 500, 600])
})

test('a stop ends every wait of the poll in progress, and its error is not reported', async () => {
  const { clock, loop, polledAt, errors } = start(async ({ pause, sleep }) => {
    await pause(60_000)
    await pause(60_000)
    await sleep(60_000)
    throw new Error('The connection was closed.')
  })
  await clock.advance(0)
  await loop.stop()
  expect([polledAt, errors]).toEqual([[0], []])
})

test('advancing a test clock waits for the I/O of the polls that it starts', async () => {
  let finished = 0
  const { clock } = start(async () => {
    await systemClock.sleep(10)
    finished++
    return 1_000
  })
  await clock.advance(2_000)
  expect(finished).toBe(3)
})

test('on the system clock a delay elapses, and an endless one lasts until the stop', async () => {
  const delays = [5]
  const { loop, polledAt } = start(async () => delays.shift() ?? Number.POSITIVE_INFINITY, { clock: systemClock })
  await expect.poll(() => polledAt.length).toBe(2)
  await systemClock.sleep(20)
  await loop.stop()
  expect(polledAt).toHaveLength(2)
})
