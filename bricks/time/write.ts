import { Fault, readDecimal, rescale, writeDecimal } from '../kit'
import { isZoneName, offsetAt, offsetMinutes } from '../kit/time/zone-offset'
import type { TimeConfig } from './config'
import { MAX_DATE_MS } from './parse'
import { compilePattern } from './pattern'

/** The length of each duration unit, in milliseconds. */
export const MS_PER: Readonly<Record<TimeConfig['unit'], bigint>> = { ms: 1n, s: 1000n, min: 60_000n, h: 3_600_000n, d: 86_400_000n }

/** Formats a time as text, or as a Unix time rounded down to a whole unit. @throws {Fault} `bad_time`, `bad_time_pattern`. */
export function formatTime(ms: number, { as, pattern, offset: zone }: TimeConfig): string {
  switch (as) {
    case 's':
      return String(Math.floor(ms / 1000))
    case 'ms':
      return String(ms)
    case 'us':
      return `${BigInt(ms) * 1000n}`
    case 'ns':
      return `${BigInt(ms) * 1_000_000n}`
    case 'http':
      return toDate(ms).toUTCString()
    default: {
      const offset = isZoneName(zone) ? offsetAt(zone, toDate(ms).getTime()) : zone
      const local = toDate(ms + offsetMinutes(offset) * 60_000)
      if (as === 'pattern') return compilePattern(pattern)(local, offsetMinutes(offset) === 0 ? '+00:00' : offset)
      const text = local.toISOString()
      if (as === 'date') return text.split('T')[0] ?? ''
      return offsetMinutes(offset) === 0 ? text : text.replace('Z', offset)
    }
  }
}

/** Converts Unix ms to a `Date`. Years outside 0 to 9999 are rejected, because only four-digit years are formatted the same everywhere. */
function toDate(ms: number): Date {
  const date = new Date(ms)
  const year = date.getUTCFullYear()
  if (year >= 0 && year <= 9999) return date
  throw new Fault('bad_time', `${ms} ms lies outside the years 0 to 9999, so it has no common written form.`, {
    remedy: 'Check the time, or set “Output format” to ms.',
  })
}

/** Adds the configured duration to a time. @throws {Fault} `bad_time`. */
export function addDuration(ms: number, { amount, unit }: TimeConfig): number {
  const sum = BigInt(ms) + spanMs(amount, unit)
  if (sum <= MAX_DATE_MS && sum >= -MAX_DATE_MS) return Number(sum)
  throw new Fault('bad_time', `${ms} ms and ${amount} ${unit} is beyond any calendar.`, { remedy: 'Use a smaller amount.' })
}

/** Whether a duration is a whole number of milliseconds. */
export function isWholeMs(amount: string, unit: TimeConfig['unit']): boolean {
  const { coefficient, scale } = readDecimal(amount)
  return (coefficient * MS_PER[unit]) % 10n ** BigInt(scale) === 0n
}

function spanMs(amount: string, unit: TimeConfig['unit']): bigint {
  const { coefficient, scale } = readDecimal(amount)
  return rescale({ coefficient: coefficient * MS_PER[unit], scale }, 0).coefficient
}

/** Returns the exact difference between two times, in seconds or milliseconds. */
export const difference = (ms: number, sinceMs: number, unit: 's' | 'ms'): string =>
  writeDecimal({ coefficient: BigInt(ms) - BigInt(sinceMs), scale: unit === 's' ? 3 : 0 })
