import { expect, test } from 'vitest'
import { describeTopUp, lowBalanceOf, proposeBudget, usualUpdateOf } from './funding'
import { FEED_DELIVERY_GAS } from './gas'
import { FUNDED_UPDATES } from './setup-work'

const load = { metering: { id: 'eip155:1' }, gasPriceWei: 1n, dailyWei: 0n, deliveryGas: FEED_DELIVERY_GAS }

test('what the setup asks for is not low after the first feed is created', () => {
  expect(FUNDED_UPDATES * usualUpdateOf(load.metering).gas).toBeGreaterThan(1.5 * Number(lowBalanceOf(load)))
})

test('a busy relayer is low below a day’s spending, which also decides its top-up and its proposed budget', () => {
  const busy = { ...load, dailyWei: 1_234n * 10n ** 14n }
  expect(lowBalanceOf(busy)).toBe(busy.dailyWei)
  expect(describeTopUp(busy, { address: '0xab', name: 'Base', symbol: 'ETH' })).toBe(
    'Send 3.8 ETH to the relayer 0xab on Base. That lasts about 30 days at 0.13 ETH a day.',
  )
  expect([proposeBudget(1n), proposeBudget(1n, 10_100n)]).toEqual([4_400n, 31_000n])
})
