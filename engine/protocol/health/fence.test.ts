import { expect, test } from 'vitest'
import { describeFence } from './fence'

const call = (summary: string, delivered = true) => ({ summary, delivered, timeMs: 0 })

test('the fence counts all unknown calls, and marks only those that reverted', () => {
  const { reason, remedy } = describeFence([call('Rent'), call('Tip', false)], 5, [])
  expect(reason).toMatch(/shows 5 calls .*: Rent at 1970-01-01 00:00 UTC; Tip at 1970-01-01 00:00 UTC, which reverted; and 3 more\.$/)
  expect(remedy).toMatch(/Stop any such copy\. Then check/)
  expect(describeFence([call('Rent')], 1, []).reason).toMatch(/shows a call .* UTC\.$/)
})

test('a fence for a chain that cannot be searched claims no call', () => {
  expect(describeFence([], 0, ['Base'])).toMatchObject({
    reason: expect.stringMatching(/^Calls are on hold\. No RPC node of Base/),
    remedy: expect.stringMatching(/^Add an RPC node/),
  })
})
