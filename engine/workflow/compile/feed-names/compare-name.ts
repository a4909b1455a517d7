import { readNamedPair } from '../../../../bricks/kit/pairs/match-pair'
import { ALIASES, assetOf, isCurrency } from './symbols'
import { UNKNOWN, type ValuePair } from './trace-pairs'

/** Words that look like symbols, or stand between the two sides of a pair. */
const NOISE =
  /(?<![a-z\d])(?:[TV]WAP|[ES]MA|EWMA|NAV|TVL|spot|last|bid|ask|avg|mid|median|index|price|feed|oracle|test|demo|v\d+)(?![a-z\d])/gi
const DOLLARS = /(?<=(?:\/|\bin |[,(])\s*)(?:(?:U\.?S\.? )?dollars?\b|(?:US)?\$(?!\w))/gi
/** The currency at the end of a name such as “Reserves, BTC” or “Price in USD”. */
const LAST_UNIT = /(?:\bin |[,(/]\s*)(\w+)\)?$/

/** How a feed’s name contradicts its value. `named` is the pair that the name states. */
export interface NameMismatch {
  named: ValuePair
  isInverse: boolean
  message: string
}

/** Compares a feed’s name with what is known about its value. Only a side that both state can differ. */
export function compareName(name: string, value: ValuePair): NameMismatch | undefined {
  const { base, quote, calculation } = value
  if (!base && !quote && !calculation) return undefined
  const named = readName(name, value)
  const differs = (side: 'base' | 'quote') => named[side] && value[side] && named[side] !== value[side]
  if (!(calculation ? named.quote : differs('base') || differs('quote'))) return undefined
  const isInverse = !calculation && (!quote || named.base === quote) && (!base || named.quote === base)
  const pair = base && quote ? `a price of ${base} in ${quote}` : quote ? `in ${quote}` : `a price of ${base}`
  const actual = calculation ? `${calculation}, which is not a price in ${named.quote}` : pair
  return { named, isInverse, message: `The feed is named “${name}”, but its value is ${actual}.` }
}

/** Owners write freer names than the publishers that Feed read checks, so words that are no symbols are left out. */
function readName(name: string, { base, quote }: ValuePair): ValuePair {
  const text = name
    .replace(DOLLARS, 'USD')
    .replace(NOISE, '')
    .replace(/\$/g, '')
    .replace(/[\s_]+/g, ' ')
    .replace(/^[ :-]+|[ ,-]+$/g, '')
    .replace(/^([A-Z]{3,4}) per (?!OZ)([A-Z]+)$/, '$2 / $1')
    .replace(/^([A-Z]{3,4}) of (\w+)$/, (whole, unit, asset) => (isCurrency(unit) ? `${asset} / ${unit}` : whole))
    // A longer name, such as “Staked Ether” or “Bitcoin Cash”, is another asset.
    .replace(/(?<=^|\/ ?| in )[a-z]+(?! (?!in |to )[a-z])\b/gi, (word) => ALIASES[word.toUpperCase()] ?? word)
  const found = readNamedPair(/^[a-z]+[- ][a-z]+$/.test(text) ? text.toUpperCase() : text, base || '?', quote || '?')
  const unit = LAST_UNIT.exec(text)?.[1] ?? ''
  const hasOwnUnit = unit !== '' && assetOf(unit) === quote && !base
  const [left = '', right = ''] = typeof found !== 'string' ? found : ['', isCurrency(unit) && assetOf(unit) !== base ? unit : '']
  const isKnown = (word: string) => isCurrency(word) || [base, quote].includes(assetOf(word))
  const isSymbol = (word: string) => isKnown(word) || /[A-Z].*[A-Z]/.test(word) || (word.length < 6 && name === name.toLowerCase())
  // A lone symbol, as in “BTC price”, may be either side.
  if (isCurrency(text)) return { base: assetOf(text) === quote ? '' : assetOf(text), quote: base || quote ? '' : assetOf(text) }
  // “Bitcoin (BTC)” repeats its asset, and “ETH/USDC pool, EUR” states its unit apart from the pair.
  if (assetOf(left) === assetOf(right) || hasOwnUnit) return UNKNOWN
  // “USD/oz” and “NAV/share” are units, and not pairs.
  if (!isKnown(right) && !(base && isSymbol(right) && assetOf(left) !== quote)) return UNKNOWN
  // In “main ETH”, the first word only describes the asset.
  if (/^(?:\w+ \w+|[a-z]+-[a-z]+)$/.test(text) && assetOf(right) === base && !isKnown(left)) return UNKNOWN
  const isSpelledOut = /^[A-Z]{7,}$/.test(left) && left[0] === base[0] && !isCurrency(base)
  const isShortName = /^[A-Z][a-z]{0,3} ?\//.test(text) && /^(?:BTC|ETH|BNB|SOL|DOT|AVAX)$/.test(base) && left[0] !== base[0]
  return { base: (isSymbol(left) || isShortName) && !isSpelledOut ? assetOf(left) : '', quote: assetOf(right) }
}
