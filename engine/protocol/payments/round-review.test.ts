import { type Hex, pad, zeroAddress, zeroHash } from 'viem'
import { expect, it } from 'vitest'
import type { AccountRow, SettleAccount } from '../../../bricks/kit/definition/account'
import { hashCalls, type KeyRecord } from '../settle/safe-batch/batch'
import { newPayment, type Payment } from './payment'
import { describeReading, describeRounds } from './round-review'
import { transfersOf } from './transfers'

const [ADA, BOB] = [pad('0xa1', { size: 20 }), pad('0xb2', { size: 20 })]
const RUN = pad('0x01', { size: 13 })
const allowances = [{ asset: zeroAddress, limit: 0n, periodS: 0, decimals: 2 }]
const account: SettleAccount = { chain: 'eip155:1', safe: ADA, job: zeroHash, jobName: 'Salaries', rules: [], calls: [], allowances }

const row = (to: Hex, value: bigint, more: Partial<AccountRow> = {}): AccountRow => ({
  index: 0,
  key: pad(to),
  calls: [{ rule: 0n, to, value, data: '0x', gas: 0 }],
  ...more,
})
const recorded = ({ key, calls }: AccountRow, more: Partial<Payment>): Payment => ({
  ...newPayment(key, '', 1),
  id: key,
  state: 'paid',
  paidBy: RUN,
  transfers: transfersOf(calls, allowances),
  ...more,
})
const jobOf = (payments: Payment[]) => ({ account, payments, unitOf: () => 'ETH' })
const recordOf = ({ calls }: AccountRow): KeyRecord => ({ atS: 1, run: RUN, callsHash: hashCalls(calls) })
const read = (rows: AccountRow[], payments: Payment[] = [], records: [Hex, KeyRecord][] = []) =>
  describeReading(jobOf(payments), 'june', { rows, describe: () => '' }, new Map(records))

const [ada, bob] = [row(ADA, 3050n), row(BOB, 2500n)]

it('sums up each round, without rows that were dropped or have changed since their payment', () => {
  const payments = [
    recorded(ada, { round: 'may', doneMs: 5 }),
    recorded(row(ADA, 1n), { round: 'may', state: 'held', variant: 'changed' }),
    recorded(bob, { round: 'may', state: 'held' }),
    recorded(row(zeroAddress, 7n), { round: 'may', state: 'dropped' }),
    recorded(row(pad('0xc3', { size: 20 }), 100n), { round: 'june', doneMs: 9 }),
    recorded(row(pad('0xd4', { size: 20 }), 100n), { id: null }),
  ]
  expect(describeRounds(jobOf(payments))).toEqual({
    rounds: [
      { name: 'june', atMs: 9, paid: { count: 1, total: '1 ETH' }, unpaid: { count: 0, total: '' } },
      { name: 'may', atMs: 5, paid: { count: 1, total: '30.5 ETH' }, unpaid: { count: 1, total: '25 ETH' } },
    ],
    unnamedCount: 1,
  })
})

it('counts only the rows that can be paid towards the total', () => {
  const held = row(BOB, 1n, { refusal: { code: 'item_id_repeated', message: '', remedy: '' } })
  expect(read([ada, held])).toMatchObject({
    isStarted: false,
    rows: [{ state: 'unpaid' }, { state: 'held' }],
    unpaid: { total: '30.5 ETH' },
  })
})

it.each([
  ['paid', recordOf(ada)],
  ['changed', recordOf(row(ADA, 1n))],
  ['marked_done', { ...recordOf(ada), callsHash: '0x00' }],
] as const)('takes the state %s from the chain, although a restore has lost the round', (state, record) => {
  const reading = read([ada, bob], [], [[ada.key, record]])
  expect(reading).toMatchObject({ isStarted: true, rows: [{ state }, { state: 'unpaid' }], unpaid: { count: 1, total: '25 ETH' } })
})

it.each([
  ['may', ['may']],
  [null, [null]],
  ['june', []],
])('compares the rows, in any order, with those recorded under the round %j', (round, names) => {
  const payments = [recorded(bob, { round }), recorded(ada, { round })]
  expect(read([ada, bob], payments).equals.map(({ name }) => name)).toEqual(names)
  expect(read([ada, row(BOB, 2501n)], payments).equals).toEqual([])
})

const [CYD, may] = [pad('0xc3', { size: 20 }), { round: 'may' }]

it.each([
  ['an address was corrected after its payment', [recorded(ada, may), recorded(row(CYD, 2500n), may), recorded(bob, may)], ['may']],
  [
    'an amount was changed after its payment',
    [recorded(ada, may), recorded(row(BOB, 1n), may), recorded(bob, { ...may, state: 'held', variant: 'changed' })],
    ['may'],
  ],
  ['two runs paid a round whose name is lost', [recorded(ada, {}), recorded(bob, { paidBy: pad('0x02', { size: 13 }) })], [null]],
  ['no single round has all rows', [recorded(ada, may), recorded(bob, { round: 'april' })], []],
])('finds the rounds that contain the rows if %s', (_, payments, names) => {
  expect(read([ada, bob], payments).equals.map(({ name }) => name)).toEqual(names)
})

it('compares only the rows that would be paid', () => {
  const held = row(CYD, 1n, { refusal: { code: 'item_id_repeated', message: '', remedy: '' } })
  expect(read([ada, held], [recorded(ada, may)]).equals).toMatchObject([{ name: 'may' }])
  expect(read([held], [recorded(held, may)]).equals).toEqual([])
})
