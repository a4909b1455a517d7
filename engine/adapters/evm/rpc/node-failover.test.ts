import { zeroAddress } from 'viem'
import { expect, test } from 'vitest'
import { isPrunedHistoryError } from '../../../protocol/chain-watch/pruned-history'
import { createFailover } from './node-failover'

const PRUNED = Object.entries({
  'geth’s path scheme': 'state not available: historical state 0x6d5a',
  'geth’s hash scheme': 'missing trie node d74423b5 (path )',
  Erigon: 'old data not available due to pruning',
  Nethermind: 'No state available for block 0x6d5a',
  Besu: 'World state unavailable',
  reth: 'state at block #5 is pruned',
  'Substrate and eth-rpc': 'Client error: UnknownBlock: State already discarded for 0x1a4b',
})
const refusal = (message: string) => ({ error: { code: -32_000, message } })

/** Reads a balance from a chain whose first node sends `response`, and whose second is an archive node. */
async function readAfter(response: object) {
  const ask = createFailover(
    async (url, init) =>
      Response.json(String(init?.body).includes('eth_chainId') || String(url).includes('archive') ? { result: '0x1' } : response),
    { nowMs: () => 0 },
  )
  const request = { jsonrpc: '2.0', id: 1, method: 'eth_getBalance', params: [zeroAddress, '0x5'] } as const
  const rpcUrls = ['https://full.example', 'https://archive.example']
  return JSON.parse(await ask({ id: 'eip155:1', rpcUrls }, request, { timeoutMs: 30_000, maxBytes: 1_000 }))
}

test.each(PRUNED)('pruned state is recognised in %s, and the next node is asked', async (_client, message) => {
  expect(isPrunedHistoryError({ message })).toBe(true)
  expect(await readAfter(refusal(message))).toEqual({ result: '0x1' })
})

// The first two are from github.com/besu-eth/besu/issues/6926 and github.com/NethermindEth/nethermind/issues/9408.
test.each([{ result: null }, refusal('Internal error'), refusal('Ethereum block not found')])(
  'the next node is also asked after %j',
  async (response) => expect(await readAfter(response)).toEqual({ result: '0x1' }),
)

test('a revert is final, whatever its reason', async () => {
  const reverted = refusal('execution reverted: internal error, state unavailable')
  expect(await readAfter(reverted)).toEqual(reverted)
})
