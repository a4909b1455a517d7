import { type Diagnostic, type Json, ROWS } from '@/engine/core'
import { withoutKey } from '../fields/parameter-problems'
import { cellOf } from './cells'
import type { TableColumns } from './table-columns'
import { tableTexts as texts } from './texts'

/** A problem of one row. `column` is absent if it is about the row as a whole. */
export interface RowProblem {
  at: number
  column: string | undefined
  severity: Diagnostic['severity']
  message: string
}

/** Splits a table’s diagnostics into those of its rows, errors first and then in the rows’ order, and those of the whole table. */
export function splitProblems(diagnostics: readonly Diagnostic[], rows: readonly Json[], columns: TableColumns) {
  const [ofRows, ofTable]: [RowProblem[], Diagnostic[]] = [[], []]
  for (const diagnostic of diagnostics) {
    const { path = '', severity } = diagnostic
    const [setting, index, name] = path.split('.')
    const at = Number(index)
    const row = setting === ROWS ? rows[at] : undefined
    if (row === undefined) {
      ofTable.push(diagnostic)
      continue
    }
    const column = columns.find((one) => one.name === name)
    // The compiler asks for milliseconds, which the cell does not take without their unit.
    const lacksUnit = column?.kind === 'duration' && typeof cellOf(row, column) === 'string'
    const text = lacksUnit ? texts.needsUnit(column.label) : withoutKey(diagnostic.message).replace(/ \(At [\w-]+, inside .*\)$/s, '')
    ofRows.push({ at, column: name, severity, message: text.startsWith(`Row ${at + 1}`) ? text : texts.problem(at + 1, text) })
  }
  return { ofRows: ofRows.sort((a, b) => a.severity.localeCompare(b.severity) || a.at - b.at), ofTable }
}
