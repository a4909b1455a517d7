import { type Step, stepsOf } from '../../../../bricks/kit/confirmed/path'
import type { Confirmed } from '../../../../bricks/kit/confirmed/schema'
import { find, type Row, type Source, textAt } from '../../../../bricks/kit/confirmed/source'
import { isJsonObject } from '../../../../bricks/kit/json/json-fields'
import { readTimestamp } from '../../../../bricks/kit/time/timestamp'
import type { SourceChoices, SourceQuestion } from '../choices'
import { monthOfKey } from '../field-names'
import { fieldsBelow } from '../fields'
import { looksLikeTime } from '../propose-time'
import { findLastNumbered } from './time-doubts'

interface Place {
  source: Source
  row: Row | undefined
  rows: readonly Row[]
  nowMs: number
}

const PERIOD_LABEL = /^(?:day|week|month|quarter|period)\W*\d+$/i
/** A monthly figure is published within this many months. */
const MAX_LAG_MONTHS = 3

/** Returns the key of the value if it is the newest month of a calendar grid. Whoever picks an earlier month means that month. */
function findNewestMonth(steps: readonly Step[], labels: readonly string[], { source, row, nowMs }: Place): string | undefined {
  const month = monthOfKey(steps.at(-1))
  if (!month) return undefined
  const parent = find(source, steps.slice(0, -1), row).value
  const names = isJsonObject(parent) ? Object.keys(parent) : []
  // A long list of countries or tickers has some codes that look like months.
  if (new Set(names.flatMap((name) => monthOfKey(name) ?? [])).size < Math.max(3, names.length / 2)) return undefined
  const [previous, next] = [month - 1 || 12, month + 1].map((each) => names.find((name) => monthOfKey(name) === each))
  const now = new Date(nowMs)
  const year = labels.find((text) => /^(?:19|20)\d\d$/.test(text))
  const sinceMonth = now.getUTCMonth() + 1 - month
  const lag = year ? 12 * (now.getUTCFullYear() - Number(year)) + sinceMonth : (sinceMonth + 12) % 12
  const isNewest = next ? !/[1-9]/.test(textAt(source, steps.with(-1, next), row) ?? '') : previous !== undefined && lag <= MAX_LAG_MONTHS
  return isNewest ? String(steps.at(-1)) : undefined
}

/** Returns the key of the value if it is the last numbered column, and another list has about as many dates, unlike for “bid5”. */
function findNewestNumbered(path: string, { source, row }: Place): string | undefined {
  const key = findLastNumbered(source, path, row)?.text
  if (!key) return undefined
  const count = Number(/\d+(?=\D*$)/.exec(key)?.[0])
  const steps = stepsOf(path)
  const onPath = steps.map((_, at) => find(source, steps.slice(0, at), row).value)
  const lasts = fieldsBelow(source, [], undefined, (list) =>
    !onPath.includes(list) && list.length >= count && list.length <= count + 2 ? [list.length - 1] : [],
  )
  return lasts.some((field) => field.steps.some((step) => typeof step === 'number') && looksLikeTime(field)) ? key : undefined
}

/** Returns the key of the value if it is the newest of several dated columns. Dates in the future are maturities, and no series. */
function findNewestDated(steps: readonly Step[], { source, row, nowMs }: Place): string | undefined {
  const [key, parent] = [steps.at(-1), find(source, steps.slice(0, -1), row).value]
  const dateOf = (name: string) => (/\d{4}/.test(name) ? readTimestamp(name, 'date')?.timeMs : undefined)
  const ownMs = typeof key === 'string' ? dateOf(key) : undefined
  if (ownMs === undefined || ownMs > nowMs || !isJsonObject(parent)) return undefined
  const all = Object.keys(parent).flatMap((name) => dateOf(name) ?? [])
  return all.length > 1 && all.every((timeMs) => timeMs <= ownMs) ? String(key) : undefined
}

/** Asks before a feed on a growing series could write an old value for ever. A question stops scripts, so weaker signs are only doubts. */
export function askAboutSeries(
  { value, rows: rule, time, lengths, when }: Confirmed,
  choices: SourceChoices,
  place: Place,
): SourceQuestion[] {
  const { row, rows } = place
  const steps = stepsOf(value.path)
  const followsDates =
    ((rule?.take === 'newest' || rule?.take === 'current') && time?.format !== 'period') ||
    steps.some((step) => typeof step === 'object' && step.newest)
  if (followsDates || rule?.take === 'all' || (when && choices.final !== false) || choices.entry === 'same') return []
  const labels = Object.values(rule?.where ?? {})
  const ends = [...rows.slice(0, 1), ...rows.slice(-1)]
  const lacksTime = !time && !choices.time && rows.length > 1
  // If the time is the title of the column, a run fails when a column is added.
  const isSettled = choices.time !== undefined && (!time || lengths !== undefined)
  const key =
    findNewestMonth(steps, labels, place) ??
    findNewestDated(steps, place) ??
    (isSettled ? undefined : findNewestNumbered(value.path, place)) ??
    (lacksTime && !choices.where && ends.some((end) => end.key === row?.key) ? labels.find((text) => PERIOD_LABEL.test(text)) : undefined)
  if (!key) return []
  return [
    {
      choice: 'entry',
      text: `“${key}” is one period of a series, and a run cannot move on to the next one. For the newest value, use a source with a date in each row. Should a run always read “${key}”?`,
      options: [{ label: `Always read “${key}”, even when there are newer values`, choices: { entry: 'same' } }],
    },
  ]
}
