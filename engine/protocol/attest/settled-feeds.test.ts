import { expect, it } from 'vitest'
import { bricks } from '../../../bricks'
import type { SettledValue, Value } from '../../../bricks/kit'
import { runBrick } from '../../../bricks/kit/run-brick.fixture'
import { createSketch } from '../../importers/sketch'
import { makeBundle } from '../../workflow/bundle/make-bundle'
import { compile } from '../../workflow/compile/compile'
import { catalogueOf, findBrick } from '../../workflow/compile/resolve'
import { offChainSteps } from '../evaluate/off-chain-steps'
import type { ResolvedTarget } from './attestation'
import { settledFor } from './settled-feeds'

const catalogue = catalogueOf(bricks)
const sketch = createSketch(catalogue)
const oracle = sketch.add('price-oracle', { pair: 'ETH/USD' }, { run: sketch.add('manual').port('run') })
const gate = sketch.add('deviation', {}, { value: sketch.add('median', {}, { value: oracle.port('price') }).port('value') })
const formula = sketch.add('formula', { expression: 'value / 10' }, { value: gate.port('value') })
sketch.add('feed-write', { decimals: 0 }, { value: gate.port('value'), run: gate.port('pass') }, 'direct')
sketch.add('feed-write', {}, { value: formula.port('result'), run: gate.port('pass') }, 'tenth')
const { compiled } = compile(sketch.finish('Two feeds'), catalogue)
if (!compiled) throw new Error('The graph does not compile.')
const { content } = makeBundle(compiled)
const target: ResolvedTarget = { chain: 'eip155:31337', anchor: '0xaa', receiver: '0xbb', setVersion: 1, feed: true }

/** Runs Deviation against the given feeds, by the id of their Feed write. */
function decide(value: string, feeds: Record<string, SettledValue>, state: Value = null) {
  const entries = Object.entries(feeds)
  const targets = Object.fromEntries(entries.map(([node]) => [node, [target]]))
  const reads = Object.fromEntries(entries.map(([node, feed]) => [`${node}/0`, feed]))
  const brick = findBrick(catalogue, 'deviation', 3)
  if (!brick) throw new Error('Deviation is missing.')
  return runBrick(brick, {
    inputs: { value },
    settled: settledFor(content, targets, reads, catalogue).deviation ?? null,
    state,
    nowMs: 60_000,
  })
}
const tenth = { amount: '300', updatedAtMs: 1000 }
const passed = { amount: '3000', timeMs: 500, feedTimesMs: [0] }

it('compares with the input that passed last when a Formula changes the value', async () => {
  expect((await decide('3000', { tenth: { amount: '0', updatedAtMs: 0 } })).remembered).toEqual({ ...passed, timeMs: 60_000 })
  expect((await decide('3000', { tenth }, passed)).outputs.due).toBe(false)
  expect((await decide('300', { tenth }, passed)).outputs.due).toBe(true)
})
it('passes again when the last value did not reach the feed', async () => {
  expect((await decide('3000', { tenth }, { ...passed, feedTimesMs: [1000] })).outputs.due).toBe(true)
})
it('judges each of several feeds by its own baseline', async () => {
  expect((await decide('3000', { tenth, direct: { ...tenth, amount: '3000' } }, passed)).outputs.due).toBe(false)
  expect((await decide('3000', { tenth, direct: { ...tenth, amount: '2000' } }, passed)).outputs.due).toBe(true)
})
it('does not take a feed’s rounding for a move', async () => {
  expect((await decide('60.4', { direct: { ...tenth, amount: '60' } })).outputs.due).toBe(false)
  expect((await decide('60.6', { direct: { ...tenth, amount: '60' } })).outputs.due).toBe(true)
})
it('knows which steps depend on an HTTP request', () => {
  const offChain = offChainSteps(content.plan.steps, catalogue)
  expect([offChain.has('manual'), offChain.has('deviation')]).toEqual([false, true])
})
it.each([
  ['bound', { outside: 'fault' }, false],
  ['bound', { outside: 'clamp' }, true],
  ['when-present', {}, false],
  ['once', {}, false],
])('tells Jump limit, but not Deviation, whether a feed behind %s %j holds its value', (brick, config, otherValue) => {
  const row = createSketch(catalogue)
  const prices = row.add('price-oracle', { pair: 'ETH/USD' }, { run: row.add('manual').port('run') })
  const limit = row.add('jump-limit', {}, { value: row.add('median', {}, { value: prices.port('price') }).port('value') }, 'limit')
  const moved = row.add('deviation', {}, { value: limit.port('value') }, 'moved')
  row.add('feed-write', {}, { value: row.add(brick, config, { value: moved.port('value') }).port('value'), run: moved.port('pass') }, 'out')
  const result = compile(row.finish('One feed'), catalogue)
  if (!result.compiled) throw new Error(JSON.stringify(result.diagnostics))
  expect(settledFor(makeBundle(result.compiled).content, { out: [target] }, {}, catalogue)).toMatchObject({
    limit: [{ otherValue }],
    moved: [{ otherValue: true }],
  })
})

it('gives each feed its own decimals', () => {
  const { deviation } = settledFor(content, { direct: [target], tenth: [target] }, { 'tenth/0': tenth }, catalogue)
  expect(Object.fromEntries(deviation.map(({ amount, decimals }) => [amount, decimals]))).toEqual({ 0: 0, 300: 8 })
})
it('reads no feed for a step if one of its targets is not a feed', () => {
  expect(settledFor(content, { direct: [target], tenth: [{ ...target, feed: false }] }, {}, catalogue)).toEqual({})
})
it.each([
  ['value', false],
  ['other', true],
])('says whether a feed behind the port “%s” of Deviation holds another value: %s', (port, otherValue) => {
  const guard = (brick) => ({ id: brick, brick, version: 1, guards: ['out'], inputs: { value: { node: 'agree', port: 'value' } } })
  const steps = [guard('deviation'), guard('jump-limit'), { id: 'out', inputs: { value: { node: 'deviation', port } } }]
  expect(settledFor({ plan: { steps }, settlements: [] }, { out: [target] }, {}, catalogue)).toMatchObject({
    deviation: [{ otherValue }],
    'jump-limit': [{ otherValue }],
  })
})
