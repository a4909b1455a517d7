import { expect, it } from 'vitest'
import { addressOf } from '../../../../bricks/kit/onchain/fake-chain.fixture'
import { feedEntry, poolEntry, rateEntry } from '../../../../bricks/sources/entries.fixture'
import { describeExcess, describeThinning, findEntryDeparture, hasSameTokens } from './compare-entries'

const quotedIn = (more) => poolEntry(1, { quoteToken: { ...poolEntry(1).quoteToken, ...more } })

it.each([
  ['', poolEntry(1), poolEntry(1, { minDepth: '5', confirmedPrice: '9' })],
  ['', poolEntry(1), quotedIn({ symbol: 'NEW' })],
  ['tokens', poolEntry(1), quotedIn({ decimals: 6 })],
  ['tokens', poolEntry(1), quotedIn({ address: addressOf(9) })],
  ['kind', poolEntry(1), poolEntry(1, { kind: 'curve' })],
  ['currency', poolEntry(1), poolEntry(1, { quote: 'ETH' })],
  ['currency', feedEntry(1), feedEntry(1, { invert: true })],
  ['function', rateEntry(1), rateEntry(1, { decimals: 6 })],
  ['function', rateEntry(1), rateEntry(1, { argument: '1' })],
  ['function', rateEntry(1), rateEntry(1, { call: 'chi()' })],
])('names the change “%s” of a contract that is confirmed again (%#)', (part, old, now) => {
  expect(findEntryDeparture(old, now)?.message.split(' ')[1] ?? '').toBe(part)
  expect(hasSameTokens(old, now)).toBe(part !== 'tokens')
})

it('points out a rate above the limit that it has by now', () => {
  const excessOf = (rate) =>
    describeExcess(rateEntry(1, { margin: '1', yearlyGrowth: '10' }), rateEntry(1, { confirmed: { rate, atMs: 365 * 86_400_000 } }))
  expect([excessOf('1.11'), excessOf('1.12')]).toEqual([undefined, expect.stringContaining('above its limit of 1.11')])
})

it('points out a pool that is below the min depth that it keeps', () => {
  const thinningOf = (minDepth) => describeThinning(poolEntry(1), poolEntry(1, { minDepth }))
  expect([thinningOf('100'), thinningOf('99')]).toEqual([[], [expect.stringContaining('About 990 USD')]])
})
