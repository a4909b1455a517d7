import { keccak256, numberToHex, slice, stringToBytes, zeroAddress } from 'viem'
import { expect, test } from 'vitest'
import { bundleOf } from '../../../analysis/rehearse/record.fixture'
import { catalogue } from '../../../protocol/delivery/workflows.fixture'
import { forwarderAddress } from '../../../protocol/settle/addresses'
import { hashCalls } from '../../../protocol/settle/safe-batch/batch'
import { rulesHashOf } from '../../../protocol/settle/safe-grant/jobs'
import { payListGraph } from '../../../workflow/compile/safe-calls.fixture'
import { batchReportOf, chainWithModule, countedIdGraph, DONE } from './module.fixture'
import { holdAllRows, itemsInFlightOf, selectRowsOnChain } from './select-rows'

const [RUN, OTHER_RUN] = ['aa', 'bb'].map((byte) => `0x${byte.repeat(32)}`)
const account = { chain: 'eip155:1', safe: zeroAddress, job: RUN, rules: [], calls: [], allowances: [{ asset: zeroAddress, decimals: 0 }] }
const BUNDLES = { source: bundleOf(payListGraph('https://example.com')), state: bundleOf(countedIdGraph) }
const rowOf = (id, value = 6n) => ({
  id,
  index: 0,
  key: keccak256(stringToBytes(id)),
  calls: [{ rule: 0n, gas: 0, to: zeroAddress, value, data: '0x' }],
})
const row = rowOf('a')
const paidAs = ({ key, calls }, change) => [key, { ...DONE.final, run: slice(OTHER_RUN, 0, 13), callsHash: hashCalls(calls), ...change }]
const jobOf = (listed, isUnique) => ({
  account,
  isPolled: !isUnique,
  node: 'pay',
  bundle: BUNDLES.source,
  deadlineMs: 0,
  run: { id: RUN, deploymentId: RUN, prepared: { targets: { pay: [{ anchor: zeroAddress }] } } },
  list: { rows: [listed], rowsPerReport: 10 },
})
const groupsOf = ({ due, paid, held }) => [...due.map(() => 'due'), ...paid.map(() => 'paid'), ...held.map(({ refusal }) => refusal.code)]

/** Selects from a list of one row, with an allowance of 10. `sent` is the row of another run’s report. */
async function select({ listed = row, record, sent, slot, origin = 'source', spelling }) {
  const module = chainWithModule({
    records: record ? [record] : [],
    grant: { forwarder: forwarderAddress({ anchor: zeroAddress, deployment: RUN }), rulesHash: rulesHashOf(account) },
    allowance: { limit: 10n, spent: 0n, periodS: 0, sinceS: 0 },
  })
  const chain = { ...module, balanceWei: async () => 1_000n }
  const slots = sent ? [{ state: 'pending', report: batchReportOf({ ...account, items: [sent] }), ...slot }] : []
  const store = { knownIds: async () => new Map(), addKnownIds: async () => new Map(spelling ? [['a', spelling]] : []) }
  const deps = { store, catalogue, clock: { nowMs: () => 1 } }
  const job = { ...jobOf(listed), bundle: BUNDLES[origin] }
  return groupsOf(await selectRowsOnChain(deps, chain, job, { signed: itemsInFlightOf(slots, account), unpaid: [] }))
}

const refused = { ...row, calls: [], refusal: { code: 'row_damaged', message: 'It is cut off.' } }

test.each([
  ['new', {}, ['due']],
  ['paid in a final block', { record: paidAs(row) }, ['paid']],
  ['paid in a block that is not final', { record: paidAs(row, { atS: DONE.mined.atS }) }, []],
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
  ['on its way for another job', { sent: row, slot: { report: batchReportOf({ ...account, job: OTHER_RUN, items: [row] }) } }, ['due']],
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
