import { expect, test, vi } from 'vitest'
import * as bundles from '../bundles/bundles'
import * as rows from '../queries/deployment-rows'
import { stubDatabase, stubInstallation } from '../testing/stand-ins.fixture'
import { getChainContent } from './chain-content'
import * as reads from './chain-reads'

function read(spending, funds) {
  const none = { findMany: async () => [] }
  stubDatabase({ spending: { findUnique: async () => spending }, deployment: none, $queryRaw: none.findMany })
  stubInstallation({ viewFunds: async () => funds })
  vi.spyOn(reads, 'findChain').mockReturnValue({})
  vi.spyOn(rows, 'newestVersions').mockResolvedValue(new Map())
  vi.spyOn(bundles, 'bundleTexts').mockResolvedValue(new Map())
  return getChainContent({ params: { chain: 'c' } })
}

test.each([
  [50, '70'],
  [90, '90'],
])('of 100 spent and 30 returned, the total is never less than the %i of its settlements', async (wei, total) => {
  expect((await read({ gas: 0, wei, weiEver: 100, weiReturned: 30 }, null)).totalSpentWei).toBe(total)
})

test.each([true, false])('a runway is provisional unless the spending is known: %s', async (isKnown) => {
  expect((await read(null, { perDay: 5n, daysLeft: 3, isKnown })).runway.lasts.includes('provisional')).toBe(!isKnown)
})
