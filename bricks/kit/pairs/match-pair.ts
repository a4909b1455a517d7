import { splitPair } from '..'

/** How a feed’s name relates to the expected pair. */
export type PairMatch = 'same' | 'inverse' | 'other' | 'not-a-price' | 'unknown'

/** The symbols in a name. A side is undefined if the name does not give it as a symbol, as in “Azuki Floor Price / ETH”. */
type NamedPair = [base: string | undefined, quote: string | undefined]

const QUOTES = 'USDT|USDC|USD|EUR|GBP|JPY|CHF|ETH|BTC|BNB'
const COMMON_QUOTE = new RegExp(`^(?:${QUOTES})$`, 'i')
const JOINED_PAIR = new RegExp(`^([A-Z0-9]{2,}?)(${QUOTES})$`)
const NOT_A_PRICE = /market ?cap|volatility|\bPoR\b|\breserves\b|proof of reserve/i
const FILLER = /^(?:chainlink|redstone|chronicle|pyth|api3|calculated|capped|price|feed|oracle|aggregator|adapter|exchange|rate)$/i
const PYTH_PREFIX = /\b(?:Crypto|FX|Metal|Commodities|Equity\.[A-Z]{2})\./g

/** Full names that feeds use in place of a symbol, on one side of a slash. */
const FULL_NAMES: readonly [RegExp, string][] = [
  [/(?<=\/\s*)(?:US|U\.S\.|United States) Dollar$/i, 'USD'],
  [/^Ether(?:eum)?(?=\s*\/)/i, 'ETH'],
  [/^Bitcoin(?=\s*\/)/i, 'BTC'],
]

export const symbolOf = (word: string): string => word.toUpperCase().replace(/[^A-Z0-9]/g, '')

/**
 * Compares a feed’s name with a pair such as `ETH/USD`.
 *
 * @example
 * matchPair('cbETH-ETH Exchange Rate', 'CBETH/USD') // => 'other'
 */
export function matchPair(name: string, pair: string): PairMatch {
  const { base, quote } = splitPair(pair)
  const named = readNamedPair(name, base, quote)
  if (typeof named === 'string') return named
  const [namedBase, namedQuote] = named.map((word) => (word === undefined ? undefined : symbolOf(word)))
  if (namedBase === base && namedQuote === quote) return 'same'
  if (namedBase === quote && namedQuote === base) return 'inverse'
  return (namedBase ?? base) === base && (namedQuote ?? quote) === quote ? 'unknown' : 'other'
}

/** Returns the two sides of a name as they are written. The expected `base` and `quote` help to find them, and may be empty. */
export function readNamedPair(name: string, base: string, quote: string): NamedPair | 'not-a-price' | 'unknown' {
  const abbreviated = FULL_NAMES.reduce((result, [fullName, symbol]) => result.replace(fullName, symbol), name)
  const text = abbreviated.replace(/\([^)]*\)|_FUNDAMENTAL(?=\/)/g, '').replace(PYTH_PREFIX, '')
  if (NOT_A_PRICE.test(text) && text.split(/[\s/_-]+/).some((word) => symbolOf(word) === base)) return 'not-a-price'
  return findPair(text.trim(), base, quote) ?? findPair(name.replace(/[()]/g, ' ').trim(), base, quote) ?? 'unknown'
}

function findPair(text: string, base: string, quote: string): NamedPair | undefined {
  const isQuote = (word: string) => COMMON_QUOTE.test(word) || [base, quote].includes(symbolOf(word))
  const isSymbol = (word: string) => isQuote(word) || (/[A-Z].*[A-Z]/.test(word) && !FILLER.test(word))

  const bare = /^([\w.]+)\s*\/\s*([\w.]+)$/.exec(text)
  if (bare) return [bare[1], bare[2]]

  // A composed feed such as “rsETH / ETH / USD” prices its first symbol in its last.
  const slashed = [...text.matchAll(/([\w.-]+)\s*\/\s*(?=([A-Za-z0-9.]+))/g)].filter(([, , right = '']) => isSymbol(right))
  const left = slashed[0]?.[1]
  if (left !== undefined) {
    // “PT-sUSDe-27MAR2025” is a compound name, which a pair may abbreviate in many ways.
    const isClear = symbolOf(left) === base || (isSymbol(left) && !/[-_]/.test(left))
    return [isClear ? left : undefined, slashed.at(-1)?.[2]]
  }

  // RedStone quotes a plain symbol in USD. An id with a suffix, such as SolvBTC_FUNDAMENTAL, has no stated quote.
  const redstone = /^redstone price feed for ([\w.]+)$/i.exec(text)?.[1]
  if (redstone !== undefined) return redstone.includes('_') ? undefined : [redstone, 'USD']

  const words = text.split(/\s+/).filter((word) => !FILLER.test(word))
  if (symbolOf(words.join('')) === base) return undefined
  const isRate = /exchange.rate/i.test(text)
  const separated = [...text.matchAll(/(?<![A-Za-z0-9.])([A-Za-z0-9.]+)(?:\s*[-–_:]\s*| to | in | per )(?=([A-Za-z0-9.]+))/g)].findLast(
    ([, first = '', second = '']) => isSymbol(first) && (isRate ? isSymbol(second) : isQuote(second)),
  )
  if (separated) return separated[0].endsWith(' per ') ? [separated[2], separated[1]] : [separated[1], separated[2]]

  const [first = '', second] = words
  if (words.length === 2 && second !== undefined && isSymbol(first) && isQuote(second)) return [first, second]
  if (words.some((word) => symbolOf(word) === base + quote)) return [base, quote]
  if (words.some((word) => symbolOf(word) === quote + base)) return [quote, base]
  const joined = words.length === 1 ? JOINED_PAIR.exec(symbolOf(first)) : null
  return joined ? [joined[1], joined[2]] : undefined
}
