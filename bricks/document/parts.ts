import { canonicalDecimal, plainValue, type Value } from '../kit'
import { MAX_VOTE_DIGITS } from '../kit/agree'

/** What stands at one place of a document. `amount` is there for a number, also one that is written as text. */
export interface Part {
  value: Value
  amount: string | undefined
}

const NUMBER = /^-?(?:0|[1-9]\d*)(?:\.\d+)?$/

function amountIn(value: Value): string | undefined {
  const isNumber = typeof value === 'number' || (typeof value === 'string' && value.length <= MAX_VOTE_DIGITS && NUMBER.test(value))
  const amount = isNumber ? canonicalDecimal(String(value)) : undefined
  return amount !== undefined && amount.length <= MAX_VOTE_DIGITS ? amount : undefined
}

const pathTo = (path: string, key: string): string => (/^[A-Za-z_]\w*$/.test(key) ? `${path}.${key}` : `${path}[${JSON.stringify(key)}]`)

/** The document without the fields named, and with what `change` gives at each place that holds nothing further. */
export function mapParts(value: Value, without: readonly string[], change: (path: string, value: Value) => Value, path = '$'): Value {
  if (typeof value !== 'object' || value === null) return change(path, value)
  if (Array.isArray(value))
    return value.length === 0 ? change(path, []) : value.map((item, at) => mapParts(item, without, change, `${path}[${at}]`))
  const fields: [string, Value][] = Object.entries(value).filter(([key]) => !without.includes(key))
  if (fields.length === 0) return change(path, {})
  fields.sort(([a], [b]) => (a < b ? -1 : 1))
  return Object.fromEntries(fields.map(([key, field]) => [key, mapParts(field, without, change, pathTo(path, key))]))
}

/** Path → what stands there, in one order for equal documents. */
export function partsOf(document: Value, without: readonly string[]): Map<string, Part> {
  const parts = new Map<string, Part>()
  mapParts(plainValue(document), without, (path, value) => {
    parts.set(path, { value, amount: amountIn(value) })
    return value
  })
  return parts
}
