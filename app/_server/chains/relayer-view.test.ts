import { expect, test, vi } from 'vitest'
import { shareFunds, viewRelayer } from './relayer-view'

const chain = { id: 'eip155:1', name: 'Ethereum', local: false } as const
const holding = (balanceWei: bigint | null) => ({ address: '0xab', balanceWei }) as const

test('without an estimate, the gas price decides whether a balance is low', () => {
  const readings = { funds: null, metering: { id: chain.id }, gasPriceWei: 1n }
  expect([10n ** 6n, 10n ** 8n, null].map((wei) => viewRelayer(chain, holding(wei), readings).low)).toEqual([true, false, false])
  expect(viewRelayer(chain, holding(10n ** 8n), { ...readings, funds: { lowBalance: 10n ** 9n, target: 0n, howToFund: '' } }).low).toBe(
    true,
  )
})

test('callers share a reading of the funds until it is old or the balance changes', async () => {
  const read = vi.fn(async () => null)
  await Promise.all([0, 0, 4_999].map((nowMs) => shareFunds(chain, 1n, read, nowMs)))
  expect(read).toHaveBeenCalledTimes(1)
  for (const wei of [1n, 2n]) await shareFunds(chain, wei, read, 5_000)
  expect(read).toHaveBeenCalledTimes(3)
})

test.each([
  [0n, 0n, true],
  [9n, 10n, true],
  [10n, 10n, false],
])('a balance of %s is low if it is empty or below %s', (wei, lowBalance, low) => {
  const readings = { funds: { lowBalance, target: 30n, howToFund: 'Send 30.' }, metering: { id: chain.id }, gasPriceWei: null }
  expect(viewRelayer(chain, holding(wei), readings)).toMatchObject({ low, targetWei: '30', howToFund: 'Send 30.' })
})
