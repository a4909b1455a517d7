import { expect, it } from 'vitest'
import { bricks } from '../../../bricks'
import { graphOf } from '../../analysis/rehearse/record.fixture'
import { bundleOf, feedGraph, guardedGraph } from '../../runtime/testing/installation.fixture'
import type { BundleContent, BundleStep } from '../../workflow/bundle/bundle'
import { catalogueOf } from '../../workflow/compile/resolve'
import { writeGapsOf } from './gaps/write-gap'
import { maxSkipMsOf } from './write-schedule'

const catalogue = catalogueOf(bricks)
const { content: plain } = bundleOf(feedGraph('https://api.example.com'))
const tail = (id: string, brick: string, inputs: BundleStep['inputs'] = {}): BundleStep => ({
  id,
  brick,
  inputs,
  version: 1,
  kind: 'flow',
  part: 'tail',
  config: {},
})
const from = (node: string) => ({ node, port: 'value' })
const maxSkipMs = (steps: BundleStep[], change: Partial<BundleContent> = {}) =>
  maxSkipMsOf({ ...plain, plan: { steps }, ...change }, catalogue)

it('is the heartbeat of the brick before the write, or 0 if every run writes', () => {
  expect(maxSkipMsOf(bundleOf(guardedGraph('https://api.example.com')).content, catalogue)).toBe(3_600_000)
  expect(maxSkipMsOf(plain, catalogue)).toBe(0)
})

it('is null if a condition decides about the write, directly or through its value', () => {
  const condition = tail('if', 'condition')
  expect(maxSkipMs([condition, tail('write', 'feed-write', { run: from('if') })])).toBeNull()
  expect(maxSkipMs([condition, tail('x', 'round', { run: from('if') }), tail('write', 'feed-write', { value: from('x') })])).toBeNull()
})

it('expects a write from a feed that can stop, but not from a keeper', () => {
  const steps = [tail('stop', 'stop'), tail('write', 'feed-write')]
  expect(maxSkipMs(steps)).toBe(0)
  expect(maxSkipMs(steps, { settlements: [{ slot: 0, node: 'write', interface: 'poke()' }] })).toBeNull()
})

it.each<[Parameters<typeof graphOf>[0], string, boolean]>([
  [{ b: ['counter', { count: 'sum' }] }, 'a.value>b.value', true],
  [{ b: ['rate-limit'] }, 'a.value>b.value', false],
  [{ b: ['dedupe'] }, 'a.value>b.value', false],
  [{ b: ['change'] }, 'a.value>b.value', false],
  [{ b: ['counter'], c: ['hysteresis', { upper: '3000', lower: '2900' }] }, 'a.value>c.value c.turnedOn>b.reset tick.run>b.run', true],
  [{ b: ['counter'] }, 'a.reached>b.run', false],
])('promises a write after a Counter and %j, wired as %s: %s', (nodes, wires, isPromised) => {
  const all: typeof nodes = { tick: ['interval', { everyMs: 15_000 }], a: ['counter'], write: ['feed-write'], ...nodes }
  const { content } = bundleOf(graphOf(all, `tick.run>a.run ${wires} b.value>write.value`))
  expect([maxSkipMsOf(content, catalogue), writeGapsOf(content, catalogue, 0)('write')]).toEqual(isPromised ? [0, 15_000] : [null, null])
})
