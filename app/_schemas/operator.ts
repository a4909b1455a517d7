import * as z from 'zod'
import { ownerKeySchema } from '@/engine/core'
import { deploymentStatusSchema, operatorStopSchema, runEndSchema } from '@/engine/protocol/record/statuses'
import { deploymentHealthSchema } from './deployment-health'
import { chainId, hex32, timeMs, weiText } from './ids'

const NO_REASON = 'Enter a reason. The owner will see it.'
const oneLine = z.regex(/^[^\p{Cc}\p{Cs}]*$/u, 'Use one line of text, without control characters.')

/** `POST operator/deployments/{id}/pause|close`. */
export const stopRequestSchema = z.strictObject({
  reason: z.string(NO_REASON).trim().min(1, NO_REASON).max(500, 'Use at most 500 characters.').check(oneLine),
})
export const operatedSchema = z.object({
  id: hex32,
  status: deploymentStatusSchema,
  operatorStop: operatorStopSchema.nullable(),
  cancelledRuns: z.int(),
})

/** The days and deployments that the Admin page shows. */
export const usageScopeQuery = z.object({
  days: z.coerce.number().int().min(1).max(31).default(7).meta({ description: 'The number of days (UTC), including today.' }),
  search: z.string().trim().max(200).check(oneLine).default('').meta({
    description: 'Part of a deployment’s name, the beginning of its id or of its owner’s key, or its owner’s address.',
  }),
  status: z
    .enum([...deploymentStatusSchema.options, 'stopped'])
    .optional()
    .meta({ description: '`stopped`: by an admin.' }),
})
export type UsageScope = z.output<typeof usageScopeQuery>

/** `GET operator/usage`. */
export const usageQuery = usageScopeQuery.extend({
  by: z.enum(['deployment', 'owner']).default('deployment'),
  sort: z.enum(['runs', 'failed', 'workerMs', 'gas', 'bytes', 'stakePha', 'name']).default('runs'),
  chain: chainId.optional().meta({ description: 'The chain whose gas `sort=gas` uses. The default is the installation’s first chain.' }),
  order: z.enum(['desc', 'asc']).default('desc'),
  limit: z.coerce.number().int().min(1).max(200).default(25),
  offset: z.coerce.number().int().min(0).max(1_000_000_000).default(0),
})
export type UsageQuery = z.output<typeof usageQuery>

const usageTotalsSchema = z.object({
  deployments: z.int(),
  running: z.int(),
  /** The runs that ended in the selected days. */
  runs: z.int(),
  /** How many of those runs failed or were refused. */
  failed: z.int(),
  workerMs: z.number(),
  /** Wei that relayers paid in those days, by chain. */
  gas: z.record(z.string(), weiText),
  /** The approximate storage that all runs use now. */
  bytes: z.number(),
  /** The stake that is locked now. */
  stakePha: z.int(),
})

const isCounted = z.boolean().meta({
  description:
    'False while runs or rejected webhook requests are still being counted, such as after an upgrade. The figures are then too low.',
})

export const usageSchema = z.object({
  rows: z.array(
    usageTotalsSchema.extend({
      owner: ownerKeySchema,
      /** Null in a list of owners. */
      deployment: z
        .object({ id: hex32, name: z.string(), status: deploymentStatusSchema, operatorStop: operatorStopSchema.nullable() })
        .nullable(),
      /** Absent in a list of owners. */
      health: deploymentHealthSchema.optional(),
    }),
  ),
  /** The number of rows on all pages, and their sums. */
  total: z.int(),
  sums: usageTotalsSchema,
  isCounted,
})
export type Usage = z.output<typeof usageSchema>
export type UsageRow = Usage['rows'][number]

/** `GET operator/reasons`: the most frequent first. */
export const reasonListSchema = z.object({
  reasons: z.array(
    z.object({
      /** How the runs ended; `message`: messages were refused. */
      kind: z.enum([...runEndSchema.exclude(['settled']).options, 'message']),
      /** Empty if there was no error, for example when a condition was false. */
      code: z.string(),
      times: z.int(),
      deployments: z.int(),
      lastMs: timeMs,
      /** The newest occurrence in the deployment that has the most. */
      example: z.object({
        deployment: hex32,
        name: z.string(),
        times: z.int(),
        runId: hex32.nullable(),
        reason: z.string(),
        remedy: z.string(),
      }),
    }),
  ),
  isCounted,
})
export type ReasonList = z.output<typeof reasonListSchema>
export type Reason = ReasonList['reasons'][number]
