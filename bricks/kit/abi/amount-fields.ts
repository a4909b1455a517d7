import type { NamedAbiParameter } from './signature'
import { type Decimals, rangeOf } from './values'

/** Nouns that name an identifier, a counter, a point in time or a code. */
const NOT_AMOUNTS = new Set(
  [
    'id ids pid index idx indices indexes nonce nonces count counter round epoch sequence outcome cardinality',
    'at time date deadline expiry expiration expires maturity eta until start end duration period seconds block height',
    'ts updated created ms minutes hours days seq slot',
    'decimals version status state type kind code mode flag flags tier domain eid selector salt hash key bps',
  ].flatMap((line) => line.split(' ')),
)

/** Names that are no amount although their last word does not show it. `sqrtPriceX96` is a binary fixed-point number. */
const NOT_AMOUNT_PHRASES =
  /\b(?:ticks?(?! size)|timestamps?|time stamp|nonce)\b|\b(?:block|round|sequence|serial) num(?:ber)?$|\bx (?:64|96|128)$|^valid (?:to|from)$|\blast update$/

/** “Before” and “after” name a time only behind one of these words. `balanceAfter` is a balance. */
const TIME_LIMIT = /\b(?:valid|not|active|claimable|execut\w+|expires?|unlocks?|starts?|ends?) (?:before|after)$/

/** Indexes of interest and prices are fixed-point numbers, not positions in a list. */
const RATE_INDEX = /\b(?:liquidity|borrow|supply|interest|reward|funding|price) index$/

/** What follows one of these words only qualifies the noun before it, as in `rewardPerBlock`. */
const QUALIFIER = / (?:per|at|for|of|by|in|this) .+$| (?:before|after)\b.*$/

/** Splits an identifier into lower-case words and numbers: `sqrtPriceX96` becomes `sqrt price x 96`. */
export const wordsOfName = (name: string): string =>
  (name.replace(/IDs/g, 'Ids').match(/[A-Z]+(?![a-z])|[A-Z]?[a-z]+|\d+/g) ?? []).join(' ').toLowerCase()

/**
 * Whether an integer’s name shows that it is not an amount: a tick, an id, an index, a nonce, a count or a time.
 *
 * @example
 * ['tokenId', 'tickLower', 'updatedAt', 'rewardPerBlock'].map(isNonAmountName) // => [true, true, true, false]
 */
export function isNonAmountName(name: string): boolean {
  const words = wordsOfName(name)
  if (words === 'answered in round' || TIME_LIMIT.test(words)) return true
  const subject = words.replace(QUALIFIER, '')
  if (NOT_AMOUNT_PHRASES.test(subject)) return true
  const noun = subject.replace(/(?: \d+)+$/, '')
  return !RATE_INDEX.test(noun) && NOT_AMOUNTS.has(noun.split(' ').at(-1) ?? '')
}

/** Returns the integers and integer arrays of a signature, including those inside tuples. */
export const integerFields = (fields: readonly NamedAbiParameter[]): NamedAbiParameter[] =>
  fields.flatMap((field) => (/^u?int/.test(field.type) ? [field] : integerFields(field.components ?? [])))

const limitOf = ({ type }: NamedAbiParameter): bigint => rangeOf(type.replace(/\[.*$/, ''))?.below ?? 0n

/** Ticks and timestamps are stored in at most 48 bits, and token amounts in more. */
const isNarrow = (field: NamedAbiParameter): boolean => limitOf(field) <= 1n << 48n

/** With fewer decimals, the numbers are more likely measurements than tokens, and a narrow integer can hold one. */
const MIN_TOKEN_DECIMALS = 6

/** A rate or a price can be a small fixed-point number in a narrow integer. */
const isRate = ({ name }: NamedAbiParameter): boolean => /\b(?:rate|price|amount|answer)\b/.test(wordsOfName(name))

const isUnnamed = ({ name }: NamedAbiParameter): boolean => /^(?:arg|value)\d+_*$/.test(name)

/**
 * Returns the scales for `fromAbi`, `fieldsOf` and `scaleOfField` under which `decimals` applies only to amounts. It does not apply to a
 * field that {@link isNonAmountName}, to an integer too small to hold one whole unit, or to a narrow integer beside a wide amount, such as
 * a pool’s fee. An entry in `decimalsOf` always applies, so the two tokens of a swap can differ.
 *
 * @example
 * const { inputs } = readEvent('Swap(int256 amount0, int256 amount1, int24 tick)')
 * const scales = amountScales(inputs, { decimals: 18, decimalsOf: { amount1: 6 } })
 * inputs.map((field) => scaleOfField(field, scales)) // => [18, 6, 0]
 */
export function amountScales(fields: readonly NamedAbiParameter[], { decimals, decimalsOf }: Decimals): Required<Decimals> {
  const integers = integerFields(fields)
  const hasWideAmount = integers.some((field) => !isNarrow(field) && !isNonAmountName(field.name))
  const isAmount = (field: NamedAbiParameter): boolean => {
    // If the only integer is a wide index or count, such as a rebase index, the decimals can only be meant for it.
    if (isNonAmountName(field.name)) return integers.length === 1 && !isNarrow(field) && /\b(?:index|count)$/.test(wordsOfName(field.name))
    if (isRate(field)) return true
    const isBesideAmount = hasWideAmount && isNarrow(field) && (isUnnamed(field) || decimals >= MIN_TOKEN_DECIMALS)
    return 10n ** BigInt(decimals) < limitOf(field) && !isBesideAmount
  }
  return { decimals, decimalsOf, isAmount }
}
