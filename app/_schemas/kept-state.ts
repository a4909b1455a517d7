import * as z from 'zod'

/** How much state an RPC node keeps. */
export const keptStateSchema = z.object({
  kind: z.enum(['recent', 'all', 'unknown']).meta({
    description: '`unknown` if the node did not respond, or if the chain is too young to show pruning.',
  }),
  blocks: z.int().meta({ description: 'How many blocks back the node serves state. For `unknown`, it is what a full node would keep.' }),
})
