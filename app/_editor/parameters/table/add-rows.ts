import { truncate } from '@/bricks/kit'
import { type Json, MAX_ROWS } from '@/engine/core'
import { cellOf, formatCell, parseCell, withCell } from './cells'
import type { TableColumn, TableColumns } from './table-columns'
import { tableTexts as texts } from './texts'

type Added = { ok: true; rows: Json[]; message: string } | { ok: false; message: string }

/** Whether a text holds more than one cell. */
export const isList = (text: string): boolean => /[\n\r\t,;]/.test(text.trim())

/** Splits a line into cells. With tabs or semicolons, a comma is a part of its cell, as in `0,5`. */
const splitLine = (line: string): string[] =>
  line.split(line.includes('\t') ? '\t' : line.includes(';') ? ';' : ',').map((cell) => cell.trim().replace(/^"(.*)"$/, '$1'))

/**
 * Appends the rows of a typed or pasted text. A line is one row with its cells in the order of the columns, or in that of a header line. A
 * line in which no later cell fits its column is a list of keys. Keys that the table already has are skipped, and the message names them.
 *
 * @example
 * addRows([], columns, 'ETH/USD, BTC/USD\nSOL/USD\t1 %\t10 min')
 */
export function addRows(table: readonly Json[], columns: TableColumns, text: string): Added {
  const [key] = columns
  const labels = columns.map(({ label }) => label)
  const named = (cell: string) =>
    columns.find(({ name, label }) => [name, label].some((one) => one.toLowerCase() === cell.replace(/\s*\(.*\)$/, '').toLowerCase()))
  const lines = text.split(/\r\n?|\n/).map(splitLine)
  const header = lines.find((cells) => cells.some((cell) => named(cell) === key))
  const unknown = header?.find((cell) => cell !== '' && !named(cell))
  if (unknown !== undefined) return { ok: false, message: texts.unknownColumn(truncate(unknown, 40), labels) }
  // A header such as “Threshold (bps)” must not have its numbers read in the column’s own unit.
  for (const cell of header ?? []) {
    const [column, unit] = [named(cell), /\((.*)\)$/.exec(cell)?.[1]?.trim()]
    if (unit !== undefined && (column?.kind === 'decimal' || column?.kind === 'number') && unit !== column.unit)
      return { ok: false, message: texts.otherUnit(column.label, truncate(unit, 40), column.unit) }
  }
  const order: readonly (TableColumn | undefined)[] = header?.map(named) ?? columns

  const parsed: Json[] = []
  for (const [at, cells] of lines.entries()) {
    if (cells === header) continue
    const hasOverride = cells.some((cell, index) => {
      const column = order[index]
      return index > 0 && cell !== '' && column && parseCell(column, cell) !== undefined
    })
    // A cell with only a number is a mistyped value, and never another key.
    const isOneRow = cells.some(Boolean) && (header || hasOverride || cells.slice(1).some((cell) => /^[\d.,\s]+%?$/.test(cell)))
    if (!isOneRow) for (const cell of cells.filter(Boolean)) parsed.push(withCell({}, key, cell))
    else if (cells.some((cell, index) => cell !== '' && !order[index])) return { ok: false, message: texts.tooWide(at + 1, labels) }
    else parsed.push(order.reduce<Json>((row, column, index) => (column ? withCell(row, column, cells[index] ?? '') : row), {}))
  }

  const keyOf = (row: Json) => formatCell(key, cellOf(row, key))
  const listed = new Set(table.map(keyOf))
  const [rows, skipped] = [[...table], new Set<string>()]
  for (const row of parsed) {
    const name = keyOf(row)
    if (name !== '' && listed.has(name)) skipped.add(truncate(name, 40))
    else rows.push(row)
    listed.add(name)
  }
  if (rows.length > MAX_ROWS) return { ok: false, message: texts.tooMany(rows.length, MAX_ROWS) }
  const parts = [rows.length > table.length && texts.added(rows.length - table.length), skipped.size > 0 && texts.skipped([...skipped])]
  return { ok: true, rows, message: parts.filter(Boolean).join(' ') }
}
