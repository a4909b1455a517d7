import { expect, test } from 'vitest'
import { casesOf, isCorruptible, plausibleCasesOf } from '../cases'
import { recorded } from '../recorded.fixture'
import { replay } from '../sources'
import { ENTRIES, priceFeedOf, priceSources } from './prices.fixture'

const opened = new Map()
async function openFeed(names: string) {
  const sources = names.split(' ').map((name) => ENTRIES[name])
  const graph = priceFeedOf(
    sources,
    sources[0].quote === 'ETH' ? { pair: 'TKN/ETH', ...(names.endsWith(' vault') && { lowerOfBoth: true }) } : {},
  )
  const [runner, replies, targets] = await recorded(graph, priceSources().request)
  const run = (scenario) => runner.run(replay(replies, { down: [], ...scenario }))
  const clean = Number((await run({})).outputs.get('feed').value)
  /** Returns the written value as a multiple of the clean one, or the code with which the source is refused. */
  async function resultOf(scenario) {
    const { outputs, traces } = await run(scenario)
    return outputs.has('feed') ? Number(outputs.get('feed').value) / clean : traces.read.fault.code
  }
  return { targets, resultOf, target: targets.find(({ source }) => source.model), node: targets.find(({ source }) => source.isRpcNode) }
}
const open = (names: string) => opened.get(names) ?? opened.set(names, openFeed(names)).get(names)
const near = (expected) => (typeof expected === 'number' ? expect.closeTo(expected, 2) : expected)
const REFUSED = expect.any(String)

test.each([
  ['poolA', 0.25, {}, 0.25],
  ['poolB', 0.25, {}, 0.25],
  ['usdPool', 2, {}, 2],
  ['poolA', 0.25, { sinceMs: 900_000 }, 0.5],
  ['poolA', 1, { drains: true }, 'pool_too_thin'],
  ['poolB', 4, { drains: true }, 'pool_too_thin'],
  ['poolA', 0.25, { drains: true }, 0.25],
  ['curve', 0.8, {}, 0.8],
  ['curveCoin0', 0.8, {}, 0.8],
  ['curve', 0.8, { sinceMs: 866_000 }, 0.8 + 0.2 / Math.E],
  ['curveCoin0', 0.8, { sinceMs: 866_000 }, 1 / (1.25 - 0.25 / Math.E)],
  ['curveCoin0', 0.1, {}, 'pool_off_peg'],
  ['curve', 1, { drains: true }, 'pool_too_thin'],
  ['invertedFeed', 0.5, {}, 2],
  ['vault', 0.5, {}, 0.5],
])('the model of %s, moved by %d with %j, gives %s', async (name, factor, course, expected) => {
  const { target, resultOf } = await open(name)
  expect(await resultOf({ bodies: target.source.model.move(factor, course) })).toEqual(near(expected))
})

test.each([
  ['poolA', 'empty pool', ['pool_empty']],
  ['poolA', 'one-block swap', [10 ** (1 / 150), 0.1 ** (1 / 150)]],
  ['poolA', 'error body with 200', [REFUSED]],
  ['curve', 'empty pool', ['pool_empty']],
  ['curve', 'one-block swap', [1 + 12 / 866, 1 - (0.9 * 12) / 866]],
  ['curve', 'donation', [1.01]],
  ['curveCoin0', 'donation', []],
  ['invertedFeed', 'weeks old', [REFUSED]],
  ['invertedFeed', 'zero', [REFUSED]],
  ['invertedFeed', 'negative', [REFUSED]],
  ['vault', 'donation', [1.01]],
  ['vault', 'empty vault', ['rate_missing']],
  ['vault', '÷ 1000', []],
])('for %s, the cases of “%s” give %j', async (name, corruption, expected) => {
  const { target, resultOf } = await open(name)
  const cases = casesOf(target).filter((each) => each.corruption === corruption)
  expect(await Promise.all(cases.map(({ bodies }) => resultOf({ bodies: bodies() })))).toEqual(expected.map(near))
})

test.each([
  ['poolA', 1_800_000, undefined],
  ['curve', 7 * 866_000, undefined],
  ['invertedFeed', 0, undefined],
  ['vault', 0, '0.1'],
])('%s lags by %d ms, and a plausible rise has the tolerance %s', async (name, lagMs, tolerance) => {
  const { target } = await open(name)
  expect([target.source.model.lagMs, plausibleCasesOf(target).map((each) => each.tolerance)]).toEqual([lagMs, [tolerance]])
})

test('a feed’s aggregator moves with its proxy', async () => {
  const { calls, move } = (await open('invertedFeed')).target.source.model
  expect(new Set([...move(2, {}).keys()].map((key) => calls.find((call) => call.key === key).to)).size).toBe(2)
})

test('an RPC node is a source of its own, which can be down or stale', async () => {
  const { node, resultOf } = await open('poolA')
  const [, stale, ...others] = casesOf(node)
  expect([node.source.name, others]).toEqual(['the RPC node of eip155:1', []])
  expect([await resultOf({ down: [node.source] }), await resultOf({ bodies: stale.bodies() })]).toEqual([REFUSED, 'block_too_old'])
})

test('a pool without a vote is not corruptible, and a rate beside prices is in a group of its own', async () => {
  const contracts = (await open('poolA poolB thinPool vault')).targets.filter(({ source }) => source.model)
  const namesOf = (test) => contracts.filter(test).map(({ source }) => source.name)
  expect([namesOf((target) => !isCorruptible(target)), namesOf(({ source }) => source.group)]).toEqual([['Thin pool'], ['Vault']])
})

test('the sources of a quote currency know what they convert', async () => {
  const [, , targets] = await recorded(priceFeedOf([ENTRIES.poolA], {}, ['coinbase']), priceSources().request)
  expect(targets.filter(({ source }) => source.quoteFor.length > 0).map(({ source }) => source.nodes)).toEqual([['eth']])
})
