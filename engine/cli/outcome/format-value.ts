import { isPrice, type WireType } from '../../../bricks/kit'
import { formatValue } from '../../../bricks/kit/type-facts/display'

const MAX_INLINE_LENGTH = 80

/** Separates the thousands of an exact decimal, and drops the zeros that end its fraction. No digit is rounded away. */
export function formatAmount(amount: string): string {
  const [whole = '', fraction = ''] = amount.split('.')
  return [whole.replace(/\B(?=(\d{3})+$)/g, ','), fraction.replace(/0+$/, '')].filter(Boolean).join('.')
}

/** Formats a wire’s value for one line of a report. A value that is too long is described by its size, and never cut off. */
export function formatWireValue(type: WireType | undefined, value: unknown): string {
  if (type?.kind === 'optional') return formatWireValue(type.of, value)
  if (isPrice(value)) return `${formatAmount(value.amount)} ${value.quote}`
  if (type?.kind === 'decimal' && typeof value === 'string') return [formatAmount(value), type.unit].filter(Boolean).join(' ')
  if (type?.kind === 'time' && typeof value === 'number') return new Date(value).toJSON() ?? String(value)
  if (typeof value !== 'string' && (typeof value !== 'object' || value === null)) return formatValue(type, value)
  const text = JSON.stringify(value)
  if (text.length <= MAX_INLINE_LENGTH) return typeof value === 'string' && !/[\r\n]/.test(value) ? `“${value}”` : text
  if (typeof value === 'string') return `a text of ${formatAmount(String(value.length))} characters`
  return `${Array.isArray(value) ? 'a list' : 'an object'} of ${formatValue(type, value)}`
}
