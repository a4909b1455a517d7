import { isPrice, type WireType } from '../../../bricks/kit'
import { formatValue } from '../../../bricks/kit/type-facts/display'

const MAX_INLINE_LENGTH = 80

const IDENTIFIER_NAME =
  /(^|_)(ids?|year|date|time|timestamp|ts|at|expiry|deadline|block|round|nonce|epoch|code|zip|phone)(_(number|ms|s|seconds|unix))?$/

/** Whether an integer may be a year, or its name shows that it is no quantity. The web app’s `formatNumber` has the same rule. */
function isIdentifier(value: string, name: string): boolean {
  const snakeCase = name.replace(/([a-z])([A-Z])/g, '$1_$2').replace(/\W+/g, '_')
  return /^(19|20)\d\d$/.test(value) || (/^\d+$/.test(value) && IDENTIFIER_NAME.test(snakeCase.toLowerCase()))
}

/**
 * Separates the thousands of an exact decimal, and drops the zeros that end its fraction. No digit is rounded away. An id, a year or a
 * timestamp is left as it is; `name` is that of its port.
 */
export function formatAmount(amount: string, name = ''): string {
  if (isIdentifier(amount, name)) return amount
  const [whole = '', fraction = ''] = amount.split('.')
  return [whole.replace(/\B(?=(\d{3})+$)/g, ','), fraction.replace(/0+$/, '')].filter(Boolean).join('.')
}

/** Formats a wire’s value for one line of a report. A value that is too long is described by its size, and never cut off. */
export function formatWireValue(type: WireType | undefined, value: unknown, port: string): string {
  if (type?.kind === 'optional') return formatWireValue(type.of, value, port)
  if (isPrice(value)) return `${formatAmount(value.amount)} ${value.quote}`
  if (type?.kind === 'decimal' && typeof value === 'string') return [formatAmount(value, port), type.unit].filter(Boolean).join(' ')
  if (type?.kind === 'time' && typeof value === 'number') return new Date(value).toJSON() ?? String(value)
  if (typeof value !== 'string' && (typeof value !== 'object' || value === null)) return formatValue(type, value)
  const text = JSON.stringify(value)
  if (text.length <= MAX_INLINE_LENGTH) return typeof value === 'string' && !/[\r\n]/.test(value) ? `“${value}”` : text
  if (typeof value === 'string') return `a text of ${value.length.toLocaleString('en-US')} characters`
  return `${Array.isArray(value) ? 'a list' : 'an object'} of ${formatValue(type, value)}`
}
