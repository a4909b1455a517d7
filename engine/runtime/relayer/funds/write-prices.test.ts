import { expect, test } from 'vitest'
import { OPERATOR_TERMS, SIMULATED_TERMS } from '../../testing/stand-ins.fixture'
import { priceSubstrateWrites, readEvmPrices, substrateUpdateOf } from './write-prices'

const writes = [
  [true, 24],
  [true, 4],
  [false, 2],
].map(([isFeed, perDay]) => ({ isFeed, perDay, deliveryGas: 100_000 }))
const grouped = { chains: { 'eip155:1': { group: true, deliveryMultiplier: 1 } } }

test.each([
  ['separate feeds and a call', SIMULATED_TERMS, 30, true],
  ['a group of feeds and a call', { ...SIMULATED_TERMS, ...grouped }, 26, true],
  ['operators, who are not drawn daily', { ...OPERATOR_TERMS, ...grouped }, 26, false],
])('the daily transactions of %s, and whether a new committee costs gas', async (_, terms, count, rotates) => {
  const chain = { settings: { id: 'eip155:1', local: true }, gasPriceWei: async () => 2n }
  const { plannedPerDay, rotation, costOf } = await (await readEvmPrices({ learnedTip: async () => 0n }, chain)).price(terms, writes)
  expect([plannedPerDay, rotation > 0n, costOf(1_000)]).toEqual([count, rotates, 2_000n])
})

test.each([
  [SIMULATED_TERMS, 21n],
  [OPERATOR_TERMS, 0n],
])('on a Substrate chain, a run’s writes share one update (%#)', (terms, rotation) => {
  expect(substrateUpdateOf(terms, writes)).toMatchObject({ n: 4, q: 3, feeds: 2, calls: 1 })
  const priced = priceSubstrateWrites(terms, writes, 21n)
  expect({ ...priced, fee: priced.costOf() }).toMatchObject({ plannedPerDay: 24, fee: 21n, rotation })
})
