import { expect, test, vi } from 'vitest'
import * as evm from '../../../adapters/evm'
import { compareNodes } from './compare-nodes'

test.each([
  [12_000, 100n, 95n],
  [250, 100n, 60n],
  [250, 30n, 0n],
])('with blocks of %i ms and a lowest head of %s, nodes are compared at block %s', async (blockTimeMs, lowest, height) => {
  const heads = [lowest + 9n, lowest]
  const block = vi.fn(async () => ({ hash: '0x01' }))
  vi.spyOn(evm, 'createEvmChain').mockReturnValue({ head: async () => ({ number: heads.shift() }), block })
  await compareNodes({ anchor: '0x', blockTimeMs, rpcUrls: ['https://a.invalid', 'https://b.invalid'] }, vi.fn())
  expect(block.mock.calls).toEqual([[height], [height]])
})
