import * as z from 'zod'
import { unitSetting } from '../numbers/number-settings'
import { DATE_ORDERS } from '../time/date-text'
import { parsePath } from './path'

/** The most rows whose labels a confirmed source can list. */
export const MAX_LABELS = 2000

const path = z
  .string()
  .max(2000)
  .refine((text) => parsePath(text) !== undefined, 'Use a path such as $.data.price or $.rows[*].amount.')
const text = z.string().max(1000)
const textsAt = z.record(path, text)
const labels = z.array(text).max(MAX_LABELS)
const flag = z.literal(true).exactOptional()

/** The characters between the cells of a CSV row. `spaces` stands for any run of white space. */
export const DELIMITERS = { comma: ',', semicolon: ';', tab: '\t', pipe: '|', spaces: ' ' } as const

/** The line around a table whose date becomes the column “Date in title”, such as “Last updated: …”. */
const dateLine = text.exactOptional()

const csv = z.strictObject({
  delimiter: z.enum(['comma', 'semicolon', 'tab', 'pipe', 'spaces']),
  /** The row with the column names, or 0 if there is none. If that row lacks them, the first row that has them is the header. */
  headerRow: z.int().min(0).max(1000),
  /** The number of columns of a file without a header. */
  width: z.int().min(1).exactOptional(),
  /** How many cells a row may have more than the header, such as [0, -1] if empty last cells are left off. The default is [0]. */
  extraCells: z.array(z.int()).max(50).exactOptional(),
  endsWithLineBreak: flag,
  /** Lines that must stay as they are, such as a title that states the unit. Their filled cells are joined by “, ”, and “…” is any text. */
  lines: z.array(text).max(10).exactOptional(),
  dateLine,
})

const value = z.strictObject({
  path,
  as: z.enum(['decimal', 'text', 'bool']),
  /** How the source writes the value. It is absent if the confirmed response had no value yet. */
  type: z.enum(['number', 'text', 'hex', 'bool']).exactOptional(),
  unit: unitSetting().unwrap().exactOptional(),
  /** The default is `point`. */
  decimalMark: z.enum(['point', 'comma']).exactOptional(),
  /** Set if the confirmed numbers had no fraction. Either mark is then read, unless the two readings differ. */
  eitherMark: flag,
  /** Whether the other mark separates thousands, so that 1,234 is not ambiguous. */
  thousandsSeparator: flag,
  /** The text beside the number, such as `$` or `%`. */
  symbol: z.string().max(20).exactOptional(),
  negativeInParentheses: flag,
  /** Set for a count, such as a score, which cannot have a fraction. */
  whole: flag,
  /** The marks for a missing value, besides null and empty text. */
  missing: z.array(text).max(20).exactOptional(),
  /** Whether a row may lack the field altogether. */
  mayBeAbsent: flag,
  skipMissing: flag,
  /** The attributes that the value’s XML element may have. A new one may change its meaning, as a multiplier does. */
  attributes: z.array(text).max(50).exactOptional(),
  /** The texts before and after the number of a quotation, such as “1 USD = ” or “/US$1.00”. */
  before: text.exactOptional(),
  after: text.exactOptional(),
})

const time = z.strictObject({
  /** One field, or several that are joined, such as a date and a time of day. */
  paths: z.array(path).min(1).max(6),
  format: z.enum(['s', 'ms', 'us', 'ns', 'date', 'period']),
  /** A date in the notation that all others must have. Unix times need none. */
  example: z.string().max(64).exactOptional(),
  dateOrder: z.enum(DATE_ORDERS).exactOptional(),
  /** The IANA zone of a time without an offset. The default is UTC. */
  timeZone: z.string().max(64).exactOptional(),
  /** Makes the newest row date a list. By default, the oldest does. */
  ofNewestRow: flag,
  /** Set if the text is an interval, such as “20.11.2026 09:00 - 10:00”. Its start is the time. */
  interval: flag,
  /** Set if the last field numbers the periods of a day, as hours from 1 to 24 do. `example` is then only the date. */
  numbered: z.strictObject({ from: z.int().min(0).max(1), lengthMs: z.int().min(60_000).max(3_600_000) }).exactOptional(),
  /** Which hour has the highest number on a day with 25. Without it, a run refuses the hours that depend on this. */
  extraHour: z.enum(['last', 'repeated']).exactOptional(),
  /** What Sources does with a value whose day has not begun. The default is to wait, but only `wait` tells consumers about that gap. */
  announced: z.enum(['wait', 'use']).exactOptional(),
})

/** When a row is valid: from its time or until its time, for one step or up to its stated end, or else until the next row begins. */
export const VALIDITIES = ['from-time', 'until-time', 'until-next'] as const

const html = z.strictObject({
  /** Headings of the sections that contain the table, in which “…” is any text. */
  sections: z.array(text).max(6).exactOptional(),
  /** How many rows below any titles hold the column names. */
  headerRows: z.int().min(0).max(1000),
  /** The number of columns, if one is read by its position. */
  width: z.int().min(1).exactOptional(),
  /** Columns that the table must have besides those that are read. */
  columns: z.array(text).max(1000).exactOptional(),
  /** Texts that the table must have in or above it, such as its caption. “…” is any text. */
  titles: z.array(text).max(10).exactOptional(),
  /** Texts that cells of the table must have, such as the label of the row that is read. */
  labels: z.array(text).max(10).exactOptional(),
  /** The id of the table, or of the nearest element around it that has one. */
  id: text.exactOptional(),
  /** Set for a table that the page does not show at first, as in a closed tab. */
  hidden: flag,
  /** The elements that split the digits of the confirmed number, as `small` does in `1.08<small>5</small>`. A run refuses others. */
  digitsIn: z.array(text).max(20).exactOptional(),
  dateLine,
})

const rows = z.strictObject({
  /** `current` is the row that is valid at the time of the run. */
  take: z.enum(['one', 'newest', 'oldest', 'first', 'last', 'all', 'current']),
  where: textsAt.exactOptional(),
  /** Which of several rows with the same time is read. Without it, they must have the same value. */
  ties: z.enum(['first', 'last']).exactOptional(),
  /** How many rows at each end are notes, as long as they hold no number. */
  notesAbove: z.int().min(1).exactOptional(),
  notesBelow: z.int().min(1).exactOptional(),
  /** The fields whose texts, joined by “ / ”, are a row’s label. */
  labelBy: z.array(path).min(1).max(8).exactOptional(),
  include: labels.exactOptional(),
  leaveOut: labels.exactOptional(),
  /** Rows without a value, such as headings. */
  blank: labels.exactOptional(),
  /** Whether rows may be added, or also removed. By default, the rows are exactly those that are listed. */
  changes: z.enum(['added', 'any']).exactOptional(),
  labelsRepeat: flag,
  count: z.int().min(1).exactOptional(),
  /** The row, or the field outside the rows, that the values must add up to. */
  total: z.union([z.strictObject({ label: text }), z.strictObject({ path })]).exactOptional(),
  /** In a list that mixes years, quarters and months, the rows whose period has another length are left out. */
  period: z.strictObject({ path, months: z.int().min(1).max(12) }).exactOptional(),
  /** The default is `from-time`. */
  valid: z.enum(VALIDITIES).exactOptional(),
  /** The fields that say when a row ends, in the notation of its time. */
  end: time.shape.paths.exactOptional(),
  /** How long a row is valid if it does not say so itself. */
  stepMs: z
    .int()
    .min(1)
    .max(400 * 86_400_000)
    .exactOptional(),
})

/** What a person confirmed about a source, as the setting `confirmed` holds it. A path has `[*]` where it passes through the rows. */
export const confirmedSchema = z.strictObject({
  csv: csv.exactOptional(),
  value,
  time: time.exactOptional(),
  rows: rows.exactOptional(),
  /** Fields that say what the value is, such as a currency, with the text that each must have. */
  checks: textsAt.exactOptional(),
  /** The lengths of the lists that are read by position. */
  lengths: z.record(path, z.int().min(1)).exactOptional(),
  /** The value is null until each of these fields has its text. */
  when: textsAt.exactOptional(),
  /** Replaces `csv` for a table in a web page. Exactly one table must fit. */
  html: html.exactOptional(),
  /** Whether paths continue inside texts that hold a JSON list or object. */
  jsonInText: flag,
})

export type ConfirmedHtml = z.output<typeof html>
export type Confirmed = z.output<typeof confirmedSchema>
export type ConfirmedCsv = z.output<typeof csv>
export type ConfirmedValue = z.output<typeof value>
export type ConfirmedTime = z.output<typeof time>
export type ConfirmedRows = z.output<typeof rows>
