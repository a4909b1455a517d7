import { readDecimal } from '../numbers/decimal'
import { isUrlEntry } from './entry-traits'
import type { ListedSource, SourcesConfig } from './schema'

const QUOTE = '(?:USD[CT]?|EUR|GBP|JPY|CHF|BTC|W?ETH|DOT)'
/** “TKN / USD” and “eth-usdt”, but not “mm / h”. */
const PAIR_NAME = new RegExp(`\\w\\s*[/_-]\\s*${QUOTE}\\b`, 'i')
/** A market’s symbol may have no separator, as in “TKNUSDT”. Only currencies that end no ordinary word count there. */
const JOINED_PAIR = /\w(?:USD[CT]?|BTC)\b|[A-Z](?:EUR|GBP|JPY|CHF|ETH)\b|[a-z]usd[ct]?\b/
const PRICE_WORD = /price|\busd\b|\$$/i
const CURRENCY_FIELD = new RegExp(`^${QUOTE}$`, 'i')
const TICKER_FIELD = /^(?:last|close|bid|ask|mid|mark|buy|sell|rate|amount|[abcp])\b|\b(?:bid|ask|px)$/
/** Quantities that stand beside a price in a ticker, or are also counted in dollars. */
const OTHER_QUANTITY = /\b(?:vol(?:ume)?|size|qty|quantity|count|m?cap|marketcap|supply|tvl|reserves?|balance|total|liquidity|change|id)\b/

const refusesZero = ({ guards: { positive, range, proposedRange } }: ListedSource): boolean =>
  positive === true || [range, proposedRange].some((each) => readDecimal(each?.min || '0').coefficient > 0n)

/** Turns “lastPrice” and “last_price” into “last price”. */
const wordsOf = (text: string): string =>
  text
    .replace(/([a-z])([A-Z\d])/g, '$1 $2')
    .replaceAll('_', ' ')
    .toLowerCase()

const fieldOf = ({ confirmed }: ListedSource): string => wordsOf(confirmed.value.path.match(/[a-z]\w*/gi)?.at(-1) ?? '')

function namesPrice(source: ListedSource): boolean {
  const { value, checks, rows } = source.confirmed
  const field = fieldOf(source)
  if (PRICE_WORD.test(wordsOf(value.path)) || PRICE_WORD.test(value.unit ?? '') || CURRENCY_FIELD.test(field)) return true
  const labels = [value.path, source.request.url, ...Object.values({ ...checks, ...rows?.where })].join(' ')
  const namesPair = PAIR_NAME.test(labels) || JOINED_PAIR.test(labels)
  return (namesPair && TICKER_FIELD.test(field)) || JOINED_PAIR.test(field)
}

/**
 * Whether a list without a pair seems to give a market price: no source may be zero, nothing names another quantity, and the name, a field,
 * a unit or a ticker’s symbol says so. Runs never use this guess. Confirming uses it to propose the setting “Market price”.
 */
export function looksLikePrice({ name, pair, sources }: Pick<SourcesConfig, 'name' | 'pair' | 'sources'>): boolean {
  const urls = sources.filter(isUrlEntry)
  if (pair !== undefined || urls.length === 0 || !urls.every(refusesZero)) return false
  const isOtherQuantity = (words: string) => OTHER_QUANTITY.test(words) && !/price$/.test(words)
  if ([wordsOf(name), ...urls.map(fieldOf)].some(isOtherQuantity)) return false
  return PAIR_NAME.test(name) || JOINED_PAIR.test(name) || PRICE_WORD.test(name) || urls.some(namesPrice)
}
