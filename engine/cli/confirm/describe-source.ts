import { formatDuration } from '../../../bricks/kit'
import { describeFilters, describeTexts, fieldName } from '../../../bricks/kit/confirmed/describe'
import { describeSearch } from '../../../bricks/kit/confirmed/describe-search'
import type { Confirmed, ConfirmedRows, ConfirmedTime, ConfirmedValue } from '../../../bricks/kit/confirmed/schema'
import { quoteList } from '../../../bricks/kit/documents/quote-list'
import { DATE_ORDER_NAMES } from '../../../bricks/kit/time/date-order'
import type { Combination, Guards, SourceProposal } from '../../workflow/source'

const UNIX_UNITS = { s: 'seconds', ms: 'milliseconds', us: 'microseconds', ns: 'nanoseconds' }

/** Says in sentences what a run will read, and what it will refuse. */
export function describeReading(
  confirmed: Confirmed,
  result: NonNullable<SourceProposal['result']>,
  combine: Combination = 'sum',
): string[] {
  const { value, rows, time, checks, when } = confirmed
  const name = rows ? `“${fieldName(value.path)}”` : value.path
  const filters = describeFilters(confirmed)
  const filter = filters && ` where ${filters}`
  const what = !rows
    ? name
    : rows.take === 'all'
      ? `the ${combine} of ${name} over ${result.valuePaths.length} rows${filter}`
      : `${name} from the ${rows.take === 'one' && filter ? '' : `${rows.take === 'one' ? 'only' : rows.take} `}row${filter}`
  const now = result.value === null ? 'It has no value yet.' : `It is now ${result.value}${value.unit ? ` ${value.unit}` : ''}.`
  return [
    `A run reads ${what}. ${now}`,
    ...(when ? [`It waits until ${describeTexts(when)}.`] : []),
    ...describeSearch(confirmed),
    ...describeNumber(value),
    ...(rows ? describeRows(rows) : []),
    ...(time ? [describeTime(time, result.time)] : []),
    ...(checks ? [`It fails unless ${describeTexts(checks)}.`] : []),
    ...result.notes,
  ]
}

function describeNumber({ as, type, decimalMark = 'point', thousandsSeparator, missing, skipMissing }: ConfirmedValue): string[] {
  const separator = thousandsSeparator ? ', and may have thousands separators' : ''
  return [
    ...(as === 'decimal' && type === 'text' ? [`Numbers have a decimal ${decimalMark}${separator}.`] : []),
    ...(missing ? [`These mean “no value”: ${quoteList(missing)}.`] : []),
    ...(skipMissing ? ['Rows without a value are skipped.'] : []),
  ]
}

function describeRows({ take, leaveOut, total, changes, count }: ConfirmedRows): string[] {
  const change = count
    ? `It fails unless there are ${count} rows.`
    : {
        none: 'It fails if a row is added or missing.',
        added: 'It counts new rows, and fails if one is missing.',
        any: 'Rows may come and go.',
      }[changes ?? 'none']
  return [
    ...(leaveOut ? [`It leaves out ${quoteList(leaveOut)}.`] : []),
    ...(total ? [`It fails unless the rows add up to ${'label' in total ? `the row “${total.label}”` : total.path}.`] : []),
    ...(take === 'all' ? [change] : []),
  ]
}

function describeTime({ paths, format, dateOrder, timeZone }: ConfirmedTime, now: string | null): string {
  const notation = format === 'date' || format === 'period' ? dateOrder && DATE_ORDER_NAMES[dateOrder] : `Unix ${UNIX_UNITS[format]}`
  const details = [notation, timeZone].filter(Boolean).join(', ')
  return `The time is ${paths.map((path) => `“${fieldName(path)}”`).join(' and ')}${details && ` (${details})`}${now ? `, now ${now}` : ''}.`
}

/** Returns the questions whose answers were assumed. How often a source publishes matters only if it gets a max age. */
export const assumptionsOf = ({ optionalQuestions }: SourceProposal, guards: Guards) =>
  optionalQuestions.flatMap(({ selected, isAssumed, ...question }) =>
    isAssumed && (question.choice !== 'publishes' || guards.maxAgeMs !== undefined)
      ? [{ ...question, assumed: question.options[selected]?.label ?? '' }]
      : [],
  )

/** Says what each guard refuses, with the flag that changes it. */
export const describeGuards = ({ maxAgeMs, range, proposedRange, openingHours }: Guards): string[] => [
  ...(maxAgeMs === undefined ? [] : [`A value older than ${formatDuration(maxAgeMs)} is refused (--max-age).`]),
  ...(range ? [`A value outside ${range.min}..${range.max} is refused (--range).`] : []),
  ...(proposedRange
    ? [
        `A value outside ${proposedRange.min}..${proposedRange.max} needs a second provider, or your release if the feed has only one (--range sets a fixed limit).`,
      ]
    : []),
  ...(openingHours ? [`The source is closed outside ${openingHours} (--opening-hours).`] : []),
]
