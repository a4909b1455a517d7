import { expect, test } from 'vitest'
import { judgeIgnoredTransaction } from './read-delivery'

test.each([
  ['the same call', undefined, { delivered: true }],
  ['another call', { code: 'call_differs', sent: false }, { delivered: false, failure: { code: 'call_differs', sent: true } }],
])('a transaction that the anchor has ignored after %s', (_, failure, expected) => {
  expect(judgeIgnoredTransaction({ hash: '', failure })).toEqual(expected)
})
