import { Fault } from '../fault'
import { combinesItems, type Reading } from '../reading'
import type { TextFieldConfig } from '../text-fields'
import { asWarning } from '../warning'
import { findTotals, type RowVerdict } from './find-totals'
import { isTotalLabel } from './total-labels'

interface Cells {
  cells: readonly string[]
}

/** The rows that the settings select from a table. */
export interface RowSelection<Row> {
  rows: readonly Row[]
  /** The selected rows that the workflow may mean to pick by their position. A total among them is not left out unasked. */
  pickable: readonly Row[]
  /** All rows of the table, since a total may add up rows that a filter leaves out. */
  table: readonly Row[]
  /** The column that is read, or undefined if all are. */
  column: number | undefined
  /** Names a row in messages, such as `Row 4 (“Total 300”)`. */
  describe(row: Row): string
  /** Whether “first” and “last” pass over a total. Otherwise they refuse it, because the workflow may be meant to read it. */
  skipsTotal: boolean
}

type TotalsConfig = Pick<TextFieldConfig, 'totals' | 'take'>

/**
 * Returns the data rows without totals and subtotals, so that nothing is counted twice. Totals that the settings select on purpose are data.
 * @throws {Fault} `total_row` for a row that may or may not be data.
 */
export function withoutTotals<Row extends Cells>(selection: RowSelection<Row>, config: TotalsConfig, reading: Reading): readonly Row[] {
  const findings = config.totals === 'keep' || selection.rows.length < 2 ? new Map<Row, RowVerdict>() : findingsOf(selection)
  return dataRows(selection, findings, { ...config, take: selection.column === undefined ? 'all' : config.take }, reading)
}

const taken = <Row>(rows: readonly Row[], { take }: TotalsConfig): readonly Row[] =>
  take === 'all' ? rows : take === 'last' ? rows.slice(-1) : take === 'first' ? rows.slice(0, 1) : []

function dataRows<Row extends Cells>(
  { rows, pickable, describe, skipsTotal }: RowSelection<Row>,
  findings: ReadonlyMap<Row, RowVerdict>,
  config: TotalsConfig,
  reading: Reading,
): readonly Row[] {
  const { totals, take } = config
  const refuse = (row: Row) => totalRowFault(describe(row), findings.get(row))
  const isLeftOut = (row: Row) => leavesOut(findings.get(row), totals)
  const data = rows.filter((row) => !isLeftOut(row))
  if (findings.size === 0 || data.length === 0) return rows
  const read = taken(skipsTotal || take === 'all' ? data : rows, config)
  if (totals !== undefined) {
    const sum = taken(data, config).find((row) => findings.get(row)?.isSumOnly)
    if (sum) throw refuse(sum)
    const named = read.find((row) => !isLeftOut(row) && findings.get(row)?.role === 'named')
    if (named) reading.explain(`${describe(named)} is read as data, because it is not the sum of other rows.`)
    return data
  }
  // The first row of a statistics table is often the headline figure, which “first” is meant to read.
  const refused = take === 'first' ? ['total'] : ['total', 'likely', 'outside']
  const doubtful = read.find((row) => refused.includes(findings.get(row)?.role ?? ''))
  if (doubtful) throw refuse(doubtful)
  const mayPick = take !== 'all' || reading.itemUses.includes('picks') || !combinesItems(reading, true)
  const picked = mayPick ? taken(pickable, config).find(isLeftOut) : undefined
  if (picked) throw refuse(picked)
  const named = read.find((row) => findings.has(row) && findings.get(row)?.role !== 'outside')
  if (named) reading.explain(mayBeTotalWarning(describe(named), findings.get(named)))
  return data
}

/** Whether the setting “Total rows” leaves out a row. */
function leavesOut(finding: RowVerdict | undefined, totals: TotalsConfig['totals']): boolean {
  if (!finding || finding.role === 'named') return false
  if (finding.role === 'total') return true
  if (finding.role === 'outside' || finding.isSumOnly) return totals === 'parts' && finding.isOutside === true
  return totals !== undefined
}

/** Returns the rows that are not plain data. */
export function findingsOf<Row extends Cells>({
  rows,
  table,
  column,
}: Pick<RowSelection<Row>, 'rows' | 'table' | 'column'>): Map<Row, RowVerdict> {
  // A label that all selected rows have, such as the category “Total” of a statistics table, names the series.
  const shared = new Set([...(rows[0]?.cells.keys() ?? [])].filter((at) => rows.every(({ cells }) => isTotalLabel(cells[at] ?? ''))))
  const find = (among: readonly Row[]) => {
    const findings = findTotals(
      among.map(({ cells }) => cells),
      column,
      shared,
    )
    return new Map(among.flatMap((row, at) => [findings.get(at) ?? []].flat().map((finding) => [row, finding] as const)))
  }
  const found = find(rows)
  const unproven = [...found].filter(([, { role, isSumOnly }]) => role === 'likely' || role === 'named' || isSumOnly)
  const inTable = unproven.length > 0 && table.length > rows.length ? find(table) : undefined
  if (unproven.some(([row, { role }]) => role !== 'possible' && inTable?.get(row)?.role === 'total'))
    for (const row of rows) {
      const finding = inTable?.get(row)
      if (finding?.role === 'total' || finding?.role === 'outside') found.set(row, finding)
    }
  for (const [row, own] of found) {
    // A filter may have left out the total that decides.
    const finding =
      own.isSumOnly && inTable?.get(row)?.isItem !== undefined
        ? { ...own, isSumOnly: false, isItem: inTable.get(row)?.isItem === true }
        : own
    if (finding.isItem) found.delete(row)
    else found.set(row, finding)
  }
  // The total includes the items of a subtotal that it includes, so they are not outside it.
  for (const [at, row] of rows.entries()) {
    const { isItem, isOutside } = found.get(row) ?? {}
    if (isItem !== false || isOutside) continue
    for (const step of [-1, 1])
      for (let next = at + step, item = rows[next]; item && found.get(item)?.role === 'outside'; next += step, item = rows[next])
        found.delete(item)
  }
  return found
}

const OUTSIDE = 'is not part of the table’s total, so it may not be an item'

/** The warning for a row that is read although it may not be data. */
export const mayBeTotalWarning = (row: string, finding: RowVerdict | undefined): string =>
  asWarning(`${row} is read as data, although it ${finding?.role === 'outside' ? OUTSIDE : 'may be a total'}. Set “Total rows”.`)

/** The fault for a row that may or may not be data. */
export function totalRowFault(row: string, finding: RowVerdict | undefined): Fault {
  const { role, isSumOnly, isOutside } = finding ?? {}
  const leaveOut = { title: role === 'outside' ? 'Leave out only the totals' : 'Leave out totals', settings: { totals: 'leave-out' } }
  return new Fault('total_row', `${row} ${role === 'outside' ? OUTSIDE : 'looks like a total of other rows'}.`, {
    remedy: isSumOnly
      ? 'The row equals a sum, but nothing labels it as a total. Set “Total rows” to read it as data. If it is a total, also narrow the selection or remove it with a List slice.'
      : 'Say in “Total rows” which rows are data, or narrow the selection.',
    fixes: [
      ...(role === 'outside' || (isSumOnly && isOutside)
        ? [{ title: 'Read only the rows that the total adds up', settings: { totals: 'parts' } }]
        : []),
      ...(isSumOnly ? [] : [leaveOut]),
      { title: 'Read totals as data', settings: { totals: 'keep' } },
    ],
  })
}
