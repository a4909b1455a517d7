import { serializeTransaction } from 'viem'
import { expect, test, vi } from 'vitest'
import { idOf, NODE_DOWN, resultOrCode } from '../testing/stand-ins.fixture'
import * as shortfalls from './funds/record-shortfall'
import { signWithHigherFee } from './raise-fee'

test.each([
  [100n, 1, undefined],
  [99n, 0, { deployment: idOf(1), needed: 100n, nonce: 3 }],
])('with %s wei, a replacement that may cost 100 is stored or recorded as a shortfall', async (balance, stored, shortfall) => {
  const recorded = vi.spyOn(shortfalls, 'recordShortfall').mockResolvedValue(NODE_DOWN)
  const tx = { gas: 10n, maxFeePerGasWei: 10n, raw: serializeTransaction({ type: 'eip1559', chainId: 1, data: '0x01' }) }
  const chain = { simulate: async () => ({ ok: false }), sign: async () => tx, balanceWei: async () => balance }
  const store = { addTransaction: vi.fn() }
  await resultOrCode(signWithHigherFee({ store, clock: { nowMs: () => 0 } }, chain, { deployment: idOf(1), nonce: 3 }, tx, {}))
  expect([store.addTransaction.mock.calls.length, recorded.mock.lastCall?.[2]]).toEqual([stored, shortfall])
})
