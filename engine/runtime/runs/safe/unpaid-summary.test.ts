import { zeroHash } from 'viem'
import { expect, test, vi } from 'vitest'
import { newPayment } from '../../../protocol/payments/payment'
import * as batches from '../../../protocol/settle/safe-batch/batch'
import { idOf } from '../../testing/stand-ins.fixture'
import * as outcome from '../outcome'
import * as names from './batch-names'
import * as readModule from './read-module'
import { withUnpaid } from './unpaid-summary'

const [FIRST, SECOND] = [1, 2].map(idOf)
const FAILED = { kind: 'failed', reason: 'It reverted.' }
const OWN_ITEM = { state: 'held', cause: 'safe_over_allowance', itemRunId: FIRST, itemSlot: 600_000 }
const rowsOf = (count) =>
  Array.from({ length: count }, (_, at) => ({ ...newPayment(idOf(at + 10), '', 0), ...OWN_ITEM, reason: `Row ${at}.` }))

test.each([
  ['a delivered report', { result: { kind: 'delivered' } }, undefined],
  ['a report that was not due', { result: { kind: 'nothing_due', reason: 'All is paid.' } }, undefined],
  [
    'a report whose ids had other calls',
    { result: { kind: 'nothing_due', reason: 'They differ.' }, review: { mismatch: {} } },
    'They differ.',
  ],
  ['a failed report, of which others have paid a part', {}, 'Not paid: b. It reverted.'],
  ['a failed report without ids', { keys: [zeroHash] }, 'The calls were not made. It reverted.'],
  ['a schedule’s failure that an earlier run has reported', { wasReported: true }, undefined],
  ['a message’s failure that an earlier run has reported', { wasReported: true, kind: 'message' }, 'Not paid: b. It reverted.'],
  ['three held rows', { wasReported: true, rows: rowsOf(3) }, 'The list needs your attention. Row 0. Row 1. Row 2.'],
  [
    'four held rows beside a payment',
    { result: { kind: 'delivered', outputs: { summary: 'Paid.' } }, rows: rowsOf(4) },
    'Paid. Row 0. Row 1. Row 2. The deployment’s page has 1 more open item.',
  ],
])(
  'the summary of %s',
  async (_, { result = FAILED, review, keys = [FIRST, SECOND], wasReported, kind = 'schedule', rows = [] }, summary) => {
    vi.spyOn(batches, 'batchOf').mockReturnValue({ items: keys.map((key) => ({ key, calls: [] })) })
    vi.spyOn(outcome, 'outcomeOf').mockResolvedValue({ lists: new Map([['pay', {}]]) })
    vi.spyOn(readModule, 'readItems').mockResolvedValue({
      items: [
        { key: FIRST, state: 'other' },
        { key: SECOND, state: 'unused' },
      ],
    })
    vi.spyOn(names, 'loadBatchNames').mockResolvedValue({
      ids: new Map([
        [FIRST, 'a'],
        [SECOND, 'b'],
      ]),
    })
    const stored = [{ ...newPayment(SECOND, '', 0), reportedBy: wasReported ? { expired: FIRST } : {} }, ...rows]
    const store = { hadOpenItem: async () => false, changePayments: async (_job, _wanted, _atMs, change) => change(stored, new Set()) }
    const deps = { store, clock: { nowMs: () => 0 }, chains: new Map([['eip155:1', {}]]) }
    const loaded = {
      run: { id: SECOND, kind },
      bundle: { content: { plan: { steps: [] }, settlements: [{ node: 'pay', outcomePort: 'summary', account: {} }] } },
    }
    const { outputs } = await withUnpaid(deps, loaded, 'pay', result, [
      { slot: { report: { chain: 'eip155:1' }, state: 'expired', review }, result },
    ])
    expect(outputs?.summary).toBe(summary)
  },
)
