import { expect, it } from 'vitest'
import { bricks } from '@/bricks'
import { catalogueOf, compile, emptyGraph, fixesOf } from '@/engine/core'
import { applyFix } from '../edit/apply-fix'
import { spliceNode } from '../edit/nodes'
import { bricksBetween } from '../edit/splice'
import { bestMatch, sectionsOf } from '../palette/sections'
import { loadCompiler } from '../state/lazy-compiler'
import { presetSettings } from './presets'

const brickOf = (id) => bricks.find((brick) => brick.id === id)
const INPUTS = { a: 'decimal', b: 'decimal' }

it.each([
  ['list', 'sum', { operation: 'sum' }],
  ['list', 'Add up', { operation: 'sum' }],
  ['list', 'sum of a list', { operation: 'sum' }],
  ['list', 'average', { operation: 'mean' }],
  ['list', 'weighted average', { operation: 'weighted-mean' }],
  ['list', 'minimum', { operation: 'min' }],
  ['list', 'maxi', { operation: 'max' }],
  ['list', 'standard deviation', { operation: 'deviation' }],
  ['list', 'descending', { operation: 'sort', order: 'desc' }],
  ['formula', 'subtract', { expression: 'a - b', inputs: INPUTS }],
  ['formula', 'average', { expression: 'mean([a, b])', inputs: INPUTS }],
  ['time', 'subtract', { mode: 'difference' }],
  ['round', 'floor', { rounding: 'floor' }],
  ['round', 'round up', { rounding: 'up' }],
  ['hash', 'keccak', { algorithm: 'keccak-256' }],
  ['hash', 'sha256', { algorithm: 'sha-256' }],
  ['notify', 'send telegram messages', { channel: 'telegram' }],
  ['condition', 'at least', { operator: 'gte' }],
  ['condition', 'less than or equal to', { operator: 'lte' }],
  ['condition', '<', { operator: 'lt' }],
  ['hysteresis', 'below', { falling: true, strict: true, upper: '2900', lower: '3000' }],
  ['units', 'minimum', {}],
  ['convert', 'convert price', {}],
  ['units', 'km to miles', { from: 'km', to: 'mi' }],
  ['units', 'fahrenheit to celsius', { from: 'F', to: 'C' }],
  ['convert', 'base units', {}],
  ['list', '', {}],
  ['list', 'list', {}],
  ['graphql', 'query', {}],
  ['storage-write', 'file', {}],
  ['http-fetch', 'binance', {}],
])('%s found by “%s” gets %j', (id, search, settings) => expect(presetSettings(brickOf(id), search)).toEqual(settings))

it('compiles each formula that a search gives', () => {
  const formula = brickOf('formula')
  for (const { settings } of formula.editor.searchPresets)
    expect(formula.check({ config: formula.config.parse(settings), inputs: {} })).toEqual([])
})

it('gives only valid settings for every keyword and declared term', () => {
  for (const brick of bricks)
    for (const search of [...(brick.keywords ?? []), ...(brick.editor?.searchPresets ?? []).flatMap(({ terms }) => terms)]) {
      const settings = presetSettings(brick, search)
      if (Object.keys(settings).length > 0) expect(brick.config.safeParse(settings).error, `${brick.id} ${search}`).toBeUndefined()
    }
})

it.each([
  ['sum', 'list'],
  ['minimum', 'list'],
  ['highest', 'list'],
  ['subtract', 'formula'],
  ['blake2b', 'hash'],
  ['round up', 'round'],
  ['round down', 'round'],
  ['add up', 'list'],
])('ranks first for “%s” the brick %s', async (search, id) => {
  await loadCompiler()
  expect(bestMatch(sectionsOf(bricks, search), search)?.id).toBe(id)
})

const catalogue = catalogueOf(bricks)
const node = (id, config = {}) => ({ id, brick: id, version: brickOf(id).version, config, position: { x: 0, y: 0 } })
const wire = (from, out, to, port) => ({ from: { node: from, port: out }, to: { node: to, port } })
const listWire = wire('json-select', 'value', 'median', 'value')
const listIntoMedian = {
  ...emptyGraph(),
  nodes: [
    node('manual'),
    node('http-fetch', { url: 'https://example.com' }),
    node('json-select', { path: '$[*]', take: 'all' }),
    node('median'),
  ],
  wires: [wire('manual', 'run', 'http-fetch', 'run'), wire('http-fetch', 'body', 'json-select', 'json'), listWire],
}
const outcomeOf = ({ graph }) => [compile(graph, catalogue).ok, graph.nodes.at(-1).config.operation]

it('splices the operation that was searched for, and only if it fits the wire', () => {
  const list = brickOf('list')
  const offers = (search) => bricksBetween([list], listWire, compile(listIntoMedian, catalogue).nodes, () => presetSettings(list, search))
  expect(outcomeOf(spliceNode(listIntoMedian, list, listWire.to, offers('sum')[0].through, presetSettings(list, 'sum')))).toEqual([
    true,
    'sum',
  ])
  expect(offers('sort')).toEqual([])
})

it('offers each aggregate for a list that is wired into a number', () => {
  const fixes = fixesOf(compile(listIntoMedian, catalogue).diagnostics.find(({ code }) => code === 'type_mismatch'))
  expect(fixes.map((fix) => outcomeOf(applyFix(listIntoMedian, fix, catalogue)))).toEqual(
    ['sum', 'mean', 'min', 'max'].map((one) => [true, one]),
  )
})
