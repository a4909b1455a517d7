import { expect, test } from 'vitest'
import { withTokenSymbol } from './payments'

const token = `0x${'ab'.repeat(20)}` as const
const transfer = `Send 75.5 of the token ${token} to 0x05`
const paidIn = (...symbols: (string | undefined)[]) => symbols.map((symbol) => ({ token, symbol, coin: 'test ETH' }))

test('a transfer names its token by the symbol of its payments', () => {
  expect(withTokenSymbol(transfer, paidIn('TEST', 'TEST'))).toBe('Send 75.5 TEST to 0x05')
})

test('a symbol that could pass for the coin is followed by the address', () => {
  expect(withTokenSymbol(transfer, paidIn('ETH'))).toMatch(/^Send 75.5 ETH \(token 0xabab.*\) to 0x05$/)
})

test.each([[paidIn()], [paidIn(undefined)], [paidIn('TEST', 'USDC')]])(
  'the address stays if the symbol is not certain (%#)',
  (payments) => {
    expect(withTokenSymbol(transfer, payments)).toBe(transfer)
  },
)

test('a function’s text argument is never changed', () => {
  const call = `Call note(text: ${transfer}) on 0x06`
  expect(withTokenSymbol(call, paidIn('TEST'))).toBe(call)
})
