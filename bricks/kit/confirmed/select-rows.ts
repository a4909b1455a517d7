import { quoteList } from '../documents/quote-list'
import { ROW, stepsOf } from './path'
import { looksNumeric } from './read-value'
import type { ConfirmedRows } from './schema'
import { contentOf, find, type Row, rowsAt, type Source, sourceChanged, textAt } from './source'
import type { ClockChange } from './time/clock-change'
import { monthsIn } from './time/numbered-periods'

/** Returns a record’s entries in an order that does not depend on how it was stored. */
export const sortedEntries = <T>(record: Readonly<Record<string, T>> = {}): [string, T][] =>
  Object.entries(record).sort(([a], [b]) => (a < b ? -1 : 1))

/** Returns a function that gives a row’s label. Empty fields at its end are left out. */
export function labelReader(source: Source, labelBy: readonly string[] = []): (row: Row) => string {
  const fields = labelBy.map(stepsOf)
  return (row) => {
    const texts = fields.map((steps) => textAt(source, steps, row) ?? '')
    return texts.slice(0, texts.findLastIndex(Boolean) + 1).join(' / ')
  }
}

/**
 * Returns the rows that hold data, and the row of the total. It leaves out notes, other labels and rows that the filter rejects.
 * @throws {Fault} `source_changed` if the rows are not the confirmed ones.
 */
export function selectRows(
  source: Source,
  valuePath: string,
  confirmed: ConfirmedRows,
  clockChange?: ClockChange,
): { rows: Row[]; total: Row | undefined } {
  const { take, notesAbove = 0, notesBelow = 0, leaveOut = [], blank = [], total, period } = confirmed
  const steps = stepsOf(valuePath)
  const hasNumber = (row: Row) => looksNumeric(contentOf(source, find(source, steps, row).value))
  const all = source.rows ?? rowsAt(source, steps)
  const body = all.filter((row, at) => (at >= notesAbove && at < all.length - notesBelow) || hasNumber(row))
  const hasPeriod = (row: Row) => !period || (monthsIn(textAt(source, stepsOf(period.path), row)) ?? period.months) === period.months
  const matching = filterRows(source, body, confirmed).filter((row) => hasPeriod(row) && !clockChange?.isPlaceholder(row))
  const labelOf = labelReader(source, confirmed.labelBy)
  const totalLabel = total && 'label' in total ? [total.label] : []
  const others = new Set([...leaveOut, ...blank, ...totalLabel])
  const rows = others.size === 0 ? matching : matching.filter((row) => !others.has(labelOf(row)))
  const totalRow = matching.find((row) => totalLabel.length > 0 && labelOf(row) === totalLabel[0])
  // A row whose cells have moved may escape the filter, which only a lookup of one row notices by itself.
  for (const row of take === 'one' ? [] : body)
    if (typeof row.key === 'number' && (others.size === 0 || !others.has(labelOf(row)))) source.checkRow?.(row.key)
  if (take === 'all' && confirmed.labelBy) {
    const labels = matching.map(labelOf)
    // A label in the repeated hour may occur once more.
    const twice = new Set(matching.filter((row) => confirmed.changes === 'any' && clockChange?.isRepeated(row)).map(labelOf))
    checkLabels(
      labels.filter((label) => !twice.delete(label)),
      [...leaveOut, ...blank, ...totalLabel],
      confirmed,
    )
  }
  const filled = blank.length > 0 ? matching.find((row) => blank.includes(labelOf(row)) && hasNumber(row)) : undefined
  if (filled) throw sourceChanged(`The row ${quoteList([labelOf(filled)])} has a value, but had none.`)
  if (rows.length === 0) throw sourceChanged('The response has no rows with data.')
  if (rows.length !== (confirmed.count ?? rows.length) && clockChange?.usualCount(rows) !== confirmed.count)
    throw sourceChanged(`The number of rows is ${rows.length}, but was ${confirmed.count}.`)
  return { rows, total: totalRow }
}

function filterRows(source: Source, rows: Row[], { where }: ConfirmedRows): Row[] {
  const conditions = sortedEntries(where).map(([path, text]) => ({ steps: stepsOf(path), text }))
  const textsOf = (row: Row) => conditions.map(({ steps }) => textAt(source, steps, row))
  const score = (row: Row) => textsOf(row).filter((text, at) => text === conditions[at]?.text).length
  const matching = conditions.length === 0 ? rows : rows.filter((row) => score(row) === conditions.length)
  if (rows.length === 0 || matching.length > 0) return matching
  const names = conditions.map(({ steps }) => steps.slice(steps.indexOf(ROW) + 1).map((step) => (typeof step === 'symbol' ? 'key' : step)))
  const wanted = conditions.map(({ text }, at) => `${names[at]?.join('.')} “${text}”`).join(' and ')
  const nearest = new Set(rows.toSorted((a, b) => score(b) - score(a)).map((row) => textsOf(row).join(' / ')))
  throw sourceChanged(`No row has ${wanted}. The rows have ${quoteList([...nearest])}.`)
}

/** Compares the rows’ labels with the confirmed ones, each as often as it was confirmed. */
function checkLabels(labels: readonly string[], others: readonly string[], { include = [], changes, labelsRepeat }: ConfirmedRows): void {
  const awaited = new Map<string, number>()
  for (const label of [...include, ...others]) awaited.set(label, (awaited.get(label) ?? 0) + 1)
  const [added, repeated]: [string[], string[]] = [[], []]
  for (const label of labels) {
    const count = awaited.get(label)
    if (count === undefined) added.push(label)
    else if (count < 1 && (!labelsRepeat || others.includes(label))) repeated.push(label)
    awaited.set(label, (count ?? 0) - 1)
  }
  const gone = [...awaited].filter(([label, count]) => count > 0 && (changes !== 'any' || others.includes(label))).map(([label]) => label)
  const problems = [
    !changes && added.length > 0 && `The response has rows that were not confirmed: ${quoteList(added)}.`,
    gone.length > 0 && `Confirmed rows are missing: ${quoteList(gone)}.`,
    repeated.length > 0 && `Rows occur more often than when they were confirmed: ${quoteList(repeated)}.`,
  ].filter(Boolean)
  if (problems.length > 0) throw sourceChanged(problems.join(' '))
}
