import { encodeErrorResult, type Hex, pad, parseAbi, zeroAddress } from 'viem'
import { expect, test } from 'vitest'
import { safeCallsAbi } from '../../../contracts/abi.gen'
import { testSafeAddress } from '../../../contracts/sample-addresses'
import { decodeRevert } from '../revert'
import { explainBatchRevert, explainRowRevert } from './explain'

const [safe, token, key] = [pad('0x5a', { size: 20 }), pad('0x70', { size: 20 }), pad('0x07')]
// The first listed call is left out of this item, as a payment of 0 is.
const batch = { safe, job: pad('0x01'), run: pad('0x02'), rules: [], items: [{ key, calls: [{ rule: 1n, to: token }] }] }
const account = { jobName: 'payouts', calls: [{ name: 'send coins' }, { name: 'transfer' }], allowances: [{ asset: token, decimals: 6 }] }
const names = { account, ids: new Map([[key, 'inv-7']]) }
const text = (reason: string): Hex => encodeErrorResult({ abi: parseAbi(['error Error(string)']), args: [reason] })
const revertOf = (errorName, ...args) => decodeRevert(encodeErrorResult({ abi: safeCallsAbi, errorName, args }))
const explain = (revert, known = names) => explainBatchRevert(revert, batch, known, 'Base')

test.each([
  [{ kind: 'no_code', reason: '', data: '0x' }, 'has not been created on Base'],
  [revertOf('NotGranted'), 'has not granted the job “payouts”'],
  [revertOf('RulesDiffer'), 'other rules'],
  [revertOf('SafeRefused', 0n, 0n, text('GS104')), 'has not enabled the module'],
])('a missing permission points to the setup file, and blames no item: %#', (revert, cause) => {
  const { code, message, remedy } = explain(revert)
  expect([code, message, remedy]).toEqual(['safe_not_granted', expect.stringContaining(cause), expect.stringContaining('setup file')])
  expect(message).not.toContain('inv-7')
  const remedyOn = (chain: string) =>
    explainBatchRevert(revert, { ...batch, safe: testSafeAddress(1) }, { ...names, account: { ...account, chain } }, chain).remedy
  expect(remedyOn('eip155:31337')).toContain('Use a test Safe')
  expect(remedyOn('eip155:8453')).toContain('setup file')
})

test.each([
  [revertOf('OverAllowance', 0n, 0n, token, 1_500_000n, 250_000n), 'safe_over_allowance', /needs 1\.5 of the token .* has 0\.25 left/],
  [revertOf('ShortOfFunds', 0n, 0n, zeroAddress, 5n, 2n), 'safe_short_of_funds', /5 base units of the chain’s coin/],
  [revertOf('TokenRefused', 0n, 0n), 'safe_call_failed', /returned false.*gas limit/],
  [revertOf('CallFailed', 0n, 0n, text('blocked\n')), 'safe_call_failed', /reverted with “blocked”/],
  [revertOf('CallFailed', 0n, 0n, '0x'), 'safe_call_failed', /without a reason.*gas limit/],
  [revertOf('SafeRefused', 0n, 0n, '0x'), 'safe_call_failed', /uses up its gas/],
  [revertOf('SafeRefused', 0n, 0n, text('guard')), 'safe_call_failed', /refused it with “guard”/],
  [revertOf('NotTrue', 0n, 0n), 'safe_call_failed', /did not return true/],
  [revertOf('NoCode', 0n, 0n), 'safe_call_failed', /no contract/],
  [revertOf('NotAllowed', 0n, 0n), 'safe_call_failed', /do not permit/],
  [{ ...revertOf('TokenRefused', 0n, 0n), kind: 'out_of_gas' }, 'delivery_out_of_gas', /ran out of gas.*shorten the list/],
])('a failed call is named with its item: %#', (revert, code, cause) => {
  const explained = explain(revert)
  expect(explained.code).toBe(code)
  expect(explained.message).toContain(`Call 2 (transfer) to ${token} for the item “inv-7” failed`)
  expect(`${explained.message} ${explained.remedy}`).toMatch(cause)
})

test('an item of a pruned run is named by its key, and a revert without data names none', () => {
  expect(explain(revertOf('NoCode', 0n, 0n), { ids: new Map() }).message).toContain(`the item with the key ${key}`)
  expect(explain(decodeRevert(null)).message).toMatch(/^The calls failed, .* without a reason\.$/)
})

const sending = (...values: bigint[]) => values.map((value) => ({ key, calls: [{ rule: 0n, to: token, value, data: '0x' }] }))

test('a row is blamed for its own call, but not for a fault of the whole job', () => {
  const blame = (revert) => explainRowRevert(revert, [...sending(1n), ...batch.items], { ...account, safe })
  for (const revert of [revertOf('TokenRefused', 1n, 0n), revertOf('SafeRefused', 1n, 0n, text('guard'))])
    expect(blame(revert)).toMatchObject({ at: 1, refusal: { message: expect.stringMatching(/^Call 2 \(transfer\)/) } })
  for (const revert of [revertOf('NotGranted'), revertOf('NoCode', 1n, 0n), revertOf('SafeRefused', 1n, 0n, text('GS104'))])
    expect(blame(revert)).toBeUndefined()
})

test.each([
  [0n, 'needs at least 0.3 ETH more'],
  [1n, 'needs 0.3 ETH more'],
])('a Safe that cannot cover item %i of two %s', (item, remedy) => {
  const known = { ...names, account: { ...account, chain: 'eip155:1', allowances: [{ asset: zeroAddress, decimals: 1 }] } }
  const revert = revertOf('ShortOfFunds', item, 0n, zeroAddress, 5n, 2n)
  expect(explainBatchRevert(revert, { ...batch, items: sending(5n, 5n) }, known, 'Ethereum').remedy).toContain(remedy)
})
