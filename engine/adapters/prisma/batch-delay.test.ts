import { expect, test } from 'vitest'
import { createBatchDelay } from './batch-delay'

const never = new Promise(() => {})

test('runs that follow one another never wait, however fast they are', async () => {
  const delay = createBatchDelay(() => 0)
  for (let run = 0; run < 100; run++) {
    const done = run % 2 === 0 ? Promise.resolve() : Promise.reject(new Error('refused'))
    delay.track(`run ${run}`, done)
    expect(delay.waitMs()).toBe(0)
    await done.catch(() => {})
  }
})

test('the writes of one large committee do not wait', () => {
  const delay = createBatchDelay(() => 0)
  for (let member = 0; member < 31; member++) delay.track('run', never)
  expect(delay.waitMs()).toBe(0)
})

test('writes wait while runs overlap, and stop waiting soon after', () => {
  let nowMs = 0
  const delay = createBatchDelay(() => nowMs)
  for (const run of ['a', 'b', 'c', 'd']) delay.track(run, never)
  expect(delay.waitMs()).toBeGreaterThan(0)
  nowMs = 200
  expect(delay.waitMs()).toBe(0)
})
