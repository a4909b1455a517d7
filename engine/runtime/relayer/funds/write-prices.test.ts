import { expect, test, vi } from 'vitest'
import { OPERATOR_TERMS, SIMULATED_TERMS } from '../../testing/stand-ins.fixture'
import * as metering from '../metering-of'
import * as fees from './substrate-funds'
import { readEvmPrices, readSubstratePrices } from './write-prices'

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
  vi.spyOn(metering, 'meteringOf').mockResolvedValue({ id: 'eip155:1' })
  const chain = { settings: { id: 'eip155:1', local: true }, gasPriceWei: async () => 2n }
  const { plannedPerDay, rotation, costOf } = await (await readEvmPrices({ learnedTip: async () => 0n }, chain)).price(terms, writes)
  expect([plannedPerDay, rotation > 0n, costOf(1_000)]).toEqual([count, rotates, 2_000n])
})

test.each([
  [SIMULATED_TERMS, 21n],
  [OPERATOR_TERMS, 0n],
])('on a Substrate chain, a run’s writes share one update (%#)', async (terms, rotation) => {
  vi.spyOn(fees, 'updateFeeOf').mockImplementation(async (_chain, { feeds = 0, calls = 0 } = {}) => BigInt(10 * feeds + calls))
  const priced = await (await readSubstratePrices({})).price(terms, writes)
  expect({ ...priced, fee: priced.costOf() }).toMatchObject({ plannedPerDay: 24, fee: 21n, rotation })
})
