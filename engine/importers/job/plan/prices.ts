import { splitPair } from '../../../../bricks/kit'
import { type ExchangeId, exchanges, marketOf } from '../../../../bricks/kit/exchanges'
import { MAX_DEFAULT_MIN_PRICES } from '../../../../bricks/kit/sources/limits'
import { likelyMarkets, unchosenMinimum } from '../../../workflow/compile/min-sources'
import { CLOSED, isClosed, type Ticker } from '../tickers'
import { UnsupportedStep } from './parts'
import { partsOf, type Term } from './term'

type Quoted = Term & { ticker: Ticker }

const DOLLARS = ['USD', 'USDT', 'USDC']
const USD_EXCHANGES: readonly ExchangeId[] = ['coinbase', 'kraken', 'bitstamp', 'bitfinex']
const USDT_EXCHANGES: readonly ExchangeId[] = ['binance', 'kucoin', 'gate', 'mexc']

const titlesOf = (ids: readonly ExchangeId[]): string => ids.map((id) => exchanges[id].title).join(', ')
const marketAt = (id: ExchangeId, pair: string) => marketOf(exchanges[id], splitPair(pair).base, splitPair(pair).quote, 'last')
const isPrice = ({ side }: Ticker): boolean => side === 'last' || side === 'mid'
const isQuoted = (term: Term): term is Quoted => term.ticker !== undefined

/** A job’s minimum counts responses, as an unset “Min sources” does. */
function minimumOf(pair: string, markets: number, minRequired: number | undefined): { minSources?: number } {
  if (minRequired === undefined) return unchosenMinimum(likelyMarkets(pair, markets))
  const minSources = Math.min(minRequired, markets)
  return minSources === MAX_DEFAULT_MIN_PRICES ? {} : { minSources }
}

/** Replaces the terms `of` with one Price oracle. `minRequired` is the job’s minimum of responses, if it applies to these markets. */
function oracle(pair: string, sources: readonly ExchangeId[], minRequired?: number, of: readonly Term[] = [], isMid = false): Term {
  const parts = partsOf(of)
  const converted = sources.filter((id) => marketAt(id, pair)?.quote !== splitPair(pair).quote)
  const config = { pair, sources: [...sources], ...minimumOf(pair, sources.length, minRequired), convertTether: converted.length > 0 }
  const sentences = [
    `Price oracle, using ${isMid ? 'the mid price' : 'the last trade'} at ${titlesOf(sources)}.`,
    converted.length > 0 && `Prices in USDT or USDC (${titlesOf(converted)}) are converted at Kraken’s rate.`,
    of.length > sources.length && 'Each exchange counts once.',
    (minRequired ?? 0) > sources.length && `The job required ${minRequired} responses. All remaining sources must now respond.`,
  ]
  return {
    parts,
    type: 'decimal',
    draw({ ledger, trigger }) {
      const placed = ledger.add(
        'price-oracle',
        { ...config, ...(isMid ? { measure: 'mid' } : {}) },
        { run: trigger.run },
        pair.toLowerCase(),
      )
      ledger.converted(`The price of ${pair}`, sentences.filter(Boolean).join(' '), [placed.id])
      return { port: placed.port('price'), type: 'price', agreed: false }
    },
  }
}

/** Returns a pair’s price from active exchanges that the job does not name. With `why`, the user is asked which to use. */
export const priceFromActiveExchanges = (pair: string, why?: string): Term => ({
  parts: new Set(),
  standIn: pair,
  type: 'decimal',
  draw(builder) {
    const groups = (pair.endsWith('/USDT') ? [USDT_EXCHANGES, USD_EXCHANGES] : [USD_EXCHANGES, USDT_EXCHANGES])
      .map((ids) => ids.filter((id) => marketAt(id, pair)))
      .filter((ids) => ids.length > 0)
    const [first] = groups
    if (!first) throw new UnsupportedStep(`No exchange lists ${pair}.`)
    const choices = groups.map((ids) => ({ label: titlesOf(ids), value: ids.join() }))
    const question = {
      id: `markets:${pair}`,
      about: 'source',
      text: `${why ?? ''} Which exchanges should provide ${pair}?`.trim(),
      choices,
    }
    const answer = why ? builder.ledger.ask(question) : builder.ledger.assume(question, first.join())
    return builder.value(oracle(pair, groups.find((ids) => ids.join() === answer) ?? first))
  },
})

/** Marks the tasks of a closed exchange as not converted. Returns undefined for any other term. */
export function markClosedExchange({ ticker, parts }: Term): string | undefined {
  if (!ticker || !isClosed(ticker.exchange)) return undefined
  const why = `${CLOSED[ticker.exchange]} has shut down.`
  for (const part of parts) part.unsupportedReason ??= why
  return why
}

/** Returns one market’s price from Price oracle if that supports it, or else `plain`, the job’s own way to fetch it. */
export function marketPrice(ticker: Ticker, plain: Term): Term {
  const { exchange, base, quote, side } = ticker
  const pair = `${base}/${quote}`
  const term: Term = {
    parts: plain.parts,
    type: 'decimal',
    ticker,
    draw(builder) {
      if (!isPrice(ticker)) return builder.value(plain, 'decimal')
      if (isClosed(exchange)) return builder.value(priceFromActiveExchanges(pair, markClosedExchange(term)))
      return builder.value(marketAt(exchange, pair) ? oracle(pair, [exchange], 1, [], side === 'mid') : plain, 'decimal')
    },
  }
  return term
}

/**
 * Treats the middle of one market’s bid and ask, with or without its last trade, as that market’s price. Returns undefined for other terms.
 */
export function singleMarketPrice(terms: readonly Term[], plain: Term): Term | undefined {
  if (!terms.every(isQuoted) || !terms[0]) return undefined
  const markets = new Set(terms.map(({ ticker }) => [ticker.exchange, ticker.base, ticker.quote].join()))
  const sides = terms
    .map(({ ticker }) => ticker.side)
    .sort()
    .join()
  if (markets.size > 1 || !['ask,bid', 'ask,bid,last'].includes(sides)) return undefined
  return marketPrice({ ...terms[0].ticker, side: terms.length === 2 ? 'mid' : 'last' }, plain)
}

/** Replaces a median of active markets with one Price oracle. Returns undefined unless it supports them all. */
export function multiMarketPrice(all: readonly Term[], minRequired: number): Term | undefined {
  const standIns = all.filter(({ standIn, ticker }) => standIn && !ticker)
  const terms = all.filter((term) => !standIns.includes(term))
  if (!terms.every(isQuoted) || !terms.every(({ ticker }) => isPrice(ticker))) return undefined
  const ofCoin = (coin: string) => terms.filter(({ ticker }) => ticker.base === coin)
  // One source among many that reads another coin is a copy-and-paste mistake, which the job’s median hid.
  const base = terms.map(({ ticker }) => ticker.base).find((coin) => ofCoin(coin).length >= terms.length * 0.75)
  if (!base) return undefined
  const kept = ofCoin(base)
  const quotes = [...new Set(kept.map(({ ticker }) => ticker.quote))]
  if (quotes.length > 1 && !quotes.every((quote) => DOLLARS.includes(quote) && !DOLLARS.includes(base))) return undefined
  const pair = `${base}/${quotes.length > 1 ? 'USD' : quotes[0]}`
  const sources = [...new Set(kept.map(({ ticker }) => ticker.exchange))]
  if (!sources.every((id): id is ExchangeId => !isClosed(id) && marketAt(id, pair) !== undefined)) return undefined
  if (standIns.some(({ standIn }) => standIn !== pair)) return undefined
  // Each replacement uses an exchange that the job does not already query, so that none counts twice.
  const others = [...USD_EXCHANGES, ...USDT_EXCHANGES].filter((id) => !sources.includes(id) && marketAt(id, pair)).slice(0, standIns.length)
  for (const { parts, ticker } of terms.filter((term) => !kept.includes(term)))
    for (const part of parts) part.unused = `It reads ${ticker.base}/${ticker.quote}, but the other sources read ${pair}, so it is omitted.`
  return oracle(
    pair,
    [...sources, ...others],
    minRequired,
    [...kept, ...standIns],
    kept.every(({ ticker }) => ticker.side === 'mid'),
  )
}
