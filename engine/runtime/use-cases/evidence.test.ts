import { expect, test } from 'vitest'
import { awaitedWritesOfRun, joinSettlements, replayInputsOf } from './evidence'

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
