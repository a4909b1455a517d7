import { expect, test, vi } from 'vitest'
import * as paydays from '../../paydays/check-paydays'
import * as checks from './check-calls'
import * as recalls from './recall-calls'
import { reconcileCalls } from './recall-loop'

test('paydays are checked after all recalled calls, so that a payday whose call the nodes return gets no second item', async () => {
  const done = []
  vi.spyOn(recalls, 'recallCalls').mockImplementation(async () => done.push('recall'))
  vi.spyOn(checks, 'checkRecoveredCalls').mockImplementation(async () => done.push('calls') < 3)
  vi.spyOn(paydays, 'checkPaydays').mockImplementation(async () => done.push('paydays'))
  await reconcileCalls({ store: { dueRecalls: async () => [{}], jobsWithUnpaidPayments: async () => [] }, clock: { nowMs: () => 0 } })
  expect(done).toEqual(['recall', 'calls', 'calls', 'paydays'])
})
