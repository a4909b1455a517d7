import { formatPath, type Step } from '../../../../bricks/kit/confirmed/path'
import { joinNumbered } from '../../../../bricks/kit/confirmed/read-time'
import type { ConfirmedRows, ConfirmedTime } from '../../../../bricks/kit/confirmed/schema'
import { type Row, type Source, textAt } from '../../../../bricks/kit/confirmed/source'
import { monthsIn, splitNumbered } from '../../../../bricks/kit/confirmed/time/numbered-periods'
import { inUsualOrder } from '../../../../bricks/kit/confirmed/time/written-time'
import { isDate } from '../../../../bricks/kit/tables/row-times'
import { isClock } from '../../../../bricks/kit/time/calendar-text'
import type { OptionalQuestion, SourceChoices } from '../choices'
import { type Field, nameOf } from '../fields'

const HOUR_NAME = /\b(?:hour|hr|he|hora|heure|ora|stunde|uur|godzina|hodina|saat)\b/
const PERIOD_NAME = /\b(?:per[ií]od[eo]?|interval|block|slot|sp|ptu|isp|mtu)\b|時刻コード/

/** Whether a field may say which part of a day its row is about. */
export const isPartOfDay = ({ name, text }: Pick<Field, 'name' | 'text'>): boolean =>
  text.split(/ ?[-–] ?/).every((part) => isClock(part)) ||
  (/^[0-2]\dh?\s?[-–]\s?[0-2]\dh?$/.test(text) && !/score|result|\bage/.test(name)) ||
  ((HOUR_NAME.test(name) || PERIOD_NAME.test(name)) && /^(?:HE? ?)?\d{1,3}(?: ?- ?\d\d?)?$/.test(text))

/** Proposes how the last field numbers the periods of the date before it, if its name or a whole day shows their length. */
export function proposeNumbered(source: Source, fields: readonly Step[][], rows: readonly (Row | undefined)[]): ConfirmedTime['numbered'] {
  if (fields.length !== 2 && fields.length !== 4) return undefined
  const sample = rows.length > 1200 ? [...rows.slice(0, 600), ...rows.slice(-600)] : rows
  const periods = sample.flatMap(
    (row) => splitNumbered(joinNumbered(fields.map((steps) => textAt(source, steps, row)?.trim() ?? ''))) ?? [],
  )
  if (periods.length * 2 <= sample.length || !isDate(inUsualOrder(periods[0]?.date ?? ''))) return undefined
  const ranges = periods.filter(({ number, end }) => end !== undefined && (end - number + 24) % 24 === 1)
  if (periods[0]?.end !== undefined) return ranges.length * 2 > periods.length ? { from: 0, lengthMs: 3_600_000 } : undefined
  const [name, numbers] = [nameOf(fields.at(-1) ?? []), periods.map(({ number }) => number)]
  const highest = Math.max(...numbers)
  // After a year, a month and a day, a number that a clock can show is the time of day.
  if (fields.length === 4 && highest < 24) return undefined
  const named = /quarter/.test(name) ? 4 : /half|(?:settlement|trading) period/.test(name) ? 2 : HOUR_NAME.test(name) ? 1 : 0
  const perHour = highest <= 25 * named ? named : [1, 2, 4, 12].find((count) => Math.abs(highest - 24 * count) <= count)
  return perHour ? { from: numbers.includes(0) ? 0 : 1, lengthMs: 3_600_000 / perHour } : undefined
}

/** Asks how numbered local hours go on when the clocks go back, which no ordinary day shows. */
export function askForExtraHour(time: ConfirmedTime | undefined, { extraHour }: SourceChoices): OptionalQuestion[] {
  if (time?.numbered?.lengthMs !== 3_600_000 || (time.timeZone ?? 'UTC') === 'UTC') return []
  const options: OptionalQuestion['options'] = [
    { label: 'The last hour of the day', choices: { extraHour: 'last' } },
    { label: 'The repeated hour', choices: { extraHour: 'repeated' } },
    { label: 'Unknown: refuse the hours that depend on it', choices: { extraHour: 'unknown' } },
  ]
  const selected = options.findIndex(({ choices }) => choices.extraHour === (time.extraHour ?? 'unknown'))
  const text = `If the clocks go back, which hour has the number ${24 + time.numbered.from}?`
  return [{ choice: 'extraHour', text, options, selected, isAssumed: !extraHour }]
}

/** In a list that mixes years, quarters and months, proposes the length of the picked row’s period, or without one the shortest. */
export function proposePeriod(
  source: Source,
  [field, other]: readonly Step[][],
  rows: readonly Row[],
  picked: Row | undefined,
): Pick<ConfirmedRows, 'period'> {
  if (!field || other) return {}
  const lengths = new Set(rows.flatMap((row) => monthsIn(textAt(source, field, row)) ?? []))
  const months = (picked && monthsIn(textAt(source, field, picked))) ?? Math.min(...lengths)
  return lengths.size > 1 ? { period: { path: formatPath(field), months } } : {}
}
