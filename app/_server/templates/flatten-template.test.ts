import { expect, test } from 'vitest'
import { type Binding, expandGraph, type Graph, graphSchema, type Parameter, withParameters } from '@/engine/core'
import { definitionOf, graphOf, node } from '../custom-bricks/custom-bricks.fixture'
import { flattenTemplate } from './flatten-template'

const parameter = (name: string, value: string, ...settings: Binding[]): Parameter => ({
  name,
  label: name,
  type: 'text',
  default: value,
  settings,
})

const url = { node: 'fetch', path: ['url'], text: 'https://example.com/{{pair}}?venue={{venue}}' }
const ticker = definitionOf('ticker', {
  parameters: [
    parameter('pair', 'ETH', url),
    parameter('venue', 'a&b', url),
    parameter('key', '1', { node: 'fetch', path: ['headers', 'ant'] }),
  ],
  inputs: [{ name: 'symbol', label: 'Symbol', type: 'text', to: [{ node: 'fetch', port: 'symbol' }] }],
})
const wrapper = definitionOf('wrapper', {
  nodes: [node('inner', 'custom:ticker')],
  parameters: [parameter('base', 'ETH', { node: 'inner', path: ['pair'], text: '{{base}}/USD' })],
})
const packedWith = (...parameters: Parameter[]) =>
  withParameters(graphOf([node('one', 'custom:ticker'), node('two', 'custom:wrapper')], [], [ticker, wrapper]), parameters)
const filled = (graph: Graph, parameters: Parameter[]) =>
  expandGraph(
    withParameters(
      graph,
      parameters.map((one) => ({ ...one, default: `${one.name} & é` })),
    ),
  ).graph.nodes

test('the parameters of a flat template fill it as those of the packed graph do', () => {
  const packed = packedWith(
    parameter('coin', 'BTC', { node: 'one', path: ['pair'] }, { node: 'two', path: ['base'] }),
    parameter('key', '7', { node: 'one', path: ['key'] }),
    parameter('symbol', 'X', { node: 'one', path: ['$inputs', 'symbol'] }),
  )
  const { graph, parameters } = flattenTemplate(packed)
  expect(graphSchema.parse(graph).format).toBe('phat.graph/1')
  expect(parameters.map(({ name }) => name)).toEqual(['coin', 'key', 'symbol'])
  expect(withParameters(graph, parameters).nodes).toEqual(graph.nodes)
  expect(filled(graph, parameters)).toEqual(filled(packed, packed.meta.parameters ?? []))
})

test('parameters that would fill the flat graph differently are left out', () => {
  const packed = packedWith(parameter('coin', 'BTC', { node: 'one', path: ['pair'], text: 'https://example.org/{{coin}}' }))
  expect(flattenTemplate(packed).parameters).toEqual([])
})

test('a group holds the bricks that were inside its custom bricks', () => {
  const packed = packedWith()
  const groups = [{ id: 'group', name: 'Sources', colour: 'blue' as const, nodes: ['two'] }]
  expect(flattenTemplate({ ...packed, meta: { ...packed.meta, groups } }).graph.meta.groups?.[0]?.nodes).toEqual(['two-inner-fetch'])
})
