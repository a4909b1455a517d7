import { absolute, add, compareDecimals, divide, type Exact, multiply, readDecimal, subtract, writeDecimal } from '../kit'
import type { Config } from './config'
import type { Range, State } from './state'

const MAX_FACTOR = readDecimal('5')
const EXTRA_DECIMALS = 6

const larger = (a: Exact, b: Exact) => (compareDecimals(a, b) < 0 ? b : a)
const smaller = (a: Exact, b: Exact) => (compareDecimals(a, b) < 0 ? a : b)

/** Returns the end of a range that an amount lies beyond, if any. */
export function crossedEnd(amount: string, { min, max }: Range): string | undefined {
  const number = readDecimal(amount)
  return compareDecimals(number, readDecimal(min)) < 0 ? min : compareDecimals(number, readDecimal(max)) > 0 ? max : undefined
}

/**
 * Returns the expected range in force, and the state that keeps it. A range follows a value that was written outside it, as after a
 * release. It then stays there, so that a value which hovers around an end of the configured range is held only once.
 */
export function expectedRange(
  { expectedMin: min, expectedMax: max }: Config,
  { reference, moved }: State,
): Pick<State, 'moved'> & { range?: Range } {
  if (min === undefined || max === undefined) return {}
  const from = { min, max }
  let range = moved?.from.min === min && moved.from.max === max ? moved.to : from
  if (reference && crossedEnd(reference.amount, range)) range = follow(from, readDecimal(reference.amount), range)
  return range === from ? { range } : { range, moved: { from, to: range } }
}

/**
 * A positive range moves, because after a collapse the old level is what a reply in cents looks like. A range that reaches 0 belongs to a
 * series that swings back, so it only widens.
 */
function follow(configured: Range, level: Exact, current: Range): Range {
  const [min, max] = [readDecimal(configured.min), readDecimal(configured.max)]
  if (min.coefficient > 0n && level.coefficient > 0n) {
    const factor = smaller(MAX_FACTOR, divide(max, min, EXTRA_DECIMALS))
    return { min: writeDecimal(divide(level, factor, level.scale + EXTRA_DECIMALS)), max: writeDecimal(multiply(level, factor)) }
  }
  const margin = larger(subtract(max, min), absolute(level))
  return compareDecimals(level, readDecimal(current.min)) < 0
    ? { ...current, min: writeDecimal(subtract(level, margin)) }
    : { ...current, max: writeDecimal(add(level, margin)) }
}
