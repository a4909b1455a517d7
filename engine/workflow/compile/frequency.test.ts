import { expect, test } from 'vitest'
import { catalogue, graphOf, type Nodes } from '../../analysis/stress/stress.fixture'
import { compile } from './compile'
import { frequenciesOf } from './frequency'

const BRICKS: Nodes = {
  above: ['condition', { operator: 'gt', right: '50' }],
  below: ['condition', { operator: 'lt', right: '90' }],
  once: ['once'],
  each: ['once', { rearm: true }],
  limit: ['rate-limit'],
  either: ['merge', { give: 'signal' }],
  keeper: ['perform-once'],
  pay: ['contract-write', { mode: 'function', signature: 'payout()' }],
  other: ['contract-write', { mode: 'function', signature: 'close()' }],
  tell: ['notify', { url: 'https://hooks.example.com/rain', message: 'It rains.' }],
  feed: ['feed-write'],
}

/** Builds a workflow from the bricks that its wires name. Each Condition tests the agreed price. */
function workflow(wires: string, trigger: Nodes[string] = ['interval']) {
  const ids = Object.keys(BRICKS).filter((id) => wires.includes(`${id}.`))
  const tests = ids.filter((id) => BRICKS[id][0] === 'condition').map((id) => `agree.value>${id}.left`)
  const reading: Nodes = {
    trigger,
    fetch: ['http-fetch', { url: 'https://a.example.com' }],
    read: ['json-select', { path: '$.a', as: 'decimal' }],
  }
  return graphOf(
    { ...reading, agree: ['median'], ...Object.fromEntries(ids.map((id) => [id, BRICKS[id]])) },
    ['trigger.run>fetch.run fetch.body>read.json read.value>agree.value', ...tests, wires].join(' '),
  )
}

test.each([
  ['trigger.run>pay.run', 'every_run'],
  ['above.true>pay.run', 'every_run'],
  ['above.true>once.run once.pass>pay.run', 'once'],
  ['trigger.run>once.run once.pass>above.run above.true>pay.run', 'once'],
  ['agree.value>once.value once.value>limit.value limit.pass>pay.run', 'once'],
  ['above.true>each.run each.pass>pay.run', 'on_change'],
  ['above.true>below.run below.false>each.run each.pass>pay.run', 'on_change'],
  ['above.true>either.value1 below.true>either.value2 either.value>each.run each.pass>pay.run', 'on_change'],
  ['trigger.run>each.run each.pass>pay.run', 'once'],
  ['above.true>limit.run limit.pass>pay.run', 'governed'],
  ['above.true>limit.run limit.pass>each.run each.pass>pay.run', 'governed'],
  ['above.true>each.run each.pass>below.run below.true>pay.run', 'governed'],
  ['above.true>each.run each.pass>pay.run each.pass>below.run below.true>other.run', 'governed'],
  ['above.true>once.run once.pass>either.value1 below.true>either.value2 either.value>pay.run', 'governed'],
])('%s calls %s', (wires, kind) => {
  expect(frequenciesOf(workflow(wires), catalogue).get('pay')?.kind).toBe(kind)
})

test.each([
  ['above.true>once.run once.pass>tell.run above.true>pay.run', 'once'],
  ['above.true>once.run once.pass>tell.run once.pass>pay.run', 'governed'],
  ['agree.value>once.value once.value>tell.value', 'once'],
  ['agree.value>once.value once.value>tell.value above.true>pay.run', 'once'],
])('%s sends its message %s, because a run that fails to call still sends', (wires, kind) => {
  expect(frequenciesOf(workflow(wires), catalogue).get('tell')?.kind).toBe(kind)
})

test('a disabled Only once guarantees nothing', () => {
  const graph = workflow('above.true>once.run once.pass>pay.run')
  const nodes = graph.nodes.map((node) => (node.id === 'once' ? { ...node, disabled: true } : node))
  expect(frequenciesOf({ ...graph, nodes }, catalogue).get('pay')?.kind).toBe('every_run')
})

test('the author must choose only where a run is no work of its own', () => {
  const needsChoice = (wires: string, trigger?: Nodes[string]) => frequenciesOf(workflow(wires, trigger), catalogue).get('pay')?.needsChoice
  const triggers = ['interval', 'cron', 'new-block', 'manual', 'webhook', 'chain-event']
  expect(triggers.filter((brick) => needsChoice('above.true>pay.run', [brick]))).toEqual(['interval', 'cron', 'new-block'])
  expect(needsChoice('keeper.pass>pay.run')).toBe(false)
})

test('a feed write and a message after a write have no frequency', () => {
  const graph = workflow('agree.value>feed.value above.true>pay.run pay.delivered>tell.run')
  expect([...frequenciesOf(graph, catalogue).keys()]).toEqual(['pay'])
})

test('a feed beside a call behind Only once gets no warning', () => {
  const { diagnostics } = compile(workflow('agree.value>feed.value above.true>once.run once.pass>pay.run'), catalogue)
  expect(diagnostics.filter(({ code, severity }) => code === 'write_not_tracked' || severity === 'error')).toEqual([])
})
