import { afterAll, expect, test } from 'vitest'
import { applyReading } from '../../../protocol/payments/apply-reading'
import { JOB, keyOf, recordFor, requestFor } from '../../../protocol/payments/payments.fixture'
import { PAYMENTS_ITEM_KEY } from '../../../protocol/settle/safe-batch/item-keys'
import { recordDone } from '../../../runtime/runs/safe/record-done'
import { recordFailure } from '../../../runtime/runs/safe/record-failure'
import { connect } from '../connect'
import { addDeployment } from '../settled-runs.fixture'
import { createStore } from '../store'
import { createTestDatabase } from '../test-database'

const database = await createTestDatabase()
const [client, store] = [await connect(database.url), createStore(database.url, { connections: 5 })]
afterAll(() => Promise.all([client.end(), store.close()]).then(database.drop))
const deps = { store, clock: { nowMs: () => 50 } }
const rowsOf = async (text: string, ...values: unknown[]) => (await client.query({ text, values, rowMode: 'array' })).rows

async function openJob() {
  const { id, runs } = await addDeployment(client, { count: 5 })
  const job = { ...JOB, deployment: id }
  return {
    id,
    runs,
    hold(at: number, requests, other = {}) {
      const held = requests.map((request) => ({ ...request, hold: { cause: 'limit', reason: request.id, remedy: '' } }))
      const reading = { run: runs[at], isPolled: true, requests: held, records: new Map(), atMs: 10 + at }
      return store.changePayments(
        { ...job, ...other },
        requests.map(({ key }) => key),
        10,
        (stored, active) => applyReading(stored, active, reading),
      )
    },
    async fail(at: number, requests, key: string | null = PAYMENTS_ITEM_KEY) {
      const item = { kind: 'call', slot: 0, key, cause: 'reverted', reason: 'The report failed.', remedy: '' }
      await recordFailure(deps, job, { run: runs[at], item, isPolled: true, requests })
      await store.advance({ run: runs[at].id, from: ['settled'], openItems: [item], atMs: 10 + at })
    },
    pay: (paid: string, amount: number) => recordDone(deps, job, [{ key: keyOf(paid), record: recordFor(amount) }]),
    items: () => rowsOf('select run_number, slot, reason from current_open_item where deployment_id = $1 order by 1, 2', id),
    rows: () => rowsOf('select id, state, dismissed_ms::int from payment where deployment_id = $1 order by 1', id),
  }
}

test('held rows are open items with slots of their own, across jobs, and any text is stored', async () => {
  const { hold, items, pay } = await openJob()
  await hold(0, [requestFor('a', 1), requestFor('b\0\ud83d', 2)])
  await hold(0, [requestFor('c', 1)], { job: keyOf('other') })
  await hold(1, [requestFor('a', 1)])
  await pay('a', 1)
  expect(await items()).toEqual([
    [1, 600_001, 'b\ufffd'],
    [1, 600_002, 'c'],
  ])
})

test('a report’s item stays until its last payment is paid or taken over', async () => {
  const { fail, hold, items, pay } = await openJob()
  await fail(0, [requestFor('a', 1), requestFor('b', 2)])
  await pay('a', 1)
  expect(await items()).toEqual([[1, 0, 'The report failed.']])
  await hold(1, [requestFor('b', 2)])
  expect(await items()).toEqual([[2, 600_000, 'b']])
})

test('dismissing counts both kinds of item, and keeps the payments in the record', async () => {
  const { id, fail, hold, items, rows } = await openJob()
  await fail(0, [requestFor('a', 1), requestFor('b', 2)])
  await hold(1, [requestFor('c', 3)])
  expect(await store.dismissOpenItems(id, { openedUntilMs: 20, total: 1 }, 30)).toBeNull()
  expect(await store.dismissOpenItems(id, { openedUntilMs: 20, total: 2 }, 30)).toBe(2)
  expect([await items(), await rows()]).toEqual([[], ['a', 'b', 'c'].map((one) => [one, 'held', 30])])
})

test('a retry takes over the payments with ids, and a payment without one goes with its item', async () => {
  const { runs, fail, rows } = await openJob()
  await fail(0, [requestFor('a', 1)])
  await fail(1, [requestFor(undefined, 1)], null)
  expect(await rows()).toHaveLength(2)
  await store.closeRetriedItem({ run: runs[0].id, slot: 0 }, runs[2].id, 30)
  await store.withdrawOpenItem({ run: runs[1].id, slot: 0 })
  expect(await rows()).toEqual([['a', 'due', null]])
})

test('five runs at once leave one row and one item for each id, as the newest has read it', async () => {
  const { id, hold, items } = await openJob()
  const list = (amount: number) => Array.from({ length: 200 }, (_, at) => requestFor(`row ${at}`, amount))
  await Promise.all([3, 0, 4, 1, 2].map((at) => hold(at, list(at + 1))))
  expect(await items()).toHaveLength(200)
  expect(await rowsOf(`select distinct transfers #>> '{0,amount}' from payment where deployment_id = $1`, id)).toEqual([['5']])
})

test('deployments that name the same Safe and job share no rows', async () => {
  const [one, other] = [await openJob(), await openJob()]
  await one.hold(0, [requestFor('a', 1)])
  await other.pay('a', 1)
  expect([await one.rows(), await other.rows()]).toEqual([[['a', 'held', null]], [[null, 'paid', null]]])
})

test('a due row without an item is found once its run has failed, and a dismissed row is loaded only by its id', async () => {
  const { id, runs, hold } = await openJob()
  const job = { ...JOB, deployment: id }
  const reading = { run: runs[1], isPolled: false, requests: [requestFor('due', 1)], records: new Map(), atMs: 1 }
  await hold(0, [requestFor('dismissed', 1)])
  await store.dismissOpenItems(id, { openedUntilMs: 20, total: 1 }, 30)
  await store.changePayments(job, [], 1, (stored, active) => applyReading(stored, active, reading))
  const endedRuns = async (byMs: number) => (await store.jobsWithUnpaidPayments(byMs)).find((one) => one.deployment === id)?.endedRuns
  expect(await endedRuns(10_000)).toEqual([])
  await rowsOf(`update run set status = 'failed' where id = $1`, runs[1].id)
  expect([await endedRuns(0), await endedRuns(10_000)]).toEqual([[], [{ id: runs[1].id, isPolled: false }]])
  const idsOf = async (...wanted) => (await store.unpaidPayments(job, wanted)).map((row) => row.id).sort()
  expect([await idsOf(), await idsOf(keyOf('dismissed'))]).toEqual([['due'], ['dismissed', 'due']])
})
