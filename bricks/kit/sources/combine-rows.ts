import { add, compareDecimals, divide, readDecimal, writeDecimal } from '../numbers/decimal'

/** How the values of several rows become one number. */
export const COMBINATIONS = ['sum', 'mean', 'median', 'min', 'max', 'count'] as const

export type Combination = (typeof COMBINATIONS)[number]

/** Combines the values of one or more rows as the List brick does. */
export function combineRows(values: readonly (string | boolean)[], combine: Combination = 'sum'): string {
  if (combine === 'count') return String(values.length)
  const numbers = values.map((item) => readDecimal(String(item))).sort(compareDecimals)
  const middle = numbers.slice(Math.ceil(numbers.length / 2) - 1, Math.floor(numbers.length / 2) + 1)
  const items = { sum: numbers, mean: numbers, median: middle, min: numbers.slice(0, 1), max: numbers.slice(-1) }[combine]
  const sum = items.reduce(add)
  return writeDecimal(combine === 'mean' || combine === 'median' ? divide(sum, readDecimal(String(items.length)), 18) : sum)
}
