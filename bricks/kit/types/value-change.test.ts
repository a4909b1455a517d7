import { expect, it } from 'vitest'
import { describeChange } from './value-change'

it.each([
  ['104.52', '10461', ' Change: +9909\u00a0%.', true],
  ['1', '1.1', ' Change: +10\u00a0%.', false],
  ['100', '0', ' Change: −100\u00a0%.', true],
  ['-100', '-99', ' Change: +1\u00a0%.', false],
  ['0', '-2', ' Change: −2.', true],
  ['0', '0.0', ' No change.', false],
  ['100', '', '', false],
  ['100', '1,5', '', false],
])('compares %s with “%s”', (nav, value, change, isLarge) => {
  expect(describeChange({ name: 'nav', type: 'decimal', value }, { nav })).toEqual({ text: `Current value: ${nav}.${change}`, isLarge })
})

it('says nothing about a field without a current value', () => {
  expect(describeChange({ name: 'constructor', type: 'decimal', value: '1' }, {})).toBeUndefined()
})
