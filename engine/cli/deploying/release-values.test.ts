import { expect, test } from 'vitest'
import { chooseRanges, servesRequest } from './release-values'

const limits = [
  { node: 'a', name: 'BTC / USD', held: { reference: '100', value: '70' } },
  { node: 'b', name: 'WTI', held: { reference: '18.27', value: '-37.63' } },
  { node: 'c', name: 'ETH', held: { reference: '100', value: '130' } },
  { node: 'd', name: 'ETH', held: null },
]
const choose = (options) => chooseRanges(limits, options).map(({ node, min, max }) => `${node} ${min} ${max}`)

test('a range reaches from the written value to a margin beyond the held one, unless it is given', () => {
  expect(choose({})).toEqual(['a 35 100', 'b -56.445 18.27', 'c 100 195'])
  expect(choose({ pair: ['BTC/USD', 'd=1.5..2'], margin: '10' })).toEqual(['a 63 100', 'd 1.5 2'])
})

test.each([
  [{ pair: ['ETH'] }, 'several Jump limits'],
  [{ pair: ['d'] }, 'is not held'],
  [{ pair: ['WTI=1,5..2'] }, 'has no Jump limit'],
  [{ margin: '100' }, 'below 100'],
])('%j is refused', (options, message) => expect(() => choose(options)).toThrow(message))

test('an open proposal serves a repeated command while it covers the held value', () => {
  const heldAt = (value: string) => [{ node: 'limit', name: 'BTC/USD', held: { reference: '100', value } }]
  const earlier = { ranges: chooseRanges(heldAt('70'), {}) }
  expect(['70', '62', '34'].map((value) => servesRequest(earlier, heldAt(value), {}))).toEqual([true, true, false])
  expect(['50', '10'].map((margin) => servesRequest(earlier, heldAt('70'), { margin }))).toEqual([true, false])
})
