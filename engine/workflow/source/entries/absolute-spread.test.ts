import { expect, test } from 'vitest'
import { proposeAbsoluteSpread } from './absolute-spread'

const SIGNED = { proposedRange: { min: '-50', max: '50' } }

test.each([
  ['funding rates', ['0.00002', '-0.00001', '0.00003'], {}, '0.00008'],
  ['a zero, beside a source without a number', ['0', '0.011', null], {}, '0.03'],
  ['positive rates whose range includes zero', ['0.00002', '0.00003'], SIGNED, '0.00002'],
  ['small prices', ['0.00002', '0.00003'], { proposedRange: { min: '0.000004', max: '0.0001' } }, undefined],
  ['small numbers without a lower limit', ['0.00002', '0.00003'], { range: { min: '', max: '1' } }, undefined],
  ['Celsius and Fahrenheit', ['-10', '14'], SIGNED, undefined],
  ['a fraction and a percentage', ['0.0001', '0.01'], SIGNED, undefined],
  ['a factor of 50 across zero', ['0.0001', '0', '-0.005'], {}, undefined],
  ['a factor of 49', ['0.0001', '0.0049'], SIGNED, '0.01'],
  ['rates that agree', ['-0.0001', '-0.000101'], SIGNED, undefined],
  ['a single value', ['0'], SIGNED, undefined],
])('proposes for %s', (_, values, guards, spread) => expect(proposeAbsoluteSpread(values, guards)).toBe(spread))

test('proposes nothing if the brick’s absolute spread is enough', () =>
  expect(proposeAbsoluteSpread(['0.00002', '-0.00001'], {}, { maxSpread: '5', maxSpreadAbs: '0.00003' })).toBeUndefined())

test.each([
  [['0', '0.9'], {}, '2'],
  [['0', '1'], {}, undefined],
  [['0.2', '0.3'], { range: { min: '0', max: '1' } }, '0.2'],
])('takes %j with %j as near zero only below 1', (values, guards, spread) => expect(proposeAbsoluteSpread(values, guards)).toBe(spread))
