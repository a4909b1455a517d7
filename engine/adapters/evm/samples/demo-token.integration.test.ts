import { createTestClient, http as overHttp } from 'viem'
import { privateKeyToAddress } from 'viem/accounts'
import { afterAll, beforeAll, expect, it } from 'vitest'
import { DEMO_CONTRACTS, SAMPLE_CONSUMERS_CHAIN } from '../../../contracts/sample-addresses'
import { chainOverHttp } from '../../../protocol/observe/chain-reads'
import { testKey } from '../../../runtime/testing/saved-chain.fixture'
import { answerDemo } from '../../../simulator/market'
import { probeAddress } from '../../../workflow/source/address'
import { withChainReads } from '..'
import { type Anvil, startAnvil } from '../anvil'
import { fundLocal } from '../deploy'
import { deploySampleConsumers } from './sample-consumers'

let anvil: Anvil
beforeAll(async () => {
  const deployerKey = testKey('sample deployer')
  anvil = await startAnvil({ accounts: 0 })
  await fundLocal(anvil.url, privateKeyToAddress(deployerKey))
  await deploySampleConsumers({ rpcUrl: anvil.url, deployerKey })
  // Contracts are read two blocks below the head.
  await createTestClient({ mode: 'anvil', transport: overHttp(anvil.url) }).mine({ blocks: 2 })
}, 60_000)
afterAll(() => anvil?.stop())

function probe(address: string, seed = 'phat') {
  const nowMs = Date.now()
  const nodes = [{ id: SAMPLE_CONSUMERS_CHAIN, rpcUrls: [anvil.url] }]
  const http = withChainReads({ request: async (request) => answerDemo(request, seed, nowMs) }, { nodes, clock: { nowMs: () => nowMs } })
  return probeAddress({ chain: SAMPLE_CONSUMERS_CHAIN, address }, { host: { http, chain: chainOverHttp(http) }, nowMs })
}

it.each(['phat', 'other'])('the new pools and the dollar markets with the seed %s agree on the demo token', async (seed) => {
  const { pair, candidates } = await probe(DEMO_CONTRACTS.token, seed)
  const selected = candidates.filter(({ isSelected }) => isSelected)
  expect(pair).toBe('DEMO/USD')
  expect(selected.map(({ entry }) => entry.contract?.toLowerCase() ?? entry.pair)).toEqual([
    ...DEMO_CONTRACTS.pools,
    ...Array(4).fill(pair),
  ])
  expect(selected.flatMap(({ warnings }) => warnings)).toEqual([])
  for (const { price } of selected) expect(price / selected[0].price).toBeCloseTo(1, 2)
})

it('the demo vault has a rate in ETH', async () => {
  const [{ entry }] = (await probe(DEMO_CONTRACTS.vault)).candidates
  expect([entry.kind, entry.quote, Number(entry.confirmed.rate)]).toEqual(['rate', 'ETH', expect.closeTo(1.05, 4)])
})
