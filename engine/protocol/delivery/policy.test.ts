import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { confirmationsOf } from './confirmations'
import { deliveryPolicyOf } from './policy'
import { DELIVERY_RULES, strictestRule } from './rules'
import { catalogue, policyOf, workflowOf } from './workflows.fixture'

const reasonsOf = ({ writes }) => writes.map(({ reason }) => reason).join(' ')

// Each row has a workflow, and the rule of each of its writes: with current nodes, and with those of 0.3.0 if that differs.
test.each([
  ['interval feed, call', 'independent independent'],
  ['interval deviation feed', 'feed', 'old_nodes'],
  ['interval jump-limit deviation feed@AB', 'feed feed', 'old_nodes old_nodes'],
  ['interval twap deviation feed', 'feed', 'old_nodes'],
  ['interval ewma feed', 'feed', 'old_nodes'],
  ['interval jump-limit condition feed', 'feed', 'old_nodes'],
  ['interval ewma feed, condition stop', 'feed', 'old_nodes'],
  ['interval dedupe deviation feed@AB', 'filtered_feed filtered_feed', 'old_nodes old_nodes'],
  ['interval deviation round feed', 'filtered_feed', 'old_nodes'],
  ['interval counter call@S, feed', 'mined_call feed', 'old_nodes old_nodes'],
  ['webhook jump-limit feed, call', 'queued queued', 'old_nodes old_nodes'],
  ['interval deviation-up feed', 'filtered_feed', 'old_nodes'],
  ['interval counter feed', 'filtered_feed', 'old_nodes'],
  ['interval feed, previous condition stop', 'filtered_feed', 'old_nodes'],
  ['interval dedupe feed, feed@B', 'feed feed', 'old_nodes old_nodes'],
  ['interval deviation feed@S', 'substrate_feed', 'old_nodes'],
  ['interval deviation feed@AS', 'feed feed', 'old_nodes old_nodes'],
  ['interval once feed', 'only_once'],
  ['interval once-1 call, call', 'only_once stateful_call'],
  ['interval once call', 'only_once'],
  ['interval once call, call', 'recorded_call recorded_call', 'old_nodes old_nodes'],
  ['interval once call, notify', 'recorded_call', 'old_nodes'],
  ['interval each-time call', 'recorded_call', 'old_nodes'],
  ['interval read-latest each-time call', 'reads_called_chain'],
  ['interval once feed, deviation feed', 'mined_call feed', 'old_nodes old_nodes'],
  ['interval deviation call', 'mined_call', 'old_nodes'],
  ['interval counter call, feed', 'call_with_feed feed', 'old_nodes old_nodes'],
  ['interval counter call', 'stateful_call'],
  ['interval perform-once call, feed', 'perform_once feed', 'perform_once old_nodes'],
  ['interval perform-once feed', 'perform_once'],
  ['interval read-at-trigger deviation call', 'reads_called_chain'],
  ['interval read-latest counter call@B, feed', 'call_with_feed feed', 'old_nodes old_nodes'],
  ['webhook deviation feed', 'queued'],
  ['webhook feed@AB', 'feed feed', 'queued queued'],
  ['webhook jump-limit feed', 'queued', 'old_nodes'],
  ['webhook jump-limit call', 'mined_call', 'old_nodes'],
  ['webhook once feed', 'only_once'],
  ['webhook dedupe call@AS', 'queued substrate_call'],
  ['webhook perform-once call, feed', 'perform_once queued', 'perform_once old_nodes'],
  ['webhook read-latest call', 'queued'],
  ['webhook read-latest dedupe call, feed', 'reads_called_chain queued', 'reads_called_chain old_nodes'],
  ['chain-event read-at-trigger dedupe call', 'queued'],
])('%s: %s', (text, current, older = current) => {
  expect([reasonsOf(policyOf(text)), reasonsOf(policyOf(text, 'queues'))]).toEqual([current, older])
})

test('nodes without queues know what a feed holds only from a final block', () => {
  const reasons = ['deviation feed', 'deviation call', 'feed'].map((text) => reasonsOf(policyOf(`webhook ${text}`, 'earlier')))
  expect(reasons).toEqual(['nodes_without_queues', 'queued', 'queued'])
})

test.each([
  ['interval feed', 'current', 'none', 'none', false],
  ['webhook notify', 'current', 'concurrent', 'none', false],
  ['webhook feed', 'current', 'ordered', 'none', false],
  ['webhook dedupe notify', 'queues', 'ordered', 'history', false],
  ['interval jump-limit deviation feed', 'current', 'none', 'last_write', false],
  ['interval counter notify', 'queues', 'none', 'history', true],
  ['interval deviation counter call', 'current', 'none', 'history', true],
  ['interval read-latest counter call, feed', 'current', 'none', 'history', true],
  ['interval counter perform-once notify', 'current', 'none', 'guard', true],
])('%s on %s nodes has the queue %s and the state %s', (text, nodes, queue, state, awaitsRecordedCalls) => {
  expect(policyOf(text, nodes)).toMatchObject({ queue, state, awaitsRecordedCalls })
})

test.each([
  ['isAtMostOnce', 'once feed, jump-limit feed, call', [true, false, true]],
  ['commitsState', 'jump-limit feed, deviation feed, deviation-up feed', [true, false, true]],
  ['commitsState', 'counter call, call', [true, true]],
  ['commitsState', 'perform-once call', [true]],
  ['isLatestValue', 'deviation call, jump-limit call, call, feed', [true, false, false, true]],
  ['isLatestValue', 'deviation counter call', [false]],
  ['isRepeatedIfLost', 'deviation feed, dedupe feed, once feed, call', [true, false, false, false]],
])('%s of %s', (property, text, expected) => {
  expect(policyOf(`interval ${text}`).writes.map((write) => write[property])).toEqual(expected)
})

test('a message behind Only once is recorded when it is signed, and the next run still waits for the call beside it', () => {
  expect(policyOf('interval read-latest once notify, call')).toMatchObject({
    awaitsRecordedCalls: true,
    writes: [{ reason: 'reads_called_chain', nextRunAfter: 'final', stateStoredAt: 'signed' }],
  })
})

test.each(['once feed', 'perform-once call'])('a message behind Only once does not record “%s” before it is delivered', (branch) => {
  expect(policyOf(`interval ${branch}, once notify`).writes).toMatchObject([{ stateStoredAt: 'final' }])
})

test('older nodes count every feed beside Only once as a call', () => {
  expect(policyOf('interval once feed, feed', 'queues').writes.map(({ isAtMostOnce }) => isAtMostOnce)).toEqual([true, true])
})

test('the terms decide whether a write goes to a feed, and a Deviation cannot compare with another contract', () => {
  const { content, terms } = workflowOf('interval deviation feed@AB, deviation feed')
  Object.assign(terms.targets.feed0[1], { contract: '0x01' })
  Object.assign(terms.targets.feed1[0], { contract: '0x02', feed: true })
  expect(deliveryPolicyOf({ content, terms }, catalogue).writes).toMatchObject([
    { slot: 0, reason: 'filtered_feed' },
    { slot: 1, reason: 'call_with_feed' },
    { slot: 256, reason: 'feed', isRepeatedIfLost: true },
  ])
})

test.each([
  [[], null],
  [[3, 12], 12],
  [[3, undefined], null],
])('Perform once bricks with the confirmations %j wait for %s', (chosen, expected) => {
  const steps = chosen.map((confirmations) => ({ brick: 'perform-once', version: 1, config: { confirmations } }))
  expect(confirmationsOf(steps, catalogue)).toBe(expected)
})

test('a run follows the strictest rule among its writes', () => {
  const { feed, substrate_call, filtered_feed } = DELIVERY_RULES
  expect(strictestRule([feed, substrate_call, filtered_feed])).toEqual({ nextRunAfter: 'final', stateStoredAt: 'mined' })
  expect(strictestRule([]).stateStoredAt).toBe('final')
})

test('README.md has the table of rules', () => {
  const rows = readFileSync('engine/protocol/delivery/README.md', 'utf8').matchAll(/^\| `(\w+)` \|[^|\n]+\| (\w+) \| (\w+) \|$/gm)
  const listed = [...rows].map(([, reason, nextRunAfter, stateStoredAt]) => [reason, { nextRunAfter, stateStoredAt }])
  expect(Object.fromEntries(listed)).toEqual(DELIVERY_RULES)
})
