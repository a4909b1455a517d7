import { expect, test } from 'vitest'
import { PROFILES } from '@/engine/protocol/settle/profiles/table'
import { feeCapWarnings } from './fee-cap-warnings'

function messageOf(chainId: number, feeds: number, { gasPerFeed = 36_000, gwei = 1 } = {}) {
  const chain = `eip155:${chainId}`
  const cost = { chain, name: 'the chain', local: false, gasPriceWei: String(gwei * 1e9), group: { feeds } }
  return feeCapWarnings([cost], { n: 7, groupGas: [{ chain, gasPerFeed }] })[0]?.message
}

test.each(Object.values(PROFILES))('a group of 20 fits up to the peak fee of $name', ({ chainId }) => {
  expect(messageOf(chainId, 20)).toBeUndefined()
})

test('the quote says at which price a larger group stops, or one with earlier nodes', () => {
  expect(messageOf(137, 40)).toMatch(/above about 58\d gwei.+can reach 1,030 gwei/)
  expect(messageOf(137, 20, { gasPerFeed: 150_000 })).toMatch(/above about 29\d gwei/)
})

test('a chain without a profile is judged by its current price', () => {
  expect(messageOf(7_331, 40)).toBeUndefined()
  expect(messageOf(7_331, 40, { gwei: 280 })).toContain('is 280 gwei now')
})
