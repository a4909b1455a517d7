import { expect, test } from 'vitest'
import { comparedHeightOf } from './compare-nodes'

test.each([
  [12_000, 100n, 95n],
  [250, 100n, 60n],
  [250, 30n, 0n],
])('with blocks of %i ms and a lowest head of %s, nodes are compared at block %s', (blockTimeMs, lowest, height) => {
  expect(comparedHeightOf([lowest + 9n, lowest], { blockTimeMs })).toBe(height)
})
