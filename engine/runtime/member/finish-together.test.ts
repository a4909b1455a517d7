import { expect, it } from 'vitest'
import { createManualClock } from '../testing/test-clock.fixture'
import { finishTogether, MAX_WAIT_MS } from './finish-together'

/** Returns when each piece of work is released, given how long each takes. */
async function releaseTimes(durations: number[]): Promise<number[]> {
  const clock = createManualClock(0)
  const key = {}
  const released = durations.map((ms) => finishTogether(key, clock, clock.sleep(ms)).then(() => clock.nowMs()))
  for (let ms = 0; ms < 60; ms++) await clock.advance(1)
  return Promise.all(released)
}

it('releases all members when the last one finishes', async () => {
  expect(await releaseTimes([1, 4, 2])).toEqual([4, 4, 4])
})

it('does not delay a single member', async () => {
  expect(await releaseTimes([3])).toEqual([3])
})

it('stops waiting for a slow member', async () => {
  expect(await releaseTimes([1, 2, 48, 50])).toEqual([1 + MAX_WAIT_MS, 1 + MAX_WAIT_MS, 50, 50])
})

it('keeps each member’s own result or error', async () => {
  const [clock, key] = [createManualClock(0), {}]
  const work = [Promise.resolve('seen'), Promise.reject(new Error('down'))].map((one) => finishTogether(key, clock, one))
  expect(await Promise.allSettled(work)).toMatchObject([{ value: 'seen' }, { reason: { message: 'down' } }])
})
