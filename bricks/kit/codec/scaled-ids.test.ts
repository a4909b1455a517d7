import { expect, it } from 'vitest'
import { checkScaledIds } from './scaled-ids'

const swap = { format: 'abi', types: 'uint256 amount, (int24 tick) pool, uint256 updatedAt', decimals: 18, decimalsOf: {} }

it('offers to leave ticks and timestamps whole', () => {
  expect(checkScaledIds(swap)).toMatchObject([{ code: 'id_scaled', fix: { value: { 'pool.tick': 0, updatedAt: 0 } } }])
})

it('accepts fields with decimals of their own, and ports that receive a time', () => {
  expect(checkScaledIds({ ...swap, decimalsOf: { 'pool.tick': 0 } }, { updatedAt: { kind: 'time' } })).toEqual([])
})
