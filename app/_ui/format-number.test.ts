import fc from 'fast-check'
import { expect, test } from 'vitest'
import { formatNumber } from './format-number'

test.each([
  ['106014.90500000', '106,014.905'],
  ['40.00000000', '40'],
  ['-3482.24', '−3,482.24'],
  ['-0.000', '0'],
  ['0.333333333333333333', '0.33333333…'],
  ['0.000000000000000001', '0.000000000000000001'],
  ['0.000000000000000000000000123456789', '1.2345678…e−25'],
  ['1000000000000000000', '1,000,000,000,000,000,000'],
  [String(2n ** 256n - 1n), '1.1579208…e77'],
  ['2026', '2026'],
  ['2026.00', '2,026'],
  ['01234567', '01234567'],
  ['v1.40', 'v1.40'],
])('%s is shown as %s', (value, shown) => {
  expect(formatNumber(value)).toBe(shown)
})

test('an id or a timestamp keeps its digits, and a quantity is grouped', () => {
  for (const name of ['id', 'tokenId', 'round_id', 'updatedAt', 'timeMs', 'blockNumber', 'data.timestamp'])
    expect(formatNumber('1767000000', { name }), name).toBe('1767000000')
  for (const name of ['bid', 'paid', 'value', 'format']) expect(formatNumber('1767000000', { name }), name).toBe('1,767,000,000')
})

test('values in a column get the same decimals', () => {
  const among = ['3482.24', '3482.215', '3482']
  expect(among.map((value) => formatNumber(value, { among }))).toEqual(['3,482.240', '3,482.215', '3,482.000'])
})

const SCALE = 250
const digits = (maxLength: number) => fc.stringMatching(new RegExp(`^0{0,30}[0-9]{1,${maxLength}}$`), { size: 'max' })
const decimal = fc
  .tuple(fc.constantFrom('', '-'), fc.oneof(fc.constant('0'), digits(8), digits(78)), digits(40))
  .map(([sign, whole, fraction]) => `${sign}${BigInt(whole)}.${fraction}`)

/** Reads a number as a person would, in units of 10^-SCALE. `step` is the value of its last digit. */
function read(text: string): { value: bigint; step: bigint } {
  const [mantissa = '', exponent = '0'] = text.replace(/[,…]/g, '').replaceAll('−', '-').split('e')
  const [whole = '', fraction = ''] = mantissa.split('.')
  const step = 10n ** BigInt(SCALE + Number(exponent) - fraction.length)
  return { value: BigInt(whole + fraction) * step, step }
}

const abs = (value: bigint) => (value < 0n ? -value : value)

test('a number is exact, or else marked and correct in every digit and its sign', () => {
  fc.assert(
    fc.property(decimal, fc.boolean(), (value, short) => {
      const text = formatNumber(value, { short })
      const [exact, shown] = [read(value).value, read(text)]
      const omitted = abs(exact) - abs(shown.value)
      expect(text.includes('…')).toBe(omitted !== 0n)
      expect(omitted >= 0n && omitted < shown.step && omitted * 10_000n <= abs(exact)).toBe(true)
      expect(text.startsWith('−')).toBe(exact < 0n)
      expect(text.length).toBeLessThanOrEqual(short ? 20 : 42)
    }),
  )
})

test('values that are shown together look equal only if they are equal', () => {
  fc.assert(
    fc.property(decimal, digits(10), decimal, fc.boolean(), (value, tail, other, short) => {
      const among = [value, `${value}${tail}`, other]
      const shown = among.map((one) => read(formatNumber(one, { short, among })).value)
      expect(new Set(shown).size).toBe(new Set(among.map((one) => read(one).value)).size)
    }),
  )
})
