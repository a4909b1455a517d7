import * as z from 'zod'
import { listedSourceSchema } from '@/bricks/kit/sources/schema'
import { type GraphNode, valueAt } from '@/engine/core'

const limit = z.coerce.string().default('')
const range = z.object({ min: limit, max: limit }).optional().catch(undefined)
const storedEntry = z.object({
  ...listedSourceSchema.shape,
  name: z.string().catch(''),
  request: z.record(z.string(), z.json()).catch({}),
  confirmed: listedSourceSchema.shape.confirmed.optional().catch(undefined),
  guards: z
    .object({
      // The form refuses 0, so an unreadable age must be entered again.
      maxAgeMs: z.number().catch(0).optional(),
      range,
      proposedRange: range,
      positive: z.boolean().optional().catch(undefined),
      openingHours: z.coerce.string().optional(),
    })
    .catch({}),
})

/** Reads an entry of Sources part by part, so that one invalid setting does not lose the others when it is confirmed again. */
export const storedEntryOf = ({ config }: GraphNode, entry: number) => storedEntry.safeParse(valueAt(config, ['sources', entry])).data
