import { expect, test } from 'vitest'
import { idOf } from '../testing/stand-ins.fixture'
import { explainUnstartedRetry, requireSignatures, retryRunOf, slotFactsOf } from './retry-call'

const failed = (slot) => [{ type: 'settlement.failed', data: { slot, code: 'call_differs' } }]

test.each([
  ['a lost call', [], undefined, { unpaid: false, isSlotTaken: false }],
  ['a call whose slot is taken', failed(0), undefined, { unpaid: false, isSlotTaken: true }],
  ['a call beside such a slot', failed(1), undefined, { unpaid: false, isSlotTaken: false }],
  ['a call that is declared unpaid', [], true, { unpaid: true, isSlotTaken: false }],
])('how the chain is asked about %s', (_, events, unpaid, facts) => {
  expect(slotFactsOf({ slot: 0, unpaid }, events)).toEqual(facts)
})

test.each([
  ['an event joins the ordered queue', null, { queue: 'ordered', exclusive: false }],
  ['a payday of a workflow with state runs alone', { exclusive: true }, { exclusive: true }],
  ['a payday of another workflow need not', { exclusive: false }, { exclusive: false }],
])('the retry of %s', (_, scheduled, order) => {
  const { queue, exclusive } = retryRunOf({ deployment: idOf(2), version: 1, triggerKey: 'key', input: null, dueMs: 0, atMs: 0 }, scheduled)
  expect({ queue, exclusive }).toEqual(order)
})

test.each([
  ['a payday waits for a run that is under way', { paydayMs: 0 }, { closedAs: null }, 'run_under_way'],
  ['a payday is refused if its item has closed', { paydayMs: 0 }, { closedAs: 'retried' }, 'retry_refused'],
  ['a payday is refused if its item is gone', { paydayMs: 0 }, null, 'retry_refused'],
  ['an event never waits for another run', {}, { closedAs: null }, 'retry_refused'],
])('a retry that did not start: %s', (_, fields, item, code) => {
  expect(explainUnstartedRetry({ action: 'retry', slot: -1, ...fields }, item).code).toBe(code)
})

test('a call is signed again only if a quorum has signed that very report', () => {
  const signed = (...digests) => digests.map((digest, at) => ({ digest, signature: `0x0${at}` }))
  expect(requireSignatures(signed('own', 'other', 'own', 'own'), 'own', 3)).toEqual(['0x00', '0x02', '0x03'])
  expect(() => requireSignatures(signed('own', 'own', 'other'), 'own', 3)).toThrow('Too few members have signed the call.')
})
