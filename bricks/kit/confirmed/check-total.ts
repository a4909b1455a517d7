import { Fault } from '../fault'
import { absolute, add, compareDecimals, type Exact, multiply, readDecimal, subtract, writeDecimal } from '../numbers/decimal'

/** A number, and how many decimals the source wrote. */
export interface Amount {
  value: string
  decimals: number
}

const ZERO: Exact = { coefficient: 0n, scale: 0 }
/** A source that adds with floating-point numbers is off by about this share of the amounts. */
const FLOAT_ERROR: Exact = { coefficient: 1n, scale: 13 }

/** Returns the sum of the parts, and whether it equals the total within the error that rounding each number can cause. */
export function compareWithTotal(parts: readonly Amount[], total: Amount): { sum: string; addsUp: boolean } {
  const numbers = parts.map(({ value }) => readDecimal(value))
  const sum = numbers.reduce(add, ZERO)
  const decimals = parts.reduce((most, part) => Math.max(most, part.decimals), 0)
  const tolerance = [
    { coefficient: 5n * BigInt(parts.length), scale: decimals + 1 },
    { coefficient: 5n, scale: total.decimals + 1 },
    multiply(numbers.map(absolute).reduce(add, ZERO), FLOAT_ERROR),
  ].reduce(add)
  return { sum: writeDecimal(sum), addsUp: compareDecimals(absolute(subtract(sum, readDecimal(total.value))), tolerance) <= 0 }
}

/** Refuses parts that do not add up to their total. @throws {Fault} `total_mismatch`. */
export function checkTotal(parts: readonly Amount[], total: Amount, name: string): void {
  const { sum, addsUp } = compareWithTotal(parts, total)
  if (!addsUp)
    throw new Fault('total_mismatch', `The rows add up to ${sum}, but their total ${name} is ${total.value}.`, {
      remedy: 'Check the source: a row may be missing or wrong. If the total covers other rows, confirm the source again.',
    })
}
