import { expect, it } from 'vitest'
import { bricks } from '../../bricks'
import type { GraphNode } from '../graph/graph'
import { compile } from './compile'
import { catalogueOf } from './resolve'

type Step = [brick: string, version: number, config: GraphNode['config'], input?: string]

const catalogue = catalogueOf(bricks)
const contract = `0x${'a1'.repeat(20)}`
const event = (config: GraphNode['config']): Step => ['chain-event', 2, { contract, ...config }]
const balance = (config: GraphNode['config']): Step => [
  'chain-threshold',
  2,
  { mode: 'call', contract, args: { owner: contract }, ...config },
]
const write = (name: string, decimalsOf = {}): Step => ['contract-write', 2, { signature: `${name}(uint256 amount)`, decimalsOf }, 'amount']
const notify: Step = ['notify', 1, {}]

/** Compiles a chain of bricks, each wired to the `value` of the one before. */
function warningsOf(steps: Step[]) {
  const nodes = steps.map(([brick, version, config], at) => ({ id: `n${at}`, brick, version, config, position: { x: 0, y: 0 } }))
  const wires = steps
    .slice(1)
    .map(([, , , port = 'value'], at) => ({ from: { node: `n${at}`, port: 'value' }, to: { node: `n${at + 1}`, port } }))
  const graph = { format: 'phat.graph/1' as const, name: '', nodes, wires, meta: { summary: '', tags: [], targets: {} } }
  return compile(graph, catalogue).diagnostics.filter(({ code }) => code !== 'newer_version' && code !== 'no_settle')
}

it.each<[string, Step[]]>([
  ['a filter', [event({ where: { value: '>= 1000000' } })]],
  ['a threshold', [balance({ line: '5000', unit: 'USDC' })]],
  ['a message', [event({}), ['round', 2, {}], notify]],
  ['a write with decimals', [event({}), write('credit', { amount: 6 })]],
])('warns once about base units in %s', (_, steps) => {
  expect(warningsOf(steps)).toMatchObject([{ code: 'base_units', node: 'n0', severity: 'warning' }])
})

it.each<[Step[]]>([
  [[event({ decimals: 6 }), write('credit')]],
  [[event({ decimals: 6 }), ['round', 2, {}], write('mint')]],
  [[balance({ decimals: 6, unit: 'USDC' }), write('credit')]],
])('offers a write the decimals that the amount was read with', (steps) => {
  expect(warningsOf(steps)).toMatchObject([{ code: 'decimals_unset', fix: { path: 'decimalsOf', value: { amount: 6 } } }])
})

it.each<[string, Step[]]>([
  ['whole tokens', [event({ decimals: 6, where: { value: '> 5' } }), write('mint', { amount: 18 })]],
  ['base units on request', [event({ decimalsOf: { value: 0 }, where: { value: '> 5' } }), notify]],
  ['a threshold in base units on request', [balance({ decimals: 0 }), notify]],
  ['base units passed on unchanged', [event({ where: { value: '> 0' } }), write('mint')]],
  [
    'an NFT’s id',
    [event({ event: 'Transfer(address indexed from, address indexed to, uint256 indexed tokenId)', where: { tokenId: '7' } })],
  ],
])('accepts %s', (_, steps) => {
  expect(warningsOf(steps)).toEqual([])
})
