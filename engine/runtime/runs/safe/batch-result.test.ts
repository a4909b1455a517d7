import { expect, test } from 'vitest'
import { idOf } from '../../testing/stand-ins.fixture'
import { decideEachBatch, leadingResultOf, summarizeList } from './batch-result'
import { batchReportOf } from './module.fixture'

const [DELIVERED, FAILED] = [{ kind: 'delivered' }, { kind: 'failed', reason: 'It reverted.' }]
const paid = (id, skipped = []) => ({ review: { status: 'delivered', paid: [id], skipped }, result: DELIVERED })
const failed = { review: { status: 'due', paid: [], skipped: [] }, result: FAILED, items: [] }
const notDue = { review: { status: 'not_due', paid: [], skipped: ['b'] } }

const rows = ['a', 'b', 'c', 'd'].map((id, index) => ({ id, index }))

function decide(reports) {
  const slots = reports.map(({ items = [{ key: idOf(1), calls: [] }], ...slot }) => ({ ...slot, report: batchReportOf({ items }) }))
  return decideEachBatch({}, slots, async (slot) => slot.result)
}

test.each([
  ['are all delivered', [paid('a'), paid('b')], {}, { paid: ['a', 'b'], skipped: [], summary: 'Paid 2 items: a, b.' }],
  ['have one failure', [failed, paid('b')], {}, { paid: ['b'], summary: 'Paid 1 item: b. 1 item of the list is not paid.' }],
  ['leave out held rows', [paid('a'), paid('b')], { held: [2, 3] }, { summary: 'Paid 2 items: a, b. 2 items of the list are not paid.' }],
  ['skip paid rows', [paid('a'), notDue], { paid: [2] }, { skipped: ['c', 'b'], summary: expect.not.stringContaining('not paid') }],
])('the outputs of a list whose reports %s', async (_, reports, others, expected) => {
  const agreement = { dueRows: { pay: [0, 1] }, otherRows: { pay: others } }
  expect(summarizeList('pay', { rows }, agreement, await decide(reports))).toMatchObject(expected)
})

test.each([
  ['have paid something, with one failure', [failed, paid('b')], 'delivered'],
  ['have paid something, and skipped the rest', [notDue, paid('a')], 'delivered'],
  ['have paid nothing, with one failure', [notDue, failed], 'failed'],
  ['were all paid by others', [notDue, notDue], 'nothing_due'],
])('the result of a list whose reports %s', async (_, reports, kind) => {
  expect(leadingResultOf(await decide(reports))?.kind).toBe(kind)
})

test('a list has no result until all its reports are decided', async () => {
  expect([await decide([{}, paid('b')]), await decide([paid('a'), {}])]).toEqual([undefined, undefined])
})
