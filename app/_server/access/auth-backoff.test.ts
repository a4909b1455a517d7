import { syncBuiltinESMExports } from 'node:module'
import timers from 'node:timers/promises'
import { expect, test, vi } from 'vitest'
import { createAuthBackoff, delayWithBackoff } from './auth-backoff'

test.each([
  ['doubles from 250 ms up to 4 s', [0, 1, 2, 3, 4, 5], [250, 500, 1_000, 2_000, 4_000, 4_000]],
  ['still doubles after exactly a minute', [0, 60_000], [250, 500]],
  ['resets after more than a minute', [0, 1, 60_002, 60_003], [250, 500, 250, 500]],
  ['counts the minute from the latest wrong token', [0, 50_000, 100_000], [250, 500, 1_000]],
])('the delay %s', (_, timesMs, delaysMs) => {
  const nextDelayMs = createAuthBackoff()
  expect(timesMs.map((nowMs) => nextDelayMs(nowMs))).toEqual(delaysMs)
})

test('wrong tokens share one backoff', () => {
  const sleep = vi.spyOn(timers, 'setTimeout').mockImplementation(async () => {})
  const clock = vi.spyOn(performance, 'now').mockReturnValue(1e12)
  syncBuiltinESMExports()
  try {
    for (const _ of [1, 2, 3]) expect(delayWithBackoff()).toBe(sleep.mock.results.at(-1)?.value)
    expect(sleep.mock.calls).toEqual([[250], [500], [1_000]])
  } finally {
    // After a wrong token in the infinite past, the next one gets the minimum delay, as in a new process.
    clock.mockReturnValue(Number.NEGATIVE_INFINITY)
    void delayWithBackoff()
    vi.restoreAllMocks()
    syncBuiltinESMExports()
  }
})
