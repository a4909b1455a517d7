import { expect, it } from 'vitest'
import { readDecimal } from '../numbers/decimal'
import { assertNotEmpty, refuseThin, showsFall } from './pool-depth'

const pool = { minDepth: '1000', confirmedPrice: '100', quoteToken: { symbol: 'USDC' } }

it('takes a pool as thin below its min depth, and as empty below a tenth of that', () => {
  expect(refuseThin(readDecimal('1000'), pool)).toBeUndefined()
  expect(refuseThin(readDecimal('999.9'), pool)?.message).toContain('A trade of 990 USDC')
  expect(() => assertNotEmpty(readDecimal('100'), pool)).not.toThrow()
  expect(() => assertNotEmpty(readDecimal('99.9'), pool)).toThrow('worth 99 USDC')
})

it.each([
  ['94.9', '10', true],
  ['95', '10', false],
  ['94.9', '9.9', false],
  ['200', '10', false],
])('a thin pool at %s with a depth of %s shows a fall: %s', (price, depth, expected) => {
  expect(showsFall(readDecimal(price), readDecimal(depth), pool)).toBe(expected)
})
