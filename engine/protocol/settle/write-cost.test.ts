import { decodeFunctionData, numberToHex, parseAbi } from 'viem'
import { expect, test } from 'vitest'
import { mapSchedule, PRAGUE_SCHEDULE } from './gas-schedule'
import { NO_SURCHARGES, readSurcharges } from './surcharges'
import { costWei, repeatWork, sumWork, worksOf } from './write-cost'

const [ETHEREUM, AVALANCHE] = ['eip155:1', 'eip155:43114']
const doubled = mapSchedule(PRAGUE_SCHEDULE, (price) => 2 * price)
const write = { n: 7, generation: 2, isFeed: true, deliveryGas: 1_000_000 }

test.each([
  ['a feed', ETHEREUM, {}, 84_050],
  ['a feed with a full history', ETHEREUM, { keepsAll: true }, 101_150],
  ['a feed, whatever a simulated call used', ETHEREUM, { callGas: 500_000 }, 84_050],
  ['a call that was not simulated', ETHEREUM, { isFeed: false, callGas: null }, 101_150],
  ['a cheap call, which is assumed to store a value', ETHEREUM, { isFeed: false, callGas: 1 }, 101_150],
  ['a simulated call', ETHEREUM, { isFeed: false, callGas: 500_000 }, 595_650],
  ['a first-generation call', ETHEREUM, { isFeed: false, generation: 1 }, 125_000],
  ['a simulated first-generation call', ETHEREUM, { isFeed: false, generation: 1, callGas: 500_000 }, 594_000],
  ['a feed, where unused gas is charged', AVALANCHE, {}, 84_050],
  ['a first-generation feed, where unused gas is charged', AVALANCHE, { generation: 1 }, 591_149],
  ['a call, where unused gas is charged', AVALANCHE, { isFeed: false }, 592_016],
])('the gas of %s', (_, id, change, gas) => {
  expect(worksOf({ id }, { ...write, ...change }).value).toEqual({ gas, bytes: 825, transactions: 1 })
})

test('an answer adds its gas and bytes, and a chain’s prices apply to all gas', () => {
  expect(
    worksOf(
      { id: ETHEREUM, schedule: doubled },
      { ...write, isFeed: false, answer: { later: { gas: 1_000 }, first: { gas: 3_000 }, bytes: 75 } },
    ),
  ).toEqual({
    feed: { gas: 1_720_000, bytes: 2_630, transactions: 1 },
    signerSet: { gas: 253_500, bytes: 695, transactions: 1 },
    firstValue: { gas: 528_100, bytes: 900, transactions: 1 },
    value: { gas: 204_300, bytes: 900, transactions: 1 },
  })
})

test('a chain’s prices apply to the anchor’s gas, but not that of a call which was simulated there', () => {
  expect(worksOf({ id: ETHEREUM, schedule: doubled }, { ...write, isFeed: false, callGas: 500_000 }).value.gas).toBe(691_300)
})

test('where unused gas is charged, the first call pays for its higher limit', () => {
  expect(worksOf({ id: AVALANCHE }, { ...write, isFeed: false }).firstValue.gas).toBe(675_963)
})

test('a cost is the gas at its price, plus the surcharges for size, gas and transactions', () => {
  const one = { gas: 1_001, bytes: 200, transactions: 1 }
  const work = sumWork([one, repeatWork(1.5, one)])
  expect(work).toEqual({ gas: 2_502.5, bytes: 500, transactions: 2.5 })
  expect(costWei(work, 10n, { perKilobyteWei: 4_000n, perMegagasWei: 1_000n, perTransactionWei: 100n })).toBe(25_030n + 2_000n + 3n + 300n)
  const repeated = repeatWork(2, { gas: 1_000, bytes: 0, transactions: 3 })
  expect(costWei(repeated, 0n, { perKilobyteWei: 0n, perMegagasWei: 1_000n, perTransactionWei: 100n })).toBe(2n + 600n)
})

test.each([
  ['no gas price oracle', [null, 5n, 1n], NO_SURCHARGES],
  ['no code at the oracle’s address', ['0x', 5n, 1n], NO_SURCHARGES],
  ['no operator fee', [7n, null, 1n], { ...NO_SURCHARGES, perKilobyteWei: 7n }],
  ['an operator fee', [7n, 5n, 1n], { perKilobyteWei: 7n, perMegagasWei: 4n, perTransactionWei: 1n }],
  ['an operator fee that falls with gas', [7n, 5n, 6n], { perKilobyteWei: 7n, perMegagasWei: 0n, perTransactionWei: 6n }],
])('the surcharges of a chain with %s', async (_, [kilobyte, megagas, constant], surcharges) => {
  const abi = parseAbi(['function getL1FeeUpperBound(uint256)', 'function getOperatorFee(uint256)'])
  const replies = { 'getL1FeeUpperBound(1000)': kilobyte, 'getOperatorFee(1000000)': megagas, 'getOperatorFee(0)': constant }
  const call = async ({ to, data }) => {
    expect(to).toBe('0x420000000000000000000000000000000000000f')
    const { functionName, args } = decodeFunctionData({ abi, data })
    const reply = replies[`${functionName}(${args})`]
    return typeof reply === 'bigint' ? numberToHex(reply, { size: 32 }) : reply
  }
  expect(await readSurcharges(call)).toEqual(surcharges)
})
