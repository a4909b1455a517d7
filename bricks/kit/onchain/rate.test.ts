import { expect, it } from 'vitest'
import { readDecimal, writeDecimal } from '../numbers/decimal'
import { DAY_MS } from '../time/day'
import { addressOf, fakeChain } from './fake-chain.fixture'
import { limitRate, measureRate } from './rate'
import { openRecentBlock } from './recent-block'

const entry = { confirmed: { rate: '100', atMs: 400 * DAY_MS }, margin: '10', yearlyGrowth: '20' }

it.each([
  ['at its limit passes', '110', 0, '110'],
  ['above it is cut', '110.01', 0, '110 limited'],
  ['gains no room within a day', '200', 0.99, '110 limited'],
  ['gains a fifth of its yearly growth in 73 days', '200', 73, '114 limited'],
  ['loses no room in a block before its confirmation', '200', -73, '110 limited'],
  ['with a tenth of unused room passes in silence', '100', 0, '100'],
  ['with more gets a warning', '99.99', 0, '99.99 warned'],
])('a rate %s', (_, rate, days, expected) => {
  const { amount, limited, warning } = limitRate(readDecimal(rate), entry, (400 + days) * DAY_MS)
  expect([Number(writeDecimal(amount)), limited && 'limited', warning && 'warned'].filter(Boolean).join(' ')).toBe(expected)
})

it('does not take a negative rate for a huge one', async () => {
  const contract = addressOf(1)
  const chain = fakeChain({ [contract]: { 'getRate()': () => -1n } }, () => DAY_MS)
  const reading = measureRate(await openRecentBlock(chain, 'eip155:1', DAY_MS), { contract, call: 'getRate()', decimals: 18 })
  await expect(reading).rejects.toMatchObject({ code: 'rate_missing' })
})
