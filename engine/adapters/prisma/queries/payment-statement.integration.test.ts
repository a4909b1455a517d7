import { type Hex, maxUint256, pad, toHex, zeroAddress } from 'viem'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { newPayment, type Payment } from '../../../protocol/payments/payment'
import { type Database, openDatabase } from '../client'
import { createPaymentStore } from '../stores/payment-store'
import { createTestDatabase, type TestDatabase } from '../test-database'
import { loadStatementRows, loadStatementTotals, type StatementPosition } from './payment-statement'

const TOKEN = pad('0x1234', { size: 20 })
const PAYEE = pad('0xa1', { size: 20 })
let database: TestDatabase
let db: Database
let lastNumber = 0

beforeAll(async () => {
  database = await createTestDatabase()
  db = openDatabase(database.url, 2)
})
afterAll(async () => {
  await db.$disconnect()
  await database.drop()
})

const nextHash = () => pad(toHex(++lastNumber))
const sending = (amount: bigint, asset: Hex = TOKEN) => ({ asset, to: PAYEE, amount: String(amount), decimals: 6 })

async function record(rows: Partial<Payment>[]) {
  const job = { deployment: nextHash(), chain: 'eip155:1', safe: pad('0x5afe', { size: 20 }), job: pad('0x01') }
  await createPaymentStore(db).changePayments(job, [], 0, () => rows.map((row) => ({ ...newPayment(nextHash(), '', 50), ...row })))
  return { deployment: job.deployment }
}

test('the totals are exact, hold only what was paid, and count the paid rows that they lack', async () => {
  await record([{ state: 'paid', doneMs: 100, transfers: [sending(1n)] }])
  const scope = await record([
    { state: 'paid', doneMs: 100, transfers: [sending(maxUint256), sending(5n, zeroAddress)] },
    { state: 'paid', doneMs: 100, transfers: [sending(2n)] },
    { state: 'paid', doneMs: 100, transfers: [] },
    { state: 'paid', doneMs: 100 },
    { state: 'marked_done', doneMs: 100, transfers: [sending(70n)] },
    { state: 'due', transfers: [sending(800n)] },
    { state: 'held' },
  ])
  expect(await loadStatementTotals(db, scope)).toMatchObject({
    totals: [
      { asset: zeroAddress, amount: '5' },
      { asset: TOKEN, amount: String(maxUint256 + 2n) },
    ],
    counts: { paid: 4, markedDone: 1, unpaid: 2, withoutAmount: 1 },
  })
})

test('a period includes its start and not its end, and dates a paid row by its block', async () => {
  const scope = await record([99, 100, 199, 200].map((doneMs) => ({ state: 'paid', doneMs, createdMs: 150, transfers: [sending(1n)] })))
  const period = { ...scope, fromMs: 100, untilMs: 200 }
  expect((await loadStatementRows(db, period, { limit: 9 })).rows.map(({ dateMs }) => dateMs)).toEqual([199, 100])
  expect((await loadStatementTotals(db, period)).totals).toMatchObject([{ amount: '2' }])
})

test('each row has one state, and a paid row has no reason', async () => {
  const held = { cause: 'safe_short_of_funds', reason: 'The Safe is short.' }
  const scope = await record([
    { ...held, id: 'a', state: 'paid', doneMs: 50 },
    { id: 'b', state: 'marked_done', doneMs: 50 },
    { id: 'c', state: 'due', dismissedMs: 60 },
    { ...held, id: 'd', state: 'held' },
    { id: 'e', state: 'dropped' },
    { id: 'f', state: 'dropped', dismissedMs: 60 },
  ])
  const { rows } = await loadStatementRows(db, scope, { limit: 9 })
  expect(rows.map(({ state }) => state)).toEqual(['paid', 'marked_done', 'being_paid', 'not_paid', 'left_list', 'dismissed'])
  expect([rows[0], rows[3]]).toMatchObject([{ cause: null, reason: '' }, held])
  const idsOf = async (filter: 'paid' | 'unpaid') => (await loadStatementRows(db, scope, { filter, limit: 9 })).rows.map(({ id }) => id)
  expect([await idsOf('paid'), await idsOf('unpaid')]).toEqual([['a'], ['c', 'd', 'e', 'f']])
})

test.each([1, 2, 3, 8])('pages of %i hold each row once, although many have one date', async (limit) => {
  const scope = await record([9, 5, 5, 5, 5, 5, 3, 3].map((doneMs, at) => ({ id: String(at), state: 'paid', doneMs })))
  const ids: (string | null)[] = []
  let start: StatementPosition | undefined
  do {
    const { rows, next } = await loadStatementRows(db, scope, { limit, start })
    ids.push(...rows.map(({ id }) => id))
    start = next ?? undefined
  } while (start)
  expect(ids.join('')).toBe('01234567')
})
