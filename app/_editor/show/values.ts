import { formatNumber, type NumberFormat } from '@/app/_ui/format-number'
import { formatValue } from '@/bricks/kit/type-facts/display'
import { parseType, type WireType } from '@/bricks/kit/types/types'
import { isPrice } from '@/bricks/kit/types/values'
import { ss58Of } from './accounts'

type PortFormat = NumberFormat & {
  /** The SS58 prefix for a Substrate account. */
  prefix?: number | undefined
}

/** A value on one line, by its type string. `short` is for wires and bricks. */
export function formatPortValue(value: unknown, type: string | undefined, { prefix, ...format }: PortFormat = {}): string {
  const number = exactNumberOf(value, type)
  if (number !== undefined) return formatNumber(number, format)
  const address = ss58Of(value, type, prefix)
  return address === undefined
    ? formatValue(readType(type), value, { short: format.short ?? false })
    : `${address.slice(0, 6)}…${address.slice(-6)}`
}

/** Returns the decimal string of a price or a number. Text and raw JSON are not numbers, even if they consist of digits. */
export function exactNumberOf(value: unknown, type: string | undefined): string | undefined {
  if (isPrice(value)) return value.amount
  const parsed = readType(type)
  return typeof value === 'string' && (parsed?.kind === 'optional' ? parsed.of : parsed)?.kind === 'decimal' ? value : undefined
}

function readType(type: string | undefined): WireType | undefined {
  try {
    return type === undefined ? undefined : parseType(type)
  } catch {
    // A type from a newer version is unknown here, so its values are shown unformatted.
    return undefined
  }
}

/** How long something took: `412 ms`, `1.38 s`. */
export function formatElapsed(ms: number): string {
  return ms < 1000 ? `${Math.round(ms)}\u00a0ms` : `${(ms / 1000).toFixed(2)}\u00a0s`
}
