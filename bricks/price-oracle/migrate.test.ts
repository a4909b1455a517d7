import { expect, it } from 'vitest'
import { migrateSettings } from '../../engine/workflow/compile/migrate-nodes'
import brick from '.'

it.each([
  [1, { pair: 'ETH/USD', sources: ['coinbase', 'kraken', 'bitstamp', 'okx'] }],
  [2, { pair: 'ETH/USD' }],
  [3, { pair: 'ETH/USD', spreadLimit: '0' }],
  [4, { spreadLimit: '0' }],
  [5, { spreadLimit: '25' }],
])('writes out the defaults of version %i, and counts it as corrected', (version, defaults) => {
  const { verdict, settings } = migrateSettings(brick, version, {})
  expect([verdict, settings]).toEqual(['corrected', { minSources: 3, ...defaults }])
})

it('keeps the guards that the owner set', () => {
  const settings = { pair: 'BTC/USD', minSources: 5, maxSpread: '1', spreadLimit: '10' }
  expect(migrateSettings(brick, 5, settings).settings).toEqual(settings)
})

// The hosts and the number of requests are those of each version’s own code.
it.each([
  [1, ['api.binance.com', 'api.kraken.com'], 3],
  [4, ['api.binance.com', 'api.kraken.com', 'www.okx.com'], 4],
])('converts stablecoins within the hosts and requests that version %i was signed for', (version, hosts, requests) => {
  const stored = { pair: 'ETH/USD', sources: ['binance', 'okx'], minSources: 1, convertTether: true }
  const config = brick.config.parse(migrateSettings(brick, version, stored).settings)
  expect([...new Set(brick.permissions?.(config).hosts)]).toEqual(hosts)
  expect(brick.limits?.(config).requests).toBeLessThanOrEqual(requests)
})
