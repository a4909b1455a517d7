import { expect, it } from 'vitest'
import { bundleOf } from '../../analysis/rehearse/record.fixture'
import { bundleIdOf, pack } from '../graph/custom/custom.fixture'
import { type Graph, withReusables } from '../graph/graph'
import { carryState, checkCarriedState } from './carry-state'
import { payoutGraph, webhookGraph } from './payout.fixture'

const rename = { id: 'once', formerId: 'dedupe' }
const unfit = (words: string) => expect.objectContaining({ code: 'carry_unfit', message: expect.stringContaining(words) })

it('gives the bundle that the workflow had before the rename', () => {
  expect(bundleIdOf(carryState(payoutGraph({ id: 'once' }), rename))).toBe(bundleIdOf(payoutGraph()))
  expect(bundleIdOf(carryState(webhookGraph({}, 'orders'), { id: 'orders', formerId: 'hook' }))).toBe(bundleIdOf(webhookGraph()))
})

it('reaches a brick inside nested custom bricks', () => {
  const inner = pack(payoutGraph({ id: 'once' }), ['once'], 'Inner')
  const outer = pack(inner.graph, [inner.node, 'agree'], 'Outer')
  expect(bundleIdOf(carryState(outer.graph, rename))).toBe(bundleIdOf(payoutGraph()))
})

it('keeps the brick’s parameters, group and pins', () => {
  const decorated = (id: string): Graph => {
    const graph = withReusables(payoutGraph({ id }), {
      parameters: [{ name: 'keep', label: 'Keep', type: 'number', default: 100, settings: [{ node: id, path: ['keep'] }] }],
    })
    const groups: Graph['meta']['groups'] = [{ id: 'group', name: 'Guard', colour: 'blue', nodes: [id] }]
    return { ...graph, meta: { ...graph.meta, groups, pins: { [id]: { isNew: true } } } }
  }
  expect(carryState(decorated('once'), rename)).toEqual(decorated('dedupe'))
})

it('refuses an unknown brick, and an id that is taken', () => {
  expect(() => carryState(payoutGraph(), rename)).toThrow(unfit('no built-in brick “once”'))
  expect(() => carryState(payoutGraph({ id: 'once' }), { id: 'once', formerId: 'pick' })).toThrow(unfit('already has a brick “pick”'))
})

it('refuses the state of another brick, or of one that the running version lacks', () => {
  const stepsOf = (graph: Graph) => bundleOf(graph).content.plan.steps
  const check = (running: Graph) => () => checkCarriedState(stepsOf(running), stepsOf(payoutGraph()), rename)
  expect(check(payoutGraph())).not.toThrow()
  expect(check(payoutGraph({ nodes: { dedupe: ['rate-limit'] } }))).toThrow(unfit('“dedupe” is a rate-limit brick'))
  expect(check(payoutGraph({ id: 'other' }))).toThrow(unfit('no brick “dedupe”'))
})
