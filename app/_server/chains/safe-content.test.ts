import { numberToHex } from 'viem'
import { expect, test, vi } from 'vitest'
import * as server from '@/engine/server'
import * as reads from './chain-reads'
import { getSafe } from './safe-content'

const address = numberToHex(1, { size: 20 })

test.each([
  ['a token', '0x60', { decimals: 6, balance: 1_500_000n }, true, { decimals: 6, balance: '1.5' }],
  ['a token without decimals', '0x60', { decimals: null, balance: 15n }, true, { decimals: null, balance: '15' }],
  ['another contract', '0x60', { balance: null }, true, null],
  ['an account', '0x', { decimals: 6, balance: 0n }, false, null],
])('a Safe’s balance is read from %s', async (_, code, read, hasCode, token) => {
  vi.spyOn(reads, 'findChain').mockReturnValue({ code: async () => code })
  vi.spyOn(server, 'readSafeSetup').mockResolvedValue({ isSafe: true })
  vi.spyOn(server, 'readCoin').mockResolvedValue({ decimals: 18, balance: 10n ** 17n })
  vi.spyOn(server, 'readToken').mockResolvedValue(read)
  const reply = await getSafe({ params: {}, query: { contracts: [address, address].join() } })
  expect(reply).toEqual({ isSafe: true, coin: { decimals: 18, balance: '0.1' }, contracts: [{ address, hasCode, token }] })
})
