import { binance } from './binance'
import { binanceus } from './binanceus'
import { bitfinex } from './bitfinex'
import { bitget } from './bitget'
import { bitstamp } from './bitstamp'
import { bybit } from './bybit'
import { coinbase } from './coinbase'
import { coingecko } from './coingecko'
import { cryptocom } from './cryptocom'
import type { Exchange } from './exchange'
import { gate } from './gate'
import { gemini } from './gemini'
import { htx } from './htx'
import { kraken } from './kraken'
import { kucoin } from './kucoin'
import { mexc } from './mexc'
import { okx } from './okx'

/** The exchanges whose ids no custom source may have as its name. */
export const FIRST_EXCHANGE_IDS = ['coinbase', 'kraken', 'bitstamp', 'okx', 'binance', 'coingecko'] as const

/** All supported exchanges, in the order in which the form lists them. */
export const EXCHANGE_IDS = [
  ...FIRST_EXCHANGE_IDS,
  'gemini',
  'bitfinex',
  'cryptocom',
  'bybit',
  'kucoin',
  'gate',
  'bitget',
  'mexc',
  'htx',
  'binanceus',
] as const

/** The id of an exchange in a graph file. */
export type ExchangeId = (typeof EXCHANGE_IDS)[number]

/** The exchange adapters by id. */
export const exchanges: Readonly<Record<ExchangeId, Exchange>> = {
  coinbase,
  kraken,
  bitstamp,
  okx,
  binance,
  coingecko,
  gemini,
  bitfinex,
  cryptocom,
  bybit,
  kucoin,
  gate,
  bitget,
  mexc,
  htx,
  binanceus,
}
