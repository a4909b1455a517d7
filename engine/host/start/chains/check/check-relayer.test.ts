import { expect, test } from 'vitest'
import { lowBalanceOf, usualUpdateOf } from '../../../../protocol/settle/funding'
import { lastMeteringOf } from '../../../../runtime/relayer/metering-of'
import { checkBalance } from './check-relayer'

const settings = { id: 'eip155:31337', name: 'Local', local: true }
const updateFee = 2n * BigInt(usualUpdateOf(lastMeteringOf({ settings })).gas)
const low = lowBalanceOf({ chain: settings.id, updateFee, reserve: 0n })
const check = (wei: bigint) => checkBalance({ settings, relayer: '0x01', balanceWei: async () => wei, gasPriceWei: async () => 2n })

test('a relayer fails its check without the reserve for one update, and passes with advice while it is low', async () => {
  await expect(check(3n * updateFee - 1n)).rejects.toThrow('too little for one feed update')
  for (const wei of [3n * updateFee, low - 1n]) expect(await check(wei)).toContain('which is low')
  expect(await check(low)).not.toContain('low')
})
