import { keccak256, numberToHex, slice, stringToBytes, zeroAddress } from 'viem'
import { expect, test, vi } from 'vitest'
import * as batch from '../../../protocol/settle/safe-batch/batch'
import * as paymentId from '../../../workflow/compile/payment-id'
import * as load from '../load'
import * as outcome from '../outcome'
import * as slotResults from '../results/slot-results'
import * as readBudgets from './read-budgets'
import * as readModule from './read-module'
import { holdAllRows, selectRows } from './select-rows'

const [RUN, OTHER_RUN] = ['aa', 'bb'].map((byte) => `0x${byte.repeat(32)}`)
const account = { chain: 'eip155:1', safe: zeroAddress, job: RUN }
const rowOf = (id, value = 6n) => ({ id, index: 0, key: keccak256(stringToBytes(id)), calls: [{ to: zeroAddress, value, data: '0x' }] })
const row = rowOf('a')
const paidAs = ({ key, calls }, change) => [
  key,
  { atS: 1, run: slice(OTHER_RUN, 0, 13), callsHash: batch.hashCalls(calls), isFinal: true, ...change },
]
const jobOf = (listed, isUnique) => ({
  account,
  isPolled: !isUnique,
  node: 'pay',
  bundle: {},
  deadlineMs: 0,
  run: { id: RUN, deploymentId: RUN, prepared: { targets: { pay: [{ anchor: zeroAddress }] } } },
  list: { rows: [listed], rowsPerReport: 10 },
})
const groupsOf = ({ due, paid, held }) => [...due.map(() => 'due'), ...paid.map(() => 'paid'), ...held.map(({ refusal }) => refusal.code)]

/** Selects from a list of one row, with an allowance of 10. `sent` is the row of another run’s report. */
async function select({ listed = row, record, sent, slot, origin, spelling }) {
  const used = new Map(record ? [record] : [])
  vi.spyOn(readModule, 'readKeys').mockImplementation(
    async (_chain, _job, keys) => new Map([...used].filter(([key]) => keys.includes(key))),
  )
  vi.spyOn(readBudgets, 'readBudgets').mockResolvedValue([{ kind: 'allowance', asset: zeroAddress, decimals: 0, left: 10n }])
  vi.spyOn(paymentId, 'paymentIdOf').mockReturnValue({ main: { origin } })
  vi.spyOn(load, 'loadRun').mockResolvedValue({ run: { prepared: {} } })
  vi.spyOn(outcome, 'outcomeOf').mockResolvedValue({})
  vi.spyOn(slotResults, 'loadSlotResults').mockResolvedValue([{ state: 'pending', report: { ...account, items: [sent] }, ...slot }])
  vi.spyOn(batch, 'batchOf').mockImplementation((report) => report)
  const store = {
    runsWithRecentWrites: async () => (sent ? [OTHER_RUN] : []),
    unpaidPayments: async () => [],
    knownIds: async () => new Map(),
    addKnownIds: async () => new Map(spelling ? [['a', spelling]] : []),
  }
  const chains = new Map([[account.chain, { head: async () => ({}) }]])
  return groupsOf(await selectRows({ store, chains, clock: { nowMs: () => 1 } }, jobOf(listed)))
}

const refused = { ...row, calls: [], refusal: { code: 'row_damaged', message: 'It is cut off.' } }

test.each([
  ['new', {}, ['due']],
  ['paid in a final block', { record: paidAs(row) }, ['paid']],
  ['paid in a block that is not final', { record: paidAs(row, { isFinal: false }) }, []],
  ['paid by this run before a restore', { record: paidAs(row, { run: slice(RUN, 0, 13) }) }, ['due']],
  ['paid with another amount', { record: paidAs(rowOf('a', 5n)) }, ['safe_items_differ']],
  ['paid under an id from the state', { record: paidAs(row), origin: 'state' }, ['safe_items_differ']],
  ['marked as done', { record: paidAs(row, { callsHash: numberToHex(0, { size: 14 }) }), origin: 'state' }, ['paid']],
  ['paid in another spelling', { record: paidAs(rowOf('A')) }, ['item_id_respelled']],
  ['claimed in another spelling by a concurrent run', { spelling: 'A' }, ['item_id_respelled']],
  ['refused by the brick', { listed: refused }, ['row_damaged']],
  ['on its way in another run', { sent: row }, []],
  ['on its way with another amount', { sent: rowOf('a', 1n) }, ['due']],
  ['in a report that has failed', { sent: row, slot: { failure: {} } }, ['due']],
  ['on its way for another job', { sent: row, slot: { report: { ...account, job: OTHER_RUN, items: [row] } } }, ['due']],
  ['over what another run leaves of the allowance', { sent: rowOf('b') }, ['safe_over_allowance']],
  ['behind a mined row, which the allowance already shows', { sent: rowOf('b'), record: paidAs(rowOf('b')) }, ['due']],
])('a row that is %s', async (_, given, groups) => {
  expect(await select(given)).toEqual(groups)
})

test.each([
  ['a new row is held', 'b', false, ['chain_unreachable']],
  ['a known row of a polled list is left to its earlier run', 'a', false, []],
  ['a known row of a message is held', 'a', true, ['chain_unreachable']],
])('if the chain cannot be read, %s', async (_, id, isUnique, groups) => {
  const store = { knownIds: async () => new Map([['a', 'a']]) }
  expect(groupsOf(await holdAllRows({ store }, jobOf(rowOf(id), isUnique), { code: 'chain_unreachable' }))).toEqual(groups)
})
