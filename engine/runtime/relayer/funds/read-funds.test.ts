import { expect, test, vi } from 'vitest'
import * as funding from '../../../protocol/settle/funding'
import { RESERVE_FACTOR } from '../../../protocol/settle/funding'
import * as spending from './estimate-spending'
import { readFunds } from './read-funds'
import * as prices from './write-prices'

const USUAL = RESERVE_FACTOR * 2n * 100n

test.each([
  ['the gas of recent reports', [[3_600_000, 1n]], USUAL],
  ['a larger refused write', [[3_600_000, USUAL + 1n]], USUAL + 1n],
  ['no write that was refused over an hour ago', [[3_600_001, USUAL + 1n]], USUAL],
])('the current relayer’s reserve covers %s', async (_, refused, reserve) => {
  vi.spyOn(prices, 'readEvmPrices').mockResolvedValue({ gasPrice: 2n })
  vi.spyOn(spending, 'estimateSpending').mockResolvedValue({})
  vi.spyOn(funding, 'fundsOf').mockImplementation((relayer) => relayer)
  const chain = 'eip155:1'
  const store = {
    accounts: async () => [
      { chain, address: 'former', isFormer: true },
      { chain: 'eip155:2', address: 'other' },
      { chain, address: 'current' },
    ],
    recentDeliveryGas: async () => 100,
    shortfalls: async (_chain, sinceMs) => new Map(refused.filter(([ageMs]) => -ageMs >= sinceMs)),
  }
  const funds = await readFunds({ store, clock: { nowMs: () => 0 } }, { settings: { id: chain }, balanceWei: async () => 5n })
  expect(funds).toMatchObject({ address: 'current', reserve })
})
