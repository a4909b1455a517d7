import fc from 'fast-check'
import { expect, test } from 'vitest'
import { compareDecimals, readDecimal, writeDecimal } from './decimal'
import { shortenDecimal } from './shorten-decimal'

test.each([
  ['0.12999', '0.5', '0.12'],
  ['0.12999', '0.125', '0.129'],
  ['0.50013', '0.5', '0.5001'],
  ['0.00004321', '0.5', '0.00004'],
  ['100.001', '5', '100'],
  ['1000', '5', '1000'],
])('%s beside %s is shown as %s', (amount, other, shown) => {
  expect(shortenDecimal(amount, other, 2)).toBe(shown)
})

test('a shortened number compares with the other one as the full number does', () => {
  const order = (a: string, b: string) => compareDecimals(readDecimal(a), readDecimal(b))
  const near = fc.property(fc.bigInt(-(10n ** 9n), 10n ** 9n), fc.bigInt(-999n, 999n), (coefficient, gap) => {
    const [amount, other] = [writeDecimal({ coefficient, scale: 8 }), writeDecimal({ coefficient: coefficient + gap, scale: 8 })]
    expect(order(shortenDecimal(amount, other, 2), other)).toBe(order(amount, other))
  })
  fc.assert(near)
})
