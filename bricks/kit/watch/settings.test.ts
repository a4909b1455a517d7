import { expect, it } from 'vitest'
import { advisedConfirmationsOn, checkFinality } from './settings'

it.each([
  ['Ethereum', 1, 12_000, 3],
  ['an unknown chain', 999, undefined, 3],
  ['one that is measured as fast', 999, 700, 9],
  ['Polygon', 137, 2000, 32],
  ['Base', 8453, undefined, 30],
  ['Base, while it is measured as slower', 8453, 2000, 30],
  ['Base, while it is measured as faster', 8453, 100, 60],
  ['the local chain', 31_337, 100, 3],
])('advises confirmations for six seconds on %s', (_, id, blockTimeMs, expected) => {
  expect(advisedConfirmationsOn(`eip155:${id}`, blockTimeMs)).toBe(expected)
})

it('warns below the advised confirmations of a fast chain', () => {
  expect([29, 30].map((confirmations) => checkFinality({ chain: 'eip155:8453', finality: 'confirmations', confirmations }).length)).toEqual(
    [1, 0],
  )
})
