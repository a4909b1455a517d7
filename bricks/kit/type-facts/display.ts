import { isLosslessNumber } from '../json/json'
import { truncate } from '../truncate'
import type { WireType } from '../types/types'
import { isPrice } from '../types/values'

/** Returns a type’s display name, such as `price of ETH in USD` or `list of numbers in USD`. `many` selects the plural. */
export function titleOf(type: WireType, many = false): string {
  const plural = (one: string, several = `${one}s`) => (many ? several : one)
  switch (type.kind) {
    case 'signal':
      return plural('signal')
    case 'bool':
      return plural('yes or no', 'yeses or noes')
    case 'text':
      return plural('text')
    case 'json':
      return plural('JSON value')
    case 'time':
      return plural('time')
    case 'bytes':
      return type.size === undefined ? 'bytes' : `${type.size} bytes`
    case 'address':
      return type.chain === 'evm' ? plural('EVM address', 'EVM addresses') : plural('Substrate account')
    case 'decimal': {
      const digits = type.scale === undefined ? '' : ` with ${type.scale} decimals`
      return type.unit === undefined ? plural('number') : `${plural('number')} in ${type.unit}${digits}`
    }
    case 'price':
      return type.base === undefined ? plural('price') : `${plural('price')} of ${type.base} in ${type.quote}`
    case 'list':
      return `${plural('list')} of ${titleOf(type.of, true)}`
    case 'record': {
      const names = Object.keys(type.fields).sort()
      return names.length === 0 ? plural('record') : `${plural('record')} of ${names.join(', ')}`
    }
    case 'optional':
      return `${titleOf(type.of, many)}, if any`
  }
}

/**
 * Formats a value on one line for display: a price as its amount, a time as the UTC time of day, and a list or record as its size. `short`
 * truncates a text for narrow spaces. If `type` is unknown or does not match, the value is formatted by its own JSON type.
 */
export function formatValue(type: WireType | undefined, value: unknown, { short = false }: { short?: boolean } = {}): string {
  if (type?.kind === 'optional') return formatValue(type.of, value, { short })
  if (value === undefined) return '—'
  if (isPrice(value)) return value.amount
  if (typeof value === 'boolean') return type?.kind === 'signal' ? 'run' : String(value)
  if (type?.kind === 'time' && Number.isSafeInteger(value)) return formatTimeOfDay(Number(value))
  if (value === null) return 'null'
  if (typeof value === 'number') return String(value)
  if (isLosslessNumber(value)) return value.toString()
  if (typeof value === 'string') {
    if (type?.kind === 'decimal') return value
    if (/^0x[0-9a-f]{20,}$/i.test(value)) return `${value.slice(0, 8)}…${value.slice(-4)}`
    return short && value.length > 16 ? `${truncate(value, 15)}…` : value
  }
  if (Array.isArray(value)) return pluralize(value.length, 'item')
  return typeof value === 'object' ? pluralize(Object.keys(value).length, 'field') : ''
}

const pluralize = (count: number, what: string): string => `${count} ${what}${count === 1 ? '' : 's'}`

/** Formats Unix ms as HH:MM:SS in UTC, or as a plain number if it is outside the range of `Date`. */
function formatTimeOfDay(ms: number): string {
  const date = new Date(ms)
  return Number.isNaN(date.getTime()) ? String(ms) : date.toISOString().slice(-13, -5)
}
