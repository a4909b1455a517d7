import { absolute, add, compareDecimals, divide, type Exact, multiply, readDecimal, subtract, writeDecimal } from '../kit'
import type { Config } from './config'
import type { Range, State } from './state'

const TYPED_FACTOR = readDecimal('2')
const PROPOSED_FACTOR = readDecimal('5')
/** With `PROPOSED_FACTOR` to the other side, a range spans less than 100, so it never includes both a value and that value in cents. */
const RECOVERY_FACTOR = readDecimal('15')
const EXTRA_DECIMALS = 6

const larger = (a: Exact, b: Exact) => (compareDecimals(a, b) < 0 ? b : a)
const smaller = (a: Exact, b: Exact) => (compareDecimals(a, b) < 0 ? a : b)

/** Returns the end of a range that an amount lies beyond, if any. */
export function crossedEnd(amount: string, { min, max }: Range): string | undefined {
  const number = readDecimal(amount)
  if (min !== '' && compareDecimals(number, readDecimal(min)) < 0) return min
  return max !== '' && compareDecimals(number, readDecimal(max)) > 0 ? max : undefined
}

export const isPositive = (amount = ''): boolean => amount !== '' && readDecimal(amount).coefficient > 0n

export const describeRange = ({ min, max }: Range): string => `${min || '−∞'} to ${max || '∞'}`

/**
 * Returns the expected range in force, and the state that keeps it. A range follows a value that was written outside it, as after a
 * release. It then stays there, so that a value which hovers around an end of the configured range is held only once.
 */
export function expectedRange(
  { expectedMin: min = '', expectedMax: max = '', proposed }: Config,
  { reference, moved }: State,
): Pick<State, 'moved'> & { range?: Range } {
  if (min === '' && max === '') return {}
  const from = { min, max }
  const canMove = proposed && isPositive(min) && max !== ''
  let range = moved?.from.min === min && moved.from.max === max ? moved.to : from
  // A range that moved while it was proposed may exclude what has since become the owner’s.
  if (!canMove && [min, max].some((end) => end !== '' && crossedEnd(end, range))) range = from
  // A feed may hold a 0 from before the brick was added, which a positive range must not follow.
  if (reference && crossedEnd(reference.amount, range) && (isPositive(reference.amount) || !isPositive(min)))
    range = canMove ? move(from, readDecimal(reference.amount)) : widen(from, readDecimal(reference.amount), range)
  return range === from ? { range } : { range, moved: { from, to: range } }
}

const shrink = (level: Exact, factor: Exact) => divide(level, factor, level.scale + EXTRA_DECIMALS)

/** Limits a factor to the span of a positive range, so that a narrow range gets a narrow margin. */
const factorOf = ({ min, max }: Range, limit: Exact): Exact =>
  max === '' ? limit : smaller(limit, divide(readDecimal(max), readDecimal(min), EXTRA_DECIMALS))

/** Moves a proposed range. It leaves room for a recovery, but after a collapse the old level is what a reply in cents looks like. */
function move(configured: Range, level: Exact): Range {
  const factor = factorOf(configured, PROPOSED_FACTOR)
  return {
    min: writeDecimal(smaller(shrink(level, factor), larger(readDecimal(configured.min), shrink(level, RECOVERY_FACTOR)))),
    max: writeDecimal(larger(multiply(level, factor), smaller(readDecimal(configured.max), multiply(level, RECOVERY_FACTOR)))),
  }
}

/** Extends only the end that was crossed, so that the configured range still passes. */
function widen(configured: Range, level: Exact, current: Range): Range {
  const { min, max } = configured
  const isBelow = current.min !== '' && compareDecimals(level, readDecimal(current.min)) < 0
  const withEnd = (lower: Exact, upper: Exact) =>
    isBelow ? { ...current, min: writeDecimal(lower) } : { ...current, max: writeDecimal(upper) }
  if (isPositive(min)) {
    const factor = factorOf(configured, TYPED_FACTOR)
    return withEnd(shrink(level, factor), multiply(level, factor))
  }
  const margin = min === '' || max === '' ? absolute(level) : larger(subtract(readDecimal(max), readDecimal(min)), absolute(level))
  return withEnd(subtract(level, margin), add(level, margin))
}
