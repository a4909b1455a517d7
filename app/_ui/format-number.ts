/** How many digits are shown. Beyond `maxWholeDigits` or `maxLeadingZeros`, a number is written with an exponent. */
const PRECISION = {
  normal: { decimals: 8, significant: 8, maxWholeDigits: 24, maxLeadingZeros: 17 },
  short: { decimals: 2, significant: 6, maxWholeDigits: 12, maxLeadingZeros: 7 },
} as const

const MINUS = '\u2212'

/** The options of {@link formatNumber}. */
export interface NumberFormat {
  /** Shows fewer digits, for wires, bricks and chart axes. */
  short?: boolean | undefined
  /** The name of the port or field. The digits of an id, a year or a timestamp are neither grouped nor shortened. */
  name?: string | undefined
  /** The values that are shown beside this one; see {@link formatNumbers}. */
  among?: readonly string[] | undefined
}

interface Digits {
  sign: string
  whole: string
  /** Has no trailing zeros. */
  fraction: string
}

function parseDigits(value: string): Digits | undefined {
  const [, minus, whole, padded = ''] = /^(-?)(0|[1-9]\d*)(?:\.(\d+))?$/.exec(value) ?? []
  if (whole === undefined) return undefined
  const fraction = trimZeros(padded)
  return { sign: minus && (whole !== '0' || fraction) ? MINUS : '', whole, fraction }
}

function trimZeros(digits: string): string {
  let end = digits.length
  while (digits[end - 1] === '0') end--
  return digits.slice(0, end)
}

/** Whether a text is a decimal number. One with a leading zero, such as a postcode, is not. */
export const isNumberText = (value: string): boolean => parseDigits(value) !== undefined

const mayBeYear = (value: string): boolean => /^(19|20)\d\d$/.test(value)

const IDENTIFIER_NAME =
  /(^|_)(ids?|year|date|time|timestamp|ts|at|expiry|deadline|block|round|nonce|epoch|code|zip|phone)(_(number|ms|s|seconds|unix))?$/

const isIdentifier = (value: string, name = ''): boolean =>
  /^\d+$/.test(value) &&
  IDENTIFIER_NAME.test(
    name
      .replace(/([a-z])([A-Z])/g, '$1_$2')
      .replace(/\W+/g, '_')
      .toLowerCase(),
  )

/**
 * Formats a decimal string for reading: with thousands separators, and without trailing zeros. It never rounds, and “…” stands for digits
 * that are left out. An integer that may be a year has no separator. Any other text is returned unchanged.
 *
 * @example
 * formatNumber('106014.90500000') // '106,014.905'
 * formatNumber('0.333333333333333333') // '0.33333333…'
 */
export const formatNumber = (value: string, { among = [], ...format }: NumberFormat = {}): string =>
  formatNumbers([value, ...among], format)[0] ?? value

/** Formats values that are shown together, such as a table’s column. They get the same decimals, and enough to tell them apart. */
export function formatNumbers(values: readonly string[], { short, name }: Omit<NumberFormat, 'among'> = {}): string[] {
  if (values.every(mayBeYear)) return [...values]
  const precision = PRECISION[short ? 'short' : 'normal']
  const parsed = values.map((value) => (isIdentifier(value, name) ? undefined : parseDigits(value)))
  const all = parsed.filter((digits) => digits !== undefined)
  const distinct = new Set(all.map(({ sign, whole, fraction }) => `${sign}${whole}.${fraction}`)).size
  const plain = all.filter((one) => exponentOf(one, precision) === undefined)
  const longest = Math.max(0, ...plain.map(({ fraction }) => fraction.length))
  const needed = Math.max(precision.decimals, ...plain.map((one) => (one.fraction ? precision.significant - 1 - magnitudeOf(one) : 0)))
  for (let extra = 0; ; extra++) {
    const decimals = Math.min(longest, needed + extra)
    const write = (one: Digits) => {
      const exponent = exponentOf(one, precision)
      return exponent === undefined ? writePlain(one, decimals) : writeScientific(one, exponent, precision.significant + extra)
    }
    // Two values must differ in a digit, because an ellipsis alone is easy to overlook.
    if (new Set(all.map((one) => write(one).replace('…', ''))).size < distinct) continue
    return values.map((value, at) => (parsed[at] ? write(parsed[at]) : value))
  }
}

type Precision = (typeof PRECISION)[keyof typeof PRECISION]

/** Returns the power of ten of the first significant digit. */
const magnitudeOf = ({ whole, fraction }: Digits): number => (whole === '0' ? -fraction.search(/[1-9]/) - 1 : whole.length - 1)

function exponentOf(digits: Digits, { maxWholeDigits, maxLeadingZeros }: Precision): number | undefined {
  const magnitude = magnitudeOf(digits)
  return magnitude >= maxWholeDigits || -magnitude - 1 > maxLeadingZeros ? magnitude : undefined
}

function writePlain({ sign, whole, fraction }: Digits, decimals: number): string {
  const grouped = whole.replace(/\B(?=(\d{3})+$)/g, ',')
  const shown = decimals === 0 ? '' : `.${fraction.slice(0, decimals).padEnd(decimals, '0')}`
  return `${sign}${grouped}${shown}${fraction.length > decimals ? '…' : ''}`
}

function writeScientific({ sign, whole, fraction }: Digits, exponent: number, significant: number): string {
  const digits = trimZeros(`${whole}${fraction}`.replace(/^0+/, ''))
  const rest = digits.slice(1, significant).padEnd(significant - 1, '0')
  const mantissa = `${digits[0]}.${rest}${digits.length > significant ? '…' : ''}`
  return `${sign}${mantissa}e${String(exponent).replace('-', MINUS)}`
}
