import { expect, it } from 'vitest'
import { readDecimal, writeDecimal } from './decimal'
import { quotientOf, toSignificant } from './significant'

it.each([
  ['1250', undefined, '1200'],
  ['1350', undefined, '1400'],
  ['-0.001299', 'down', '-0.0012'],
  ['-12', undefined, '-12'],
])('rounds %s to two digits (%s) as %s', (value, rounding, expected) => {
  expect(writeDecimal(toSignificant(readDecimal(value), 2, rounding))).toBe(expected)
})

it('keeps 18 digits of a tiny quotient', () => {
  expect(writeDecimal(quotientOf(readDecimal('0.00001'), readDecimal('3000000')))).toBe(`0.00000000000${'3'.repeat(18)}`)
})
