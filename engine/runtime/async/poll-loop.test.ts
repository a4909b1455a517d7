import { expect, onTestFinished, test } from 'vitest'
import { systemClock } from '../../adapters/clock/system-clock'
import { createManualClock, createSteppedClock } from '../testing/test-clock.fixture'
import { type PollContext, type PollOptions, startPollLoop } from './poll-loop'
import { hasStuckLoop, markProgress, STUCK_AFTER_MS } from './stuck-loops'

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

/** A stepped clock moves while a poll hangs, whereas `advance` would wait for the poll. */
function startStepped(poll: (context: PollContext) => Promise<number>) {
  const clock = createSteppedClock(0)
  const errors: string[] = []
  const loop = startPollLoop({ clock, onError: (message) => errors.push(message) }, poll)
  onTestFinished(() => void loop.stop())
  return { clock, loop, errors }
}

test('a poll that hangs is stuck, and is reported once, until it returns', async () => {
  let end: ((delayMs: number) => void) | undefined
  const { clock, errors } = startStepped(() => new Promise((resolve) => (end = resolve)))
  await expect.poll(() => end).toBeDefined()
  clock.shiftWallClock(STUCK_AFTER_MS - 1)
  expect(hasStuckLoop(clock)).toBe(false)
  clock.shiftWallClock(1)
  expect([hasStuckLoop(clock), hasStuckLoop(clock), errors.length]).toEqual([true, true, 1])
  end?.(Number.POSITIVE_INFINITY)
  await expect.poll(() => hasStuckLoop(clock)).toBe(false)
})

test.each(['pause', 'sleep'] as const)('a poll is not stuck during a %s of any length', async (wait) => {
  let isPolling = false
  const { clock } = startStepped((context) => {
    isPolling = true
    return context[wait](Number.POSITIVE_INFINITY).then(() => 0)
  })
  await expect.poll(() => isPolling).toBe(true)
  clock.shiftWallClock(2 * STUCK_AFTER_MS)
  expect(hasStuckLoop(clock)).toBe(false)
})

test('a long poll is stuck only once it has stopped making progress', async () => {
  let signal: AbortSignal | undefined
  const { clock } = startStepped((context) => {
    signal = context.signal
    return new Promise(() => {})
  })
  await expect.poll(() => signal).toBeDefined()
  clock.shiftWallClock(STUCK_AFTER_MS - 1)
  markProgress(signal)
  clock.shiftWallClock(STUCK_AFTER_MS - 1)
  expect(hasStuckLoop(clock)).toBe(false)
  clock.shiftWallClock(1)
  expect(hasStuckLoop(clock)).toBe(true)
})
