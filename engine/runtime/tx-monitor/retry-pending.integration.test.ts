import { expect, test, vi } from 'vitest'
import { CHAIN, openStoredDeployments } from '../testing/stored-deployments.fixture'
import { retryPending } from './retry-pending'

const { depsAt } = await openStoredDeployments()

test.each([
  ['before the second block', { ageMs: 2_500 }, 0],
  ['after it', {}, 1],
  ['on a chain with one node', { rpcUrls: ['a'] }, 0],
  ['that a node has rejected', { rejection: { sinceMs: 0 } }, 0],
  ['on a fast chain, within a second', { ageMs: 1_000, blockTimeMs: 200 }, 0],
])(
  'how often two polls send an unmined transaction to all nodes %s',
  async (_, { ageMs = 2_501, rpcUrls = ['a', 'b'], blockTimeMs = 2_000, rejection }, count) => {
    const chain = { settings: { id: CHAIN, rpcUrls, blockTimeMs }, broadcast: vi.fn(async () => {}) }
    const deps = depsAt({ nowMs: ageMs }, { sent: new Map([['0x01', 0]]) })
    for (const _ of [1, 2]) await retryPending(deps, chain, { record: { rejection }, signed: [{ hash: '0x01', raw: '0x02' }] }, {})
    expect(chain.broadcast.mock.calls).toEqual(Array(count).fill(['0x02', { toAll: true }]))
  },
)
