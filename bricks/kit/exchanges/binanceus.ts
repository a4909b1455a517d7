import { binanceLike } from './binance'
import type { Exchange } from './exchange'

/** Binance.US, a separate company with Binance’s API. USD pairs are requested as USDT here too, because those markets have the volume. */
export const binanceus: Exchange = {
  title: 'Binance.US',
  origin: 'https://api.binance.us',
  documentation: 'https://docs.binance.us/#24h-price-change-statistics',
  limit: { requests: 1_200, perMs: 60_000, documentation: 'https://docs.binance.us/#rate-limits' },
  ...binanceLike,
}
