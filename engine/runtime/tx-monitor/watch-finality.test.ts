import { numberToHex } from 'viem'
import { expect, test } from 'vitest'
import { firstChain } from '../../host/start/settings'
import type { BlockRef, ChainSettings } from '../../interfaces'
import { findFinalBlocks } from './watch-finality'

const blockAt = (number: bigint): BlockRef => ({ number, hash: numberToHex(number), parentHash: numberToHex(number - 1n), timeMs: 0 })
const receiptsIn = (...numbers: bigint[]) => numbers.map((blockNumber) => ({ blockNumber }))

/** A chain that needs two confirmations and whose head is now `height`. It cannot serve block 5. */
function chainAt(height: bigint, tag: ChainSettings['finality']['tag'] = 'latest') {
  const settings = firstChain('http://127.0.0.1', { chainId: 31_337, anchor: '0x', feedFactory: '0x', local: false })
  const requests: (bigint | 'final')[] = []
  return {
    requests,
    settings: { ...settings, finality: { tag, confirmations: 2, timeoutMs: 60_000 } },
    async final() {
      requests.push('final')
      return blockAt(height - 2n)
    },
    async block(number: bigint) {
      requests.push(number)
      if (number === 5n) throw new Error('The node is down.')
      return blockAt(number)
    },
  }
}

test('finds the confirmed blocks with one request each, and leaves out one that cannot be read', async () => {
  const chain = chainAt(10n)
  expect(await findFinalBlocks(chain, blockAt(10n), receiptsIn(5n, 7n, 7n, 8n, 9n))).toEqual(new Set(['0x7', '0x8']))
  expect(chain.requests).toEqual(['final', 5n, 7n])
})

test('a block must be confirmed both by the head that the monitor has seen and by the current one', async () => {
  expect(await findFinalBlocks(chainAt(9n), blockAt(10n), receiptsIn(7n, 8n))).toEqual(new Set(['0x7']))
  expect(await findFinalBlocks(chainAt(20n), blockAt(10n), receiptsIn(8n, 9n, 18n))).toEqual(new Set(['0x8']))
})

test('makes no request for new blocks, or if a tag decides finality', async () => {
  const [counting, tagged] = [chainAt(10n), chainAt(10n, 'finalized')]
  expect(await findFinalBlocks(counting, blockAt(10n), receiptsIn(9n, 10n))).toEqual(new Set())
  expect(await findFinalBlocks(tagged, blockAt(10n), receiptsIn(2n))).toEqual(new Set())
  expect([...counting.requests, ...tagged.requests]).toEqual([])
})
