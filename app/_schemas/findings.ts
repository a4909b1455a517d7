import * as z from 'zod'
import { fixSchema, LEVELS } from '@/engine/core'
import { timeMs } from './ids'

/** What anyone who may see a deployment may know about one of its findings. */
export const publicFindingSchema = z.object({
  cause: z.string().meta({ description: 'A stable identifier, such as `relayer_unfunded`. New releases may add causes.' }),
  level: z.enum(LEVELS),
  message: z.string(),
  sinceMs: timeMs.nullable(),
})

/** A finding as its card and its alert describe it. */
export const findingSchema = publicFindingSchema.extend({
  card: z.string().meta({ description: 'The URL fragment of its card on the deployment’s page. A cause and its symptoms share it.' }),
  isSymptom: z.boolean(),
  headline: z.string(),
  harm: z.string(),
  remedy: z.string(),
  detail: z.string().optional(),
  itemCause: z.string().optional().meta({ description: 'With the cause `open_items`: the error code that these items share.' }),
  quotedRun: z.int().optional().meta({ description: 'With the cause `open_items`: the number of the run whose item `detail` quotes.' }),
  chain: z.string().optional(),
  runId: z.string().optional(),
  fix: fixSchema.optional(),
})
export type Finding = z.output<typeof findingSchema>
