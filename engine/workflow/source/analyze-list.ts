import { formatPath, ROW, ROW_KEY, type Step } from '../../../bricks/kit/confirmed/path'
import { type Row, rowsAt, type Source, textAt } from '../../../bricks/kit/confirmed/source'
import { bothEnds } from '../../../bricks/kit/tables/row-times'
import { isClock } from '../../../bricks/kit/time/calendar-text'
import type { SourceChoices } from './choices'
import { CHANGING_NAME, ID_NAME, QUANTITY_NAME, THING_NAME } from './field-names'
import { type Field, fieldsOfRow, isPlainNumber, nameOf } from './fields'
import { findParallelTimes, findTimeAmong, isSeasonal, isTimeText, looksLikeTime, timeTextOf, withPartOfDay } from './propose-time'
import { findTitleTime } from './time/title-date'

const MAX_FILTERS = 4

/** A list on the way to the value, and what could find the chosen row again. */
export interface ListOnPath {
  rows: Row[]
  row: Row
  /** The row’s other fields, in the order of the response. */
  fields: Field[]
  /** The row’s fields that may describe it, the most likely label first. */
  labels: Field[]
  /** The labels that have another text in every row. */
  keys: Field[]
  /** Whether the rows have times, by which the newest could be found. */
  isDated: boolean
  /** The row’s own time, whether or not the rows are read as a series. */
  dateFields: Step[][]
  /** The fields that date the rows, if they are read as a series. */
  time: Step[][]
  /** The labels that pick the row, or in a series its rows. */
  where: Field[]
  /** In a series, the other fields that may tell several series apart. */
  groups: Field[]
  /** Whether `where` leaves exactly one row, or in a series one row for each time. */
  isUnique: boolean
}

/** Whether a label says what thing its row is about. */
export const namesThing = ({ name }: Field): boolean => THING_NAME.test(name)

/** Whether the filter of a list names a thing. The entries of a series may have names too, such as “October report”. */
export const namesRow = ({ where, isDated }: ListOnPath): boolean =>
  where.some((label) => namesThing(label) && !(isDated && /^(?:name|label|item)$/.test(label.name)))

/** Whether a field’s text, or that of the object around it, is likely to change in the ordinary course of things. */
export const mayChange = ({ name, steps, text }: Field): boolean =>
  CHANGING_NAME.test(name) ||
  // The symbol of a forecast is its icon.
  (/\bsymbol\b/.test(name) && /^\d{1,3}$|_(?:day|night)$/.test(text)) ||
  isSeasonal({ name, text }) ||
  (typeof steps.at(-2) === 'string' && CHANGING_NAME.test(nameOf(steps.slice(0, -1))))

/** Looks at the list in which the path’s step `at` is one row. */
export function analyzeList(source: Source, path: readonly Step[], at: number, { take, when = {}, where = {} }: SourceChoices): ListOnPath {
  const valueSteps = path.with(at, ROW)
  const rows = rowsAt(source, valueSteps)
  const row = rows.find(({ key }) => key === path[at]) ?? { key: 0, count: rows.length }
  const fields = fieldsOfRow(source, valueSteps.slice(0, at + 1), row).filter(({ steps }) => formatPath(steps) !== formatPath(valueSteps))
  const [inRow, withTitle] = [findTimeAmong(fields, 'series'), findTitleTime(source, valueSteps, row)]
  const date = inRow.length === 0 && withTitle.length > 1 ? withTitle : inRow
  const isIn = (texts: object, { steps }: Field) =>
    Object.keys(texts).some((field) => field.replace(/["'\]]+$/, '').endsWith(String(steps.at(-1))))
  const free = take === 'one' || take === 'all' ? [] : fields.filter((field) => !isIn(where, field))
  const own = withPartOfDay(source, date, free, { steps: valueSteps, row, rows })
  const rank = (field: Field) =>
    4 * Number(namesThing(field)) +
    2 * Number(ID_NAME.test(field.name)) +
    3 * Number(!isPlainNumber(field.value)) -
    10 * Number(mayChange(field)) -
    field.steps.length
  // A leading number may tell rows apart. If no other row has one, it is another measurement.
  const hasRivals = ({ steps }: Field) => rows.some((each) => each.key !== row.key && isPlainNumber(textAt(source, steps, each)))
  const labels = fields
    .filter((field, position) => isLabel(field, position === 0 && hasRivals(field)) && !isIn(when, field) && !own.includes(field.steps))
    .filter(({ text }) =>
      isClock(text) ? own.length < 2 && !timeTextOf(source, own, row).includes(text) : own !== withTitle || text !== fields[0]?.text,
    )
    .slice(0, 30)
    .sort((a, b) => rank(b) - rank(a))
  const stable = labels.filter((field) => field.text !== '' && !mayChange(field))
  // Rows of one moment are different things, even if only a field such as “category” tells them apart.
  const isSnapshot = rows.length > 1 && new Set(bothEnds(rows).map((each) => timeTextOf(source, own, each))).size === 1
  const isEnough = isSnapshot && own.length > 0 ? separate(source, stable, rows, []).isUnique : stable.length > 0 || own.length > 0
  const filled = isEnough ? stable : labels.filter(({ text }) => text !== '')
  const textsIn = ({ steps }: Field, among: readonly Row[]) => among.flatMap((each) => textAt(source, steps, each) || [])
  const keys = filled.filter((field) => {
    const texts = textsIn(field, rows)
    return new Set(texts).size === texts.length && texts.length * 2 > rows.length
  })

  const isScalar = at === path.length - 1 && typeof row.key === 'number'
  const time = own.length > 0 || !isScalar ? own : findParallelTimes(source, path.slice(0, at), rows.length)
  const timeOf = (each: Row) => timeTextOf(source, time, each)
  const times = time.length > 0 ? bothEnds(rows).map(timeOf).filter(isTimeText) : []
  const isDated = new Set(times).size > 1 || (times.length === 1 && (filled.length === 0 || typeof row.key === 'string'))
  const list = { rows, row, fields, labels, keys, isDated, dateFields: own, groups: [] }
  const isSeries =
    take === 'newest' || take === 'oldest' || take === 'current'
      ? time.length > 0
      : isDated && (keys.length === 0 || time[0]?.at(-1) === ROW_KEY) && take !== 'one'
  // The symbol of a single row must stay, because other rows may join it.
  const things = filled.filter(namesThing).slice(0, 1)
  if (!isSeries) {
    const ranked = [...keys, ...filled.filter((field) => !keys.includes(field))]
    return { ...list, time: [], ...separate(source, ranked, rows, rows.length === 1 ? things : []) }
  }
  const repeated = filled.filter((field) => !keys.includes(field) || (namesThing(field) && new Set(times).size === 1))
  const simultaneous = rows.filter((each) => timeOf(each) === timeOf(row))
  const symbols = repeated.filter((field) => namesThing(field) && (rows.length === 1 || new Set(textsIn(field, rows)).size > 1)).slice(0, 1)
  const picked = separate(source, repeated.filter(namesThing), simultaneous, symbols)
  const counters = picked.isUnique
    ? []
    : fields.filter(
        (field) => /^\d{1,4}$/.test(field.text) && !QUANTITY_NAME.test(field.name) && !isSeasonal(field) && !own.includes(field.steps),
      )
  const splitsRows = (field: Field) => {
    const texts = textsIn(
      field,
      picked.where.reduce((among, { steps, text }) => among.filter((each) => textAt(source, steps, each) === text), rows),
    )
    return new Set(texts).size > 1 && new Set(texts).size < texts.length
  }
  // A field such as “category” names a series if it tells apart rows that come several at a time.
  const isPanel = !picked.isUnique && new Set(times).size * 2 <= times.length
  const kinds = isPanel ? labels.filter((field) => field.text !== '' && separate(source, [field], simultaneous, picked.where).isUnique) : []
  return { ...list, time, ...picked, groups: [...new Set([...repeated, ...kinds, ...counters])].filter(splitsRows) }
}

function isLabel(field: Field, isFirst: boolean): boolean {
  const { name, text, value } = field
  if (text.length > 200 || typeof value === 'boolean' || looksLikeTime(field) || isSeasonal(field)) return false
  const isKey = ID_NAME.test(name) || namesThing(field) || (isFirst && /\p{L}/u.test(name))
  return !isPlainNumber(value) || text.startsWith('0x') || (isKey && !QUANTITY_NAME.test(name) && /^\d+$/.test(text))
}

/** Adds labels to a filter for as long as they separate the chosen row from its rivals. */
function separate(source: Source, labels: readonly Field[], all: readonly Row[], start: readonly Field[]) {
  const alike = (among: readonly Row[], { steps, text }: Field) => among.filter((each) => textAt(source, steps, each) === text)
  const where = [...start]
  let rivals = start.reduce(alike, all)
  for (const label of labels) {
    const remaining = rivals.length > 1 && where.length < MAX_FILTERS ? alike(rivals, label) : rivals
    if (remaining.length < rivals.length) where.push(label)
    rivals = remaining
  }
  return { where, isUnique: rivals.length <= 1 }
}
