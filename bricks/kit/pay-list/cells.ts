import { decimalLiteral, type Json } from '../json/json'
import { isJsonObject } from '../json/json-fields'

/**
 * The fields that a file’s reader adds to a row of a pay list, because its conversion to JSON would lose them. They travel with the row
 * through filters and the agreement.
 */
export const ROW_NOTES = {
  /** The original text of each cell that looks like a number, unless it is only digits. An ambiguous cell also keeps that text as its value. */
  written: '$written',
  /** Why the row cannot be trusted, as a sentence. */
  problem: '$problem',
  /** The column in which the file ends without a line break. */
  endsIn: '$endsIn',
} as const

/** The last cell of a file that ends without a line break. */
export interface OpenEnd {
  column: string
  cell: string
}

const own = (value: Json | undefined, key: string): Json | undefined =>
  value !== undefined && isJsonObject(value) && Object.hasOwn(value, key) ? value[key] : undefined

const keysTo = (row: Json, field: string): string[] => (field === '' ? [] : own(row, field) === undefined ? field.split('.') : [field])

/** Returns a field of a row, which may be nested, as in `user.wallet`. */
export const cellOf = (row: Json, field: string): Json | undefined => keysTo(row, field).reduce(own, row)

/** Returns the original text of a cell that a file’s reader has taken for a number. */
export const originalOf = (row: Json, field: string): string | undefined => decimalLiteral(own(own(row, ROW_NOTES.written), field) ?? null)

/** Returns a field as its source wrote it, or undefined if it is neither text nor a number. */
export const writtenCell = (row: Json, field: string): string | undefined =>
  (originalOf(row, field) ?? decimalLiteral(cellOf(row, field) ?? null))?.trim()

/** Whether a row lacks a field, or has null or only spaces in it. */
export const isBlankCell = (row: Json, field: string): boolean => (cellOf(row, field) ?? null) === null || writtenCell(row, field) === ''

/** Returns a copy of a row with another value in one field. */
export function withCell(row: Json, field: string, value: Json): Json {
  const put = (at: Json, [key, ...rest]: string[]): Json =>
    key === undefined ? value : isJsonObject(at) ? { ...at, [key]: put(own(at, key) ?? null, rest) } : at
  return put(row, keysTo(row, field))
}

/** Returns the fields of a row that hold plain values, down to three levels. */
export function fieldsIn(row: Json, depth = 3): string[] {
  if (depth === 0 || !isJsonObject(row)) return []
  const notes: string[] = Object.values(ROW_NOTES)
  return Object.entries(row).flatMap(([key, value]) =>
    notes.includes(key) || Array.isArray(value)
      ? []
      : isJsonObject(value)
        ? fieldsIn(value, depth - 1).map((name) => `${key}.${name}`)
        : key,
  )
}

/** Returns the distinct texts with their counts, the most frequent first. */
export function countTexts<Text extends string>(texts: readonly Text[]): [Text, number][] {
  const counts = new Map<Text, number>()
  for (const text of texts) counts.set(text, (counts.get(text) ?? 0) + 1)
  return [...counts].sort((a, b) => b[1] - a[1])
}
