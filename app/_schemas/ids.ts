import * as z from 'zod'
import { CHAIN_ID, chainIdError, EVM_CHAIN_ID, SUBSTRATE_CHAIN_ID } from '@/bricks/kit/chains/chain-id'
import { hexLike, hexSchema } from '@/bricks/kit/chains/hex'
import { type Graph, graphSchema, parseGraph } from '@/engine/core'

/** Unix time in milliseconds. */
export const timeMs = z.int().min(0).meta({ description: 'Unix time in milliseconds.' })
/** A 32-byte id in lower-case 0x-hex. */
export const hex32 = hexSchema(32)
/** Any bytes in 0x-hex. */
export const hexBytes = hexLike(/^0x(?:[0-9a-fA-F]{2})*$/)
/** A 20-byte address in 0x-hex; checksum or not. */
export const evmAddress = hexLike(/^0x[0-9a-fA-F]{40}$/)
/** A chain of either family in CAIP-2 form. */
export const chainId = z.string().regex(CHAIN_ID, chainIdError())
/** An EVM chain in CAIP-2 form. */
export const evmChainId = z.string().regex(EVM_CHAIN_ID, chainIdError())
/** A Substrate chain in CAIP-2 form. */
export const substrateChainId = z.string().regex(SUBSTRATE_CHAIN_ID, chainIdError())
/** The name that an admin gives a chain. */
export const chainName = z.string().trim().min(1).max(60)
/** A content id: CIDv1 in base32. */
export const contentId = z.string().regex(/^b[a-z2-7]{20,80}$/)
/** A whole amount of the smallest unit, as a decimal string. */
export const weiText = z.string().regex(/^\d{1,78}$/)
/** A workflow’s id. */
export const workflowId = z.string().regex(/^[a-z0-9]{8,40}$/)

/** Parses any JSON as a graph. A validation error carries the graph parser’s own code and diagnostics. */
export const graphInput = z
  .unknown()
  .transform((value, context): Graph => {
    const parsed = parseGraph(value)
    if (parsed.ok) return parsed.graph
    const [first] = parsed.diagnostics
    context.addIssue({
      code: 'custom',
      message: first?.message ?? 'This is not a graph.',
      params: { code: first?.code ?? 'bad_graph', diagnostics: parsed.diagnostics },
    })
    return z.NEVER
  })
  .meta({ description: 'A graph file, phat.graph/1 to phat.graph/4.', schemaOf: 'graph' })

export { type Graph, graphSchema }

declare module 'zod' {
  interface GlobalMeta {
    /** Which schema documents a field that is parsed by hand. */
    schemaOf?: 'graph'
  }
}
