import { canonicalDecimal, Fault, type HttpReply, type HttpRequest, retryAfterMs } from '../../../../../bricks/kit'
import { exchanges, type Market, marketOf } from '../../../../../bricks/kit/exchanges'
import { amountAt } from '../../../../../bricks/kit/exchanges/exchange'
import { refuseStatus } from '../../../../../bricks/kit/http/http-status'
import { type Json, parseLossless } from '../../../../../bricks/kit/json/json'
import { formatAge, formatTimestamp } from '../../../../../bricks/kit/time/timestamp'
import { truncate } from '../../../../../bricks/kit/truncate'
import type { Http } from '../../../../interfaces/http'
import { MINUTE_MS, type Pair } from '../period'
import { type CandleExchangeId, type CandleSource, candleSources } from './sources'

/** One page of an exchange’s candles: `count` of them, each `minutes` long, of which the first opens at `fromMs`. */
export interface CandlePageQuery extends Pair {
  exchange: CandleExchangeId
  minutes: number
  fromMs: number
  count: number
}

/** A finished candle. Its close becomes known at `endMs`. */
export interface Candle {
  endMs: number
  close: string
}

const BACKOFF_MS = [0, 1000, 4000]
/** A longer Retry-After ends the download. */
export const MAX_WAIT_MS = 30_000

/** Returns the exchange’s market for a pair. @throws {Fault} `history_unavailable`. */
export function candleMarket(exchange: CandleExchangeId, { base, quote }: Pair): Market {
  // The symbols become part of a URL.
  const isPlain = [base, quote].every((symbol) => /^[A-Z0-9]{1,20}$/i.test(symbol))
  const market = isPlain ? marketOf(exchanges[exchange], base.toUpperCase(), quote.toUpperCase(), 'last') : undefined
  if (market) return market
  throw new Fault('history_unavailable', `${exchanges[exchange].title} has no market for ${base}/${quote}.`, {
    remedy: 'Choose another exchange, or use a CSV file.',
  })
}

/**
 * Fetches one page of finished candles, oldest first. Transient failures are retried twice.
 * @throws {Fault} `history_source_failed`, `history_unavailable`.
 */
export async function fetchCandlePage(http: Http, query: CandlePageQuery): Promise<Candle[]> {
  const { exchange, minutes, fromMs, count } = query
  const source = candleSources[exchange]
  const { origin, title } = exchanges[exchange]
  const { symbol } = candleMarket(exchange, query)
  const url = origin + source.path({ symbol, minutes, fromMs, count, lastMs: fromMs + (count - 1) * minutes * MINUTE_MS })
  // With `maxQueueMs`, the client waits out a 429, and shares the pause with the workers that read the same exchange.
  const request: HttpRequest = { method: 'GET', url, headers: {}, timeoutMs: 15_000, maxBytes: 1_000_000, maxQueueMs: MAX_WAIT_MS }
  let pauseMs = 0
  for (let attempt = 0; ; attempt++) {
    try {
      const delayMs = Math.max(pauseMs, BACKOFF_MS[attempt] ?? 0)
      pauseMs = 0
      const reply = await http.request({ ...request, delayMs })
      pauseMs = retryAfterMs(reply)
      return readPage(source, readBody(source, url, reply), query, reply.receivedAtMs)
    } catch (error) {
      if (!(error instanceof Fault)) throw error
      if (error.retry && error.code !== 'http_rate_limited' && pauseMs <= MAX_WAIT_MS && attempt + 1 < BACKOFF_MS.length) continue
      const from = formatTimestamp({ timeMs: fromMs, kind: 'instant' })
      const isTransient = error.retry || error.code === 'http_rate_limited'
      const retry = pauseMs > 0 ? `Try again in ${formatAge(pauseMs)}` : isTransient ? 'Try again later' : 'Check that it lists the pair'
      throw new Fault('history_source_failed', `${title} did not return the ${symbol} candles from ${from}. ${error.message}`, {
        remedy: `${retry}, or choose another source.`,
        retry: isTransient,
        cause: error,
      })
    }
  }
}

function readBody(source: CandleSource, url: string, reply: HttpReply): Json {
  const refusal = refuseStatus(url, reply)
  if (refusal) throw refusal
  const body = parseLossless(reply.body)
  const error = source.errorIn(body)
  if (error) throw unusable(`It reported “${truncate(error.message, 200)}”.`, error.retry)
  return body
}

function readPage({ candlesIn, fields }: CandleSource, body: Json, { minutes, fromMs, count }: CandlePageQuery, nowMs: number): Candle[] {
  const list = candlesIn(body)
  if (!Array.isArray(list)) throw unusable('Its response has no list of candles.')
  const lengthMs = minutes * MINUTE_MS
  const closes = new Map<number, string>()
  for (const candle of list) {
    const openMs = Number(amountAt(candle, fields.time)) * fields.unitMs
    const close = canonicalDecimal(amountAt(candle, fields.close))
    if (!Number.isSafeInteger(openMs) || !(Number(close) > 0))
      throw unusable('A candle has an invalid time, or a close that is not positive.')
    const endMs = openMs + lengthMs
    if (openMs < fromMs || openMs >= fromMs + count * lengthMs || endMs > nowMs) continue
    if ((closes.get(endMs) ?? close) !== close) throw unusable('Its response has two different closes for one candle.')
    closes.set(endMs, close)
  }
  return Array.from(closes, ([endMs, close]) => ({ endMs, close })).sort((a, b) => a.endMs - b.endMs)
}

const unusable = (message: string, retry = false): Fault => new Fault('source_error', message, { remedy: 'Choose another source.', retry })
