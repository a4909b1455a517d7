import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { confirmationsOf } from './confirmations'
import { deliveryPolicyOf } from './policy'
import { DELIVERY_RULES, strictestRule } from './rules'
import { catalogue, policyOf, workflowOf } from './workflows.fixture'

const reasonsOf = ({ writes }) => writes.map(({ reason }) => reason).join(' ')

// Each row has a workflow, and the rule of each of its writes.
test.each([
  ['interval feed, call', 'independent independent'],
  ['interval deviation feed', 'feed'],
  ['interval jump-limit deviation feed@AB', 'feed feed'],
  ['interval twap deviation feed', 'feed'],
  ['interval ewma feed', 'feed'],
  ['interval jump-limit condition feed', 'feed'],
  ['interval ewma feed, condition stop', 'feed'],
  ['interval dedupe deviation feed@AB', 'filtered_feed filtered_feed'],
  ['interval deviation round feed', 'filtered_feed'],
  ['interval counter call@S, feed', 'mined_call feed'],
  ['webhook jump-limit feed, call', 'queued queued'],
  ['interval deviation-up feed', 'filtered_feed'],
  ['interval counter feed', 'filtered_feed'],
  ['interval feed, previous condition stop', 'filtered_feed'],
  ['interval dedupe feed, feed@B', 'feed feed'],
  ['interval deviation feed@S', 'substrate_feed'],
  ['interval deviation feed@AS', 'feed feed'],
  ['interval once feed', 'only_once'],
  ['interval once call', 'only_once'],
  ['interval once call, call', 'recorded_call recorded_call'],
  ['interval once call, notify', 'recorded_call'],
  ['interval each-time call', 'recorded_call'],
  ['interval read-latest each-time call', 'reads_called_chain'],
  ['interval once feed, deviation feed', 'mined_call feed'],
  ['interval deviation call', 'mined_call'],
  ['interval counter call, feed', 'call_with_feed feed'],
  ['interval counter call', 'stateful_call'],
  ['interval perform-once call, feed', 'perform_once feed'],
  ['interval perform-once feed', 'perform_once'],
  ['interval read-at-trigger deviation call', 'reads_called_chain'],
  ['interval read-latest counter call@B, feed', 'call_with_feed feed'],
  ['webhook deviation feed', 'queued'],
  ['webhook feed@AB', 'feed feed'],
  ['webhook jump-limit feed', 'queued'],
  ['webhook jump-limit call', 'mined_call'],
  ['webhook once feed', 'only_once'],
  ['webhook dedupe call@AS', 'queued substrate_call'],
  ['webhook perform-once call, feed', 'perform_once queued'],
  ['webhook read-latest call', 'queued'],
  ['webhook read-latest dedupe call, feed', 'reads_called_chain queued'],
  ['chain-event read-at-trigger dedupe call', 'queued'],
])('%s: %s', (text, reasons) => {
  expect(reasonsOf(policyOf(text))).toBe(reasons)
})

test.each([
  ['interval feed', 'none', 'none', false],
  ['webhook notify', 'concurrent', 'none', false],
  ['webhook feed', 'ordered', 'none', false],
  ['webhook dedupe notify', 'ordered', 'history', false],
  ['interval jump-limit deviation feed', 'none', 'last_write', false],
  ['interval counter notify', 'none', 'history', false],
  ['interval deviation counter call', 'none', 'history', true],
  ['interval read-latest counter call, feed', 'none', 'history', true],
  ['interval counter perform-once notify', 'none', 'guard', true],
])('%s has the queue %s and the state %s', (text, queue, state, awaitsRecordedCalls) => {
  expect(policyOf(text)).toMatchObject({ queue, state, awaitsRecordedCalls })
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

test.each([
  ['webhook dedupe call', true],
  ['webhook jump-limit call', false],
  ['interval dedupe call', false],
])('%s has an outbox: %s', (text, hasOutbox) => {
  expect(policyOf(text).hasOutbox).toBe(hasOutbox)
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
