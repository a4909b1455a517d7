import { expect, test } from 'vitest'
import type { RunPayment } from '@/app/_schemas'
import { leadReasonOf } from './lead-reason'

test('a reason loses the sentences that the table of payments shows, and keeps all others', () => {
  const payments: RunPayment[] = [
    { id: 'a', state: 'done', coin: 'ETH' },
    { id: 'b', state: 'done', coin: 'ETH' },
    { id: 'c', state: 'failed', coin: 'ETH', note: 'Item “c” has no address.' },
  ]
  const reason = 'It is payday. Paid 2 items: a, b. 2 items of the list are not paid. Item “c” has no address. Item “d” is too large.'
  expect(leadReasonOf({ reason, payments })).toBe('It is payday. 2 items of the list are not paid. Item “d” is too large.')
  expect(leadReasonOf({ reason })).toBe(reason)
})

test.each([
  ['Sent to example.com.', ''],
  ['Sent to other.example.com.', 'Sent to other.example.com.'],
  ['Sent to example.com. The text was cut.', 'Sent to example.com. The text was cut.'],
])('below a message’s result, the reason %j is shown as %j', (reason, shown) => {
  expect(leadReasonOf({ reason, result: 'Sent a message to example.com' })).toBe(shown)
})
