import { concat, pad, zeroAddress, zeroHash } from 'viem'
import { describe, expect, test } from 'vitest'
import { createEvmChain } from '../../adapters/evm/create-evm-chain'
import { asFullNode, fetchFrom, type SendRpc, staticChain } from '../../adapters/evm/full-node.fixture'
import { ANCHOR_ADDRESS } from '../../contracts/addresses.gen'
import { targetReaderOf } from './target-reader'

const HEAD = 100_000
const ONE = pad('0x01')
const id = 'eip155:1'
const runRef = { deployment: zeroHash, run: zeroHash }
const target = { anchor: ANCHOR_ADDRESS, receiver: zeroAddress }

function readerOn(send: SendRpc) {
  const finality = { tag: 'safe', confirmations: 0, timeoutMs: 1_000 }
  const settings = { id, name: 'Rollup', rpcUrls: ['https://full.example'], blockTimeMs: 1_000, finality, fees: {}, gas: {} }
  const chain = createEvmChain({ settings, relayerKey: ONE, fetch: fetchFrom(send) })
  return targetReaderOf({ chains: new Map([[id, chain]]), substrateChains: new Map() }, id)
}

describe.each([
  [150, 200],
  [2_400, 200],
  [2_400, 86_400],
])('with the final block %i behind, and a run that is %i s older', (lag, ageS) => {
  const observedAtMs = (HEAD - lag - ageS) * 1_000
  const delivery = { ...target, slot: 0, isFeed: false, observedAtMs, validUntilMs: observedAtMs + 120_000 }
  const fullNode = (result: string) => asFullNode(staticChain(HEAD, { eth_call: result, eth_getLogs: [] }), lag)

  test('a full node gives a feed’s value', async () => {
    const feeds = await readerOn(fullNode(concat([ONE, pad('0x2a'), ONE, ONE, ONE]))).feeds()
    expect(await feeds.value(target, 0)).toEqual({ amount: '42', updatedAtMs: 1_000 })
  })

  test.each([true, false])('a full node tells whether a call was delivered: %s', async (isDelivered) => {
    const node = fullNode(isDelivered ? ONE : zeroHash)
    const withNulls: SendRpc = async (method, params) => ({ result: (await node(method, params)).result ?? null })
    for (const reader of [readerOn(node), readerOn(withNulls)])
      for (const read of [reader.isDelivered, reader.isDeliveryFinal, reader.wasDelivered])
        expect(await read(runRef, delivery)).toBe(isDelivered)
  })
})
