import { expect, it } from 'vitest'
import formula from '.'

it.each([
  ['a * b', true],
  ['round(a / b, 2)', true],
  ['min(a, b)', false],
  ['median([a, b])', false],
  ['a > b ? a : b', false],
])('each input of %s can move the result alone: %s', (expression, expected) => {
  expect(formula.data?.followsEachInput?.({ expression })).toBe(expected)
})
