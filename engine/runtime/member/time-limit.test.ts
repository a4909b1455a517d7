import { expect, it } from 'vitest'
import { Fault } from '../../../bricks/kit'
import { systemClock } from '../../adapters/clock/system-clock'
import { createManualClock } from '../testing/test-clock.fixture'
import { withTimeLimit } from './time-limit'

const never = new Promise<never>(() => {})

it('gives up work that takes longer than the limit and its slack', async () => {
  await expect(withTimeLimit(systemClock, 10, never, 10)).rejects.toMatchObject({ code: 'time_exceeded', retry: false })
})

it('grants the slack beyond the limit', async () => {
  const clock = createManualClock(0)
  const work = clock.sleep(2_000).then(() => 'seen')
  const limited = withTimeLimit(clock, 1, work, 2_000)
  await clock.advance(2_001)
  expect(await limited).toBe('seen')
})

it('hands on what the work gives, and why it failed', async () => {
  const clock = createManualClock(0)
  expect(await withTimeLimit(clock, 1000, Promise.resolve('seen'))).toBe('seen')
  const fault = new Fault('host_not_permitted', 'No.', { remedy: '' })
  await expect(withTimeLimit(clock, 1000, Promise.reject(fault))).rejects.toBe(fault)
})
