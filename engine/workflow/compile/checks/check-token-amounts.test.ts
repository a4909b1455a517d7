import { expect, it } from 'vitest'
import { bricks } from '../../../../bricks'
import type { GraphNode } from '../../graph/graph'
import { compile } from '../compile'
import { catalogueOf } from '../resolve'

type Step = [brick: string, version: number, config: GraphNode['config'], input?: string, output?: string]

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
const select = (path: string, output = 'value'): Step => ['json-select', 2, { path }, 'json', output]
const ORDER = 'Filled((uint256 id, uint256 amount) order)'
const SWAP = 'Swap(uint256 amount0In, uint256 amount1In, uint256 amount0Out, uint256 amount1Out)'

/** Compiles a chain of bricks, each wired to the `value` of the one before. */
function warningsOf(steps: Step[]) {
  const nodes = steps.map(([brick, version, config], at) => ({ id: `n${at}`, brick, version, config, position: { x: 0, y: 0 } }))
  const wires = steps
    .slice(1)
    .map(([, , , port = 'value', output = 'value'], at) => ({ from: { node: `n${at}`, port: output }, to: { node: `n${at + 1}`, port } }))
  const graph = { format: 'phat.graph/1' as const, name: '', nodes, wires, meta: { summary: '', tags: [], targets: {} } }
  return compile(graph, catalogue).diagnostics.filter(({ code }) => code !== 'no_settle')
}

it.each<[string, Step[]]>([
  ['a filter', [event({ where: { value: '>= 1000000' } })]],
  ['a threshold', [balance({ line: '5000', unit: 'USDC' })]],
  ['a message', [event({}), ['round', 2, {}], notify]],
  ['an unnamed field', [event({ event: 'Transfer(address indexed, address indexed, uint256)', where: { arg2: '> 5' } })]],
  ['a condition', [event({}), ['condition', 2, { operator: 'gt', right: '5' }, 'left']]],
  ['hysteresis', [event({}), ['hysteresis', 1, { upper: '3000', lower: '2900' }]]],
  ['a formula that compares', [event({}), ['formula', 2, { expression: 'value > 1000' }]]],
  ['a field of a struct', [event({ event: ORDER }), select('$.amount', 'order'), notify]],
  ['a filter on whole tokens', [event({ decimals: 18, where: { value: '>= 1000000000000000000' } })]],
  ['a threshold on whole tokens', [balance({ decimals: 6, line: '5000000000000' })]],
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
  ['a filter that is plainly in base units', [event({ where: { value: '>= 1e18' } })]],
  ['a filter for unlimited allowances', [event({ decimals: 18, where: { value: '>= 1e50' } })]],
  ['another field of a struct', [event({ event: ORDER }), select('$.id', 'order'), notify]],
  ['one token of a swap', [event({ event: SWAP, decimals: 18, where: { amount0In: '> 1', amount0Out: '0' } })]],
  ['base units passed on unchanged', [event({ where: { value: '> 0' } }), write('mint')]],
  [
    'an NFT’s id',
    [event({ event: 'Transfer(address indexed from, address indexed to, uint256 indexed tokenId)', where: { tokenId: '7' } })],
  ],
])('accepts %s', (_, steps) => {
  expect(warningsOf(steps)).toEqual([])
})

it('follows an amount through a list of logs', () => {
  const steps: Step[] = [
    ['manual', 1, {}],
    ['evm-read', 3, { mode: 'logs', contract }, 'run', 'run'],
    ['identical', 1, {}],
    ['list', 2, { operation: 'last', items: 'any' }],
    select('$.value'),
    notify,
  ]
  expect(warningsOf(steps)).toMatchObject([{ code: 'base_units', node: 'n1' }])
})

it('asks for the decimals of each token of a swap', () => {
  const swap = { event: SWAP, decimals: 18, where: { amount0In: '> 1', amount1Out: '> 1' } }
  const decimalsOf = { amount1In: 6, amount1Out: 6 }
  expect(warningsOf([event(swap)])).toMatchObject([
    { code: 'decimals_shared', choices: expect.arrayContaining([expect.objectContaining({ value: decimalsOf })]) },
  ])
  expect(warningsOf([event({ ...swap, decimalsOf })])).toEqual([])
})
