import { expect, test } from 'vitest'
import { estimateMultiplierOn, feedMultiplierFor, firstBytes, firstGas, firstGasToCover, gasLimitFor, settleGas } from './gas'

test.each([
  [60_000, 1],
  [100_000, 1],
  [100_001, 4],
  [110_000, 4],
  [230_000, 4],
  [450_000, 16],
  [6_400_000, 64],
  [25_600_000, 256],
  [102_400_000, 1_024],
  [409_600_000, 4_096],
  [1_638_400_000, 16_384],
  [2 ** 31, undefined],
])('a feed write that needs %i gas gets the multiplier %s', (gasNeeded, multiplier) => {
  expect(feedMultiplierFor(gasNeeded)).toBe(multiplier)
})

test.each([
  ['gets its margin', 200_000n, 250_000n],
  ['is rounded up', 1n, 2n],
  ['stays at the cap if the estimate is the cap', 16_777_216n, 16_777_216n],
  ['stays within the transaction gas cap', 15_400_000n, 16_777_216n],
  ['gets its margin on a chain without the cap', 20_000_000n, 25_000_000n],
])('a gas limit %s', (_, estimate, limit) => {
  expect(gasLimitFor(estimate, 1.25)).toBe(limit)
})

test('only a chain that charges for unused gas limits the margin', () => {
  expect(['eip155:1', 'eip155:999999', 'eip155:43114'].map((id) => estimateMultiplierOn(id, 1.25))).toEqual([1.25, 1.25, 1.05])
  expect(estimateMultiplierOn('eip155:43114', 1)).toBe(1)
})

test('gas and size grow with the quorum, and gas with a full history', () => {
  expect([settleGas(4), settleGas(7), settleGas(7, { generation: 2 }), settleGas(7, { generation: 2, keepsAll: true })]).toEqual([
    114_460, 125_000, 84_050, 101_150,
  ])
  expect(firstGas(7)).toEqual({ feed: 463_000, signerSet: 130_000, settlement: 305_000 })
  expect(firstBytes(7)).toEqual({ feed: 150, signerSet: 695, settlement: 825 })
})

test('the balance must cover a first settlement twice only in the second generation', () => {
  expect([1, 2].map((generation) => firstGasToCover(7, { generation }).settlement / firstGas(7, { generation }).settlement)).toEqual([1, 2])
})
