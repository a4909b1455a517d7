import type { NamedAbiParameter } from './signature'
import { type Decimals, rangeOf, scaleOfField } from './values'

/** Nouns that name an identifier, a counter, a point in time or a code. */
const NOT_AMOUNTS = new Set(
  [
    'id ids pid index idx indices indexes nonce nonces count counter round epoch sequence outcome cardinality',
    'at time date deadline expiry expiration expires maturity eta until after before start end duration period seconds block height',
    'decimals version status state type kind code',
  ].flatMap((line) => line.split(' ')),
)

/** Names that are no amount although their last word does not show it. `sqrtPriceX96` is a binary fixed-point number. */
const NOT_AMOUNT_PHRASES =
  /\b(?:ticks?(?! size)|timestamps?|time stamp|nonce)\b|\b(?:block|round|sequence|serial) num(?:ber)?$|\bx (?:64|96|128)$|^valid (?:to|from)$/

/** Indexes of interest and prices are fixed-point numbers, not positions in a list. */
const RATE_INDEX = /\b(?:liquidity|borrow|supply|interest|reward|funding|price) index$/

/** What follows one of these words only qualifies the noun before it, as in `rewardPerBlock`. */
const QUALIFIER = / (?:per|at|for|of|by|in) .+$/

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
  if (words === 'answered in round') return true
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

const isUnnamed = ({ name }: NamedAbiParameter): boolean => /^(?:arg|value)\d+_*$/.test(name)

/**
 * Returns the scales for `fromAbi`, `fieldsOf` and `scaleOfField` under which `decimals` applies only to amounts. It does not apply to a
 * field that {@link isNonAmountName}, to an integer too small to hold one whole unit, or to a narrow unnamed integer beside a wide one. An
 * entry in `decimalsOf` always applies, so the two tokens of a swap can differ.
 *
 * @example
 * const { inputs } = readEvent('Swap(int256 amount0, int256 amount1, int24 tick)')
 * const scales = amountScales(inputs, { decimals: 18, decimalsOf: { amount1: 6 } })
 * inputs.map((field) => scaleOfField(field, scales)) // => [18, 6, 0]
 */
export function amountScales(fields: readonly NamedAbiParameter[], { decimals, decimalsOf }: Decimals): Required<Decimals> {
  const hasWideAmount = integerFields(fields).some((field) => !isNarrow(field) && !isNonAmountName(field.name))
  const isAmount = (field: NamedAbiParameter) =>
    !isNonAmountName(field.name) && 10n ** BigInt(decimals) < limitOf(field) && !(hasWideAmount && isUnnamed(field) && isNarrow(field))
  return { decimals, decimalsOf, isAmount }
}

/** Returns the fields that `decimals` would scale if it applied to every integer, and that {@link amountScales} leaves whole. */
export function wronglyScaledFields(fields: readonly NamedAbiParameter[], { decimals, decimalsOf }: Decimals): NamedAbiParameter[] {
  const scales = amountScales(fields, { decimals, decimalsOf })
  return integerFields(fields).filter((field) => scaleOfField(field, scales) !== scaleOfField(field, { decimals, decimalsOf }))
}
