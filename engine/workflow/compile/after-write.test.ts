import { expect, test } from 'vitest'
import { catalogue } from '../../analysis/stress/stress.fixture'
import { harvestGraph } from './after-write.fixture'
import { compile } from './compile'
import { newestBrick } from './resolve'

const brick = (id, config = {}) => [id, newestBrick(catalogue, id).version, config]
const tell = brick('http-send', { url: 'https://hooks.test/a', contentType: 'text/plain' })
const call = (signature) => brick('contract-write', { mode: 'function', signature })
const decide = { five: brick('constant', { type: 'decimal', value: '5' }), check: brick('condition', { operator: 'gt', right: '1' }) }
const DECIDE = 'five.value>check.left start.run>check.run'
const found = (graph) => compile(graph, catalogue).diagnostics.map(({ severity, code, node }) => `${severity} ${code} at ${node}`)

test('a write’s outputs enter the bundle only if they are wired', () => {
  const plain = compile(harvestGraph(), catalogue).compiled
  expect(Object.keys(plain.types).filter((port) => port.startsWith('harvest.'))).toEqual([])

  const { compiled, diagnostics } = compile(harvestGraph({ tell }, 'harvest.transaction>tell.body'), catalogue)
  expect(diagnostics).toEqual([])
  expect(compiled.types).toEqual({ ...plain.types, 'harvest.transaction': 'text' })
  expect(compiled.plan.steps.at(-1)).toMatchObject({ id: 'tell', part: 'tail', after: 'harvest' })
})

test.for([
  ['write_after_write', { next: call('compound()') }, 'harvest.delivered>next.run'],
  ['not_after_write', { next: brick('http-fetch', { url: 'https://api.test/a' }), tell }, 'harvest.delivered>next.run next.body>tell.body'],
  ['not_after_write', { next: brick('identical'), tell }, 'harvest.transaction>next.value next.value>tell.body'],
  ['not_after_write', { next: brick('dedupe'), tell }, 'harvest.transaction>next.value next.value>tell.body'],
  ['not_after_write', { next: brick('stop') }, 'harvest.failed>next.run'],
  [
    'after_two_writes',
    { other: call('harvest()'), next: tell },
    'start.run>other.run harvest.delivered>next.run other.transaction>next.body',
  ],
  ['both_results', { next: tell }, 'harvest.failed>next.run harvest.transaction>next.body'],
])('%s is the only error of a step that cannot follow a write (%#)', ([code, nodes, wires]) => {
  expect(found(harvestGraph(nodes, wires)).filter((line) => line.startsWith('error'))).toEqual([`error ${code} at next`])
})

test('a Merge may join both results, but warns of a branch that does not wait for the write', () => {
  const nodes = { join: brick('merge'), tell }
  const [first, second] = Object.keys(compile(harvestGraph(nodes), catalogue).nodes.join.inputs).filter((port) => port !== 'run')
  const joining = (other) =>
    harvestGraph({ ...nodes, ...other.nodes }, `harvest.transaction>join.${first} ${other.from}>join.${second} join.value>tell.body`)
  expect(found(joining({ from: 'harvest.reason' }))).toEqual([])
  const text = brick('constant', { type: 'text', value: 'none' })
  expect(found(joining({ nodes: { text }, from: 'text.value' }))).toEqual(['warning join_after_write at join'])
})

test('disabling a write does not make the message after it unconditional', () => {
  const graph = harvestGraph({ tell }, 'harvest.delivered>tell.run')
  const disabling = (...ids) => ({
    ...graph,
    nodes: graph.nodes.map((node) => (ids.includes(node.id) ? { ...node, disabled: true } : node)),
  })
  expect(found(disabling('harvest'))).toEqual(['error after_disabled_write at tell'])
  expect(compile(disabling('harvest', 'tell'), catalogue).ok).toBe(true)
})

test('disabling a brick between a write and a message is refused, unless the message still waits', () => {
  const nodes = { text: brick('constant', { type: 'text', value: 'Harvested' }), pass: brick('when-present'), tell }
  const bypassing = (wires) => {
    const graph = harvestGraph(nodes, `start.run>text.run pass.value>tell.body ${wires}`)
    const lines = found({ ...graph, nodes: graph.nodes.map((node) => ({ ...node, disabled: node.id === 'pass' })) })
    return lines.filter((line) => line.startsWith('error'))
  }
  expect(bypassing('text.value>pass.value harvest.delivered>pass.run')).toEqual(['error after_disabled_write at tell'])
  expect(bypassing('harvest.transaction>pass.value')).toEqual([])
})

test('two different calls warn of their order, unless they exclude each other or go to different chains', () => {
  const both = harvestGraph({ next: call('compound()') }, 'start.run>next.run')
  expect(found(both)).toEqual(['warning write_order_accidental at next'])
  expect(found(harvestGraph({ next: call('harvest()') }, 'start.run>next.run'))).toEqual([])
  expect(found(harvestGraph({ ...decide, next: call('compound()') }, `${DECIDE} check.true>harvest.run check.false>next.run`))).toEqual([])
  const on = (chain) => [{ chain, contract: `0x${'12'.repeat(20)}` }]
  expect(found({ ...both, meta: { ...both.meta, targets: { harvest: on('eip155:1'), next: on('eip155:10') } } })).toEqual([])
})

test('a message warns if it is due exactly when a call is, and its fix makes it wait', () => {
  const sending = (branch) => harvestGraph({ ...decide, tell }, `${DECIDE} check.true>harvest.run check.${branch}>tell.run`)
  expect(compile(sending('true'), catalogue).diagnostics).toMatchObject([
    { code: 'effect_beside_call', fix: { from: { node: 'harvest', port: 'delivered' }, to: { node: 'tell', port: 'run' } } },
  ])
  expect(found(sending('false'))).toEqual([])
})

test('feeds never warn of their order, or of a message beside them', () => {
  const feed = (description) => brick('feed-write', { description })
  const nodes = { five: decide.five, harvest: feed('A / B'), next: feed('C / D'), tell }
  const wires = 'start.run>five.run five.value>harvest.value five.value>next.value start.run>tell.run'
  expect(found(harvestGraph(nodes, wires))).toEqual([])
})

test('a payable function warns that it gets no coins', () => {
  expect(found(harvestGraph({ harvest: call('function topUp() external payable') }))).toEqual(['warning payable_unfunded at harvest'])
})

test('On failure after a write warns that it misses a revert, unless it guards another brick and the revert has a branch', () => {
  const nodes = { caught: brick('on-failure'), tell }
  const warning = ['warning revert_not_caught at caught']
  const warned = (more, wires) =>
    found(harvestGraph({ ...nodes, ...more }, `${wires} caught.failed>tell.run`)).filter((line) => /^error|revert_not_caught/.test(line))
  expect(warned({}, 'harvest.transaction>caught.value')).toEqual(warning)
  expect(warned({ sorry: tell }, 'harvest.transaction>caught.value harvest.reason>sorry.body')).toEqual(warning)
  const link = brick('script', { code: 'return inputs.hash', inputs: { hash: 'text' }, output: 'text' })
  const linked = 'harvest.transaction>link.hash link.value>caught.value'
  expect(warned({ link }, linked)).toEqual(warning)
  expect(warned({ link, sorry: tell }, `${linked} harvest.reason>sorry.body`)).toEqual([])
})
