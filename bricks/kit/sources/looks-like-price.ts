import { readDecimal } from '../numbers/decimal'
import { isUrlEntry } from './entry-traits'
import type { ListedSource, SourcesConfig } from './schema'

/** “TKN / USD” and “eth-usdt”, but not “mm / h”. */
const PAIR_NAME = /\w\s*[/-]\s*(?:USD[CT]?|EUR|GBP|JPY|CHF|BTC|W?ETH|DOT)\b/i
const PRICE_WORD = /price|usd\b|\$$/i

const refusesZero = ({ guards: { positive, range, proposedRange } }: ListedSource): boolean =>
  positive === true || [range, proposedRange].some((each) => readDecimal(each?.min || '0').coefficient > 0n)

const namesPrice = ({ confirmed: { value } }: ListedSource): boolean => PRICE_WORD.test(value.path) || PRICE_WORD.test(value.unit ?? '')

/**
 * Whether a list without a pair seems to give a market price: no source may be zero, and the name, a field or a unit says so. Runs never
 * use this guess. Confirming and upgrading use it to propose the setting “Market price”.
 */
export function looksLikePrice({ name, pair, sources }: Pick<SourcesConfig, 'name' | 'pair' | 'sources'>): boolean {
  const urls = sources.filter(isUrlEntry)
  if (pair !== undefined || urls.length === 0 || !urls.every(refusesZero)) return false
  return PAIR_NAME.test(name) || PRICE_WORD.test(name) || urls.some(namesPrice)
}
