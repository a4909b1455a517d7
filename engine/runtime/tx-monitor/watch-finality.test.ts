import { numberToHex } from 'viem'
import { expect, test, vi } from 'vitest'
import { firstChain } from '../../host/start/settings'
import type { BlockRef, ChainSettings } from '../../interfaces'
import * as advance from '../runs/advance'
import * as finish from '../runs/finish'
import * as confirmations from './chosen-confirmations'
import { findFinalBlocks, watchFinality } from './watch-finality'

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

/** Watches the reports of one run on a chain with a block each second, whose `finalized` tag is 80 blocks behind block 1,000. */
function setUp(tag = 'finalized') {
  vi.spyOn(confirmations, 'loadConfirmations').mockResolvedValue(null)
  vi.spyOn(finish, 'finishSingleReport').mockResolvedValue(false)
  vi.spyOn(advance, 'advanceRun').mockResolvedValue(true)
  const chain = {
    settings: { blockTimeMs: 1_000, finality: { tag, timeoutMs: 3_600_000 } },
    final: vi.fn(async () => blockAt(920n)),
    block: async (number) => blockAt(number),
  }
  function watch(atMs, blocks, delivered = true) {
    const open = blocks.map((blockNumber) => ({
      run: '0x01',
      status: 'included',
      delivered,
      blockNumber,
      blockHash: numberToHex(blockNumber),
    }))
    return watchFinality({ clock: { nowMs: () => atMs, monotonicMs: () => atMs } }, chain, open, blockAt(1_000n))
  }
  return { chain, watch, finished: vi.spyOn(finish, 'finishIfSettled').mockResolvedValue() }
}

test.each([
  ['before the awaited block can be final', 29_499, 950n, 1],
  ['within half a block of that time', 29_500, 950n, 2],
  ['for an older block', 1, 949n, 2],
  ['for a newer block', 1, 951n, 1],
])('how often the final block is requested, with a second check %s', async (_, atMs, block, requests) => {
  const { chain, watch } = setUp('latest')
  expect(await watch(0, [950n])).toMatchObject({ settling: 1, finalInMs: 30_000 })
  await watch(atMs, [block])
  expect(chain.final).toHaveBeenCalledTimes(requests)
})

test('once a tag’s lag is known, the next poll follows the depth of the newest transaction', async () => {
  const { watch } = setUp()
  for (let at = 0; at < 8; at++) await watch(0, [900n])
  expect((await watch(0, [960n, 985n])).finalInMs).toBe(15_000)
  expect((await watch(1_000, [960n, 985n])).finalInMs).toBe(15_000)
  expect((await watch(30_000, [960n, 985n])).finalInMs).toBe(10_000)
})

test.each([
  ['were delivered', true, 1],
  ['failed, which its coordinator handles', false, 0],
])('how often a run is finished whose reports become final together and %s', async (_, delivered, count) => {
  const { watch, finished } = setUp()
  expect(await watch(0, [919n, 920n, 921n], delivered)).toMatchObject({ settling: 1 })
  expect(finished).toHaveBeenCalledTimes(count)
})
