import * as z from 'zod'

/** What was left of a job’s allowance for one asset when it was read. Amounts are in whole units, and `asset` is zero for the coin. */
const allowanceLeftSchema = z.object({
  asset: z.string(),
  left: z.string(),
  limit: z.string(),
  /** Absent if the allowance never refills. */
  refillsAtMs: z.number().optional(),
})

export type AllowanceLeft = z.output<typeof allowanceLeftSchema>

/** What the Safe module’s records show about the items of a report whose items have ids. */
export const batchReviewSchema = z.object({
  slot: z.int(),
  chain: z.string(),
  /**
   * `deferred`: other runs have paid every item, so the report is not sent while their blocks are not final. `not_due`: they are final.
   * `due`: an item is unpaid. `delivered`: the report has been delivered.
   */
  status: z.enum(['due', 'deferred', 'not_due', 'delivered']),
  /** The ids that this run has paid, and those that were paid before with the same calls, or as a later run has read them. */
  paid: z.array(z.string()),
  skipped: z.array(z.string()),
  /** The indices of the items that are not known to be paid as listed. */
  open: z.array(z.int()),
  /** Set if the report is finished although it has open items. */
  mismatch: z.object({ code: z.string(), message: z.string(), remedy: z.string() }).optional(),
  /** Set for a delivered report if the allowances could be read, so that pages show them without asking the chain. */
  allowances: z.array(allowanceLeftSchema).optional(),
})

export type BatchReview = z.output<typeof batchReviewSchema>
