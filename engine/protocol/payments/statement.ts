// A statement shows the record of payments to people. The page, the CSV file and the command line share these terms.

import * as z from 'zod'

export const statementStateSchema = z.enum(['paid', 'marked_done', 'being_paid', 'not_paid', 'left_list', 'dismissed'])
export type StatementState = z.output<typeof statementStateSchema>

/** A payment that the Safe has marked as done is neither paid by its job nor outstanding, so it matches neither filter. */
export const statementFilterSchema = z.enum(['paid', 'unpaid'])
export type StatementFilter = z.output<typeof statementFilterSchema>

/** The times from `fromMs` up to, but not including, `untilMs`. An absent bound is no limit. */
export interface Period {
  fromMs?: number | undefined
  untilMs?: number | undefined
}
