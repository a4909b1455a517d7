import { expect, test } from 'vitest'
import { Fault } from '@/bricks/kit'
import { SUBSTRATE_CHAINS } from '@/bricks/kit/chains/substrate-chains'
import { pruningWarnings } from './pruning-warnings'

const FINAL = 1_000_000
const HOUR_MS = 3_600_000
const settings = { ...SUBSTRATE_CHAINS.polkadotAssetHub, rpcUrls: [], blockTimeMs: 12_000, local: false, isWritable: false }

function chainOf(blockMs: number, kept: number, code = 'block_pruned') {
  async function block(number: number) {
    if (number <= FINAL - kept) throw new Fault(code, '', { remedy: '' })
    return { number, hash: '0x', parentHash: '0x', timeMs: number * blockMs } as const
  }
  // A client has the stored block time until it has read the finalized block.
  const current = { ...settings }
  return { settings: current, block, final: () => block(FINAL).finally(() => Object.assign(current, { blockTimeMs: blockMs })) }
}

test.each([
  [2_000, '8.5'],
  [6_000, '25.6'],
])('with blocks of %i ms, pruned nodes keep %s minutes', async (blockMs, minutes) => {
  expect(await pruningWarnings(chainOf(blockMs, 256), HOUR_MS)).toMatchObject([
    { code: 'nodes_pruned', message: expect.stringContaining(`about ${minutes}\u00a0min`) },
  ])
})

test('an archive node, a backfill that pruned nodes cover, and an outage give no such warning', async () => {
  expect(await pruningWarnings(chainOf(2_000, FINAL), HOUR_MS)).toEqual([])
  expect(await pruningWarnings(chainOf(2_000, 256), 300_000)).toEqual([])
  expect(await pruningWarnings(chainOf(2_000, 0, 'chain_unreachable'), HOUR_MS)).toEqual([])
})
