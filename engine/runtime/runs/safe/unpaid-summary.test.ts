import { zeroHash } from 'viem'
import { expect, test } from 'vitest'
import { newPayment } from '../../../protocol/payments/payment'
import { idOf } from '../../testing/stand-ins.fixture'
import { batchReportOf, chainWithModule, DONE } from './module.fixture'
import { describeFailure, listProblems } from './unpaid-summary'

const [FIRST, SECOND] = [1, 2].map(idOf)
const FAILED = { kind: 'failed', reason: 'It reverted.' }
const PARTLY_PAID = `Not paid: ${SECOND}. It reverted.`

test.each([
  ['a delivered report', { result: { kind: 'delivered' } }, undefined],
  ['a report that was not due', { result: { kind: 'nothing_due', reason: 'All is paid.' } }, undefined],
  [
    'a report whose ids had other calls',
    { result: { kind: 'nothing_due', reason: 'They differ.' }, review: { mismatch: {} } },
    'They differ.',
  ],
  ['a failed report, of which others have paid a part', {}, PARTLY_PAID],
  ['a failed report without ids', { keys: [zeroHash] }, 'The calls were not made. It reverted.'],
  ['a schedule’s failure that an earlier run has reported', { wasReported: true }, undefined],
  ['a message’s failure that an earlier run has reported', { wasReported: true, kind: 'message' }, PARTLY_PAID],
])('what a run reports of %s', async (_, { result = FAILED, review, keys = [FIRST, SECOND], wasReported, kind = 'schedule' }, reason) => {
  const stored = [{ ...newPayment(SECOND, '', 0), reportedBy: wasReported ? { expired: FIRST } : {} }]
  const store = { hadOpenItem: async () => false, changePayments: async (_job, _wanted, _atMs, change) => change(stored, new Set()) }
  const deps = { store, clock: { nowMs: () => 0 }, chains: new Map([['eip155:1', chainWithModule({ records: [[FIRST, DONE.final]] })]]) }
  // Without a committee the run has no ids to look up, so its items are named by their keys.
  const run = { id: SECOND, kind, triggerKey: 'key', prepared: null }
  const loaded = { run, bundle: { content: { plan: { steps: [] }, settlements: [] } } }
  const slot = { report: batchReportOf({ items: keys.map((key) => ({ key, calls: [] })) }), state: 'expired', review }
  const [failure] = await describeFailure(deps, loaded, {}, { slot, result })
  expect(failure?.reason).toBe(reason)
})

const rowsOf = (count) => Array.from({ length: count }, (_, at) => ({ reason: `Row ${at}.` }))

test.each([
  ['a failed report', undefined, [FAILED], [], 'It reverted.'],
  ['three held rows', undefined, [], rowsOf(3), 'The list needs your attention. Row 0. Row 1. Row 2.'],
  ['four held rows beside a payment', 'Paid.', [], rowsOf(4), 'Paid. Row 0. Row 1. Row 2. The deployment’s page has 1 more open item.'],
])('the summary of %s', (_, own, failures, rows, summary) => {
  expect(listProblems(own, failures, rows).join(' ')).toBe(summary)
})
