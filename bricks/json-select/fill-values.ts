import { canonicalDecimal, decimalLiteral, type Json } from '../kit'
import { fillWarning, isFillCandidate, judgeFillValues, selectedFillFault } from '../kit/numbers/fill-values'
import type { Reading } from '../kit/reading'
import { unicodePattern } from '../kit/standards/unicode/pattern'
import type { JsonSelectConfig } from './config'

const NUMBER = /^[+-]?\d{1,40}(?:\.\d{1,40})?(?:e[+-]?\d\d?)?$/i

/**
 * Returns the matches without the fill values that the settings skip. The default for an item is never one.
 * @throws {Fault} `fill_value` if one would be output.
 */
export function checkFillValues(
  found: readonly Json[],
  { as, take, path, fillValues, itemDefault }: JsonSelectConfig,
  reading: Reading,
): readonly Json[] {
  if (as !== 'decimal' || fillValues === 'keep' || (take === 'one' && found.length > 1)) return found
  // A list keeps its fill values unless the settings say otherwise, because the List brick may deal with them.
  const onlyWarns = take === 'all' && fillValues === undefined
  const numberOf = (value: Json): string => {
    const literal = decimalLiteral(value)?.trim() ?? ''
    return value !== itemDefault && NUMBER.test(literal) ? canonicalDecimal(literal) : ''
  }
  const name = unicodePattern(/[\p{L}_%]+(?=[^\p{L}_%]*$)/u).exec(path.replace(/\[\?[^\]]*\]/g, ''))?.[0] ?? ''
  const isCandidate = (number: string) => isFillCandidate(number, found.length === 1 || onlyWarns ? name : '')
  const chosen = (take === 'all' ? found : take === 'last' ? found.slice(-1) : found.slice(0, 1)).map(numberOf).filter(isCandidate)
  if (chosen.length === 0) return found
  const { fills, suspects } = judgeFillValues(
    found.map(numberOf).filter((number) => number !== ''),
    fillValues,
  )
  const suspect = chosen.find((number) => suspects.has(number) || (onlyWarns && fills.has(number)))
  if (suspect) reading.explain(fillWarning(suspect, `“${path}”`))
  const fill = chosen.find((number) => fills.has(number))
  if (fill === undefined || onlyWarns) return found
  const rest = found.filter((value) => !fills.has(numberOf(value)))
  if (fillValues !== 'leave-out' || rest.length === 0) throw selectedFillFault(fill, `“${path}”`, rest.length > 0)
  reading.explain(`${found.length - rest.length} of ${found.length} values were skipped as fill values`)
  return rest
}
