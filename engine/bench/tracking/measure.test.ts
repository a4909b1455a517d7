import { expect, test } from 'vitest'
import { measureTracking } from './measure'

const points = (prices) => Object.entries(prices).map(([atMs, price]) => ({ atMs: Number(atMs), price }))

test.each([
  ['a move lasts until its block', { 10: 90 }, { 14: 90 }, [4], 4],
  ['a write that is already outdated does not end it', { 10: 90, 12: 80 }, { 14: 90, 24: 80 }, [14], 14],
  ['a move that the market undoes has no delay', { 10: 90, 13: 100 }, {}, [], 3],
  ['a move that is never written counts until the end', { 10: 90 }, {}, [90], 90],
  ['a change within the threshold is no move', { 10: 100.4 }, {}, [], 0],
])('%s', (_, market, rounds, delaysMs, outsideMs) => {
  const measured = measureTracking(points({ 0: 100, ...market }), points({ 0: 100, ...rounds }), 100)
  expect(measured).toEqual({ delaysMs, outsideMs, writes: Object.keys(rounds).length })
})
