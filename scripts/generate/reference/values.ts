import { readFileSync } from 'node:fs'
import * as z from 'zod'

/** The rows of each table of limits, by its heading. */
export type LimitTables = Record<string, [limit: string, value: string, whenExceeded: string][]>

/** Formats a number with thousands separators and an optional unit. */
export const count = (value: number | bigint, unit = ''): string => `${value.toLocaleString('en-US')} ${unit}`.trim()

/** Formats a value in the first of the units that divides it. */
function inUnit(value: number, units: Record<string, number>): string {
  const [unit, size] = Object.entries(units).find(([, size]) => value % size === 0) ?? ['', 1]
  return count(value / size, unit)
}

export const bytes = (value: number): string => inUnit(value, { MiB: 2 ** 20, MB: 1e6, kB: 1e3, KiB: 2 ** 10, bytes: 1 })

/** One day is written as 24 h. */
export const duration = (ms: number): string => inUnit(ms, { ...(ms > 8.64e7 && { days: 8.64e7 }), h: 3.6e6, min: 6e4, s: 1e3, ms: 1 })

function boundOf(schema: z.ZodType, keywords: string[]): number {
  const json: Record<string, unknown> = z.toJSONSchema(schema, { io: 'input', unrepresentable: 'any' })
  const bound = keywords.map((keyword) => json[keyword]).find((value) => typeof value === 'number')
  if (bound === undefined) throw new Error(`A schema in the tables of limits has none of: ${keywords.join(', ')}.`)
  return bound
}

/** The largest value, length or number of items that a schema accepts. */
export const maxOf = (schema: z.ZodType): number => boundOf(schema, ['maximum', 'maxLength', 'maxItems'])

/** Formats the smallest and the largest value or length that a schema accepts. */
export const range = (schema: z.ZodType, format: (value: number) => string = count): string =>
  `${format(boundOf(schema, ['minimum', 'minLength']))} to ${format(maxOf(schema))}`

/** Reads a constant from Solidity or SQL, which cannot be imported. `file` is relative to the repository. */
export function constantIn(file: string, name: string): number {
  const digits = new RegExp(`\\b${name}\\b[\\w ]*:?= ([\\d_]+);`).exec(readFileSync(file, 'utf8'))?.[1]
  if (digits === undefined) throw new Error(`${file} has no constant ${name}, which the tables of limits need.`)
  return Number(digits.replaceAll('_', ''))
}
