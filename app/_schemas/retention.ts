import * as z from 'zod'
import { MIN_DELETE_DAYS, MIN_DETAIL_DAYS } from '@/engine/core'
import { hex32 } from './ids'

const days = z.int().min(MIN_DETAIL_DAYS, `Keep details for at least ${MIN_DETAIL_DAYS} days.`).max(9_999)
const runs = z.int().min(1).max(999_999_999)

/** The retention rule: a run keeps its details while it is within every limit. `null` means no limit. */
export const retentionRuleSchema = z.object({
  days: days.nullable().meta({ description: 'Days since the run ended.' }),
  runs: runs.nullable().meta({ description: 'The newest runs of each deployment.' }),
  deleteAfterDays: z
    .int()
    .min(MIN_DELETE_DAYS, `Keep runs for at least ${MIN_DELETE_DAYS} days.`)
    .max(9_999)
    .optional()
    .meta({ description: 'Deletes whole runs this many days after they ended. Without it, no run is deleted.' }),
})
export type RetentionRule = z.output<typeof retentionRuleSchema>

/** `GET retention`: `days` and `runs` preview what another rule would prune. */
export const retentionQuery = z.object({
  days: z.coerce.number().pipe(days).optional(),
  runs: z.coerce.number().pipe(runs).optional(),
})

/** The retention rule and the database’s size. Sizes are in bytes, and estimated where an exact count would be slow. */
export const retentionSchema = z.object({
  rule: retentionRuleSchema,
  /** Set by the variable PHAT_KEEP_DETAILS. */
  fixed: z.boolean(),
  storage: z.object({
    databaseBytes: z.number(),
    /** The size of the details that pruning removes, including the space that pruned details left for reuse. */
    detailBytes: z.number(),
    detailRows: z.number(),
    runs: z.int(),
    /** What 30 days add at the pace of the last day. */
    monthBytes: z.number(),
    /** What the rule would prune now. */
    clears: z.object({ runs: z.int(), bytes: z.number() }),
  }),
})
export type Retention = z.output<typeof retentionSchema>

/** `PUT` and `DELETE runs/{id}/pin`. */
export const pinnedRunSchema = z.object({ id: hex32, pinned: z.boolean() })
