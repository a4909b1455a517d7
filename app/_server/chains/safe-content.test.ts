import { expect, test } from 'vitest'
import { presentToken } from './safe-content'

test.each([
  ['a token', { decimals: 6, balance: 1_500_000n }, { decimals: 6, balance: '1.5' }],
  ['a token without decimals', { decimals: null, balance: 15n }, { decimals: null, balance: '15' }],
  ['another contract', { balance: null }, null],
])('a Safe’s balance is read from %s', (_, read, token) => {
  expect(presentToken(read)).toEqual(token)
})
