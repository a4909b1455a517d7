import { quoteList } from '../documents/quote-list'
import { Fault } from '../fault'
import { lowerCase } from '../standards/unicode/mappings'
import { readTimestamp } from '../time/timestamp'
import { type Amount, checkTotal } from './check-total'
import { ROW, type Step, stepsOf } from './path'
import { timeReader } from './read-time'
import { hasOtherMark, isMissing, readValue } from './read-value'
import type { Confirmed, ConfirmedValue } from './schema'
import { labelReader, selectRows, sortedEntries } from './select-rows'
import {
  attributesAt,
  contentOf,
  describePlace,
  describeValue,
  find,
  itemsOf,
  preferBegun,
  type Row,
  requireText,
  type Source,
  sourceChanged,
  textAt,
} from './source'
import { clockChangeOf } from './time/clock-change'
import { periodsOf, requireCurrent } from './time/current-row'

/** The result of reading a source. `value` is null while a condition of `when` is not met, and `rows` are those that were read. */
export interface ConfirmedReading {
  value: string | boolean | (string | boolean)[] | null
  time: string | null
  rows: readonly Row[]
  notes: string[]
}

const isInRow = (path: string): boolean => stepsOf(path).includes(ROW)

/**
 * Reads a source exactly as it was confirmed. No decision depends on the size of a number or the meaning of a word.
 * @throws {Fault} `source_changed`, `value_empty`, `total_mismatch`, `no_current_row`.
 */
export function readConfirmed(source: Source, confirmed: Confirmed, nowMs: number): ConfirmedReading {
  const { value, rows: rule, time } = confirmed
  const waiting = (reason: string): ConfirmedReading => ({ value: null, time: null, rows: [], notes: [reason] })
  // The rows of a result may not exist until the condition is met.
  const early = findUnmet(source, confirmed, undefined)
  if (early) return waiting(early)
  checkShape(source, confirmed, undefined)

  const clockChange = clockChangeOf(source, confirmed)
  const { rows: candidates, total } = rule ? selectRows(source, value.path, rule, clockChange) : { rows: [], total: undefined }
  const steps = stepsOf(value.path)
  const present = candidates.filter((row) => !(value.skipMissing && isMissing(contentOf(source, find(source, steps, row).value), value)))
  const seriesOf = rule?.ties ? ({ key }: Row) => String(key) : rule?.take === 'all' ? labelReader(source, rule.labelBy) : undefined
  const times = time && timeReader(source, time, { rows: candidates, nowMs, seriesOf, isEnd: rule?.valid === 'until-time' })
  const usable = present.length > 0 ? present : candidates
  const periods =
    times && rule?.take === 'current'
      ? periodsOf(rule.valid === 'until-next' ? usable : candidates, times, rule, time?.timeZone)
      : undefined
  const current = times && periods && requireCurrent(periods, times, nowMs)
  const read = valueReader(source, value, candidates)
  const { isAhead } = source
  const isRowAhead = (row: Row) => {
    try {
      const timestamp = readTimestamp(times?.textOf(row) ?? null)
      return timestamp && isAhead?.(timestamp)
    } catch (error) {
      // A time that cannot be read fails the run only if its row is needed.
      if (error instanceof Fault) return false
      throw error
    }
  }
  const begun = isAhead && rule?.take !== 'all' && rule?.take !== 'one' ? preferBegun(usable, isRowAhead) : usable
  const rows = pickRows(source, confirmed, current?.map(({ row }) => row) ?? begun, times?.orderOf, read)
  const [late] = rows.flatMap((row) => findUnmet(source, confirmed, row) ?? [])
  if (late) return waiting(late)
  for (const row of rows) checkShape(source, confirmed, row)
  const attribute = (rule ? rows : [undefined])
    .flatMap((row) => attributesAt(source, steps, row))
    .find((name) => !value.attributes?.includes(name))
  if (attribute) throw sourceChanged(`The element at ${value.path} has the new attribute “${attribute}”.`)

  const amounts = (rule ? rows : [undefined]).map((row) => read(steps, row))
  if (rule?.total) {
    const [totalSteps, name] = 'path' in rule.total ? [stepsOf(rule.total.path), rule.total.path] : [steps, `“${rule.total.label}”`]
    checkTotal(amounts, read(totalSteps, total), name)
  }
  const values = amounts.map((amount) => (value.as === 'bool' ? amount.value === 'true' : amount.value))
  const byTime = times && rows.map((row) => ({ row, order: times.orderOf(row) })).sort((a, b) => a.order - b.order)
  // The end of the current row is in the future, so its start dates the value.
  const startMs = rule?.valid === 'until-time' ? current?.[0]?.startMs : undefined
  const skipped = candidates.length - present.length
  return {
    value: rule?.take === 'all' ? values : (values[0] ?? null),
    time: times?.textOf(byTime?.at(time?.ofNewestRow ? -1 : 0)?.row, startMs) ?? null,
    rows,
    notes: skipped > 0 ? [`Skipped ${skipped} of ${candidates.length} rows, which have no value.`] : [],
  }
}

/** Returns a function that reads the value at a path. `column` are the rows that share its decimal mark. */
export function valueReader(source: Source, confirmed: ConfirmedValue, column: readonly Row[]) {
  let otherMark: (string | undefined)[] | undefined
  const findOtherMark = () => {
    const steps = stepsOf(confirmed.path)
    otherMark ??= [column.map((row) => textAt(source, steps, row) ?? '').find((text) => hasOtherMark(text, confirmed))]
    return otherMark[0]
  }
  return (steps: readonly Step[], row: Row | undefined): Amount => {
    const { value, location, problem } = find(source, steps, row)
    if (problem && !confirmed.mayBeAbsent) throw sourceChanged(problem())
    source.checkRow?.(Number(location[0]))
    const content = contentOf(source, value)
    const text = String(readValue(content, confirmed, () => describePlace(source, location), findOtherMark))
    if (confirmed.whole && text.includes('.')) throw sourceChanged(`${describePlace(source, location)} is ${text}, but was a whole number.`)
    const fraction = confirmed.decimalMark === 'comma' ? /,(\d+)/ : /\.(\d+)/
    const lengths = [/\.(\d+)/.exec(text), typeof content === 'string' ? fraction.exec(content) : null]
    return { value: text, decimals: Math.max(...lengths.map((match) => match?.[1]?.length ?? 0)) }
  }
}

function pickRows(
  source: Source,
  { rows: rule, value }: Confirmed,
  rows: readonly Row[],
  orderOf: ((row: Row) => number) | undefined,
  read: ReturnType<typeof valueReader>,
): readonly Row[] {
  if (!rule || rule.take === 'all') return rows
  const atEnd = (among: readonly Row[], end: 'first' | 'last') => (end === 'first' ? among.slice(0, 1) : among.slice(-1))
  if (rule.take === 'first' || rule.take === 'last') return atEnd(rows, rule.take)
  const steps = stepsOf(value.path)
  const places = (among: readonly Row[]) => among.slice(0, 2).map((row) => describePlace(source, find(source, steps, row).location))
  if (rule.take === 'one' || !orderOf) {
    if (rows.length > 1) throw sourceChanged(`${rows.length} rows match instead of one, starting with ${places(rows).join(' and ')}.`)
    return rows
  }
  const orders = rows.map((row) => (rule.take === 'current' ? 0 : (rule.take === 'newest' ? 1 : -1) * orderOf(row)))
  const best = orders.reduce((a, b) => Math.max(a, b))
  const tied = rows.filter((_, at) => orders[at] === best)
  if (!rule.ties && tied.length > 1 && new Set(tied.map((row) => read(steps, row).value)).size > 1)
    throw sourceChanged(
      `${tied.length} rows with different values have the ${rule.take} time, starting with ${places(tied).join(' and ')}.`,
    )
  return atEnd(tied, rule.ties ?? 'first')
}

/** Checks the confirmed texts and list lengths inside a row, or without one, those outside the rows. */
function checkShape(source: Source, { checks, lengths }: Confirmed, row: Row | undefined): void {
  const here = <T>(record?: Record<string, T>) => sortedEntries(record).filter(([path]) => isInRow(path) === (row !== undefined))
  for (const [path, expected] of here(checks)) {
    const { text, place } = requireText(source, stepsOf(path), row)
    if (text !== expected) throw sourceChanged(`${place()} is ${quoteList([text])}, but was “${expected}”.`)
  }
  for (const [path, length] of here(lengths)) {
    const { value, location, problem } = find(source, stepsOf(path), row)
    if (itemsOf(source, value)?.length !== length)
      throw sourceChanged(problem?.() ?? `${describePlace(source, location)} is ${describeValue(value)}, but was a list of ${length}.`)
  }
}

/** Describes the first condition of `when` that is not met, among those inside the row or, without one, outside the rows. */
function findUnmet(source: Source, { when }: Confirmed, row: Row | undefined): string | undefined {
  for (const [path, awaited] of sortedEntries(when).filter(([path]) => isInRow(path) === (row !== undefined))) {
    const { text, place } = requireText(source, stepsOf(path), row)
    if (text === awaited) continue
    // Otherwise the workflow would wait forever, and look healthy.
    if (lowerCase(text) === lowerCase(awaited)) throw sourceChanged(`${place()} is “${text}”, which differs in case from “${awaited}”.`)
    return `${place()} is ${quoteList([text])}, not yet “${awaited}”.`
  }
  return undefined
}
