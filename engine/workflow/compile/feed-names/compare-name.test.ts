import { expect, test } from 'vitest'
import { compareName } from './compare-name'

const compare = (name: string, pair: string) => compareName(name, { base: pair.split('/')[0], quote: pair.split('/')[1] })

test.each([
  ...['TKN / USD', 'tkn/usd', 'TKN-USD', 'TKN_USD', 'TKNUSD', 'TKN USD', 'TKN (USD)', 'TKN, USD', 'TKN price in USD', 'USD per TKN'],
  ...['Price of TKN in US dollars', '$TKN / $', 'TKN / USD, 1 h TWAP', 'TKN TWAP / USD', 'My token / USD', 'Acme: TKN/USD v2'],
  ...['TKN / ETH / USD', 'tkn-usd', 'tkn-usd-feed', 'TKN_USD_FEED', 'TKN to USD', 'Token price (USD)', 'TKN/USD Exchange Rate'],
])('“%s” names a price in dollars', (name) => {
  for (const pair of ['TKN/USD', '/USD']) expect(compare(name, pair), pair).toBeUndefined()
  for (const pair of ['TKN/ETH', '/ETH', 'TKN/USDT']) expect(compare(name, pair)?.named.quote, pair).toBe('USD')
})

test.each([
  ['ETH / USD', 'BTC/USD', false],
  ['Bitcoin price', 'ETH/USD', false],
  ['Gold / USD', 'XAG/USD', false],
  ['WBTC / USD', 'BTC/USD', false],
  ['wstETH / USD', 'ETH/USD', false],
  ['wstETH / stETH', 'WSTETH/ETH', false],
  ['SOLVBTC / USD', 'SOL/USD', false],
  ['Aave / USD', 'ETH/USD', false],
  ['USD price of TKN', 'TKN/ETH', false],
  ['LINK-ETH', 'ETH/USD', false],
  ['stETH in ETH', 'ETH/USD', false],
  ['USD / JPY', 'JPY/USD', true],
  ['ETH / TKN', 'TKN/ETH', true],
  ['EUR / USD', '/EUR', true],
])('“%s” contradicts %s', (name, pair, isInverse) => expect(compare(name, pair)).toMatchObject({ isInverse }))

test.each([
  ['ETH/USD', ['WETH / USD', 'Ether / Dollar', 'ETH', 'USD', 'Ether (ETH)', 'Collateral', 'ETH/USD on OP', 'ETH / USD 24/7', 'Price, ETH']],
  ['XAU/USD', ['Gold / USD', 'GOLD/USD', 'Gold, USD/oz', 'USD/OZ', 'Gold in USD per ounce']],
  ['AVAX/USD', ['Avalanche / USD', 'AVALANCHE / USD']],
  ['ETH/USD', ['my-eth', 'main eth', 'CEX ETH', 'Last / USD']],
  ['BRL/USD', ['Real / USD']],
  ['BCH/USD', ['Bitcoin Cash / USD']],
  ['PAXG/USD', ['Pax Gold / USD']],
  ['BTC/AUD', ['BTC in Australian dollars']],
  ['BTC/USD', ['XBT/USD', 'XBTUSD', 'Bitcoin (BTC)']],
  ['INDEX/USD', ['INDEX / USD']],
  ['/EUR', ['EUR/MWh', 'NAV / share', 'Reserves / liabilities', 'DE-LU day-ahead', 'BTC', 'Bitcoin (BTC)', 'ETH/USDC pool TVL, EUR']],
])('%s has no false alarm', (pair, names) => expect(names.filter((name) => compare(name, pair))).toEqual([]))
