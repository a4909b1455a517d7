import { absolute, compareDecimals, type Exact, medianOf, multiply, subtract } from '..'

/**
 * Returns for each value whether it is within `k` median absolute deviations (MAD) of the median. If at least half of the values are equal,
 * the MAD is zero and all are kept, since the median is that value anyway.
 */
export function withinDeviations(values: readonly Exact[], k: Exact): boolean[] {
  const middle = medianOf(values, 'mean-of-two')
  if (!middle) return []
  const deviations = values.map((value) => absolute(subtract(value, middle)))
  const medianDeviation = medianOf(deviations, 'mean-of-two')
  if (!medianDeviation || medianDeviation.coefficient === 0n) return values.map(() => true)
  const maxDeviation = multiply(medianDeviation, k)
  return deviations.map((deviation) => compareDecimals(deviation, maxDeviation) <= 0)
}
