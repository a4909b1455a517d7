import { expect, test, vi } from 'vitest'
import { resultOrCode } from '../testing/stand-ins.fixture'
import { dismissOpenItems } from './dismiss-open-items'
import * as owned from './own-deployment'
import * as unapproved from './proposals/report-unapproved'

test.each([
  ['dismissing all', { upTo: 5 }, true, 2, 0],
  ['dismissing one', { runId: '0x01' }, true, 2, 0],
  ['resuming', { runId: '0x01', resume: true }, true, 1, 1],
  ['resuming after more calls were found', { runId: '0x01', resume: true }, false, 'open_items_changed', 1],
])('the result of %s, and whether it asks to resume calls', async (_, selection, isCurrent, result, resumes) => {
  vi.spyOn(owned, 'loadOwnedDeployment').mockResolvedValue({})
  const reported = vi.spyOn(unapproved, 'reportUnapproved').mockResolvedValue()
  const store = { resumeCalls: vi.fn(async () => isCurrent), dismissOpenItems: async () => 2 }
  expect(await resultOrCode(dismissOpenItems({ store, clock: { nowMs: () => 0 } }, '0xaa', '0xdd', selection))).toBe(result)
  expect([store.resumeCalls.mock.calls.length, reported.mock.calls.length]).toEqual([resumes, Number(isCurrent)])
})
