import { expect, test } from 'vitest'
import manual from '../../../bricks/manual'
import { catalogue, graphOf, type Nodes } from '../../analysis/stress/stress.fixture'
import { makeBundle } from '../../workflow/bundle/make-bundle'
import { compile } from '../../workflow/compile/compile'
import { evaluateTail } from './evaluate-tail'

const ID = `0x${'11'.repeat(32)}` as const
const TARGET = { chain: 'eip155:31337', anchor: `0x${'22'.repeat(20)}`, receiver: `0x${'33'.repeat(20)}`, setVersion: '1' }
const above = (right: string): Nodes[string] => ['condition', { operator: 'gt', right }]

/** Runs a workflow once for each agreed value, and returns the values for which it calls. A failed run stores no state. */
async function callsFor(values: readonly unknown[], nodes: Nodes, wires: string, as = 'decimal') {
  const reading: Nodes = {
    fetch: ['http-fetch', { url: 'https://a.example.com' }],
    read: ['json-select', { path: '$.a', as }],
    agree: ['identical'],
  }
  const calling: Nodes = { each: ['once', { rearm: true }], pay: ['contract-write', { mode: 'function', signature: 'payout()' }] }
  const graph = graphOf(
    { ...reading, ...nodes, ...calling },
    `trigger.run>fetch.run fetch.body>read.json read.value>agree.value each.pass>pay.run ${wires}`,
  )
  const compiled = compile(graph, catalogue)
  expect(compiled.diagnostics.filter(({ severity }) => severity === 'error')).toEqual([])
  const run = {
    bundle: makeBundle(compiled.compiled),
    catalogue,
    deployment: ID,
    run: ID,
    validityMs: 1,
    targets: { pay: [TARGET] },
    trigger: manual.trigger.input(0),
  }
  let state = { version: 0, values: {} }
  const called: unknown[] = []
  for (const value of values) {
    const outcome = await evaluateTail({ ...run, state, agreement: { setHash: ID, nowMs: 0, values: { agree: { value } } } })
    if (outcome.reports.length > 0) called.push(value)
    if (outcome.kind !== 'fail') state = { version: outcome.stateVersion, values: outcome.state }
  }
  return called
}

test('the first run that is true calls, and so does the first after each false one', async () => {
  const calls = await callsFor(['60', '61', '10', '11', '70', '71'], { a: above('50') }, 'agree.value>a.left a.true>each.run')
  expect(calls).toEqual(['60', '70'])
})

test('either of two chained conditions re-arms', async () => {
  const wires = 'agree.value>a.left agree.value>b.left a.true>b.run b.false>each.run'
  expect(await callsFor(['60', '10', '61', '99', '62', '63'], { a: above('50'), b: above('90') }, wires)).toEqual(['60', '61', '62'])
})

test('joined conditions re-arm only if all are false', async () => {
  const wires = 'agree.value>a.left agree.value>b.left a.true>any.value1 b.false>any.value2 any.value>each.run'
  const nodes: Nodes = { a: above('90'), b: above('10'), any: ['merge', { give: 'signal' }] }
  expect(await callsFor(['95', '5', '50', '6'], nodes, wires)).toEqual(['95', '6'])
})

test('text re-arms, and null does not', async () => {
  const nodes: Nodes = { a: ['condition', { operator: 'eq', right: 'storm' }] }
  expect(await callsFor(['storm', null, 'storm'], nodes, 'agree.value>a.left a.true>each.run', 'json')).toHaveLength(1)
  expect(await callsFor(['storm', 'calm', 'storm'], nodes, 'agree.value>a.left a.true>each.run', 'text')).toHaveLength(2)
})

test('a value that When present or Dedupe withholds is not false', async () => {
  const through = (brick: string, values: unknown[]) =>
    callsFor(values, { gate: [brick], a: above('50') }, 'agree.value>gate.value gate.value>a.left a.true>each.run')
  expect(await through('when-present', ['60', null, '61'])).toEqual(['60'])
  expect(await through('dedupe', ['60', '60', '61'])).toEqual(['60'])
})

test('a Stop on the condition’s other branch re-arms, and a Stop for an implausible value does not', async () => {
  const wires = 'agree.value>a.left a.true>each.run'
  expect(await callsFor(['60', '10', '61'], { a: above('50'), stop: ['stop'] }, `${wires} a.false>stop.run`)).toEqual(['60', '61'])
  const nodes: Nodes = { a: above('50'), sane: above('0'), stop: ['stop'] }
  expect(await callsFor(['60', '-1', '61'], nodes, `${wires} agree.value>sane.left sane.false>stop.run`)).toEqual(['60'])
})
