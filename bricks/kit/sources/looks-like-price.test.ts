import { expect, test } from 'vitest'
import { looksLikePrice } from './looks-like-price'
import { sourcesConfig } from './schema'

function guess(path: string, { name = '', url = 'https://api.example/v1', checks = {}, min = '1' } = {}): boolean {
  const confirmed = { value: { path, as: 'decimal' }, checks }
  const source = { name: 'API', request: { url }, format: 'json', confirmed, guards: { proposedRange: { min, max: '900' } } }
  return looksLikePrice(sourcesConfig.parse({ name, sources: [source] }))
}

const TICKER = { checks: { '$.symbol': 'TKNUSDT' } }

test.each([
  ['$.price', {}],
  ['$.data.lastPrice', {}],
  ['$.bitcoin.usd', {}],
  ['$.bitcoin.eur', {}],
  ['$.last', TICKER],
  ['$.result.XXBTZUSD.c[0]', {}],
  ['$.last', { url: 'https://api.example/ticker/tknusd/' }],
  ['$.data.amount', { url: 'https://api.example/TKN-USD/spot' }],
  ['$.value', { name: 'TKN / USD' }],
])('%s with %j is a price', (path, more) => expect(guess(path, more)).toBe(true))

test.each([
  ['$.main.temp', {}],
  ['$.last', { name: 'Temperature' }],
  ['$.count', TICKER],
  ['$.volume', TICKER],
  ['$.bidSize', TICKER],
  ['$.rate', { name: 'Rain in mm / h' }],
  ['$.amount', { url: 'https://weather.example/rain?town=Honfleur' }],
  ['$.bitcoin.usd_market_cap', {}],
  ['$.value', { name: 'Reserves in USD' }],
  ['$.price', { min: '-5' }],
])('%s with %j is not a price', (path, more) => expect(guess(path, more)).toBe(false))
