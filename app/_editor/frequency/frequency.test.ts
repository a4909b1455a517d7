import { beforeAll, expect, test } from 'vitest'
import { brickLayoutOf } from '@/app/_graph/brick-layout'
import { bricks } from '@/bricks'
import { catalogue, graphOf, type Nodes } from '@/engine/analysis/stress/stress.fixture'
import { compile, findBrick, frequenciesOf, type Graph, makeBundle, newestBrick, parseGraphText, withoutPins } from '@/engine/core'
import { drawWire } from '../conditions/draw-wire'
import { addNode, connect, spliceNode } from '../edit/nodes'
import { bricksBetween } from '../edit/splice'
import { summariseGraph } from '../edit/summary'
import { usedPorts } from '../edit/used-ports'
import { compileGraph } from '../state/compiled'
import { loadCompiler } from '../state/lazy-compiler'
import { makeStore } from '../state/make-store'
import { askBeforeDeploy } from './ask-before-deploy'
import { type Choice, setFrequency } from './set-frequency'

beforeAll(loadCompiler)

const PAYOUT = { mode: 'function', signature: 'payout()' }
const pay: Nodes = { pay: ['contract-write', PAYOUT] }

function rain(nodes: Nodes = pay, wires = 'above.true>pay.run', trigger = 'interval'): Graph {
  const reading: Nodes = {
    trigger: [trigger],
    fetch: ['http-fetch', { url: 'https://weather.example.com/station' }],
    rain: ['json-select', { path: '$.rainfall_mm', as: 'decimal' }],
    agree: ['median'],
    above: ['condition', { operator: 'gt', right: '50' }],
  }
  return graphOf(
    { ...reading, ...nodes },
    `trigger.run>fetch.run fetch.body>rain.json rain.value>agree.value agree.value>above.left ${wires}`.trim(),
  )
}

const wiresOf = ({ wires }: Graph) => wires.map(({ from, to }) => `${from.node}.${from.port}>${to.node}.${to.port}`).sort()
const kindOf = (graph: Graph, id = 'pay') => frequenciesOf(graph, catalogue).get(id)?.kind
const answered = (graph: Graph, ...choices: Choice[]) => choices.reduce((now, choice) => setFrequency(now, catalogue, 'pay', choice), graph)
const lastSentence = (graph: Graph) => summariseGraph(graph, catalogue, compileGraph(graph, catalogue), 7).at(-1)

test.each([
  ['every_run', 'in every run in which that holds'],
  ['on_change', 'each time that becomes true'],
  ['once', 'only once'],
] as const)('the answer %s compiles, and In words states it', (choice, words) => {
  const graph = answered(rain(), choice)
  expect([kindOf(graph), compile(graph, catalogue).ok]).toEqual([choice, true])
  expect(lastSentence(graph)).toBe(`If rainfall_mm is above 50, they call payout on your contract, ${words}.`)
})

test('another answer keeps the id of Only once, and “In every run” restores the wires', () => {
  expect(wiresOf(answered(rain(), 'once', 'on_change'))).toEqual(wiresOf(answered(rain(), 'once')))
  expect(wiresOf(answered(rain(), 'once', 'on_change', 'every_run'))).toEqual(wiresOf(rain()))
})

test('no card overlaps another', () => {
  const crowded = rain({ ...pay, other: ['contract-write', PAYOUT] }, 'above.true>pay.run above.true>other.run')
  crowded.nodes[6].position = { x: crowded.nodes[5].position.x, y: 200 }
  const graph = answered(crowded, 'once')
  const { views } = compileGraph(graph, catalogue)
  const boxes = graph.nodes.map((node) => ({
    ...node.position,
    ...brickLayoutOf(node, findBrick(catalogue, node.brick, node.version), views[node.id], usedPorts(graph.wires)(node.id), true),
  }))
  const overlaps = (a, b) => a !== b && a.x < b.x + b.width && b.x < a.x + a.width && a.y < b.y + b.height && b.y < a.y + a.height
  expect(boxes.filter((box) => boxes.some((other) => overlaps(box, other)))).toEqual([])
})

test('a call without a condition can happen once, but not each time that a condition becomes true', () => {
  const graph = rain(pay, 'trigger.run>pay.run')
  expect([kindOf(answered(graph, 'once')), answered(graph, 'on_change')]).toEqual(['once', undefined])
})

test('a call that shares Only once with another gets its own answer', () => {
  const shared = rain(
    { ...pay, once: ['once'], other: ['contract-write', PAYOUT] },
    'above.true>once.run once.pass>pay.run once.pass>other.run',
  )
  for (const choice of ['every_run', 'on_change'] as const) {
    const graph = answered(shared, choice)
    expect([kindOf(graph), kindOf(graph, 'other'), frequenciesOf(graph, catalogue).get('pay')?.hasCondition]).toEqual([
      choice,
      'once',
      true,
    ])
  }
})

test('removing an Only once that passes a value keeps its condition', () => {
  const nodes: Nodes = { once: ['once', {}, 1], pay: ['contract-write', { mode: 'function', signature: 'pay(uint256 value)' }] }
  const graph = rain(nodes, 'above.true>once.run agree.value>once.value once.value>pay.value')
  expect(wiresOf(answered(graph, 'every_run'))).toEqual(wiresOf(rain({ pay: nodes.pay }, 'above.true>pay.run agree.value>pay.value')))
  expect(kindOf(answered(graph, 'on_change'))).toBe('on_change')
})

test('“Insert a brick” offers Only once in the wire from a Condition', () => {
  const graph = rain()
  const offers = bricksBetween(bricks, graph.wires.at(-1), compileGraph(graph, catalogue).views)
  expect(offers.find(({ brick }) => brick.id === 'once')?.through).toEqual({ in: 'run', out: 'pass' })
})

test('a condition that is inserted behind Only once moves before it, in the same undo step', () => {
  const graph = answered(rain(), 'on_change')
  const store = makeStore(bricks, graph)
  const inserted = spliceNode(
    graph,
    newestBrick(catalogue, 'condition'),
    { node: 'pay', port: 'run' },
    { in: 'run', out: 'true' },
    { right: '0' },
  )
  store.getState().add(connect(inserted.graph, { node: 'agree', port: 'value' }, { node: 'condition', port: 'left' }))
  expect(wiresOf(store.getState().history.present)).toEqual(
    expect.arrayContaining(['above.true>condition.run', 'condition.true>once.run', 'once.pass>pay.run']),
  )
  store.getState().undo()
  expect(store.getState().history.present).toBe(graph)
})

test.each([
  ['once', 'trigger.run>pay.run', 'above'],
  ['on_change', 'above.true>pay.run', 'below'],
] as const)('the answer %s stays true if a condition is wired to the call later', (choice, wires, added) => {
  const graph = rain({ ...pay, below: ['condition', { operator: 'lt', right: '90' }] }, `agree.value>below.left ${wires}`)
  const store = makeStore(bricks, answered(graph, choice))
  drawWire(store, { from: { node: added, port: 'true' }, to: { node: 'pay', port: 'run' } })
  const { present } = store.getState().history
  expect([kindOf(present), compile(present, catalogue).ok]).toEqual([choice, true])
  expect(lastSentence(present)).toMatch(added === 'above' ? /^If rainfall_mm is above 50, / : /above 50.*below 90|below 90.*above 50/)
})

function addCall(trigger?: string) {
  const store = makeStore(bricks, rain({}, '', trigger))
  const added = addNode(store.getState().history.present, newestBrick(catalogue, 'contract-write'), { x: 0, y: 400 }, PAYOUT)
  store.getState().add({ ...added, ...connect(added.graph, { node: 'above', port: 'true' }, { node: added.id, port: 'run' }) })
  return { store, id: added.id, graph: store.getState().history.present }
}

test('a call that the user adds is asked before a deployment, also after a reload, until it is answered', () => {
  const { id, graph } = addCall()
  const store = makeStore(bricks, parseGraphText(JSON.stringify(graph)).graph)
  expect(store.getState().compiled.problems).toContainEqual(expect.objectContaining({ kind: 'unfinished', node: id }))
  expect(askBeforeDeploy(store.getState())).toBe(true)
  store.getState().commit({ graph: setFrequency(store.getState().history.present, catalogue, id, 'every_run') })
  const { present } = store.getState().history
  expect([askBeforeDeploy(store.getState()), present.format, present]).toEqual([false, 'phat.graph/4', withoutPins(graph)])
  expect(makeBundle(compile(present, catalogue).compiled).id).toBe(makeBundle(compile(graph, catalogue).compiled).id)
  store.getState().undo()
  expect(askBeforeDeploy(store.getState())).toBe(true)
})

test('nothing is asked for a workflow that is opened, or that an event starts', () => {
  expect(askBeforeDeploy(makeStore(bricks, rain()).getState())).toBe(false)
  expect(askBeforeDeploy(addCall('chain-event').store.getState())).toBe(false)
})
