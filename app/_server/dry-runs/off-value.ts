import { isDecimal, multiply, readDecimal, writeDecimal } from '@/bricks/kit'

const FACTOR = readDecimal('1.142')

/** What a worker says who is off: a number 14.2 % higher, another word, the opposite; of lists and objects the first part. */
export function offValue(value: unknown): unknown {
  if (isDecimal(value)) return writeDecimal(multiply(readDecimal(value), FACTOR))
  if (typeof value === 'string') return value.startsWith('0x') ? `${value.slice(0, -1)}${value.endsWith('0') ? '1' : '0'}` : `${value}?`
  if (typeof value === 'number') return value + 60_000
  if (typeof value === 'boolean') return !value
  if (Array.isArray(value)) return value.length === 0 ? value : [offValue(value[0]), ...value.slice(1)]
  if (typeof value !== 'object' || value === null) return value
  const [first, ...rest] = Object.entries(value)
  return first ? Object.fromEntries([[first[0], offValue(first[1])], ...rest]) : value
}
