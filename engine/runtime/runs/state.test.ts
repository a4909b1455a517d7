import { expect, test } from 'vitest'
import counter from '../../../bricks/counter'
import deviation from '../../../bricks/deviation'
import jumpLimit from '../../../bricks/jump-limit'
import once from '../../../bricks/once'
import performOnce from '../../../bricks/perform-once'
import { catalogueOf } from '../../workflow/compile/resolve'
import { consumesState, reservesState, withoutLateState, writesThatStoreState } from './state'

test.for([
  { report: 'call', changes: true, wasEnded: true, hasNewer: true, stores: true },
  { report: 'call', changes: false, wasEnded: false, hasNewer: false, stores: true },
  { report: 'call', changes: false, wasEnded: true, hasNewer: false, stores: false },
  { report: 'feed', changes: true, wasEnded: true, hasNewer: false, stores: true },
  { report: 'feed', changes: true, wasEnded: true, hasNewer: true, stores: false },
])('a late delivery leaves the next state version to later runs, unless they waited for it: %j', async (given) => {
  const store = {
    state: async () => ({ version: 1, values: { count: 1 } }),
    events: async () => (given.wasEnded ? [{ type: 'run.ended' }] : []),
    hasNewerAttestation: async () => given.hasNewer,
  }
  const run = { turn: null, prepared: { stateVersion: 1, targets: { write: [{ feed: given.report === 'feed' }] } } }
  const bundle = { content: { plan: { steps: [{ brick: counter.id, version: counter.version }] } } }
  const outcome = { state: { count: given.changes ? 2 : 1 }, reports: [{ node: 'write', targetIndex: 0, report: {} }] }
  const { state } = await withoutLateState({ store, catalogue: catalogueOf([counter]) }, { run, bundle }, outcome)
  expect(state).toEqual(given.stores ? outcome.state : {})
})

test('Perform once holds later runs back even if it passes twice in a row, which leaves its state unchanged', () => {
  const consumes = (brick) => {
    const bundle = { content: { plan: { steps: [{ brick: brick.id, version: brick.version }] } } }
    return consumesState(catalogueOf([brick]), bundle, { state: { step: 'passed' } }, { values: { step: 'passed' } })
  }
  expect([performOnce, counter].map(consumes)).toEqual([true, false])
})

test('a partly settled run stores its state after any write for a counter, after its own for Jump limit, and never for Deviation', () => {
  const storing = (brick) => {
    const write = (id: string, inputs = {}) => ({ id, brick: 'write', version: 1, kind: 'settle', inputs })
    const first = { id: 'first', brick: brick.id, version: brick.version, inputs: {} }
    const steps = [first, write('after', { value: { node: 'first' } }), write('beside')]
    return writesThatStoreState(catalogueOf([brick]), {
      content: { plan: { steps }, settlements: [{ node: 'after' }, { node: 'beside' }] },
    })
  }
  expect([counter, jumpLimit, deviation].map(storing)).toEqual([['after', 'beside'], ['after'], []])
})

test('a feed write makes later runs wait only behind Only once', async () => {
  const reserves = (brick) => {
    const run = { prepared: { stateVersion: 0, targets: { write: [{ feed: true }] } } }
    const bundle = { content: { plan: { steps: [{ brick: brick.id, version: brick.version }] } } }
    const outcome = { state: { step: 'written' }, reports: [{ node: 'write', targetIndex: 0, report: {} }] }
    return reservesState({ catalogue: catalogueOf([brick]) }, { run, bundle }, outcome)
  }
  expect(await Promise.all([once, counter].map(reserves))).toEqual([true, false])
})
