import type { TokenAmount } from '../definition/token-amount'
import { isNonAmountName, wordsOfName } from './amount-fields'
import type { NamedAbiParameter } from './signature'
import { type Decimals, decimalsFor, rangeOf, scaleOfField } from './values'

/** Words that contracts use for fixed-point numbers. Any other integer may be a plain count, so it gets no warning without decimals. */
const AMOUNT_WORDS =
  /\b(?:values?(?! \d)|amounts?|amt|wad|assets|shares|tokens|balances?|supply|allowance|reserves?|votes|weight|collateral|debt|deposit|payout|rewards?|price|answer|current|health factor)\b/

/** Whether an integer is a token amount or a price, judged by its size and by `name`, which may be that of the function returning it. */
export const looksLikeAmount = ({ type }: { type: string }, name: string): boolean =>
  (rangeOf(type.replace(/\[.*$/, ''))?.below ?? 0n) > 1n << 48n && AMOUNT_WORDS.test(wordsOfName(name)) && !isNonAmountName(name)

/** Whether parameters have the form of ERC-1155, whose amounts count items of one token id. */
export const countsItems = (fields: readonly NamedAbiParameter[]): boolean =>
  fields.some(({ name }) => /^ids?$/.test(name)) && fields.some(({ name }) => /^(?:operator|account|owner)$/.test(name))

/**
 * Describes an integer field for a brick’s `tokenAmounts`, or returns undefined if it is not an amount. `settings` are the raw settings in
 * the graph: a `decimals` of 0 that is written there asks for base units, while the default does not.
 */
export function tokenAmountOf(
  field: NamedAbiParameter,
  scales: Decimals,
  settings: Readonly<Record<string, unknown>>,
  name = field.name,
): TokenAmount | undefined {
  if (!/^u?int/.test(field.type)) return undefined
  const scale = scaleOfField(field, scales)
  if (scale === 0 && !looksLikeAmount(field, name)) return undefined
  const isChosen = scale > 0 || settings.decimals !== undefined || decimalsFor(field.name, scales) !== undefined
  return {
    name,
    decimals: isChosen ? scale : undefined,
    withDecimals: (decimals) => ({ path: 'decimalsOf', value: { ...scales.decimalsOf, [field.name]: decimals } }),
  }
}
