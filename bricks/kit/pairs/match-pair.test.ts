import { expect, it } from 'vitest'
import { matchPair } from './match-pair'

it.each([
  ['ETH / USD', 'ETH/USD'],
  ['eth/usd', 'ETH/USD'],
  ['ETHUSD', 'ETH/USD'],
  ['ETH-USD', 'ETH/USD'],
  ['ETH_USD', 'ETH/USD'],
  ['ETH USD', 'ETH/USD'],
  ['SOL USD', 'SOL/USD'],
  ['Ethereum / US Dollar', 'ETH/USD'],
  ['Bitcoin / USD', 'BTC/USD'],
  ['USD per ETH', 'ETH/USD'],
  ['Chainlink ETH/USD Price Feed', 'ETH/USD'],
  ['Price feed (ETH/USD)', 'ETH/USD'],
  ['Crypto.ETH/USD', 'ETH/USD'],
  ['SPY-USD (24/5)', 'SPY/USD'],
  ['cbETH-ETH Exchange Rate', 'CBETH/ETH'],
  ['wstETH/stETH exchange rate', 'WSTETH/STETH'],
  ['wstETH-stETH Exchange Rate', 'WSTETH/STETH'],
  ['sfrxETH / frxETH-Exchange-Rate', 'SFRXETH/FRXETH'],
  ['StaFi Staked ETH rETH-ETH Exchange Rate', 'RETH/ETH'],
  ['Calculated MaticX / USD', 'MATICX/USD'],
  ['Capped weETH / eETH(ETH) / USD', 'WEETH/USD'],
  ['Capped sUSDS / USDS <-> DAI / USD', 'SUSDS/USD'],
  ['RedStone Price Feed for ETH', 'ETH/USD'],
  ['RedStone Price Feed for WBTC/BTC', 'WBTC/BTC'],
  ['RedStone Price Feed for MSY_FUNDAMENTAL/USD', 'MSY/USD'],
])('“%s” is %s and no other pair', (name, pair) => {
  const [base, quote] = pair.split('/')
  expect(matchPair(name, pair)).toBe('same')
  expect(matchPair(name, `${quote}/${base}`)).toBe('inverse')
  expect(matchPair(name, `${base}/EUR`)).toBe('other')
  expect(matchPair(name, `LINK/${quote}`)).toBe('other')
})

it.each([
  ['ETHUSDT', 'ETH/USD', 'other'],
  ['BTC-USD Total Marketcap', 'BTC/USD', 'not-a-price'],
  ['WBTC PoR', 'WBTC/USD', 'not-a-price'],
  ['Bored Ape Yacht Club Floor Price / ETH', 'BAYC/USD', 'other'],
  ['Bored Ape Yacht Club Floor Price / ETH', 'BAYC/ETH', 'unknown'],
  ['PT-sUSDe-27MAR2025 / USD', 'PTSUSDE/USD', 'unknown'],
  ['A port of a chainlink aggregator powered by pyth network feeds', 'ETH/USD', 'unknown'],
  ['RedStone Price Feed for SolvBTC_FUNDAMENTAL', 'SOLVBTC/BTC', 'unknown'],
  ['PYUSD Oracle', 'PYUSD/USD', 'unknown'],
])('“%s” for %s is %s', (name, pair, match) => {
  expect(matchPair(name, pair)).toBe(match)
})
