import { Fault } from './fault'

/**
 * A canonical decimal string: no exponent, no plus sign, no trailing zeros after the point, and never `-0`. Every decimal is stored, hashed
 * and sent in this form.
 */
export type DecimalString = string

/** A rounding mode. `down` and `up` round toward and away from zero. The default everywhere is `half-even` (banker’s rounding). */
export type Rounding = 'half-even' | 'half-up' | 'down' | 'up' | 'floor' | 'ceil'

/** An exact decimal number, equal to `coefficient` · 10^−`scale`. */
export interface Exact {
  readonly coefficient: bigint
  readonly scale: number
}

const LITERAL = /^([+-]?)(\d*)(?:\.(\d*))?(?:[eE]([+-]?\d{1,5}))?$/
/** The maximum number of digits in a decimal. It exceeds what any chain or exchange uses, and bounds the memory that a number takes. */
export const MAX_DIGITS = 400

/** The default number of fractional digits in the result of a division. */
export const DIVISION_SCALE = 36

const MINUS = 45
const POINT = 46
const ZERO = 48
const NINE = 57
/** A double represents any integer of this many digits exactly, so numbers this short can be parsed on a fast path. */
const SHORT_DIGITS = 15
const COEFFICIENT_LIMIT = 10n ** BigInt(MAX_DIGITS)

/** The fast path of {@link readDecimal}, for short numbers without an exponent. Returns undefined if the full grammar is needed. */
function readShort(text: string): Exact | undefined {
  const { length } = text
  const negative = text.charCodeAt(0) === MINUS
  const from = negative ? 1 : 0
  if (length - from > SHORT_DIGITS || length === from) return undefined
  let digits = 0
  let point = -1
  for (let i = from; i < length; i++) {
    const char = text.charCodeAt(i)
    if (char >= ZERO && char <= NINE) digits = digits * 10 + (char - ZERO)
    else if (char === POINT && point < 0 && length > from + 1) point = i
    else return undefined
  }
  return { coefficient: BigInt(negative ? -digits : digits), scale: point < 0 ? 0 : length - point - 1 }
}

/**
 * Parses any decimal literal, such as `1e-07`, `+1.50` or `.5`, without losing precision.
 * @throws {Fault} `not_a_number`, `overflow`.
 *
 * @example
 * readDecimal('3482.24') // => { coefficient: 348224n, scale: 2 }
 */
export function readDecimal(text: string): Exact {
  const short = readShort(text)
  if (short) return short
  const found = LITERAL.exec(text.trim())
  const whole = found?.[2] ?? ''
  const fraction = found?.[3] ?? ''
  if (!found || whole.length + fraction.length === 0)
    throw new Fault('not_a_number', `“${text.slice(0, 60)}” is not a decimal number.`, {
      remedy: 'Select a field that holds a number, such as 3482.24.',
    })
  const exponent = Number(found[4] ?? 0)
  let scale = fraction.length - exponent
  if (whole.length + fraction.length > MAX_DIGITS || Math.abs(scale) > MAX_DIGITS) throw overflow()
  let coefficient = BigInt(whole + fraction)
  if (scale < 0) {
    coefficient *= 10n ** BigInt(-scale)
    scale = 0
  }
  return { coefficient: found[1] === '-' ? -coefficient : coefficient, scale }
}

/**
 * Formats an exact number as a canonical decimal string.
 * @throws {Fault} `overflow` beyond 400 digits.
 *
 * @example
 * writeDecimal({ coefficient: 1500n, scale: 3 }) // => '1.5'
 */
export function writeDecimal({ coefficient, scale }: Exact): DecimalString {
  if (coefficient === 0n && scale < MAX_DIGITS) return '0'
  const negative = coefficient < 0n
  const digits = (negative ? -coefficient : coefficient).toString()
  const whole = digits.length > scale ? digits.slice(0, digits.length - scale) : '0'
  if (digits.length > MAX_DIGITS || scale >= MAX_DIGITS) throw overflow()
  let text = whole
  if (scale > 0) {
    let end = digits.length
    const fractionStart = Math.max(0, digits.length - scale)
    while (end > fractionStart && digits.charCodeAt(end - 1) === ZERO) end--
    if (end > fractionStart)
      text = `${whole}.${digits.length < scale ? '0'.repeat(scale - digits.length) : ''}${digits.slice(fractionStart, end)}`
  }
  return negative ? `-${text}` : text
}

/**
 * Removes trailing zeros from the fraction, so that equal numbers have the same coefficient and scale.
 * @throws {Fault} `overflow` beyond 400 digits.
 */
export function trimDecimal(value: Exact): Exact {
  let { coefficient, scale } = value
  if (scale >= MAX_DIGITS || coefficient >= COEFFICIENT_LIMIT || coefficient <= -COEFFICIENT_LIMIT) throw overflow()
  if (coefficient === 0n) return { coefficient, scale: 0 }
  for (let step = 16; step > 0; step >>= 1) {
    const power = 10n ** BigInt(step)
    while (scale >= step && coefficient % power === 0n) {
      coefficient /= power
      scale -= step
    }
  }
  return { coefficient, scale }
}

/**
 * Converts any decimal literal to its canonical form.
 * @throws {Fault} `not_a_number`, `overflow`.
 *
 * @example
 * canonicalDecimal('+1.50e-3') // => '0.0015'
 */
export const canonicalDecimal = (text: string): DecimalString => writeDecimal(readDecimal(text))

/** Whether `value` is a decimal string that is already in canonical form. */
export function isDecimal(value: unknown): value is DecimalString {
  if (typeof value !== 'string') return false
  const { length } = value
  const from = value.charCodeAt(0) === MINUS ? 1 : 0
  if (length === from || length > MAX_DIGITS + 2) return false
  let point = -1
  for (let i = from; i < length; i++) {
    const char = value.charCodeAt(i)
    if (char === POINT) {
      if (point >= 0) return false
      point = i
    } else if (char < ZERO || char > NINE) return false
  }
  const whole = (point < 0 ? length : point) - from
  if (whole === 0 || (whole > 1 && value.charCodeAt(from) === ZERO)) return false
  if (point >= 0 && (point === length - 1 || value.charCodeAt(length - 1) === ZERO)) return false
  if (from === 1 && length === 2 && value.charCodeAt(1) === ZERO) return false
  return length - from - (point < 0 ? 0 : 1) <= MAX_DIGITS
}

function overflow(): Fault {
  return new Fault('overflow', `The number has more than ${MAX_DIGITS} digits.`, {
    remedy: 'Check the source or the formula: no chain can hold this value.',
  })
}

const POWERS_OF_TEN = Array.from({ length: 64 }, (_, exponent) => 10n ** BigInt(exponent))
const powerOfTen = (exponent: number): bigint => POWERS_OF_TEN[exponent] ?? 10n ** BigInt(exponent)

const align = (a: Exact, b: Exact): [bigint, bigint, number] => {
  if (a.scale === b.scale) return [a.coefficient, b.coefficient, a.scale]
  const scale = Math.max(a.scale, b.scale)
  return [a.coefficient * powerOfTen(scale - a.scale), b.coefficient * powerOfTen(scale - b.scale), scale]
}

/**
 * Returns the exact sum `a + b`.
 *
 * @example
 * writeDecimal(add(readDecimal('0.1'), readDecimal('0.2'))) // => '0.3'
 */
export function add(a: Exact, b: Exact): Exact {
  const [x, y, scale] = align(a, b)
  return { coefficient: x + y, scale }
}

/** Returns the exact difference `a − b`. */
export const subtract = (a: Exact, b: Exact): Exact => add(a, { coefficient: -b.coefficient, scale: b.scale })

/**
 * Returns the exact product `a · b`.
 *
 * @example
 * writeDecimal(multiply(readDecimal('1.1'), readDecimal('3'))) // => '3.3'
 */
export const multiply = (a: Exact, b: Exact): Exact => ({ coefficient: a.coefficient * b.coefficient, scale: a.scale + b.scale })

/**
 * Returns `a / b`, rounded to `scale` fractional digits.
 * @throws {Fault} `division_by_zero`.
 *
 * @example
 * writeDecimal(divide(readDecimal('2'), readDecimal('3'), 4)) // => '0.6667'
 */
export function divide(a: Exact, b: Exact, scale = DIVISION_SCALE, rounding: Rounding = 'half-even'): Exact {
  if (b.coefficient === 0n)
    throw new Fault('division_by_zero', 'A number was divided by zero.', {
      remedy: 'Guard the divisor with a Condition, or use another source.',
    })
  const shift = scale + b.scale - a.scale
  const numerator = shift >= 0 ? a.coefficient * powerOfTen(shift) : a.coefficient
  const denominator = shift >= 0 ? b.coefficient : b.coefficient * powerOfTen(-shift)
  return { coefficient: roundedQuotient(numerator, denominator, rounding), scale }
}

/**
 * Rounds or pads a number to exactly `scale` fractional digits.
 *
 * @example
 * writeDecimal(rescale(readDecimal('2.345'), 2)) // => '2.34'
 * writeDecimal(rescale(readDecimal('2.345'), 2, 'half-up')) // => '2.35'
 */
export function rescale(value: Exact, scale: number, rounding: Rounding = 'half-even'): Exact {
  if (scale >= value.scale) return { coefficient: value.coefficient * powerOfTen(scale - value.scale), scale }
  return { coefficient: roundedQuotient(value.coefficient, powerOfTen(value.scale - scale), rounding), scale }
}

function roundedQuotient(numerator: bigint, denominator: bigint, rounding: Rounding): bigint {
  const quotient = numerator / denominator
  const remainder = numerator % denominator
  if (remainder === 0n) return quotient
  const negative = numerator < 0n !== denominator < 0n
  const away = negative ? quotient - 1n : quotient + 1n
  const twice = 2n * (remainder < 0n ? -remainder : remainder)
  const size = denominator < 0n ? -denominator : denominator
  switch (rounding) {
    case 'down':
      return quotient
    case 'up':
      return away
    case 'floor':
      return negative ? away : quotient
    case 'ceil':
      return negative ? quotient : away
    case 'half-up':
      return twice >= size ? away : quotient
    case 'half-even':
      if (twice !== size) return twice > size ? away : quotient
      return quotient % 2n === 0n ? quotient : away
  }
}

/**
 * Compares two numbers like a sort comparator, returning −1, 0 or 1.
 *
 * @example
 * compareDecimals(readDecimal('9.5'), readDecimal('10')) // => -1
 */
export function compareDecimals(a: Exact, b: Exact): -1 | 0 | 1 {
  const [x, y] = align(a, b)
  return x < y ? -1 : x > y ? 1 : 0
}

/** Returns the absolute value. */
export const absolute = (value: Exact): Exact => (value.coefficient < 0n ? { coefficient: -value.coefficient, scale: value.scale } : value)

/**
 * Returns the signed deviation of `value` from `reference` in percent, rounded to 6 fractional digits. Returns null if the deviation is
 * infinite (only `reference` is 0) or has too many digits.
 */
export function percentOff(value: Exact, reference: Exact): DecimalString | null {
  if (reference.coefficient === 0n) return value.coefficient === 0n ? '0' : null
  const difference = subtract(value, reference)
  const percent = divide(multiply(difference, { coefficient: 100n, scale: 0 }), absolute(reference), 6)
  return absolute(percent).coefficient < 10n ** BigInt(MAX_DIGITS) ? writeDecimal(percent) : null
}

/**
 * Converts a decimal to the fixed-point integer that a contract with `decimals` decimals stores.
 * @throws {Fault} `overflow` beyond int256.
 *
 * @example
 * toFixedPoint('3482.24', 8) // => 348224000000n
 */
export function toFixedPoint(text: DecimalString, decimals: number, rounding: Rounding = 'half-even'): bigint {
  const { coefficient } = rescale(readDecimal(text), decimals, rounding)
  if (coefficient >= 1n << 255n || coefficient < -(1n << 255n))
    throw new Fault('overflow', `${text} with ${decimals} decimals does not fit in int256.`, { remedy: 'Use fewer decimals.' })
  return coefficient
}
