import * as z from 'zod'
import { ownerKeySchema } from '@/engine/core'
import { timeMs } from './ids'

/** `GET owners/{key}`; `key` is 0x-hex or an ss58 address. */
export const ownerParams = z.object({ key: z.string().min(20).max(80) })
export const ownerSchema = z.object({
  key: ownerKeySchema,
  /** Unstaked test PHA. For an unknown key, this is the starting balance that the key will receive. */
  balancePha: z.int(),
  stakedPha: z.int(),
  nextNonce: z.int(),
  /** False until the owner’s first signed act. */
  known: z.boolean(),
  /** The server’s clock, by which signatures expire. */
  nowMs: timeMs,
})
export type OwnerAccount = z.output<typeof ownerSchema>
/** `GET owners/{key}`. */
export const ownerReplySchema = ownerSchema.extend({
  signInSite: z.string().optional().meta({ description: 'The origin that a sign-in at this address may name.' }),
})
