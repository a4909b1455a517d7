import { SUM_TOLERANCE } from './total-sums'

/** The relative error of adding doubles. */
const EXACT = 1e-12

/**
 * Lets the labelled totals decide about rows that equal a sum. Such a row is an `item` if a total includes it, and a `subtotal` if the total
 * adds up only without it. The result lacks the rows that no total decides.
 */
export function checkSuspects(
  numbers: readonly number[],
  labels: readonly (string | undefined)[],
  suspects: readonly number[],
): Map<number, 'item' | 'subtotal'> {
  const verdicts = new Map<number, 'item' | 'subtotal'>()
  if (suspects.length === 0) return verdicts
  const isSuspect = new Set(suspects)
  const prefixSums = (counts: (at: number) => boolean) => {
    const sums = [0]
    for (const [at, number] of numbers.entries())
      sums.push((sums[at] ?? 0) + (number && labels[at] === undefined && counts(at) ? number : 0))
    return sums
  }
  const [withSuspects, withoutSuspects] = [prefixSums(() => true), prefixSums((at) => !isSuspect.has(at))]
  const totals = labels.flatMap((label, at) => (label && numbers[at] ? [at] : []))
  const decided = new Set<string>()
  for (const [index, at] of totals.entries()) {
    const [previous = -1, next = numbers.length] = [totals[index - 1], totals[index + 1]]
    const ranges = [
      [previous + 1, at],
      [0, at],
      [at + 1, next],
      [0, numbers.length],
    ] as const
    for (const [from, to] of ranges) {
      const errorOf = (sums: number[]) => Math.abs(((sums[to] ?? 0) - (sums[from] ?? 0)) / (numbers[at] ?? 1) - 1)
      const [asItems, asSubtotals] = [errorOf(withSuspects), errorOf(withoutSuspects)]
      const [better, worse] = [Math.min(asItems, asSubtotals), Math.max(asItems, asSubtotals)]
      // A rounded total cannot decide about a row that is smaller than its rounding.
      const isDecisive = better <= SUM_TOLERANCE && worse > (better < EXACT ? EXACT : SUM_TOLERANCE)
      if (!isDecisive || decided.has(`${from} ${to}`)) continue
      // A total that equals the suspect alone, such as a footer below it, does not add it to anything.
      if (withoutSuspects[to] === withoutSuspects[from]) continue
      decided.add(`${from} ${to}`)
      for (let row = from; row < to; row++)
        if (isSuspect.has(row) && !verdicts.has(row)) verdicts.set(row, asItems < asSubtotals ? 'item' : 'subtotal')
    }
  }
  return verdicts
}
