import { unicodePattern } from '../standards/unicode/pattern'
import { isFiller, monthOf } from './calendar-names'

/** The orders in which a numeric date can have its day, month and year. */
export const DATE_ORDERS = ['dmy', 'mdy', 'ymd'] as const

/** One of {@link DATE_ORDERS}. */
export type DateOrder = (typeof DATE_ORDERS)[number]

/** The start of a day in ms, as if in UTC, for each order of day, month and year. It is NaN where the order gives no date. */
export type DateReadings = Readonly<Record<DateOrder, number>>

/** Returns the readings of a date that does not depend on the order. */
export const inAnyOrder = (ms: number): DateReadings => ({ dmy: ms, mdy: ms, ymd: ms })

/** In “16-20 Nov” and “Nov 16-20”, the second number is no year. */
const DAY_RANGE = unicodePattern(/^\d\d? ?- ?\d\d? \p{L}|\p{L}\.? \d\d? ?- ?\d\d?$/u)

/** Reads a date with a numeric or named month. Returns undefined if the text does not have the form of a date. */
export function readDateText(text: string): DateReadings | undefined {
  const compact = /^((?:19|20)\d\d)(0[1-9]|1[0-2])([0-3]\d)$/.exec(text)
  if (compact) return inAnyOrder(dayMs(compact[1], Number(compact[2]), compact[3]))
  const plain = text.toLowerCase().replace(/(?<=\d)(?:st|nd|rd|th|er)\b|[º年月日년월일]/g, ' ')
  if (unicodePattern(/[^\p{L}\d ,./-]/u).test(plain)) return undefined
  const numbers = plain.match(/\d+/g) ?? []
  const [a = '', b = '', c = ''] = numbers
  if (numbers.length < 2 || numbers.length > 3 || numbers.some(({ length }) => length === 3 || length > 4)) return undefined
  const words: string[] = plain.match(unicodePattern(/\p{L}+/gu).for(plain)) ?? []
  if (numbers.length === 2) {
    if (DAY_RANGE.test(plain)) return undefined
    // The weekday comes before the month, and “mar” can be either.
    const at = words.findLastIndex((word) => monthOf(word) !== undefined)
    const month = at < 0 ? undefined : monthOf(words[at] ?? '')
    if (month === undefined || !words.every((word, index) => index === at || isFiller(word))) return undefined
    return inAnyOrder(a.length === 4 ? dayMs(a, month, b) : dayMs(b, month, a))
  }
  // Other separators belong to numbers, such as 1,23,45.
  if (!/\d+ ?([ ./-]) *\d+ ?\1 *\d/.test(plain) || !words.every(isFiller)) return undefined
  if (a.length === 4) return inAnyOrder(dayMs(a, Number(b), c))
  return { dmy: dayMs(c, Number(b), a), mdy: dayMs(c, Number(a), b), ymd: dayMs(a, Number(b), c) }
}

function dayMs(yearText: string | undefined, month: number, dayText: string | undefined): number {
  const [year, day] = [Number(yearText), Number(dayText)]
  const fullYear = yearText?.length === 2 ? year + (year < 70 ? 2000 : 1900) : year
  const ms = Date.UTC(fullYear, month - 1, day)
  const date = new Date(ms)
  return fullYear >= 1900 && fullYear < 2200 && date.getUTCMonth() === month - 1 && date.getUTCDate() === day ? ms : Number.NaN
}
