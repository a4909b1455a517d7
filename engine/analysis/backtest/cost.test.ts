import { expect, test } from 'vitest'
import { gasOnlyPrices, monthlyCosts, type QuotedCosts, quotedPrices, totalUsd } from './cost'
import { backtestSubjectOf } from './subject'
import { catalogue, feedWorkflow } from './workflows.fixture'

const GWEI = 10n ** 9n
const evm = { symbol: 'ETH', gasPerWrite: 100_000, gasPriceWei: String(2n * GWEI), coinUsd: '3000' }
const quote: QuotedCosts = {
  targets: [
    { node: 'a', chain: 'eip155:1' },
    { node: 'b', chain: 'eip155:1' },
    { node: 'a', chain: 'eip155:10' },
  ],
  substrateTargets: ['a', 'b'].map((node) => ({ node, chain: 'polkadot:hub' })),
  costs: [
    {
      ...evm,
      chain: 'eip155:1',
      name: 'Ethereum',
      weiPerWrite: String(200_000n * GWEI),
      rotation: { gas: 50_000, wei: String(100_000n * GWEI) },
    },
    { ...evm, chain: 'eip155:10', name: 'A rollup with operators', weiPerWrite: String(300_000n * GWEI) },
  ],
  substrateCosts: [
    {
      chain: 'polkadot:hub',
      name: 'Hub',
      token: { symbol: 'DOT', decimals: 10 },
      fees: { updatePlanck: '1000000000', rotationPlanck: '0' },
    },
  ],
}

test('a month’s cost has each target’s writes, a committee a day, and a rollup’s data fee', () => {
  const [ethereum, rollup, hub] = monthlyCosts({ perMonth: { a: 100, b: 50 } }, quotedPrices(quote))
  expect(ethereum).toMatchObject({ writes: 150, gas: 150 * 100_000 + 30 * 50_000, coins: 0.033, usd: 99 })
  expect(rollup).toMatchObject({ writes: 100, gas: 100 * 100_000, usd: expect.closeTo(90) })
  expect(hub).toMatchObject({ writes: 100, gas: 0, coins: expect.closeTo(10), usd: null })
})

test('a group pays for one report in each run that writes, and for each feed in it', () => {
  const run = (gas: number) => ({ gasPerWrite: gas, weiPerWrite: String(2n * GWEI * BigInt(gas)) })
  const cost = { ...evm, ...run(60_000), chain: 'eip155:1', name: '', group: { feeds: 2, oneDue: run(103_000), allDue: run(120_000) } }
  const targets = ['a', 'b'].map((node) => ({ node, chain: cost.chain, group: null }))
  const [month] = monthlyCosts({ perMonth: { a: 100, b: 50 } }, quotedPrices({ ...quote, targets, costs: [cost] }))
  expect(month).toMatchObject({ writes: 150, gas: 50 * 120_000 + 50 * 103_000, coins: expect.closeTo(0.0223, 6) })
})

test('there is no total unless every chain has a price', () => {
  const costs = (changed: QuotedCosts) => monthlyCosts({ perMonth: { a: 100, b: 50 } }, quotedPrices(changed))
  const priced = { ...quote, substrateCosts: [] }
  expect(totalUsd(costs(priced))).toBeCloseTo(189)
  expect(totalUsd(costs(quote))).toBeNull()
  expect(totalUsd(costs({ ...priced, costs: quote.costs.map((cost) => ({ ...cost, weiPerWrite: null })) }))).toBeNull()
})

test('without a quote, the workflow’s own targets have gas and no price', () => {
  const targets = { feed: ['eip155:1', 'eip155:8453'].map((chain) => ({ chain, contract: 'feed' })) }
  const graph = { ...feedWorkflow(), meta: { summary: '', tags: [], targets } }
  const costs = monthlyCosts({ perMonth: { feed: 1 } }, gasOnlyPrices(graph, backtestSubjectOf(graph, catalogue), 7))
  expect(costs).toMatchObject(['Ethereum', 'Base'].map((name) => ({ name, writes: 1, gas: 84_050 + 126_750, coins: null, usd: null })))
})
