import { expect, it } from 'vitest'
import { addressOf } from '../../../../bricks/kit/onchain/fake-chain.fixture'
import { poolEntry } from '../../../../bricks/sources/entries.fixture'
import { baseCurrencyOf, chooseTokens, quoteCurrencyOf } from './currencies'
import { knownChain } from './known-chains'

const known = knownChain('eip155:1')
const [USDC, , WETH, WBTC] = known.coins
const [TKN, ABC, EUR] = ['TKN', 'ABC', 'EUR'].map((symbol, at) => ({ symbol, address: addressOf(101 + at) }))
const probeOf = ({ query = {}, ...more } = {}) => ({ known, listed: [], query: { chain: 'eip155:1', ...query }, ...more })

it('prices WETH as ETH, but WBTC under its own name', () => {
  expect([WETH, WBTC].map((token) => baseCurrencyOf(probeOf(), token))).toEqual(['ETH', 'WBTC'])
})

it.each([
  ['a main coin that is chosen by its symbol', WETH, { query: { quote: 'WETH' } }, 'ETH'],
  ['an unknown token that the pair can end in', ABC, {}, 'ABC'],
  ['one that the pair ends in', ABC, { pair: 'TKN/ABC' }, 'ABC'],
  ['one that would have to be converted', ABC, { pair: 'TKN/USD' }, undefined],
  ['one that calls itself a main currency', EUR, {}, undefined],
  ['one that a listed pool has', ABC, { pair: 'TKN/USD', listed: [poolEntry(1)] }, 'USD'],
  ['its address on another chain', ABC, { pair: 'TKN/USD', listed: [poolEntry(1, { chain: 'eip155:10' })] }, undefined],
  ['one that the user has answered for', ABC, { query: { quote: 'EUR' }, listed: [poolEntry(1)] }, 'EUR'],
])('decides or asks what %s counts as', (_, token, given, currency) =>
  expect(quoteCurrencyOf(probeOf(given), token).currency).toBe(currency),
)

it.each([
  ['the unknown token in the best quote', [WETH, TKN, USDC], {}, 'TKN/USDC'],
  ['the worse quote of two main coins', [WETH, USDC], {}, 'WETH/USDC'],
  ['the base of the pair', [WETH, USDC], { pair: 'USDC/ETH' }, 'USDC/WETH'],
  ['the token of a listed pool, before the pair’s symbol', [ABC, TKN], { listed: [poolEntry(1)], pair: 'ABC/USD' }, 'TKN/ABC'],
  ['the chosen token', [ABC, TKN], { listed: [poolEntry(1)], query: { token: ABC.address } }, 'ABC/TKN'],
  ['neither of two unknown tokens', [ABC, TKN], {}, undefined],
])('prices %s', (_, tokens, given, expected) => {
  expect(
    chooseTokens(probeOf(given), tokens)
      .pair?.map(({ symbol }) => symbol)
      .join('/'),
  ).toBe(expected)
})
