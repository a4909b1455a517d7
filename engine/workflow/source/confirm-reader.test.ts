import { describe, expect, test } from 'vitest'
import { bricks } from '../../../bricks'
import { catalogueOf, newestBrick } from '../compile/catalogue'
import { compile } from '../compile/compile'
import { emptyGraph, type Graph, type GraphNode, type Parameter, withReusables } from '../graph/graph'
import type { SourceChoices } from './choices'
import { confirmReader } from './confirm-reader'
import { proposeSource } from './confirm-source'
import type { Combination } from './draw-sources'
import { findReader } from './find-reader'
import { choicesOfReader } from './reader-choices'

const catalogue = catalogueOf(bricks)
const nowMs = Date.parse('2026-11-20T12:00:00Z')
const newestVersion = (brick: string) => newestBrick(catalogue, brick)?.version ?? 0
const url = 'https://data.example.com/report'
const WALLETS = 'Wallet,Balance\nA,10\nB,20\nTotal,30\n'
const PRICE = 'Date,Price\n2026-11-19,99\n2026-11-20,100\n'

type Part = [id: string, brick: string, version: number, config: GraphNode['config']]
const csv = (config: GraphNode['config']): Part => ['read', 'csv', 1, config]
const sum: Part = ['sum', 'list', 2, { operation: 'sum' }]

/** Returns a feed whose value passes the given bricks, of which the first reads text. */
function feedWith(...parts: Part[]): Graph {
  const all: Part[] = [
    ['trigger', 'manual', 1, {}],
    ['fetch', 'http-fetch', 3, { url, expect: 'text' }],
    ...parts,
    ['agree', 'median', 1, {}],
    ['feed', 'feed-write', 1, { decimals: 8 }],
  ]
  return {
    ...emptyGraph(),
    nodes: all.map(([id, brick, version, config], at) => ({ id, brick, version, config, position: { x: 280 * at, y: 0 } })),
    wires: all.slice(1).map(([id], at) => ({
      from: { node: all[at]?.[0] ?? '', port: ['run', 'text'][at] ?? 'value' },
      to: { node: id, port: at === 0 ? 'run' : 'value' },
    })),
  }
}

function confirm(graph: Graph, text: string, choices?: SourceChoices, combine?: Combination) {
  const own = choicesOfReader('csv', findReader(graph, 'read')?.node.config ?? {}, text)
  const { confirmed, response, guards, fault } = proposeSource(text, choices ?? own, { nowMs, combine })
  if (!confirmed || !response || fault) throw new Error(fault?.message)
  const edited = confirmReader(graph, 'read', { request: {}, format: response.format, confirmed, guards, combine }, newestVersion)
  expect(compile(edited.graph, catalogue).diagnostics.filter(({ severity }) => severity === 'error')).toEqual([])
  const order = edited.graph.nodes.toSorted((a, b) => a.position.x - b.position.x).map(({ id }) => id)
  return { ...edited, order: order.slice(2, -2), node: (id: string) => edited.graph.nodes.find((node) => node.id === id) }
}

describe('confirmReader', () => {
  test('upgrades the reader, replaces its settings, and puts the range after the existing List', () => {
    const { node, order } = confirm(feedWith(csv({ column: 'Balance', take: 'all', totals: 'leave-out' }), sum), WALLETS)
    expect(node('read')).toMatchObject({ version: newestVersion('csv'), config: { confirmed: { rows: { include: ['A', 'B'] } } } })
    expect(Object.keys(node('read')?.config ?? {})).toEqual(['confirmed'])
    expect(order).toEqual(['read', 'sum', 'bound'])
  })

  test('adds each guard once, and keeps the limits that the graph has', () => {
    const first = confirm(feedWith(csv({ column: 'Price', take: 'last' })), PRICE)
    expect(first.order).toEqual(['read', 'max-age', 'bound'])
    const second = confirm(first.graph, PRICE.replace('100', '900'))
    expect(second.graph).toEqual(first.graph)
    expect(second.notes).toEqual(['The Max age “max-age” keeps its limit.', 'The Bound “bound” keeps its range.'])
  })

  test('adds, changes and removes List as the rows that are read require', () => {
    const added = confirm(feedWith(csv({ column: 'Balance' })), WALLETS, { value: 'Balance', take: 'all' })
    expect(added.order).toEqual(['read', 'list', 'bound'])
    expect(confirm(added.graph, WALLETS, undefined, 'max').node('list')?.config.operation).toBe('max')
    expect(confirm(added.graph, WALLETS, { value: 'Balance', where: { Wallet: 'A' } }).order).toEqual(['read', 'bound'])
  })

  test('removes the Max age of a time that is no longer read, and says so', () => {
    const { graph } = confirm(feedWith(csv({ column: 'Price', take: 'last' })), PRICE)
    const { order, notes } = confirm(graph, 'Price\n100\n', {})
    expect(order).toEqual(['read', 'bound'])
    expect(notes).toContain('The Max age “max-age” was removed, because the source has no time.')
  })

  test('follows a response of another format with the brick, the response format and the wire', () => {
    const { node, graph } = confirm(feedWith(csv({ column: 'Price' })), '{"price": 100}', {})
    expect(node('read')?.brick).toBe('json-select')
    expect(node('fetch')?.config).toEqual({ url })
    expect(graph.wires).toContainEqual({ from: { node: 'fetch', port: 'body' }, to: { node: 'read', port: 'json' } })
  })

  test('drops the parameters of replaced settings and the reader’s pin, and keeps the others', () => {
    const plain = feedWith(csv({ column: 'Price', take: 'last' }))
    const parameter = (name: string, node: string, value: string): Parameter => ({
      name,
      label: name,
      type: 'text',
      default: value,
      settings: [{ node, path: [name] }],
    })
    const parameters = [parameter('column', 'read', 'Price'), parameter('url', 'fetch', url)]
    const pins = { read: { value: '1' }, agree: { value: '2' } }
    const { graph, notes } = confirm(withReusables({ ...plain, meta: { ...plain.meta, pins } }, { parameters }), PRICE)
    expect(graph.meta.parameters?.map(({ name }) => name)).toEqual(['url'])
    expect(graph.meta.pins).toEqual({ agree: { value: '2' } })
    expect(notes).toEqual(['The parameter “column” no longer applies to this reader.'])
  })
})

describe('choicesOfReader', () => {
  const RATES = '<Rates><Cube currency="USD" rate="1.1"/><Cube currency="JPY" rate="160"/></Rates>'
  const ITEMS = '{"items": [{"name": "a", "kind": "x", "n": 1}, {"name": "b", "kind": "y", "n": 20}, {"name": "c", "kind": "x", "n": 300}]}'

  test.each([
    ['csv', { column: 'balance', where: { wallet: 'B' } }, WALLETS, '20'],
    ['csv', { column: 'Price', take: 'first' }, PRICE, '99'],
    ['csv', { column: 'n', decimalMark: 'comma', delimiter: 'semicolon' }, 'id;n\na;1,234\n', '1.234'],
    ['json', { path: '$.items[1].n' }, ITEMS, '20'],
    ['json', { path: "$.items[?(@.name=='c')].n" }, ITEMS, '300'],
    ['json', { path: "$.items[?@.kind=='x'].n", take: 'all' }, ITEMS, '301'],
    ['json', { path: '$.items.*.n', take: 'last' }, ITEMS, '300'],
    ['xml', { path: "Cube[@currency='JPY']/@rate" }, RATES, '160'],
    ['xml', { path: 'Cube/@rate', take: 'all' }, RATES, '161.1'],
  ] as const)('reads what a %s reader with %j read', (format, config, text, value) => {
    const { result, fault } = proposeSource(text, choicesOfReader(format, config, text), { nowMs })
    expect([result?.value, fault]).toEqual([value, undefined])
  })

  test.each([
    ['json', { path: '$..n' }, ITEMS],
    ['xml', { path: "Cube[@currency='CHF']/@rate" }, RATES],
  ] as const)('proposes nothing else for a %s reader with %j', (format, config, text) => {
    const { result, fault } = proposeSource(text, choicesOfReader(format, config, text), { nowMs })
    expect(result).toBeUndefined()
    expect(fault).toBeDefined()
  })
})
