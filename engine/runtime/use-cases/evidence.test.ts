import { hashMessage } from 'viem'
import { expect, test } from 'vitest'
import { evidenceNeedsOf } from '../../protocol/deploy/features'
import { actMessage } from '../../protocol/deploy/message'
import { keyAt } from '../member/fake-deps.fixture'
import { OWNER, taskOf } from '../member/task.fixture'
import { awaitedWritesOfRun, joinSettlements, replayInputsOf, runFactsOf } from './evidence'

const task = taskOf('named')
const byWallet = ({ act }) => ({ act, signature: keyAt(OWNER).sign(hashMessage(actMessage(act))) })

test.each([
  ['a scheduled run', {}, []],
  ['a pay list without a due row', { dueRows: {} }, ['pay-lists']],
  ['a late payday', { act: { action: 'retry', slot: -1, paydayMs: 0 } }, ['late-paydays']],
  ['a retried event', { act: { action: 'retry', slot: -1 } }, ['event-retries']],
  ['a call that is declared unpaid', { act: { action: 'retry', slot: 0, nonce: 2, unpaid: true } }, ['unpaid-calls']],
  ['terms with a personal signature', { signedAct: byWallet(task.signedAct) }, ['personal-signatures']],
])('the features that a verifier needs for %s', async (_, { act, dueRows, signedAct = task.signedAct }, features) => {
  const facts = await runFactsOf({ ...task.run, act: act ? { act } : null }, { dueRows }, [signedAct])
  expect(evidenceNeedsOf([], { ...facts, targets: {} }).features).toEqual(features)
})

test('evidence names the rows that were due, if a run has any', () => {
  expect(replayInputsOf({}, { dueRows: { pay: [1] } })).toEqual({ dueRows: { pay: [1] } })
  expect(replayInputsOf({}, null)).toStrictEqual({})
})

test.each([
  ['call_differs', 0, ['0 call_differs null']],
  ['call_unverified', 0, ['0 call_unverified null']],
  ['call_differs', 1, ['1 call_differs null', '0 final 0xaa']],
  ['delivery_reverted', 0, ['0 final 0xaa']],
])('the settlements after the failure %s in slot %i', (code, slot, expected) => {
  const settlements = joinSettlements([{ type: 'settlement.failed', data: { slot, code } }], [{ slot: 0, status: 'final', txHash: '0xaa' }])
  expect(settlements.map(({ slot, status, txHash }) => `${slot} ${status} ${txHash}`)).toEqual(expected)
})

test.each([
  ['a report', [{ node: 'pay' }], [], ['pay']],
  ['a result, but no report', [], [{ step: 'pay' }], ['pay']],
  ['neither', [], [{ step: 'notify' }], []],
])('whether a write counts as awaited if it has %s', (_, reports, rows, awaited) => {
  const content = { plan: { steps: [{ id: 'notify', kind: 'effect', after: ['pay'] }] } }
  expect(awaitedWritesOfRun(content, reports, rows)).toEqual(awaited)
})
