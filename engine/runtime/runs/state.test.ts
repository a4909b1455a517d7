import { expect, test } from 'vitest'
import { catalogue, policyOf, workflowOf } from '../../protocol/delivery/workflows.fixture'
import { isNextStateUndecided, stateUseOf, withoutLateState } from './state'

const outcomeOf = (count) => ({ state: { count }, reports: [{ slot: 0 }] })

function runOf(text, { wasEnded = true, hasNewer = false, isInProgress = true, letsNextStart = false, kind = 'schedule' }) {
  const store = {
    state: async () => ({ version: 1, values: { count: 1 } }),
    events: async () => [{ type: wasEnded ? 'run.ended' : 'run.due' }],
    hasNewerAttestation: async () => hasNewer,
    hasNewerRunInProgress: async () => isInProgress,
  }
  const { content, terms } = workflowOf(`interval ${text}`)
  return [
    { store, catalogue },
    { run: { kind, letsNextStart, prepared: { stateVersion: 1, pendingWrites: [] } }, bundle: { content }, terms },
  ]
}

test.for([
  { text: 'counter call', count: 2, hasNewer: true, stores: true },
  { text: 'counter call', count: 1, wasEnded: false, stores: true },
  { text: 'counter call', count: 1, stores: false },
  { text: 'dedupe feed', count: 2, stores: true },
  { text: 'dedupe feed', count: 2, hasNewer: true, stores: false },
])('a late delivery leaves the next state version to later runs, unless they waited for it: %j', async (given) => {
  const { state } = await withoutLateState(...runOf(given.text, given), outcomeOf(given.count))
  expect(state).toEqual(given.stores ? { count: given.count } : {})
})

test.each([
  ['dedupe feed', {}, true],
  ['dedupe feed', { hasNewer: true }, false],
  ['dedupe feed', { isInProgress: false }, false],
  ['dedupe feed', { letsNextStart: true }, false],
  ['dedupe feed', { kind: 'message' }, false],
  ['ewma feed', {}, false],
  ['counter call', {}, false],
  ['deviation call', {}, false],
])('after %s with %j, a later run may still take the next state: %s', async (text, given, expected) => {
  expect(await isNextStateUndecided(...runOf(text, given), outcomeOf(2))).toBe(expected)
})

test.each([
  ['perform-once call', 1, 'reserved'],
  ['counter call', 1, 'reusable'],
  ['counter call', 2, 'reserved'],
  ['counter feed', 2, 'consumed'],
  ['once feed', 2, 'reserved'],
  ['deviation call', 2, 'reusable'],
])('a run of %s that goes from the count 1 to %i leaves its starting state %s', (text, count, use) => {
  expect(stateUseOf(policyOf(`interval ${text}`), outcomeOf(count), { values: { count: 1 } })).toBe(use)
})
