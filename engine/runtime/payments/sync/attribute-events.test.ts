import { encodeAbiParameters, encodeEventTopics, encodeFunctionData, erc20Abi, type Hex, pad, zeroAddress } from 'viem'
import { expect, test } from 'vitest'
import { anchorAbi, safeCallsAbi } from '../../../contracts/abi.gen'
import { ANCHOR_ADDRESS, SAFE_CALLS_ADDRESS } from '../../../contracts/addresses.gen'
import { hashCalls } from '../../../protocol/settle/safe-batch/batch'
import { SAFE, TOKEN, VAULT } from '../../../workflow/compile/safe-calls.fixture'
import { attributeEvents } from './attribute-events'
import { isEventOf, readModuleEvent } from './module-events'
import { readReceiptFacts } from './receipt-facts'

const [OURS, THEIRS, KEY, RUN] = [pad('0xd1'), pad('0xd2'), pad('0x0a'), pad('0x0b')]
const PAYEE = pad('0xbee1', { size: 20 })
const account = { calls: [{ asset: TOKEN, recipient: PAYEE }], allowances: [{ asset: TOKEN, decimals: 6 }] }
const job = { deployment: OURS, safe: SAFE, job: pad('0x01'), accounts: [account] }

function logOf(address: Hex, abi, eventName: string, args: object) {
  const unindexed = abi.find(({ name }) => name === eventName).inputs.filter(({ indexed }) => !indexed)
  const values = unindexed.map(({ name }) => args[name])
  return { address, topics: encodeEventTopics({ abi, eventName, args }), data: encodeAbiParameters(unindexed, values) }
}
const paid = logOf(SAFE_CALLS_ADDRESS, safeCallsAbi, 'ItemDone', { ...job, key: KEY, run: RUN })
const spent = (amount: bigint, asset: Hex = TOKEN, to: Hex = PAYEE) =>
  logOf(SAFE_CALLS_ADDRESS, safeCallsAbi, 'Spent', { ...job, asset, to, amount })
const transferred = logOf(TOKEN, erc20Abi, 'Transfer', { from: SAFE, to: PAYEE, value: 1n })
const approved = logOf(TOKEN, erc20Abi, 'Approval', { owner: SAFE, spender: VAULT, value: 1n })
const settled = (deployment = THEIRS, address: Hex = ANCHOR_ADDRESS) =>
  logOf(address, anchorAbi, 'Settled', { deployment, run: RUN, slot: 0, receiver: SAFE_CALLS_ADDRESS, delivered: true })
const transferOf = (amount: bigint) => ({
  to: TOKEN,
  value: 0n,
  data: encodeFunctionData({ abi: erc20Abi, functionName: 'transfer', args: [PAYEE, amount] }),
})

/** Returns each payment of a transaction as its key and its amounts. `calls` are those that the id’s record has the hash of. */
function attribute(logs, { calls = [], hasReceipt = true } = {}) {
  const events = logs.filter((log) => isEventOf(job, log)).map(readModuleEvent)
  const records = new Map([[KEY, { atS: 1, run: RUN, callsHash: hashCalls(calls) }]])
  const facts = hasReceipt ? readReceiptFacts(job, logs, [ANCHOR_ADDRESS]) : []
  return attributeEvents(job, events, records, facts).map(({ key, transfers }) => [key, transfers?.map(({ amount }) => Number(amount))])
}

test('the hash of an id’s calls proves its transfers without a receipt, and leaves the others to a payment without an id', () => {
  const logs = [paid, spent(1n), spent(2n), spent(3n, zeroAddress)]
  expect(attribute(logs, { calls: [transferOf(1n), transferOf(2n)], hasReceipt: false })).toEqual([
    [KEY, [1, 2]],
    [undefined, [3]],
  ])
})

test('an id whose calls send nothing does not get the transfer of the next report', () => {
  expect(attribute([paid, settled(), spent(3n), transferred, settled(), spent(4n), transferred, settled()])).toEqual([
    [KEY, []],
    [undefined, [3]],
    [undefined, [4]],
  ])
})

test('a recipient cannot split a payment with a report of its own, or with an imitation of the anchor’s event', () => {
  const calls = [{ to: PAYEE, value: 1n, data: '0x' }, transferOf(2n)]
  const logsWith = (inner) => [paid, spent(1n, zeroAddress), inner, spent(2n), transferred, settled()]
  expect(attribute(logsWith(settled()), { calls })).toEqual([[KEY, [1, 2]]])
  expect(attribute(logsWith(settled(THEIRS, PAYEE)))).toEqual([[KEY, [1, 2]]])
})

test('an approval is no transfer, even if the spender takes the tokens at once', () => {
  const deposit = [spent(5n, TOKEN, VAULT), approved, transferred, settled()]
  expect([attribute(deposit), attribute([paid, ...deposit])]).toEqual([[], [[KEY, []]]])
})

test('tokens stay unknown unless the token’s events or the deployment’s own rules show a transfer', () => {
  expect(attribute([spent(3n), settled(OURS)])).toEqual([[undefined, [3]]])
  expect(attribute([spent(3n), settled(THEIRS)])).toEqual([[undefined, undefined]])
  expect(attribute([paid, spent(3n), transferred, settled()], { hasReceipt: false })).toEqual([[KEY, undefined]])
})
