import * as z from 'zod'
import { graphInput } from './ids'

/** A reply lists at most this many rows of a list. */
export const MAX_NEW_PAYMENTS = 1_000

/** `POST dry-runs/new-payments`: the next version of a workflow, and the one that runs. */
export const newPaymentsRequestSchema = z.object({ graph: graphInput, runningGraph: graphInput })

const refilteredListSchema = z.object({
  /** The paying brick in the next version. */
  node: z.string(),
  jobName: z.string(),
  /** Why the rows could not be found out. There are none then. */
  problem: z.string().optional(),
  /** Why some of the rows may not be new. */
  caveat: z.string().optional(),
  /** The number of rows, with those that `rows` leaves out. */
  count: z.int(),
  /** What all rows transfer, as in “120 USDC”. It is empty if they transfer nothing. */
  total: z.string(),
  rows: z.array(z.object({ id: z.string(), recipients: z.array(z.string()), amount: z.string() })),
})
export type NewPayments = z.output<typeof refilteredListSchema>

/** For each pay list whose filter changes: the unpaid rows that only the next version pays. */
export const newPaymentsSchema = z.object({ lists: z.array(refilteredListSchema) })
