import { describe, expect, test } from 'vitest'
import { compile } from '../../workflow/compile/compile'
import { type Drawn, feedOf, sources } from '../../workflow/compile/feed-names/feeds.fixture'
import { fixesOf } from '../../workflow/graph/diagnostic'
import type { Graph } from '../../workflow/graph/graph'
import { applyUpgrades, upgradeFixOf } from '../../workflow/graph/upgrade'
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

const warningOf = (graph: Graph) => compile(graph, catalogue).diagnostics.find(({ code }) => code === 'newer_version')
const upgrade = (graph: Graph) => applyUpgrades(graph, [upgradeFixOf(warningOf(graph))])
const settingsOf = (graph: Graph) => graph.nodes.find(({ id }) => id === 'a')?.config
const consequencesOf = (was: Graph, now: Graph) => listChangedOutputs({ was: contentOf(was), now: contentOf(now) }, [], new Map())

const IN_TETHER = { sources: ['coinbase', 'binance', 'okx', 'bybit'] }

describe.each<[string, Graph, RegExp]>([
  ['Sources 1', urls(1), /more than 5.% apart.*turns on “Market price”/],
  ['Sources 1 with six URLs', urls(1, {}, 6), /needs 4 sources/],
  ['Sources 2', urls(2), /more than 25.% apart.*turns on “Market price”/],
  ['Sources 2 with a wide max spread', urls(2, { maxSpread: '40' }), /more than 40.% apart/],
  ['Sources 2 with an outlier threshold', urls(2, { outliers: '3' }), /ignores “Outlier threshold”/],
  [
    'Sources 2 with two pools',
    pools(ENTRIES.poolA, ENTRIES.poolB),
    /one wrong source.*only thin pools show.*stops while all pools are thin/,
  ],
  ['Price oracle 4', oracle(4), /needs three markets that agree/],
  ['Price oracle 5', oracle(5), /more than 25.% apart/],
  ...[1, 2, 3, 4, 5].map((version) => [`Price oracle ${version} in USDT`, oracle(version, IN_TETHER), /USDT outvote/]),
])('%s', (_, graph, risk) => {
  test('is told its risk', () => {
    expect(warningOf(graph)?.message).toMatch(risk)
  })

  test('keeps its feed in an upgrade, which is listed as a new version and loosens no guard', () => {
    const upgraded = upgrade(graph)
    expect(warningOf(upgraded)).toBeUndefined()
    expect(contentOf(upgraded)?.settlements).toEqual(contentOf(graph)?.settlements)
    expect(consequencesOf(graph, upgraded)).toMatchObject([
      { code: 'output_changed', cause: expect.stringMatching(/^[\w ]+ changes from version \d to version \d\.$/) },
    ])
  })
})

test('an upgrade keeps a typed range, spread and minimum, and only turns on “Market price”', () => {
  const old = urls(2, { maxSpread: '2', minSources: 3 })
  expect(settingsOf(upgrade(old))).toEqual({ ...settingsOf(old), isPrice: true })
  const typed = oracle(5, { ...IN_TETHER, maxSpread: '2', spreadLimit: '10', minSources: 4 })
  expect(settingsOf(upgrade(typed))).toEqual(settingsOf(typed))
  expect(warningOf(typed)?.choices).toBeUndefined()
})

test('a number that is no price, and a limit that the owner chose, get no warning', () => {
  expect([rainfall(2), urls(2, { spreadLimit: '10' })].map(warningOf)).toEqual([undefined, undefined])
})

test.each<[string, Graph, string]>([
  ['Sources 2', urls(2, { spreadLimit: '25' }), 'spreadLimit'],
  ['Price oracle 5', oracle(5, { spreadLimit: '25' }), 'spreadLimit'],
  ...[1, 2, 3, 4, 5].map((version) => [`Price oracle ${version}`, oracle(version, { minSources: 3 }), 'minSources']),
])('%s keeps a stored former default, says that it still stops the price, and offers to clear it', (_, graph, key) => {
  const warning = warningOf(graph)
  const [kept, cleared] = fixesOf(warning).map(({ config }) => config)
  expect(warning?.message).toMatch(/The upgrade keeps .* still stops? the price/)
  expect(kept[key]).toBe(settingsOf(graph)?.[key])
  expect(cleared).toEqual({ ...kept, [key]: undefined })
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
