// A statement shows the record of payments to people. The page, the CSV file and the command line share these terms.

import * as z from 'zod'

export const statementStateSchema = z.enum(['paid', 'marked_done', 'being_paid', 'not_paid', 'left_list', 'dismissed'])
type StatementState = z.output<typeof statementStateSchema>

export const STATE_NAMES: Readonly<Record<StatementState, string>> = {
  paid: 'Paid',
  marked_done: 'Marked as done',
  being_paid: 'Being paid',
  not_paid: 'Not paid',
  left_list: 'Left the list',
  dismissed: 'Dismissed',
}

/** A payment that the Safe has marked as done is neither paid by its job nor outstanding, so it matches neither filter. */
export const statementFilterSchema = z.enum(['paid', 'unpaid'])
export type StatementFilter = z.output<typeof statementFilterSchema>

/** The times from `fromMs` up to, but not including, `untilMs`. An absent bound is no limit. */
export interface Period {
  fromMs?: number | undefined
  untilMs?: number | undefined
}

/** A period as people name it: a month such as `2027-01`, or its first and last day. */
interface NamedPeriod {
  month?: string | undefined
  from?: string | undefined
  to?: string | undefined
}

const DAY_MS = 86_400_000

/**
 * Returns the bounds of a valid period. Days begin at midnight in UTC, and the last day is included.
 *
 * @example
 * periodOf({ month: '1970-01' }) // => { fromMs: 0, untilMs: 2_678_400_000 }
 */
export function periodOf({ month, from, to }: NamedPeriod): Period {
  if (month !== undefined) {
    const start = new Date(`${month}-01`)
    return { fromMs: start.getTime(), untilMs: new Date(start).setUTCMonth(start.getUTCMonth() + 1) }
  }
  return { fromMs: from === undefined ? undefined : Date.parse(from), untilMs: to === undefined ? undefined : Date.parse(to) + DAY_MS }
}

/** Writes a time in UTC as spreadsheets read it, such as `2027-01-31 09:00:00`. */
export const formatStatementTime = (atMs: number): string => new Date(atMs).toISOString().slice(0, 19).replace('T', ' ')

/** An amount of an asset. `amount` is in whole tokens or coins, and is null if the asset’s decimals are unknown. */
export interface StatementAmount {
  amount: string | null
  baseUnits: string
  /** Null for the chain’s coin. */
  token: string | null
  unit: string
}

/** A payment as the API lists it. */
export interface StatementEntry {
  dateMs: number
  chain: string
  safe: string
  jobName: string | null
  id: string | null
  idHash: string | null
  round: string | null
  state: StatementState
  cause: string | null
  note: string
  transfers: readonly (StatementAmount & { recipient: string })[] | null
  transaction: string | null
}
