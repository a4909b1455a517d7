import * as z from 'zod'
import { timeMs } from './ids'

const sourceSchema = z.object({
  node: z.string().meta({ description: 'The id of the brick that requests the source.' }),
  entry: z.string().optional().meta({ description: 'Identifies the source inside a brick that lists several.' }),
  name: z.string(),
  reader: z.string().optional().meta({ description: 'The id of the brick that has the source’s confirmed response.' }),
})

/** What a source gave in a run, according to most workers. */
export const runSourceSchema = sourceSchema.extend({
  state: z.enum(['ok', 'failed', 'disputed', 'closed', 'waiting']).meta({ description: '`disputed`: the sources have no majority.' }),
  amount: z.string().nullable(),
  code: z.string().nullable(),
  message: z.string().nullable(),
})
export type RunSource = z.output<typeof runSourceSchema>

/** A source that no longer counts. */
export const lostSourceViewSchema = sourceSchema.extend({
  code: z.string(),
  sinceMs: timeMs,
  runId: z.string().optional().meta({ description: 'The last run in which the source failed.' }),
  counts: z
    .object({ left: z.int(), total: z.int(), needed: z.int().optional() })
    .optional()
    .meta({ description: 'The sources that can replace each other, if they can be counted.' }),
})
