import { pairSetting, splitPair } from '../../../../bricks/kit'
import { EXCHANGE_IDS, type ExchangeId, exchanges, marketOf } from '../../../../bricks/kit/exchanges'
import { likelyMarkets, unchosenMinimum } from '../../../workflow/compile/min-sources'
import { MARKET_RECIPE } from '../../../workflow/source/recipe/feed-recipe'
import { oneOf, type Topic } from '../ask/interview'
import { readTyped } from '../ask/typed'
import { times } from '../tokens/numbers'
import { NAMES } from '../words/lexicon'
import { STABLE_COINS } from '../words/names'
import type { Drafting, Subject } from './drafting'
import { drawFeedRead } from './feed'

const USD_EXCHANGES: ExchangeId[] = ['coinbase', 'kraken', 'bitstamp', 'gemini', 'bitfinex', 'cryptocom']
const USDT_EXCHANGES: ExchangeId[] = ['binance', 'okx', 'bybit', 'kucoin', 'gate', 'bitget', 'mexc', 'htx']

const combineTopic = oneOf('combine', 'Price oracle uses the median of the exchanges, so that one wrong exchange cannot move the price.', {
  median: 'median of the exchanges',
})

/** Parses a typed pair, such as ETH/USD or “bitcoin in euros”. */
export function readPair(text: string): string | undefined {
  const pair = readTyped('pair', text) ?? text.toUpperCase()
  return pairSetting().safeParse(pair).success && new Set(pair.split('/')).size === 2 ? pair : undefined
}

/** Returns the subject for a price from exchanges, or from a provider’s feed. */
export function price(drafting: Drafting): Subject {
  const { interview, reading, sketch } = drafting
  const [provider] = reading.all('provider')
  const currencies = reading.all('money')[0]?.value.split(',') ?? [reading.all('fiat')[0]?.value ?? 'USD', 'EUR']
  const named = [
    ...reading.all('coin'),
    ...(reading.has('money') ? reading.all('fiat') : []),
    ...reading.all('unknown').filter(({ text }) => /^[A-Z]{2,6}$/.test(text)),
  ]
  const offers = [...named.map(({ value }) => value.toUpperCase()), 'ETH', 'BTC'].flatMap((coin) =>
    currencies.map((currency) => `${coin}/${currency}`),
  )
  const pair = interview.settle({
    id: 'pair',
    text:
      reading.has('coin') && !reading.slots.has('pair')
        ? `Which currency should the price be in? Give the pair, for example ${offers[0]}.`
        : 'Which price should be read? Give a pair such as ETH/USD.',
    offers: offers.slice(0, 6),
    example: 'ETH/USD',
    read: readPair,
    format: String,
  })
  const { base, quote } = splitPair(pair)
  reading.claim(
    'pair',
    reading
      .free('coin', 'fiat', 'money', 'unknown')
      .filter(
        (token) =>
          token.value.toUpperCase().split(',').includes(quote) ||
          (token.value.toUpperCase() === base && !reading.beside(token, -1, 'number')),
      ),
  )
  const isFiat = NAMES.get(base.toLowerCase())?.kind === 'fiat'
  // Markets list a coin in a currency, never the other way round.
  const inverse = isFiat && NAMES.get(quote.toLowerCase())?.kind === 'coin' && !STABLE_COINS.includes(quote)
  const isStable = STABLE_COINS.includes(base)
  return {
    name: pair,
    quote,
    offers: isStable ? ['below 0.99', 'below 0.995', 'above 1.01 or below 0.99'] : [],
    every: provider ? '30 min' : `${MARKET_RECIPE.everyMs} ms`,
    margin: (line) => times(line.replace('-', ''), isFiat || isStable ? '0.001' : '0.005'),
    draw(run) {
      if (provider)
        return drawFeedRead(
          drafting,
          provider.text.replace(/^./, (first) => first.toUpperCase()),
          pair,
          run,
        )
      const sources = interview.settle(inverse ? marketsTopic(quote, base) : marketsTopic(base, quote), '6')
      const averages = reading.free('average').filter(({ value }) => value !== 'time' && reading.slots.has('sources'))
      if (averages.length > 0) {
        interview.settle(combineTopic, 'median')
        reading.claim('combine', averages)
      }
      const demo =
        interview.settle(
          oneOf('market', 'Use live prices, or simulated prices that work offline?', { live: 'live markets', demo: 'the demo market' }),
          'live',
        ) === 'demo'
      const minimum = unchosenMinimum(likelyMarkets(pair, sources.length, isFiat))
      const convertTether = quote === 'USD' && sources.some((id) => exchanges[id].dollars !== undefined)
      const oracle = sketch.add(
        'price-oracle',
        { pair, sources, ...minimum, ...(convertTether && { convertTether }), ...(inverse && { inverse }), ...(demo && { demo }) },
        { run },
      )
      return sketch.add('median', { ...MARKET_RECIPE.median }, { value: oracle.port('price') }).port('value')
    },
  }
}

function marketsTopic(base: string, quote: string): Topic<ExchangeId[]> {
  const ordered = new Set([...(quote === 'USDT' ? USDT_EXCHANGES : []), ...USD_EXCHANGES, ...USDT_EXCHANGES, ...EXCHANGE_IDS])
  const listing = [...ordered].filter((id) => marketOf(exchanges[id], base, quote, 'last'))
  const titles = (ids: ExchangeId[]) => ids.map((id) => exchanges[id].title).join(', ')
  return {
    id: 'sources',
    about: 'source',
    text: 'Which exchanges should be used? Give their number or their names.',
    offers: ['3', '6', '10'],
    example: 'Coinbase, Kraken',
    rule: `Give a number up to ${listing.length}, or choose from ${titles(listing)}.`,
    read(text) {
      const sourcesText = readTyped('sources', text) ?? text
      if (/^[1-9]\d*$/.test(sourcesText)) return Number(sourcesText) <= listing.length ? listing.slice(0, Number(sourcesText)) : undefined
      const chosen = sourcesText.split(', ').map((name) => listing.find((id) => id === name))
      return chosen.every((id) => id !== undefined) ? chosen : undefined
    },
    format: (ids) => `from ${ids.length > 3 ? `${ids.length} exchanges` : titles(ids)}`,
  }
}
