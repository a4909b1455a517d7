import { expect, onTestFinished, test, vi } from 'vitest'
import { systemClock } from '../../../adapters/clock/system-clock'
import { startPaymentMigration } from './migrate'

test('a pass that throws counts as tried, so that the loops which wait for it start', async () => {
  const store = { hasPaymentsToMigrate: async () => true, jobsWithUnpaidPayments: () => Promise.reject(new Error('A row is unreadable.')) }
  const log = vi.fn()
  const loop = startPaymentMigration({ store, clock: systemClock, log })
  onTestFinished(loop.stop)
  expect(loop.hasTried()).toBe(false)
  await expect.poll(() => log.mock.calls.join()).toContain('A row is unreadable.')
  expect(loop.hasTried()).toBe(true)
})
