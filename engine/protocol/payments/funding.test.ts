import { pad, zeroAddress } from 'viem'
import { expect, test } from 'vitest'
import { type Debt, missingOf, needsFunds, ownPartOf } from './funding'
import { shortfallOf } from './shortfall'

const token = pad('0x70', { size: 20 })
const UNITS = { [zeroAddress]: 'ETH', [token]: 'USDC' }
const transfer = (amount: number, asset = zeroAddress) => ({ asset, to: zeroAddress, amount: `${amount}`, decimals: 0 })
const debt = (id: string, transfers: Debt['transfers'], calls = []): Debt => ({
  id,
  transfers,
  account: { calls, allowances: [{ asset: zeroAddress }] },
})
const coins = (id: string, amount: number) => debt(id, [transfer(amount)])
const [send, approve, other] = [{ signature: 'transfer', asset: token }, { asset: token, spender: token }, { signature: 'withdraw' }]

function judge(debts: Debt[], balances: Record<string, number | undefined>): string {
  const { state, amount, balance } = shortfallOf(
    Object.entries(balances).map(([asset, held]) => {
      const known = held === undefined ? undefined : BigInt(held)
      return { unit: UNITS[asset], decimals: 0, balance: known, missing: missingOf(debts, asset, known) }
    }),
  )
  return `${state ?? `holds ${balance}`}: ${amount}`
}

test.each([
  ['two ids, and funds for one', [coins('a', 50), coins('b', 50)], 60, 'short: 40 ETH'],
  ['two ids, and exactly enough', [coins('a', 40), coins('b', 60)], 100, 'funded: 0 ETH'],
  ['several calls', [debt('a', [transfer(10), transfer(20)])], 10, 'short: 20 ETH'],
  ['one id twice', [coins('a', 50), coins('a', 50)], 50, 'funded: 0 ETH'],
  ['one id with two amounts, and funds for neither', [coins('a', 60), coins('a', 100)], 10, 'short: at least 50 ETH'],
  ['one id with two amounts, and funds for the smaller', [coins('a', 60), coins('a', 100)], 60, 'holds 60 ETH: up to 40 ETH'],
  ['one id with two amounts, and funds for the larger', [coins('a', 60), coins('a', 100)], 100, 'funded: 0 ETH'],
  ['an unknown amount beside a known one', [coins('a', 50), debt('b', null)], 20, 'short: at least 30 ETH'],
  ['an unknown amount, and funds for the rest', [coins('a', 50), debt('b', null)], 999, 'holds 999 ETH: an unknown amount'],
  ['a call that may have been mined', [coins('a', 50), { ...coins('b', 5), mayBePaid: true }], 20, 'short: at least 30 ETH'],
  ['a balance that cannot be read', [coins('a', 50)], undefined, 'holds undefined: up to 50 ETH'],
])('%s', (_, debts, balance, expected) => {
  expect(judge(debts, { [zeroAddress]: balance })).toBe(expected)
})

test('each asset must be covered, and an unknown amount concerns only the assets of its job', () => {
  const both = debt('a', [transfer(5), transfer(7, token)])
  expect(judge([both], { [zeroAddress]: 1, [token]: 1 })).toBe('short: 4 ETH and 6 USDC')
  expect(judge([both], { [zeroAddress]: 99, [token]: 1 })).toBe('short: 6 USDC')
  expect(judge([both, debt('b', null)], { [token]: 7 })).toBe('funded: 0 USDC')
})

test.each([
  ['after the transfer brings no funds for it', [send, other], 4, 'short: at least 6 USDC'],
  ['may spend an approval from outside the job', [send, other], 10, 'holds 10 USDC: an unknown amount'],
  ['before the transfer may bring funds', [other, send], 4, 'holds 4 USDC: an unknown amount'],
  ['with an approval may take more', [send, approve, other], 10, 'holds 10 USDC: an unknown amount'],
])('a function %s', (_, calls, balance, expected) => {
  expect(judge([debt('a', [transfer(10, token)], calls)], { [token]: balance })).toBe(expected)
})

test('a function cannot take coins that it is not sent', () => {
  expect(judge([debt('a', [transfer(10)], [{ asset: zeroAddress }, other])], { [zeroAddress]: 10 })).toBe('funded: 0 ETH')
})

test.each([
  [20, { least: 30n, most: undefined }],
  [60, { least: 0n, most: undefined }],
  [999, { least: 0n, most: 0n }],
])('with a balance of %d, the own part of what is missing does not depend on the others’ amount', (held, expected) => {
  const own = [coins('a', 50)]
  const missing = (debts: Debt[]) => missingOf(debts, zeroAddress, BigInt(held))
  for (const amount of [70, 800]) expect(ownPartOf(missing(own), missing([...own, coins('b', amount)]))).toEqual(expected)
  expect(ownPartOf(missing(own), missing(own))).toEqual(missing(own))
})

test.each([
  ['held', 'safe_short_of_funds', 600_000, true],
  ['held', 'too_many_calls', 600_000, true],
  ['held', 'settlement_expired', 0, true],
  ['due', null, null, true],
  ['held', 'safe_short_of_funds', null, false],
  ['held', 'recipient_invalid', 600_000, false],
  ['held', 'safe_over_allowance', 600_000, false],
  ['held', 'safe_over_allowance', 0, false],
  ['dropped', 'safe_short_of_funds', 600_000, false],
])('a row that is %s for %s, with the item %s, needs funds: %s', (state, cause, itemSlot, expected) => {
  expect(needsFunds({ state, cause, itemSlot, dismissedMs: null })).toBe(expected)
})
