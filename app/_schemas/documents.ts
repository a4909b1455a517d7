import * as z from 'zod'
import { chainId, hex32, timeMs } from './ids'

/** `GET runs/{id}/documents/{step}/content`: the result of reading a stored document back. */
export const documentContentSchema = z.discriminatedUnion('state', [
  z.object({ state: z.literal('matches'), checkedMs: timeMs, bytes: z.int() }),
  z.object({
    state: z.enum(['differs', 'unavailable']).meta({ description: '`differs`: the gateway sent other content than was stored.' }),
    checkedMs: timeMs,
    code: z.string(),
    message: z.string(),
    remedy: z.string(),
  }),
  z.object({ state: z.literal('no_gateway') }),
])
export type DocumentContent = z.output<typeof documentContentSchema>

const documentWrite = z.object({
  slot: z.int(),
  chain: chainId,
  txHash: hex32.nullable(),
  form: z.enum(['uri', 'cid', 'hash']).meta({ description: 'How the report names the document.' }),
  state: z.enum(['delivered', 'pending', 'reverted', 'abandoned', 'missing', 'differs', 'unchecked']).meta({
    description:
      'Only `delivered` means that the chain’s node returned this call and its delivery. `missing`: the node does not have the transaction. `differs`: it returned another call. `unchecked`: see `reason`.',
  }),
  block: z.int().optional(),
  reason: z.string().optional(),
})
export type DocumentWrite = z.output<typeof documentWrite>

/** `GET runs/{id}/documents/{step}/writes`: the run’s writes that name a stored document. */
export const documentWritesSchema = z.object({ writes: z.array(documentWrite) })
