import {
  canonicalJson,
  Fault,
  formatType,
  isPrice,
  type Price,
  readDecimal,
  rescale,
  sourceJson,
  type Value,
  type WireType,
  writeDecimal,
} from '../kit'
import { encodeSs58 } from '../kit/chains/ss58'
import { withPlainNumbers } from '../kit/json/plain-numbers'
import { timesAsDates } from '../kit/time/times-as-dates'

type Formatter = (value: Value) => string

const DIGITS = /^\d{1,2}$/
const MAX_DIGITS = 36

/** Keeps the source’s key order, and writes numbers without an exponent. */
const writePlainJson: Formatter = (value) => sourceJson(withPlainNumbers(value))

/** `canonical` follows RFC 8785, so workers write the same text even if a source varies the order, and others can reproduce its hash. */
const JSON_FORMATTERS: ReadonlyMap<string, Formatter> = new Map([
  ['json', writePlainJson],
  ['canonical', canonicalJson],
])

/** Returns why a format is invalid for a type, or undefined if it is valid. The empty format is always valid. */
export function refuseFormat(type: WireType, format: string): string | undefined {
  if (formatterFor(type, format)) return undefined
  const known = [...formatsOf(type), ...JSON_FORMATTERS.keys()].join(', ')
  return `“${format}” is not a format of ${formatType(type)}. Use ${known}, or none.`
}

/** Formats a placeholder’s value as text. @throws {Fault} `bad_input`. */
export function formatValue(name: string, type: WireType, format: string, value: Value): string {
  try {
    return formatterFor(type, format)?.(value) ?? ''
  } catch (cause) {
    if (!(cause instanceof TypeError)) throw cause
    throw new Fault('bad_input', `The value at “${name}” cannot be written: ${cause.message.replace(/\.$/, '')}.`, {
      remedy: `Check what is wired to ${name}.`,
      cause,
    })
  }
}

function formatsOf(type: WireType): string[] {
  switch (type.kind) {
    case 'optional':
      return formatsOf(type.of)
    case 'decimal':
      return ['a number of decimals such as 2']
    case 'price':
      return ['a number of decimals such as 2', 'pair', 'base', 'quote', 'time', 'sources']
    case 'time':
      return ['iso', 'date', 's', 'ms']
    case 'text':
      return ['json', 'url']
    case 'address':
      return type.chain === 'substrate' ? [...SS58_PREFIXES.keys()] : []
    default:
      return []
  }
}

/** Returns the formatter for a type and a format, or undefined if the type lacks that format. */
function formatterFor(type: WireType, format: string): Formatter | undefined {
  const asJson = JSON_FORMATTERS.get(format)
  if (type.kind === 'optional') {
    const write = formatterFor(type.of, format)
    return write && ((value) => (value === null ? (asJson ? 'null' : '') : write(value)))
  }
  if (asJson) return asJson
  switch (type.kind) {
    case 'decimal':
      return numberFormatter(format, (value) => value)
    case 'price':
      return numberFormatter(format, (value) => requirePrice(value).amount) ?? PRICE_FORMATTERS.get(format)
    case 'time':
      return TIME_FORMATTERS.get(format)
    case 'text':
      return TEXT_FORMATTERS.get(format)
    case 'bool':
    case 'bytes':
      return format === '' ? String : undefined
    case 'address': {
      const prefix = type.chain === 'substrate' ? SS58_PREFIXES.get(format) : undefined
      if (prefix !== undefined) return (value) => encodeSs58(requireAccount(value), prefix)
      return format === '' ? String : undefined
    }
    default:
      return format === '' ? (value) => writePlainJson(timesAsDates(type, value)) : undefined
  }
}

function numberFormatter(format: string, amountOf: (value: Value) => Value): Formatter | undefined {
  if (format === '') return (value) => requireNumber(amountOf(value))
  if (!DIGITS.test(format) || Number(format) > MAX_DIGITS) return undefined
  return (value) => toFixed(requireNumber(amountOf(value)), Number(format))
}

const requireNumber = (value: Value): string => {
  if (typeof value !== 'string') throw new TypeError('it is no number')
  return value
}

/** Rounds half to even and pads to exactly `digits` decimals, like `toFixed`: 3482.2 with 2 digits is 3482.20. */
function toFixed(amount: string, digits: number): string {
  const text = writeDecimal(rescale(readDecimal(amount), digits))
  if (digits === 0) return text
  const [whole = '', fraction = ''] = text.split('.')
  return `${whole}.${fraction.padEnd(digits, '0')}`
}

const requirePrice = (value: Value): Price => {
  if (!isPrice(value)) throw new TypeError('it is no price')
  return value
}

const PRICE_FORMATTERS: ReadonlyMap<string, Formatter> = new Map([
  ['pair', (value) => `${requirePrice(value).base}/${requirePrice(value).quote}`],
  ['base', (value) => requirePrice(value).base],
  ['quote', (value) => requirePrice(value).quote],
  ['time', (value) => iso(requirePrice(value).timeMs)],
  ['sources', (value) => requirePrice(value).sources.join(', ')],
])

const iso = (value: Value): string => {
  const date = new Date(Number(value))
  if (typeof value !== 'number' || Number.isNaN(date.getTime())) throw new TypeError('it is no time that a calendar has')
  return date.toISOString()
}

const TIME_FORMATTERS: ReadonlyMap<string, Formatter> = new Map([
  ['', iso],
  ['iso', iso],
  ['date', (value) => iso(value).split('T')[0] ?? ''],
  ['s', (value) => String(Math.floor(Number(value) / 1000))],
  ['ms', String],
])

/** The formats of a Substrate account, with their SS58 prefixes. */
const SS58_PREFIXES: ReadonlyMap<string, number> = new Map([
  ['polkadot', 0],
  ['kusama', 2],
  ['ss58', 42],
])

const requireAccount = (value: Value): string => {
  if (typeof value !== 'string' || !/^0x[0-9a-f]{64}$/.test(value)) throw new TypeError('it is not a Substrate account')
  return value
}

const requireText = (value: Value): string => {
  if (typeof value !== 'string') throw new TypeError('it is no text')
  return value
}

const TEXT_FORMATTERS: ReadonlyMap<string, Formatter> = new Map([
  ['', requireText],
  ['url', urlEncoded],
])

/** Percent-encodes everything but the unreserved characters of RFC 3986. */
function urlEncoded(value: Value): string {
  const text = requireText(value)
  if (!text.isWellFormed()) throw new TypeError('it holds half a character (a lone surrogate)')
  return encodeURIComponent(text).replace(/[!'()*]/g, (char) => `%${char.charCodeAt(0).toString(16).toUpperCase()}`)
}
