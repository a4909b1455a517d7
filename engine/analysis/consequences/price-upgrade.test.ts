import { expect, test } from 'vitest'
import { type Drawn, feedOf, sources } from '../../workflow/compile/feed-names/feeds.fixture'
import { migrateNodes } from '../../workflow/compile/migrate-nodes'
import type { Graph } from '../../workflow/graph/graph'
import { applyUpgrades } from '../../workflow/graph/upgrade'
import { ENTRIES } from '../stress/prices/prices.fixture'
import { listChangedOutputs } from './changed-outputs'
import { catalogue, contentOf } from './version'

const RUN = { run: 'start.run' }
const range = { min: '16', max: '400' }

function urls(version: number, settings: object = {}, count = 3, guards: object = { range }): Graph {
  const [brick, config] = sources('USD', Array(count).fill(guards))
  return feedOf('TKN / USD', { a: [brick, { ...config, ...settings }, RUN, version] }, 'a.value')
}
const rainfall = (version: number, settings: object = {}) => urls(version, settings, 3, {})
const oracle = (version: number, settings: object = {}) =>
  feedOf('ETH / USD', { a: ['price-oracle', { pair: 'ETH/USD', ...settings }, RUN, version] }, 'a.price')
function pools(...entries: object[]): Graph {
  const drawn: Drawn = ['sources', { pair: 'TKN/ETH', sources: entries }, RUN, 2]
  return feedOf('TKN / ETH', { a: drawn }, 'a.value')
}

const upgrade = (graph: Graph) => applyUpgrades(graph, migrateNodes(graph, catalogue))
const settingsOf = (graph: Graph) => graph.nodes.find(({ id }) => id === 'a')?.config
const consequencesOf = (was: Graph, now: Graph) => listChangedOutputs({ was: contentOf(was), now: contentOf(now) }, [], new Map())

const IN_TETHER = { sources: ['coinbase', 'binance', 'okx', 'bybit'] }

test.each<[string, Graph]>([
  ['Sources 1', urls(1)],
  ['Sources 1 with six URLs', urls(1, {}, 6)],
  ['Sources 2', urls(2)],
  ['Sources 2 with an outlier threshold', urls(2, { outliers: '3' })],
  ['Sources 2 with two pools', pools(ENTRIES.poolA, ENTRIES.poolB)],
  ...[1, 2, 3, 4, 5].map((version) => [`Price oracle ${version} in USDT`, oracle(version, IN_TETHER)]),
])('%s goes on after its migration, with the same feed', (_, graph) => {
  expect(migrateNodes(graph, catalogue).find(({ node }) => node === 'a')).toMatchObject({ needsConfirmation: false })
  expect(contentOf(upgrade(graph))?.settlements).toMatchObject([{ node: 'feed', feed: { description: graph.name } }])
})

test('a migration keeps a typed range, spread and minimum', () => {
  const old = urls(2, { maxSpread: '2', minSources: 3 })
  expect(settingsOf(upgrade(old))).toEqual(settingsOf(old))
  const typed = oracle(5, { ...IN_TETHER, maxSpread: '2', spreadLimit: '10', minSources: 4 })
  expect(settingsOf(upgrade(typed))).toEqual(settingsOf(typed))
})

const price = (settings: object = {}, count = 3) => urls(3, { isPrice: true, ...settings }, count)

test.each<[string, Graph, Graph, RegExp]>([
  ['clearing the spread limit of a price', price({ spreadLimit: '100' }), price(), /from 100.% to 200.%/],
  ['setting that of another number', rainfall(3), rainfall(3, { spreadLimit: '100' }), /from 25.% to 100.%/],
  ['turning on “Market price”', rainfall(3), rainfall(3, { isPrice: true }), /from off to on/],
  ['clearing a minimum of four', price({ minSources: 4 }, 7), price({}, 7), /from 4 to 3/],
  ['clearing the spread limit of Price oracle', oracle(6, { spreadLimit: '100' }), oracle(6), /from 100.% to 200.%/],
  ['setting its minimum to two', oracle(6), oracle(6, { minSources: 2 }), /from 3.markets to 2/],
])('%s loosens a guard, and undoing it does not', (_, strict, loose, cause) => {
  expect(consequencesOf(strict, loose)).toMatchObject([{ code: 'guard_loosened', cause: expect.stringMatching(cause) }])
  expect(consequencesOf(loose, strict)).toEqual([])
})
