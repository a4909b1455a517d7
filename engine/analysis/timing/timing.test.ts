import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import type { BlockName } from '../../protocol/chain-watch/reader'
import { confirmationsOf } from '../../protocol/delivery/confirmations'
import { makeBundle } from '../../workflow/bundle/make-bundle'
import { compile } from '../../workflow/compile/compile'
import { type Graph, type GraphNode, graphSchema } from '../../workflow/graph/graph'
import { setConfirmations } from '../../workflow/upgrade/set-confirmations'
import { catalogue, graphOf, NOW_MS } from '../stress/stress.fixture'
import type { TimingInput } from './estimate-delays'
import { marketPricesOf } from './market-prices'
import { assumePace, measurePace } from './measure-pace'
import { timingOf } from './timing'

const ETHEREUM = 'eip155:1'

function template(slug: string, settings: Record<string, GraphNode['config']> = {}): Graph {
  const graph = graphSchema.parse(JSON.parse(readFileSync(`public/templates/${slug}.json`, 'utf8').replaceAll('eip155:31337', ETHEREUM)))
  return { ...graph, nodes: graph.nodes.map((node) => ({ ...node, config: { ...node.config, ...settings[node.id] } })) }
}

function bundleOf(graph: Graph) {
  const { compiled, diagnostics } = compile(graph, catalogue)
  if (!compiled) throw new Error(diagnostics.map(({ message }) => message).join('\n'))
  return makeBundle(compiled)
}

function timing(graph: Graph, change: Partial<TimingInput> = {}) {
  const { content } = bundleOf(graph)
  const targets = { write: [{ chain: ETHEREUM, contract: 'feed' }], ...graph.meta.targets }
  const result = timingOf({ content, terms: { targets }, paceOf: (chain) => assumePace(chain), nowMs: NOW_MS, ...change }, catalogue)
  return { ...result, text: result.lines.join(' ').replaceAll('\u00a0', ' ') }
}

test('the window of pools is part of the reaction time, if they are most of the sources', () => {
  const token = (index: number) => ({ address: `0x${String(index + 1).repeat(40)}`, decimals: 18, symbol: 'TKN', index })
  const pool = { kind: 'pool', name: 'Pool', chain: ETHEREUM, contract: `0x${'3'.repeat(40)}`, baseToken: token(0), quoteToken: token(1) }
  const pools = [{ ...pool, quote: 'USD', minDepth: '1000', confirmedPrice: '1' }]
  const timingFor = (sources) =>
    timing(
      graphOf(
        {
          trigger: ['interval', { everyMs: 60_000 }],
          read: ['sources', { pair: 'TKN/USD', sources }],
          agree: ['median'],
          write: ['feed-write'],
        },
        'trigger.run>read.run read.value>agree.value agree.value>write.value',
      ),
    )
  const alone = timingFor(pools)
  expect(alone.text).toContain('within about 31 min. Pools can decide the price, so it lags by up to their window of 30 min')
  expect(alone.bounds).toEqual([expect.stringContaining('at most 1.6\u00a0%'), expect.stringContaining('Nothing checks Pool')])
  const compared = timingFor([...pools, { kind: 'market', name: 'Kraken', exchange: 'kraken', pair: 'TKN/USD' }])
  expect([compared.text.includes('lags'), compared.bounds?.[1]]).toEqual([false, expect.stringContaining('at most 5\u00a0%')])
})

test('a market price has the delays of its schedule, its averages and its Deviation, and another number has none', () => {
  const priceOf = (graph: Graph) => {
    const { content } = bundleOf(graph)
    return marketPricesOf(content, catalogue, NOW_MS)(content.settlements[0].node)
  }
  expect(priceOf(template('twap-feed'))).toMatchObject({
    scheduleMs: expect.any(Number),
    averages: [{ title: 'Time-weighted average', ms: expect.any(Number) }],
    deviation: { percent: expect.any(String) },
  })
  expect(priceOf(template('uniswap-v3'))).toMatchObject({ poolsMs: 1_800_000, stops: [{ key: 'pools' }] })
  expect(priceOf(template('eth-usd-demo', { deviation: { heartbeatMs: 60_000 } }))).toMatchObject({
    scheduleMs: 60_000,
    deviation: undefined,
  })
  expect(priceOf(template('upkeep'))).toBeUndefined()
})

const keeper = template('upkeep')
const supply = { chain: ETHEREUM, mode: 'call', contract: `0x${'11'.repeat(20)}`, function: 'count() returns (uint256)' }
const feedOf = (trigger: [string, GraphNode['config']], read: GraphNode['config'] = {}) =>
  graphOf(
    {
      trigger,
      read: ['evm-read', { ...supply, ...read }],
      agree: ['identical'],
      gate: ['deviation'],
      write: ['feed-write', { decimals: 0 }],
    },
    'trigger.run>read.run read.value>agree.value agree.value>gate.value gate.value>write.value gate.pass>write.run',
  )
const feed = feedOf(['interval', { everyMs: 30_000 }], { finality: 'latest' })
const event = feedOf(['chain-event', { chain: ETHEREUM, contract: supply.contract, event: 'Changed(uint256 count)' }])

test.each([
  ['a feed', feed, 'A change reaches Ethereum within about 44 s. It can act about every 30 s.'],
  [
    'a feed that reads a final block',
    feedOf(['interval', { everyMs: 30_000 }]),
    'A change reaches Ethereum within about 14 min. EVM read reads a finalized block that is about 13 min old. It can act about every 30 s.',
  ],
  [
    'a keeper',
    keeper,
    'A change reaches Ethereum within about 49 s. It can act about every 14 min: it waits until its last call on Ethereum is final.',
  ],
  [
    'a keeper with confirmations',
    setConfirmations(keeper, catalogue, 12),
    'every 4 min: it waits until its last call on Ethereum has 12 conf',
  ],
  ['a keeper with more confirmations than finality takes', setConfirmations(keeper, catalogue, 500), 'every 14 min'],
  ['a keeper that checks a final block', template('upkeep', { check: { finality: 'finalized' } }), 'every 27 min'],
  [
    'an event',
    event,
    'within about 13 min. The trigger waits until its block on Ethereum is finalized. It can act up to 60 times a minute.',
  ],
  ['an event with confirmations', setConfirmations(event, catalogue, 3), 'An event reaches Ethereum within about 62 s.'],
])('describes %s', (_, graph, expected) => {
  expect(timing(graph).text).toContain(expected)
})

test('gives no figure for a wait that it does not know', () => {
  const paceOf = () => assumePace('eip155:777', { blockTimeMs: 2_000 })
  expect(timing(keeper, { paceOf })).toMatchObject({ reactions: [{ withinMs: 39_000 }], everyMs: null })
  expect(timing(event, { paceOf }).text).toMatch(/^How soon it reacts is unknown/)
  expect(timing(setConfirmations(keeper, catalogue, 3), { paceOf }).everyMs).toBe(60_000)
})

test('offers confirmations with their risk, where they would shorten a wait', () => {
  expect(timing(keeper).choices).toMatchObject([{ node: 'once', confirmations: null, minConfirmations: 3 }])
  expect(timing(event).choices).toMatchObject([{ node: 'trigger', confirmations: null }])
  expect(timing(setConfirmations(keeper, catalogue, 3)).choices[0]?.risk).toBe('A reorg of more than 3 blocks can make it call twice.')
  expect([...timing(feed).choices, ...timing(keeper, { paceOf: () => assumePace('eip155:56') }).choices]).toEqual([])
  expect(() => setConfirmations(feed, catalogue, 3)).toThrow('takes no confirmations')
})

test.each([keeper, event])('a choice changes the bundle that is signed, and undoing it restores that bundle', (graph) => {
  const chosen = setConfirmations(graph, catalogue, 12)
  expect(bundleOf(chosen).id).not.toBe(bundleOf(graph).id)
  expect(bundleOf(setConfirmations(chosen, catalogue, null)).id).toBe(bundleOf(graph).id)
})

test('the most cautious Perform once decides', () => {
  const stepsWith = (count: number | null) => bundleOf(setConfirmations(keeper, catalogue, count)).content.plan.steps
  expect([[3, 12], [3, null], []].map((counts) => confirmationsOf(counts.flatMap(stepsWith), catalogue))).toEqual([12, null, null])
})

test('measures a chain without a profile, and leaves a tag that it lacks unknown', async () => {
  async function header(name: BlockName) {
    if (name === 'safe') throw new Error('safe block not found')
    const number = typeof name === 'number' ? name : { latest: 3_000, finalized: 600 }[name]
    return { number, timeMs: number * 2_000, hash: '0x', parentHash: '0x' } as const
  }
  const pace = await measurePace({ chain: 'eip155:777', header }, assumePace('eip155:777'))
  expect(pace).toMatchObject({ blockMs: 2_000, lagMs: { safe: Number.NaN, finalized: 4_800_000 } })
})

test('“Chain default” is stated with the chain’s own finality', () => {
  const paceOf = (chain: string) => assumePace(chain, { finality: { tag: 'latest', confirmations: 3 } })
  expect(timing(event, { paceOf }).text).toContain('within about 62 s. The trigger waits until its block on Ethereum has 3 confirmations.')
  expect(timing(feedOf(['interval', { everyMs: 30_000 }]), { paceOf }).text).toContain('reads a block that is about 36 s old')
})

test.each([
  [0, []],
  [50, [{ confirmations: null }]],
])('a chain’s own %s confirmations are not shown as the owner’s choice', (confirmations, choices) => {
  const paceOf = (chain: string) => assumePace(chain, { finality: { tag: 'latest', confirmations } })
  expect(timing(event, { paceOf }).choices).toMatchObject(choices)
})

test.each([
  ['latest', 50, 50],
  ['finalized', 50, 50],
  ['finalized', 0, 3],
] as const)('where a chain waits for %s and %s confirmations, a request waits for %s', (tag, confirmations, awaited) => {
  const paceOf = (chain: string) => assumePace(chain, { finality: { tag, confirmations } })
  const request = template('functions-request', { trigger: { chain: ETHEREUM } })
  expect(timing(request, { paceOf }).choices).toMatchObject([{ confirmations: awaited }])
})
