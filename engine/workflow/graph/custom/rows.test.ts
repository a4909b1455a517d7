import fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { graphOfBundle } from '../../bundle/graph-of-bundle'
import { makeBundle } from '../../bundle/make-bundle'
import { compile } from '../../compile/compile'
import { type BrickDefinition, type Graph, type GraphNode, withReusables } from '../graph'
import { applyParameters } from '../parameters/apply-parameters'
import { MAX_ROWS, ROWS } from '../rows'
import type { Json } from '../settings-path'
import { decodeShare, encodeShare } from '../share'
import { bundleIdOf, catalogue, pack, templateForm, unwrap } from './custom.fixture'
import { expandGraph, instancesAround } from './expand'
import { idOfKey } from './read-rows'
import { unpackBrick } from './unpack'

const template = templateForm('price-feeds-demo')
const pairs = (...bases: string[]) => bases.map((base) => ({ pair: `${base}/USD` }))

function tableOf(rows: Json, shared: GraphNode['config'] = {}, id = 'feeds'): Graph {
  const nodes = template.nodes.map((node) =>
    node.id === 'feeds' ? { ...node, id, config: { demo: true, ...shared, [ROWS]: rows } } : node,
  )
  const wires = template.wires.map(({ from, to }) => ({ from, to: { ...to, node: id } }))
  return withReusables({ ...template, nodes, wires }, { parameters: [] })
}
const problemsOf = (graph: Graph) => compile(graph, catalogue).diagnostics.filter(({ node }) => node === 'feeds')

it('Price feeds has a Jump limit only in rows with a max jump', () => {
  const rows = [{ pair: 'BTC/USD', maxJump: '5' }, ...pairs('ETH')]
  const limitsOf = (graph: Graph) =>
    expandGraph(graph).graph.nodes.flatMap((node) => (node.brick === 'jump-limit' && !node.disabled ? node.config.percent : []))
  const limited = tableOf(rows, { maxJump: '20' })
  expect([limitsOf(tableOf(rows)), limitsOf(limited)]).toEqual([['5'], ['5', '20']])
  expect([tableOf(rows), limited].flatMap(problemsOf)).toEqual([])
  expect(limitsOf({ ...limited, nodes: limited.nodes.map((node) => ({ ...node, disabled: true })) })).toEqual([])
})

describe('the ids of a row’s bricks', () => {
  function idsByKey(keys: readonly string[], id: string): Map<string, string[]> {
    const expansion = expandGraph(
      tableOf(
        keys.map((pair) => ({ pair })),
        {},
        id,
      ),
    )
    const rows = [...(expansion.instances.get(id)?.rows ?? [])]
    return new Map(rows.map(([row, { key }]) => [key, expansion.instances.get(row)?.nodes.map((node) => node.id) ?? []]))
  }

  it('are valid, distinct, and independent of all other rows and of the row’s position', () => {
    const part = fc.constantFrom('ETH', 'eth', 'USD', '/', '-', '_', '__', ' ', 'é', '😀', '-feed', 'X'.repeat(30))
    const key = fc.array(part, { minLength: 1, maxLength: 4 }).map((parts) => `E${parts.join('')}`)
    fc.assert(
      fc.property(fc.uniqueArray(key, { minLength: 1, maxLength: 6 }), fc.constantFrom('feeds', 'f'.repeat(64)), (keys, id) => {
        const all = idsByKey(keys, id)
        const ids = [...all.values()].flat()
        expect(new Set(ids).size).toBe(5 * keys.length)
        for (const one of ids) expect(one).toMatch(/^[\w-]{1,64}$/)
        for (const [one, own] of idsByKey(keys.slice(1).toReversed(), id)) expect(own).toEqual(all.get(one))
      }),
      { numRuns: 40 },
    )
  })

  it('never change, because feed addresses derive from them', () => {
    expect(['ETH/USD', 'eth/usd', 'ETH-USD', 'ETH_USD'].map(idOfKey)).toMatchInlineSnapshot(`
      [
        "ETH_USD",
        "eth_usd",
        "ETHUSD__2qbtwv017tsud",
        "ETHUSD__s19mk5ruoler",
      ]
    `)
    expect(compile(tableOf(pairs('ETH')), catalogue).compiled?.settlements).toMatchObject([
      { node: 'feeds-ETH_USD-feed', feed: { decimals: 8, description: 'ETH / USD' } },
    ])
  })
})

it('gives each row the shared values and chain, unless it overrides them', () => {
  const graph = tableOf([...pairs('ETH'), { pair: 'BTC/USD', threshold: '2', decimals: 18 }], { threshold: '1', chain: 'eip155:10' })
  const { nodes, meta } = expandGraph(graph).graph
  expect(nodes.flatMap(({ config }) => config.percent ?? config.decimals ?? [])).toEqual(['1', 8, '2', 18])
  const targets = [{ chain: 'eip155:10', contract: 'feed' }]
  expect(meta.targets).toEqual({ 'feeds-ETH_USD-feed': targets, 'feeds-BTC_USD-feed': targets })
})

it.each<[Json, string, string]>([
  [[], '$rows', 'has no rows'],
  ['ETH/USD', '$rows', 'must be a list of rows'],
  [['ETH/USD'], '$rows.0', 'Row 1 must be an object'],
  [[...pairs('ETH'), {}], '$rows.1.pair', 'Row 2 has no “Pair”'],
  [[{ pair: ' ' }], '$rows.0.pair', 'Row 1 has no “Pair”'],
  [[{ pair: 5 }], '$rows.0.pair', 'Row 1: “Pair” must be text'],
  [pairs('ETH', 'BTC', 'ETH'), '$rows.2.pair', 'Row 3 repeats “ETH/USD” of row 1'],
  [[{ pair: 'ETH/USD', demo: false }], '$rows.0', 'Row 1 cannot set “demo”'],
  [[{ pair: 'ETH/USD', heartbeatMs: 'soon' }], '$rows.0.heartbeatMs', 'Row 1: “Heartbeat” must be a number'],
  [[{ pair: 'ETH/USD', decimals: 99 }], '$rows.0.decimals', '“Price feeds” → “ETH/USD”'],
  [[...pairs('BTC'), { pair: 'ETH-USD' }], '$rows.1.pair', 'Use a pair such as ETH/USD'],
])('refuses the table %j at %s', (rows, path, message) => {
  expect(problemsOf(tableOf(rows))).toMatchObject([{ severity: 'error', path, message: expect.stringContaining(message) }])
})

it('refuses a shared key, and a row beyond the limit', () => {
  expect(problemsOf(tableOf(pairs('ETH'), { pair: 'BTC/USD' }))).toMatchObject([{ code: 'bad_rows', path: 'pair' }])
  const rows = pairs(...Array.from({ length: MAX_ROWS + 1 }, (_, at) => `C${at}`))
  expect(expandGraph(tableOf(rows)).diagnostics).toMatchObject([{ code: 'bad_rows', path: `$rows.${MAX_ROWS}` }])
})

it.each<Partial<BrickDefinition>>([
  { outputs: [{ name: 'value', label: '', type: 'json', from: { node: 'agree', port: 'value' } }] },
  { repeat: { label: 'Pairs', key: 'decimals', overrides: [] } },
  { repeat: { label: 'Pairs', key: 'pair', overrides: ['missing'] } },
  { repeat: { label: 'Pairs', key: 'pair', overrides: ['pair'] } },
])('refuses a repeated definition with %j', (change) => {
  const definitions = (template.meta.definitions ?? []).map((definition) => ({ ...definition, ...change }))
  expect(problemsOf(withReusables(tableOf(pairs('ETH')), { definitions }))).toMatchObject([{ code: 'bad_definition' }])
})

it('reports a shared setting’s problem once, and a row’s own problem with a fix for that row', () => {
  const graph = tableOf([...pairs('ETH', 'BTC', 'SOL', 'DOT'), { pair: 'MATIC/USD', heartbeatMs: 600_000 }], { heartbeatMs: 1000 })
  expect(problemsOf(graph)).toMatchObject([
    { code: 'heartbeat_short', message: expect.stringMatching(/“ETH\/USD”.*3 other rows/), fix: { node: 'feeds', path: 'heartbeatMs' } },
    { code: 'dead_symbol', fix: { node: 'feeds', path: '$rows.4.pair', value: 'POL/USD' } },
  ])
})

it('keeps the bundle when a table is reordered, shared, packed, unpacked or rebuilt from its bundle', () => {
  const rows = [...pairs('ETH'), { pair: 'BTC/USD', threshold: '2' }]
  const graph = tableOf(rows, { threshold: '1' })
  const link = encodeShare(graph, 10_000) ?? ''
  expect(link.slice(0, 3)).toBe('v4.')
  const unpacked = unwrap(unpackBrick(graph, 'feeds'))
  expect(unpacked.nodes).toEqual(['feeds-ETH_USD', 'feeds-BTC_USD'])
  expect(expandGraph(unpacked.graph).diagnostics).toEqual([])
  const packed = pack(graph, ['feeds']).graph
  expect(instancesAround(expandGraph(packed), 'feeds-ETH_USD-feed')).toHaveLength(3)
  const { compiled } = compile(graph, catalogue)
  const variants = [
    tableOf(rows.toReversed(), { threshold: '1' }),
    unwrap(decodeShare(link)).graph,
    packed,
    unpacked.graph,
    unwrap(unpackBrick(unpacked.graph, 'feeds-BTC_USD')).graph,
    ...(compiled ? [graphOfBundle(makeBundle(compiled).content, 'Rebuilt')] : []),
  ]
  expect(variants.map(bundleIdOf)).toEqual(Array(6).fill(bundleIdOf(graph)))
})

it('fills a table from a parameter, and does not unpack it while it has one', () => {
  const { graph } = unwrap(applyParameters(template, { pairs: pairs('KSM') }))
  expect(compile(graph, catalogue).compiled?.settlements).toMatchObject([{ node: 'feeds-KSM_USD-feed' }])
  expect(unpackBrick(graph, 'feeds')).toMatchObject({ ok: false, diagnostics: [{ message: expect.stringContaining('Detach the table') }] })
})
