import { splitPair } from '../kit'
import type { Migrate, StoredBrick } from '../kit/definition/migration'
import { EXCHANGE_IDS, exchanges } from '../kit/exchanges'

const FIRST_MARKETS = ['coinbase', 'kraken', 'bitstamp', 'okx']

const PRICE_RULE =
  'The price is the median of all providers, without leaving out outliers, and the markets in one stablecoin share one vote.'
const COMPARISON = 'Markets must agree within “Max spread”, and frozen tickers and old prices are left out.'

/** The guards stay as they were, and so do the markets, because a signed bundle names their hosts and counts their requests. */
export const migrate: Migrate = ({ version, settings: stored }) => {
  const settings: Record<string, unknown> = { ...stored, minSources: stored.minSources ?? 3 }
  // Versions 1 to 3 ran with the example pair.
  if (version <= 3) settings.pair ??= 'ETH/USD'
  if (version === 1) settings.sources = marketsOfFirstVersion(settings)
  // Versions 1 to 4 took a stablecoin’s rate from Kraken alone.
  if (version <= 4 && stored.convertTether === true) settings.rateSources = ['kraken']
  // Versions 3 and 4 had no spread limit.
  if (version >= 3) settings.spreadLimit ??= version === 5 ? '25' : '0'
  return { verdict: 'corrected', change: version <= 2 ? `${COMPARISON} ${PRICE_RULE}` : PRICE_RULE, settings }
}

/** Version 1 converted only USDT, and left out the markets in USDC. Converting those too would take one request more than was signed. */
function marketsOfFirstVersion({ sources = FIRST_MARKETS, convertTether, pair, via, inverse }: StoredBrick['settings']): unknown {
  const requestedQuote = via ?? splitPair(String(pair))[inverse === true ? 'base' : 'quote']
  if (convertTether !== true || requestedQuote !== 'USD' || !Array.isArray(sources)) return sources
  const inUsdc = EXCHANGE_IDS.filter((id) => exchanges[id].dollars === 'USDC')
  return sources.filter((id) => !inUsdc.includes(id))
}
