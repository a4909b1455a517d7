import { expect, it } from 'vitest'
import { formatPortValue } from './values'

it.each([
  [{ amount: '3482.24', base: 'ETH', quote: 'USD', timeMs: 1, sources: [] }, undefined, '3,482.24'],
  ['1234567.123456789', 'decimal', '1,234,567.12345678…'],
  ['1234567.50', 'text', '1234567.50'],
  [1234567, 'json', '1234567'],
])('shows %j of type %s as %s, so that only numbers are grouped', (value, type, shown) => {
  expect(formatPortValue(value, type)).toBe(shown)
})

it('marks the digits that a wire leaves out', () => {
  expect(formatPortValue('106014.905', 'decimal', { short: true })).toBe('106,014.90…')
})
