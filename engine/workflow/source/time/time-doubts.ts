import { columnsOf } from '../../../../bricks/kit/confirmed/describe'
import { stepsOf } from '../../../../bricks/kit/confirmed/path'
import type { Confirmed } from '../../../../bricks/kit/confirmed/schema'
import { find, type Row, type Source } from '../../../../bricks/kit/confirmed/source'
import { isJsonObject } from '../../../../bricks/kit/json/json-fields'
import { isFiller, monthOf } from '../../../../bricks/kit/time/calendar-names'
import type { SourceChoices } from '../choices'
import { nameOf } from '../fields'
import { holdsDate } from '../table/header'
import { isPartOfDay } from './periods'

/** How many hours, half hours or shorter periods one to three days have. */
const PERIOD_COUNTS = [23, 24, 25, 48, 72, 96, 192, 288]
const CALENDAR_NAME = /^(?:day|weekday|week|month|quarter|year|date|time|tag|monat|jahr|datum|jour|mois|d[ií]a|mes|fecha)\b/
const HOUR_OR_DAY =
  /\b\d\d?[:h]\d\d\b|\b\d\d? ?[ap]m\b|^(?:he?|hr|hour|hora|ora)[ _]?\d\d?$|^\d\d?[./]\d\d?\.$|^\d\d?\/\d\d?$|\d[時时시日月]/i
const REQUEST_TIME = /\b(?:server|sys|system|query|request|generated|now)\b/

/** Whether a label may name an hour, a day or a longer period, so that the current value will later have another label. */
function mayNameTime({ name, text }: { name: string; text: string }, nowMs: number): boolean {
  const year = new Date(nowMs).getUTCFullYear()
  const words = text.match(/\p{L}+/gu) ?? []
  // “MAR” is also a country and a ticker.
  const isCalendarWord = (word: string) => word.length > 2 && (isFiller(word.toLowerCase()) || monthOf(word.toLowerCase()) !== undefined)
  return (
    isPartOfDay({ name, text }) ||
    CALENDAR_NAME.test(name) ||
    HOUR_OR_DAY.test(text) ||
    (words.length > 0 && words.every(isCalendarWord) && !/^(?:[A-Z]{3,4}|[a-z]{3,4})$/.test(text)) ||
    new RegExp(String.raw`(?<!\d)(?:${year - 1}|${year}|${year + 1})(?:[01]\d(?:\d\d){0,4})?(?!\d)`).test(text)
  )
}

/** Finds a key that ends a run of numbered fields, as “day7” does, because the next value may get a field of its own. */
export function findLastNumbered(source: Source, path: string, row: Row | undefined): { text: string } | undefined {
  const steps = stepsOf(path)
  const key = steps.find((step, at) => {
    if (typeof step !== 'string' || !/\d/.test(step) || /^\d+$/.test(step)) return false
    const parent = find(source, steps.slice(0, at), row).value
    const shifted = (by: number) => step.replace(/\d+(?=\D*$)/, (digits) => String(Number(digits) + by))
    const keys = isJsonObject(parent) ? Object.keys(parent).map((each) => each.replace(/(?<!\d)0+(?=\d+\D*$)/, '')) : []
    return [-1, -2, -3].every((by) => keys.includes(shifted(by))) && !keys.includes(shifted(1))
  })
  return typeof key === 'string' ? { text: key } : undefined
}

/** Says where a run may keep reading a value that is no longer current: under a key, label or position of today, or with too weak a time. */
export function describeTimeDoubts(
  confirmed: Confirmed,
  choices: SourceChoices,
  { source, row, rowCount, nowMs }: { source: Source; row: Row | undefined; rowCount: number; nowMs: number },
): string[] {
  const { value, rows, time, lengths = {} } = confirmed
  const filter = Object.entries(choices.where ? {} : (rows?.where ?? {})).map(([path, text]) => ({ name: nameOf(stepsOf(path)), text }))
  const onPath = (choices.entry === 'same' ? [] : stepsOf(value.path)).flatMap((step) => {
    if (typeof step === 'object') return step.where.map(([field, text]) => ({ name: nameOf([field]), text }))
    return typeof step === 'string' ? [{ name: '', text: step }] : []
  })
  const dated = [...columnsOf(confirmed), ...filter.map(({ text }) => text)].find(holdsDate)
  const label =
    [...filter, ...onPath].find((each) => mayNameTime(each, nowMs)) ??
    (rows?.take === 'newest' || rows?.take === 'current' ? undefined : findLastNumbered(source, value.path, row)) ??
    filter.find(({ text }) => rows?.take === 'one' && PERIOD_COUNTS.includes(rowCount) && /^\D{0,8}\d{1,3}(?:\D|$)/.test(text))
  const [list] = Object.entries(lengths).find(([, length]) => PERIOD_COUNTS.includes(length)) ?? []
  const doubts: string[] = []
  if (dated) doubts.push(`A run looks for “${dated}”, which holds a date. If that date moves on, choose another header row or row.`)
  else if (label || list)
    doubts.push(
      `A run always reads ${label ? `“${label.text}”` : `the same position of ${list}`}, which may mean one hour, day or period. To follow the clock, choose the rows’ time and the current or newest row. If the rows have no time, use another source.`,
    )
  const ofRequest = time?.paths.find((path) => REQUEST_TIME.test(nameOf(stepsOf(path))))
  if (ofRequest && !choices.time)
    doubts.push(
      `${ofRequest} may be the time of the request, which advances even if the value is frozen. Choose the value’s own time if it has one.`,
    )
  const isFrequent = choices.publishes === 'continuously' || choices.publishes === 'hourly'
  if (isFrequent && time?.example && !time.numbered && !/:|\dT\d|\d{10}|\d{8}.\d/.test(time.example))
    doubts.push(
      `“${time.example}” has no time of day, so a frozen value is noticed only on the next day. Choose a more exact time if there is one.`,
    )
  return doubts
}
