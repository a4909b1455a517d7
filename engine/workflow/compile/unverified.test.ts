import { toFunctionSignature } from 'viem'
import { expect, it } from 'vitest'
import { feedGroupAbi } from '../../contracts/abi.gen'
import { tryPack, unwrap } from '../graph/custom/custom.fixture'
import type { Graph } from '../graph/graph'
import { newestBrick } from './catalogue'
import { compile } from './compile'
import { findUnverifiedMisuses, wiredStepsOf } from './unverified'
import { call, catalogue, type Node, pickedGraph, script } from './unverified.fixture'

type Case = [name: string, nodes: Node[], wires: string[]]

const errorsOf = (graph: Graph) => compile(graph, catalogue).diagnostics.flatMap(({ severity, code }) => (severity === 'error' ? code : []))

const FEED: Node = ['write', 'feed-write']
const IF: Node = ['if', 'condition', { operator: 'eq', right: 'a' }]
const PAY = { to: `0x${'11'.repeat(20)}`, amount: '5' }
const computed = (type: string, write: Node, port: string, brick?: string): [Node[], string[]] => [
  [script(type, brick), write],
  ['one.value script.text', `script.value write.${port}`],
]

const safeCalls = (listed: object, more = {}): Node => [
  'write',
  'safe-calls',
  { safe: `0x${'22'.repeat(20)}`, job: 'Payouts', calls: [{ contract: `0x${'33'.repeat(20)}`, ...listed }], ...more },
]
const TRANSFER = { action: 'transfer', decimals: 6, allowance: '1000', ...PAY }

const REFUSED: Case[] = [
  ['the id of a Safe’s payment', [safeCalls(TRANSFER)], ['one.value write.onceId']],
  [
    'the list of a Safe’s payments',
    ...computed('json', safeCalls({ ...TRANSFER, to: '{{item.to}}' }, { forEach: true, idField: 'id' }), 'items'),
  ],
  ['a feed, through a Script', ...computed('decimal', FEED, 'value')],
  ['a feed, through stored state', ...computed('decimal', FEED, 'value', 'stateful-script')],
  ['an amount', ...computed('decimal', call('pay(uint256 amount)'), 'amount')],
  ['a recipient', ...computed('address(evm)', call('pay(address to)'), 'to')],
  ['a bytes32, which may be a recipient', [call('bridge(bytes32 to)')], ['one.value write.to']],
  ['the entries of a feed group', ...computed('bytes', call('write(bytes entries, uint64 at)', { at: '1' }), 'entries')],
  [
    'a token call that a smart account executes',
    ...computed('bytes', call('execute(address to, uint256 value, bytes data)', { to: PAY.to, value: '0' }), 'data'),
  ],
  ['the calls of a batch', ...computed('list<bytes>', call('multicall(bytes[] calls)'), 'calls')],
  [
    'a report that its receiver trusts',
    ...computed('bytes', call('onReport(bytes metadata, bytes report)', { metadata: '0x00' }), 'report'),
  ],
  [
    'a fixed payment, through a held memo',
    [
      script('decimal'),
      ['jump', 'jump-limit'],
      ['memo', 'script', { code: 'function main() {}', inputs: { n: 'decimal' }, output: 'text' }],
      call('pay(address to, uint256 amount, string memo)', PAY),
    ],
    ['one.value script.text', 'script.value jump.value', 'jump.value memo.n', 'memo.value write.memo'],
  ],
  [
    'amounts, through a loop',
    [script('list<decimal>'), ['loop', 'loop'], ['collect', 'collect'], call('pay(uint256[] amounts)')],
    ['one.value script.text', 'script.value loop.value', 'loop.item collect.value', 'collect.value write.amounts'],
  ],
  ['a fixed payment, through a branch', [IF, call('pay(address to, uint256 amount)', PAY)], ['one.value if.left', 'if.true write.run']],
  ['a call without arguments, through a branch', [IF, call('payAll()')], ['one.value if.left', 'if.true write.run']],
  [
    'a fixed payment, through a branch before its memo',
    [IF, script('text'), call('pay(address to, uint256 amount, string memo)', PAY)],
    ['one.value if.left', 'if.true script.run', 'one.value script.text', 'script.value write.memo'],
  ],
  ['a Stop beside a payment', [IF, ['stop', 'stop'], call('payAll()')], ['one.value if.left', 'if.true stop.run', 'tick.run write.run']],
]

it.each(REFUSED)('one worker’s value cannot reach %s', (_, nodes, wires) => {
  expect(errorsOf(pickedGraph(nodes, wires, 'identical'))).toEqual([])
  expect(errorsOf(pickedGraph(nodes, wires))).toEqual(['unverified_value'])
})

it.each(REFUSED)('a bundle that leads it to %s is found in any order of its steps', (_, nodes, wires) => {
  const steps = compile(pickedGraph(nodes, wires, 'identical'), catalogue).compiled?.plan.steps ?? []
  const forged = steps.map((step) => (step.id === 'one' ? { ...step, brick: 'pick-one' } : step)).toReversed()
  expect(findUnverifiedMisuses(wiredStepsOf(forged, catalogue))).toMatchObject([{ node: 'write' }])
})

it.each<Case>([
  ['a string', [call('post(string text)')], ['one.value write.text']],
  ['bytes beside a fixed number', ...computed('bytes', call('verify(uint256 id, bytes proof)', { id: '1' }), 'proof')],
  ['bytes in a Safe’s call', ...computed('bytes', safeCalls({ action: 'function', signature: 'update(bytes proof)' }), 'proof')],
  ['a list of bytes', ...computed('list<bytes>', call('update(bytes[] proofs)'), 'proofs')],
  [
    'a call that takes only text, through a branch',
    [IF, call('post(string text)')],
    ['one.value if.left', 'if.true write.run', 'one.value write.text'],
  ],
])('it may reach %s', (_, nodes, wires) => {
  expect(errorsOf(pickedGraph(nodes, wires))).toEqual([])
})

it('stays unverified in a custom brick, and after a second Agree brick', () => {
  expect(errorsOf(unwrap(tryPack(pickedGraph(...computed('decimal', FEED, 'value')), ['one', 'script'])).graph)).toEqual([
    'unverified_value',
  ])
  const twice = pickedGraph(
    [script('decimal'), ['median', 'median'], FEED],
    ['one.value script.text', 'script.value median.value', 'median.value write.value'],
  )
  expect(errorsOf(twice)).toEqual(['agree_after_agree', 'unverified_value'])
})

it('reaches an Answer only as declared bytes or text, and never a Substrate call or a feed group', () => {
  const allowedBy = (id: string, settings: object) => {
    const brick = newestBrick(catalogue, id)
    return brick?.settle?.unverifiedInputs?.(brick.config.parse(settings)) ?? []
  }
  expect(allowedBy('answer', {})).toEqual([])
  expect(allowedBy('answer', { types: 'uint256 price, bytes proof' })).toEqual(['proof'])
  expect(allowedBy('substrate-call', { mode: 'transact' })).toEqual([])
  const writes = feedGroupAbi.flatMap((item) =>
    item.type === 'function' && item.stateMutability === 'nonpayable' ? toFunctionSignature(item) : [],
  )
  expect(writes).toContain('write(bytes,uint64)')
  expect(writes.flatMap((signature) => allowedBy('contract-write', { signature }))).toEqual([])
})
