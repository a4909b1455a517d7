// The public types of `confirmSource` and `confirmList`. They repeat the engine’s choices, because the published declarations cannot refer to
// zod. The implementation passes values both ways, so the type check fails if they drift apart.
import type { Confirmed, ConfirmedList } from './bricks.gen'
import type { Graph, Json } from './graph'
import type { RunOptions } from './options'
import type { Failure } from './results'

/** A response that you have, or the settings of the HTTP fetch that requests it. */
export type Source = { response: string } | { url: string; response?: never; [setting: string]: Json | undefined }

/** What you have decided about a source. A field is a path, in which `[*]` stands for the rows, or the name of a column. */
export interface SourceChoices {
  format?: 'json' | 'csv' | 'xml' | undefined
  delimiter?: 'comma' | 'semicolon' | 'tab' | 'pipe' | 'spaces' | undefined
  /** The table of a web page, by its number among those with data. */
  table?: number | undefined
  /** The row with the column names, or 0 if there is none. */
  headerRow?: number | undefined
  /** One value, such as `$.data[2].price`, or a column, such as `$.data[*].price`. */
  value?: string | undefined
  /** Words that may name the value. They rank the options if `value` is left out. */
  words?: string[] | undefined
  as?: 'decimal' | 'text' | 'bool' | undefined
  unit?: string | undefined
  decimalMark?: 'point' | 'comma' | undefined
  thousandsSeparator?: boolean | undefined
  /** The marks for a missing value, such as `N/A`. */
  missing?: string[] | undefined
  skipMissing?: boolean | undefined
  /** The fields that hold the time. An empty list says that the source has none. */
  time?: string[] | undefined
  /** Words of the line that dates a table, such as “Last updated”, or `title` for the date in its title or column names. */
  dateLine?: string | undefined
  dateOrder?: 'dmy' | 'mdy' | 'ymd' | undefined
  /** Which hour has the highest number on a day with 25 numbered hours. */
  extraHour?: 'last' | 'repeated' | 'unknown' | undefined
  /** Whether Sources waits for the day of a value that is dated ahead, or uses it at once. */
  announced?: 'wait' | 'use' | undefined
  /** The IANA zone of a time without an offset. */
  timeZone?: string | undefined
  take?: 'one' | 'newest' | 'oldest' | 'first' | 'last' | 'all' | 'current' | undefined
  /** When a row is valid, if the current one is read. */
  valid?: 'from-time' | 'until-time' | 'until-next' | undefined
  /** The fields that say when a row ends. An empty list says that it has none. */
  endTime?: string[] | undefined
  /** Which entry of a dated list around the rows is read: the newest, or always the picked one. */
  entry?: 'newest' | 'same' | undefined
  /** The texts that a row’s fields must have. */
  where?: Record<string, string> | undefined
  /** The fields that make up a row’s label. */
  labelBy?: string[] | undefined
  /** The roles of rows, by their labels. */
  roles?: Record<string, 'include' | 'leave-out' | 'total'> | undefined
  /** The field outside the rows that they add up to, or empty text for none. */
  totalField?: string | undefined
  /** Which changes of the rows are expected: none, new rows, other rows of the same number, or any. */
  changes?: 'none' | 'added' | 'same-count' | 'any' | undefined
  /** The fields that must keep their text, such as a currency. */
  checks?: string[] | undefined
  /** The texts that fields must have before the value is read. */
  when?: Record<string, string> | undefined
  /** Whether a number with a condition is a final result, which is the default. A live value keeps its max age and range. */
  final?: boolean | undefined
  /** How often the source has a new value, from which the max age follows. */
  publishes?: 'continuously' | 'hourly' | 'daily' | 'working-days' | 'weekly' | 'monthly' | 'quarterly' | 'yearly' | undefined
}

/** The options of `confirmSource`. Those of a run say where a URL’s response comes from. */
export interface ConfirmOptions extends Pick<RunOptions, 'replies' | 'recording' | 'sample' | 'live' | 'nowMs'> {
  /** How the values of all rows become `value`, for which the range is proposed. Defaults to `sum`. */
  combine?: 'sum' | 'mean' | 'median' | 'min' | 'max' | 'count'
  /** The brick that will get the settings, as in `bricks`. The result then has only settings that it follows. */
  reader?: `${'jsonSelect' | 'csv' | 'xml' | 'sources'}.v${number}`
}

/** The result of `confirmSource`. It has settings only if nothing is open. */
export type ConfirmResult =
  | {
      ok: true
      /** Selects the brick: `jsonSelect`, `csv` or `xml`. */
      format: 'json' | 'csv' | 'xml'
      /** The settings of that brick. Store them, because confirming on every build would accept every change of the source. */
      settings: { confirmed: Confirmed }
      /** What a run reads from this response. It is null while `when` is not met. */
      value: string | boolean | null
      time: string | null
      /** The role of each row, if all rows are read. A `blank` row has no value. */
      rows: { label: string; role: 'include' | 'leave-out' | 'total' | 'blank' }[]
      /** The proposed `guards` of an entry of Sources, which are also the settings of Max age and Bound. The reader Sources gets `proposedRange` instead of `range`. */
      guards: {
        maxAgeMs?: number | undefined
        range?: { min: string; max: string } | undefined
        proposedRange?: { min: string; max: string } | undefined
      }
      /** What a run reads and refuses, in sentences. */
      summary: string[]
      /** What you should check, although it does not prevent confirming. */
      doubts: string[]
    }
  | {
      ok: false
      settings?: undefined
      /** To answer a question, add the choices of one of its options to yours. */
      questions: { choice: keyof SourceChoices; text: string; options: { label: string; choices: SourceChoices }[] }[]
      /** Why the request failed, or the choices do not fit the response. */
      reason?: Failure
    }

/** What you have decided about a pay list. Whatever is left out is taken from the workflow, proposed, or asked. */
export interface ListChoices extends Pick<SourceChoices, 'delimiter' | 'headerRow' | 'decimalMark'> {
  /** The path of the list in a JSON response, such as `$.payouts`. */
  list?: string | undefined
  /** The column that identifies a payment. A nested field is written as `invoice.number`. */
  id?: string | undefined
  recipient?: string | undefined
  amount?: string | undefined
  /** Who names the rounds of a list that pays the same addresses again. With `form`, the workflow’s trigger becomes a Form. */
  rounds?: 'none' | 'form' | 'column' | undefined
  /** The column that names each row’s round. */
  roundField?: string | undefined
  /** The codes and signs of which one unit is paid as one token, such as `['USD']`. With none, no row may name a currency. */
  currency?: string[] | undefined
  /** The column with each row’s currency, or empty text for none. */
  currencyField?: string | undefined
  /** Whether a complete CSV file ends with a line break. */
  lineBreak?: boolean | undefined
  idCase?: 'lower' | 'upper' | 'mixed' | undefined
}

/** The options of `confirmList`. Those of a run say where the workflow’s response comes from. */
export interface ConfirmListOptions extends Pick<RunOptions, 'replies' | 'recording' | 'sample' | 'live' | 'nowMs'> {
  /** A response that you have, which is read instead. */
  response?: string
  /** The id of the Safe calls brick, if several pay a list. */
  node?: string
}

/** The result of `confirmList`. It has a workflow only if nothing is open. */
export type ConfirmListResult =
  | {
      ok: true
      /** The workflow with the confirmation, the chosen columns, and a reader that fits the response. */
      workflow: Graph
      /** The confirmation alone, for Safe calls. Store it, because confirming on every build would accept every change. */
      settings: { confirmedList: ConfirmedList }
      /** Each row, with its amount as `written`, and the `amount` that is paid or the `refusal`. */
      payments: Partial<Record<'id' | 'recipient' | 'written' | 'amount' | 'refusal', string | undefined>>[]
      summary: string[]
      doubts: string[]
    }
  | {
      ok: false
      /** To answer a question, add the choices of one of its options to yours. */
      questions: { choice: keyof ListChoices; text: string; options: { label: string; choices: ListChoices }[] }[]
      reason?: Failure
    }
