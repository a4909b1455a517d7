import { expect, test } from 'vitest'
import { assetHub } from '../../../bricks/kit/substrate/asset-hub.fixture'
import { BLOCK_TIME_FEATURE, QUEUES_FEATURE } from '../../protocol/deploy/node-features'
import { planLastBlock } from './plan-last-block'

test.each([
  ['has become faster', 2_000, [BLOCK_TIME_FEATURE], 30],
  ['has become faster, and a node is older', 2_000, [QUEUES_FEATURE], 10],
  ['has become slower, and a node is older', 12_000, [QUEUES_FEATURE], 5],
])('a call of one minute gets its blocks if a chain of 6 s blocks %s', async (_, blockTimeMs, features, blocks) => {
  const chain = {
    settings: { blockTimeMs },
    storedBlockTimeMs: 6_000,
    runtimeAt: async () => ({ metadata: assetHub }),
    storage: async () => null,
  }
  const deps = { store: { operator: async () => ({ about: { features } }) } }
  const committee = { members: [{ address: '0x01' }] }
  expect(await planLastBlock({ deps, chain, final: { number: 100, hash: '0x', timeMs: 0 } }, committee, 60_000)).toBe(100 + blocks)
})
