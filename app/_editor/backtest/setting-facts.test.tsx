import { renderToStaticMarkup } from 'react-dom/server'
import { expect, test } from 'vitest'
import type { TypedPrices } from './price-points'
import { ChainCost } from './setting-facts'

function show(chain: string, typed: TypedPrices) {
  const names = { chain, name: 'A chain', symbol: 'ETH' }
  const fee = { gas: 100_000, coins: 0 }
  const price = { ...names, nodes: ['feed'], isBatched: false, write: fee, rotation: fee, gasPriceGwei: 1, coinUsd: null }
  const cost = { ...names, writes: 30, gas: 3_000_000, coins: 0.003, usd: null }
  return renderToStaticMarkup(<ChainCost cost={cost} price={price} typed={typed} onType={() => {}} />)
}

test('the local chain mentions no dollars until the user asks for an estimate', () => {
  expect(show('eip155:31337', {})).not.toMatch(/USD|dollar|\$/)
  expect(show('eip155:31337', {})).toContain('Estimate for a real chain')
  expect(show('eip155:31337', { coinUsd: '' })).toMatch(/At your prices.*Gas price.*Coin price/)
})

test('another chain shows its prices at once', () => expect(show('eip155:8453', {})).toMatch(/Gas price.*Price of ETH/))
