import { describeFilters, describeTexts, fieldName } from '@/bricks/kit/confirmed/describe'
import { describeSearch } from '@/bricks/kit/confirmed/describe-search'
import { ROW, stepsOf } from '@/bricks/kit/confirmed/path'
import type { Confirmed, ConfirmedRows } from '@/bricks/kit/confirmed/schema'
import { quoteList } from '@/bricks/kit/documents/quote-list'
import type { Combination } from '@/engine/workflow/source'

const COMBINED = { sum: 'the sum of', mean: 'the mean of', median: 'the median of', min: 'the smallest', max: 'the largest' }
const ORDERS = { dmy: 'day first', mdy: 'month first', ymd: 'year first' }

/** Says in sentences what a run reads from a confirmed source, and what it refuses. */
export function describeConfirmed(confirmed: Confirmed, combine?: Combination): string[] {
  const { value, rows, time, checks, when } = confirmed
  const notation = time && [time.dateOrder && ORDERS[time.dateOrder], time.timeZone].filter(Boolean).join(', ')
  return [
    `Reads ${describeValue(confirmed, combine)}${value.unit ? `, in ${value.unit}` : ''}.`,
    ...describeSearch(confirmed),
    when && `There is no value until ${describeTexts(when)}.`,
    rows?.leaveOut && `Leaves out ${quoteList(rows.leaveOut)}.`,
    rows?.total && `The rows must add up to “${'label' in rows.total ? rows.total.label : fieldName(rows.total.path)}”.`,
    rows?.take === 'all' && describeChanges(rows),
    value.decimalMark === 'comma' && 'Numbers have a decimal comma.',
    value.missing && `A missing value is written as ${quoteList(value.missing)}.`,
    value.skipMissing && 'Rows without a value are skipped.',
    time ? `The time is “${time.paths.map(fieldName).join('” and “')}”${notation ? ` (${notation})` : ''}.` : 'The source has no time.',
    checks && `A run also checks other fields, and fails unless ${describeChecks(confirmed)}.`,
  ].filter((sentence) => typeof sentence === 'string')
}

function describeValue({ value, rows, csv }: Confirmed, combine: Combination | undefined): string {
  const name = `“${csv || rows ? fieldName(value.path) : value.path.replace(/^\$\.?/, '') || fieldName(value.path)}”`
  if (!rows) return name
  const filters = describeFilters({ value, rows })
  const filter = filters && ` where ${filters}`
  if (rows.take !== 'all') return `${name} in the ${rows.take === 'one' ? (filter ? '' : 'only ') : `${rows.take} `}row${filter}`
  if (combine === 'count') return `the number of rows${filter}`
  const count = rows.changes ? rows.count : (rows.include?.length ?? rows.count)
  return `${combine ? `${COMBINED[combine]} ` : ''}${name} in ${count ?? 'all'} ${count === 1 ? 'row' : 'rows'}${filter}`
}

/** Names each checked field by its whole path, because it may have the same name as the field that is read. */
function describeChecks({ checks = {}, csv, html }: Confirmed): string {
  function nameOf(path: string): string {
    const steps = stepsOf(path)
    if (csv || html) return `“${fieldName(path)}”`
    if (steps.includes(ROW)) return `the row’s “${fieldName(path)}”`
    return steps.length === 1 ? `the top-level “${fieldName(path)}”` : `“${path.replace(/^\$\.?/, '')}”`
  }
  return Object.entries(checks)
    .map(([path, text]) => `${nameOf(path)} is ${text === '' ? 'empty' : text}`)
    .join(' and ')
}

function describeChanges({ changes, count }: ConfirmedRows): string {
  if (count) return 'A run fails if the number of rows changes.'
  if (changes === 'added') return 'New rows count too. A run fails if a row is missing.'
  return changes ? 'Rows may come and go.' : 'A run fails if a row is new or missing.'
}
