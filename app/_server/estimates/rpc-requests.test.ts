import { zeroAddress } from 'viem'
import { expect, it } from 'vitest'
import { someOperators } from '@/app/_editor/deploy/sheet.fixture'
import { ENTRIES, priceFeedOf, priceSources } from '@/engine/analysis/stress/prices/prices.fixture'
import { NOW_MS } from '@/engine/analysis/stress/stress.fixture'
import { pairsGraph } from '@/engine/bench/tracking/workflows'
import { type DeploymentTerms, type Graph, stressTest } from '@/engine/core'
import { bundleOf, feedGraph, termsOf } from '@/engine/runtime/testing/installation.fixture'
import { catalogue } from '../catalogue'
import { estimateRpcRequests } from './rpc-requests'

const CHAIN = { id: 'eip155:7331', name: 'Far', local: false, blockTimeMs: 2_000, rpcUrls: ['https://rpc.example'] }
const ORIGIN = 'https://api.example.com'

function estimate(graph: Graph, change: Partial<DeploymentTerms> = {}, runsPerDay: number | null = 1_440, chain = CHAIN) {
  const bundle = bundleOf(graph)
  const planned = { content: bundle.content, terms: { ...termsOf(bundle, 7, CHAIN.id), ...change }, runsPerDay }
  return estimateRpcRequests(planned, catalogue, [chain, { ...CHAIN, id: 'eip155:1' }])
}

it('gives a range only if writes can be skipped, and no maximum without a schedule', () => {
  const [always] = estimate(feedGraph(ORIGIN, { brick: 'interval', config: {} }))
  const [guarded] = estimate(pairsGraph(ORIGIN, 1))
  expect(always?.perMonthAtLeast).toBe(always?.perMonthAtMost)
  expect(guarded?.perMonthAtLeast).toBeLessThan(always?.perMonthAtLeast ?? 0)
  expect(guarded?.perMonthAtMost).toBeGreaterThan(always?.perMonthAtMost ?? 0)
  expect(estimate(feedGraph(ORIGIN), {}, null)).toMatchObject([{ perRun: always?.perRun, perMonthAtMost: null }])
})

it('counts a group of 20 like one feed, and 20 separate feeds as more', () => {
  const group = estimate(pairsGraph(ORIGIN, 20), { chains: { [CHAIN.id]: { controller: zeroAddress, group: true } } })
  expect(group).toEqual(estimate(pairsGraph(ORIGIN, 1)))
  expect(estimate(pairsGraph(ORIGIN, 20))[0]?.perRun).toBeGreaterThan(15 * (group[0]?.perRun ?? 0))
})

it('leaves out the reads of named operators, the local chain, and chains that are not used', () => {
  const named = estimate(pairsGraph(ORIGIN, 1), { committee: { operators: someOperators(7) } })
  expect(named).toMatchObject([{ chain: CHAIN.id, perRun: estimate(feedGraph(ORIGIN))[0]?.perRun }])
  expect(estimate(feedGraph(ORIGIN), {}, 1_440, { ...CHAIN, local: true })).toEqual([])
})

it.each(['poolA', 'curve', 'vault', 'invertedFeed'] as const)('counts the requests that a run makes for the entry %s', async (name) => {
  const graph = priceFeedOf([ENTRIES[name]])
  const http = priceSources()
  await stressTest({ graph, catalogue, http, nowMs: NOW_MS })
  // Seven simulated workers run in two threads.
  expect(estimate(graph)[1]?.perRun).toBe(2 * http.requests.filter(({ url }) => url.startsWith('chain:')).length)
})

it.each([
  [1, 8],
  [2, 16],
])('a chain with %i RPC nodes gets %i requests a minute without any run', (count, perMinute) => {
  const chain = { ...CHAIN, rpcUrls: Array(count).fill(CHAIN.rpcUrls[0]) }
  expect(estimate(feedGraph(ORIGIN), {}, 0, chain)[0]?.perMonthAtLeast).toBe(30 * 1_440 * perMinute)
})
