import * as z from 'zod'
import { compareDecimals, isDecimal, readDecimal, rescale, type SettledValue } from '../kit'
import type { Baseline } from './decide'

/** The stored state: the value that passed last, its time, and each feed’s last write time at that moment. */
export const memorySchema = z.object({
  amount: z.string().refine(isDecimal),
  timeMs: z.int(),
  feedTimesMs: z.array(z.int()).exactOptional(),
})

type Memory = z.output<typeof memorySchema>

/** What to compare the input with for each feed, and the fields to store if it passes. */
interface FeedComparison {
  baselines: readonly Baseline[]
  memory?: Pick<Memory, 'feedTimesMs'>
}

/**
 * Compares the input with a feed’s amount only if the feed holds that same quantity. For any other feed, the baseline is the input that
 * passed last, and the feed only tells whether and when it was written.
 */
export function compareLikeWithLike(feeds: readonly SettledValue[], amount: string, last: Memory | undefined): FeedComparison {
  const baselines = feeds.map((feed, index): Baseline => {
    if (!feed.otherValue) return holdsRounded(feed, amount) ? { ...feed, amount } : feed
    if (!last) return { amount, updatedAtMs: 0 }
    return { amount: last.amount, updatedAtMs: feed.updatedAtMs, isUnwritten: last.feedTimesMs?.[index] === feed.updatedAtMs }
  })
  return feeds.some(holdsOtherValue) ? { baselines, memory: { feedTimesMs: feeds.map(({ updatedAtMs }) => updatedAtMs) } } : { baselines }
}

export const holdsOtherValue = ({ otherValue }: SettledValue): boolean => otherValue === true

/** Whether `amount` would be rounded to what the feed holds. The rounding error of a feed with few decimals is not a move. */
function holdsRounded({ amount: held, decimals }: SettledValue, amount: string): boolean {
  const point = amount.indexOf('.')
  if (decimals === undefined || point < 0 || amount.length - point - 1 <= decimals) return false
  return compareDecimals(rescale(readDecimal(amount), decimals), readDecimal(held)) === 0
}
