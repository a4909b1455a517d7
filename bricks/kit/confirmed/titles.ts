import { unicodePattern } from '../standards/unicode/pattern'
import { possibleOrders } from '../time/timestamp'
import { sourceChanged } from './source'

/** The column that is added for a date in a table’s titles, notes or column names. */
export const TITLE_DATE = 'Date in title'

const DATE = unicodePattern(
  /(?<!\d)(?:\d{1,4}([-./]) ?\d\d?\1 ?\d{2,4}|\d\d?(?:\.|st|nd|rd|th)?[ -](?:de )?\p{L}{3,12}[.,]?[ -](?:de )?\d{4}|\p{L}{3,12}\.? \d\d?(?:st|nd|rd|th)?,? \d{4})(?!\d)/gu,
)

/** Returns the dates inside a text. */
export const datesIn = (text: string): string[] =>
  [...(text.match(DATE.for(text)) ?? [])].filter((date) => possibleOrders([date]).length > 0)

/** Whether a text fits a pattern in which “…” is any text. */
export function matchesLine(text: string, pattern: string): boolean {
  const [start = '', ...parts] = pattern.split('…')
  const end = parts.reduce((at, part) => (at >= 0 && text.includes(part, at) ? text.indexOf(part, at) + part.length : -1), start.length)
  return parts.length === 0 ? text === start : text.startsWith(start) && end >= 0 && text.endsWith(parts.at(-1) ?? '')
}

/** The lines of text around a table: those that belong to it, and those further away. */
export type LinesAround = readonly [near: readonly string[], far: readonly string[]]

/** Returns the one date of the nearest lines that fit a pattern. @throws {Fault} `source_changed`. */
export function dateInLine(around: LinesAround, pattern: string): string {
  const found = around.map((lines) => lines.filter((line) => matchesLine(line, pattern)).flatMap(datesIn))
  const [date, other] = new Set(found.find((dates) => dates.length > 0))
  if (date === undefined) throw sourceChanged(`The response no longer has a date in a line like “${pattern}”.`)
  if (other !== undefined) throw sourceChanged(`The lines like “${pattern}” have several dates: “${date}” and “${other}”.`)
  return date
}
