import { expect, test, vi } from 'vitest'
import * as batches from '../../../protocol/settle/safe-batch/batch'
import { idOf } from '../../testing/stand-ins.fixture'
import * as outcome from '../outcome'
import { decideBatches } from './batch-result'

const [DELIVERED, FAILED] = [{ kind: 'delivered' }, { kind: 'failed', reason: 'It reverted.' }]
const paid = (id, skipped = []) => ({ review: { status: 'delivered', paid: [id], skipped }, result: DELIVERED })
const failed = { review: { status: 'due', paid: [], skipped: [] }, result: FAILED, items: [] }
const notDue = { review: { status: 'not_due', paid: [], skipped: ['b'] } }

test.each([
  ['are all delivered', [paid('a'), paid('b')], {}, { paid: ['a', 'b'], skipped: [], summary: 'Paid 2 items: a, b.' }],
  ['have one failure', [failed, paid('b')], {}, { paid: ['b'], summary: 'Paid 1 item: b. 1 item of the list is not paid.' }],
  ['leave out held rows', [paid('a'), paid('b')], { held: [2, 3] }, { summary: 'Paid 2 items: a, b. 2 items of the list are not paid.' }],
  ['skip paid rows', [paid('a'), notDue], { paid: [2] }, { skipped: ['c', 'b'], summary: expect.not.stringContaining('not paid') }],
  ['have paid nothing, with one failure', [notDue, failed], {}, { kind: 'failed' }],
  ['were all paid by others', [notDue, notDue], {}, { kind: 'nothing_due' }],
  ['are not all decided', [{}, paid('b')], {}, { kind: 'undecided' }],
])('the result of a list whose reports %s', async (_, reports, others, expected) => {
  vi.spyOn(batches, 'batchOf').mockImplementation((report) => report)
  const rows = ['a', 'b', 'c', 'd'].map((id, index) => ({ id, index }))
  vi.spyOn(outcome, 'outcomeOf').mockResolvedValue({ lists: new Map([['pay', { rows }]]) })
  vi.spyOn(outcome, 'agreementOf').mockResolvedValue({ dueRows: { pay: [0, 1] }, otherRows: { pay: others } })
  const slots = reports.map(({ items = [{ key: idOf(1) }], ...slot }) => ({ ...slot, report: { node: 'pay', items } }))
  const result = await decideBatches({}, { run: {}, bundle: { content: { settlements: [] } } }, slots, async ([slot]) => slot.result)
  expect({ kind: result?.kind ?? 'undecided', ...result?.outputs }).toMatchObject({ kind: 'delivered', ...expected })
})
