import * as z from 'zod'
import { evmAddress } from './ids'

/** Whether a deployment with named operators would survive the loss of its installation. */
export const recoverabilitySchema = z.object({
  state: z
    .enum(['recoverable', 'pending', 'unrecoverable'])
    .meta({ description: '`pending`: it would not survive yet, because nodes have not answered or a handover is not on chain.' }),
  needed: z.int().meta({ description: 'How many nodes must be online and have confirmed a copy.' }),
  nodes: z.array(
    z.object({
      name: z.string(),
      address: evmAddress,
      copy: z.enum(['confirmed', 'pending', 'refused', 'offline', 'unknown']).meta({
        description: '`unknown`: it is not an operator of this installation.',
      }),
    }),
  ),
  problems: z.array(z.object({ code: z.string(), message: z.string(), remedy: z.string() })),
})
export type Recoverability = z.output<typeof recoverabilitySchema>
