import { compareDecimals, readDecimal } from './decimal'

/**
 * Cuts a plain decimal after `places` decimals, for a sentence that compares it with `other`. It keeps more decimals if the shorter number
 * would be zero, or would compare differently, so that the sentence stays true.
 *
 * @example
 * shortenDecimal('0.12999', '0.5', 2) // => '0.12'
 * shortenDecimal('0.12999', '0.125', 2) // => '0.129'
 */
export function shortenDecimal(amount: string, other: string, places: number): string {
  const point = amount.indexOf('.')
  if (point < 0) return amount
  const orderOf = (text: string) => compareDecimals(readDecimal(text), readDecimal(other))
  const order = orderOf(amount)
  for (let end = point + 1 + places; end < amount.length; end++) {
    const short = amount.slice(0, end).replace(/\.?0*$/, '')
    if (/[1-9]/.test(short) && orderOf(short) === order) return short
  }
  return amount
}
