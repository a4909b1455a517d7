import { absolute, add, compareDecimals, multiply, subtract } from './decimal'
import { readDecimal, writeDecimal } from './decimal-text'

/** The values that an owner lets through a brick that would hold them. Both ends are decimals, and are included. */
export interface ReleasedRange {
  min: string
  max: string
}

/** How far a released price may go on moving by default, as a percentage of the held value. */
export const DEFAULT_MARGIN_PERCENT = '50'

/** A margin is below 100 %, because a fall to 0 would otherwise pass. */
export const MARGIN_PERCENT = /^(?:0|[1-9]\d?)(?:\.\d{1,4})?$/

const isAtMost = (a: string, b: string): boolean => compareDecimals(readDecimal(a), readDecimal(b)) <= 0

/** Whether a range includes an amount. */
export const isReleased = (amount: string, range: ReleasedRange | undefined): boolean =>
  range !== undefined && isAtMost(range.min, amount) && isAtMost(amount, range.max)

/**
 * Returns the range from the last written value to a margin beyond the held one.
 * @example rangeOfJump({ reference: '100', value: '70' }, '50') // => { min: '35', max: '100' }
 */
export function rangeOfJump({ reference, value }: { reference: string; value: string }, marginPercent: string): ReleasedRange {
  const held = readDecimal(value)
  const margin = multiply(absolute(held), multiply(readDecimal(marginPercent), readDecimal('0.01')))
  return isAtMost(value, reference)
    ? { min: writeDecimal(subtract(held, margin)), max: reference }
    : { min: reference, max: writeDecimal(add(held, margin)) }
}
