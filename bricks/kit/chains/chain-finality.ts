import * as z from 'zod'
import type { BlockRead } from '../definition/finality-lag'
import { Fault } from '../fault'
import type { Host } from '../host'
import { type ChainRequestOptions, requestChain } from './chain'
import type { ChainWatch, Finality } from './chain-watch'

/**
 * The request for an EVM chain’s finality. Each worker answers it from its own settings, so neither an RPC node nor a coordinator can lower
 * it. It is recorded like any other request, so a replay does not depend on the verifier’s settings.
 */
export const FINALITY_METHOD = 'phat_getFinality'

/** A block is final once `tag` has reached it, and it has `confirmations` blocks on top of it. */
export const chainFinalitySchema = z.object({ tag: z.enum(['latest', 'safe', 'finalized']), confirmations: z.int().min(0) })

/** See {@link chainFinalitySchema}. */
export type ChainFinality = z.output<typeof chainFinalitySchema>

/**
 * Returns what “Chain default” means under a chain’s settings. A chain that is only read has none. A local chain mines only for
 * transactions, so its confirmations might never come.
 */
export const chainDefaultOf = ({ finality, local }: { finality?: ChainFinality; local?: boolean } = {}): ChainFinality => ({
  tag: finality?.tag ?? 'finalized',
  confirmations: local ? 0 : (finality?.confirmations ?? 0),
})

/** Requests a chain’s finality. @throws {Fault} `rpc_error`, and the faults of `host.chain`. */
export async function requestFinality(chain: Host['chain'], options: ChainRequestOptions): Promise<ChainFinality> {
  const { data } = chainFinalitySchema.safeParse(await requestChain(chain, options, FINALITY_METHOD, []))
  if (data) return data
  throw new Fault('rpc_error', `The finality of ${options.chain} is unknown.`, {
    remedy: 'Choose another “Finality” than “Chain default”.',
  })
}

/** What a trigger or a read waits for. */
export type FinalityChoice = Pick<ChainWatch, 'followsChain'> & { finality: Finality | 'latest' }

/** Returns the finality that applies to a trigger or a read, given that of its chain. */
export function resolveFinality({ finality, followsChain }: FinalityChoice, ofChain = chainDefaultOf()): ChainFinality {
  if (followsChain === 'always' || (followsChain === 'confirmations' && ofChain.tag === 'latest')) return ofChain
  if (typeof finality === 'string') return { tag: finality, confirmations: 0 }
  return { tag: 'latest', confirmations: Math.max(finality, followsChain ? ofChain.confirmations : 0) }
}

/** Shortens a finality for display: to its tag, or to its confirmations if it waits for no tag. */
export const shortFinality = ({ tag, confirmations }: ChainFinality): Finality => (tag === 'latest' ? confirmations : tag)

/** Returns the finality that a read has chosen. */
export const choiceOfRead = ({ tag }: BlockRead): FinalityChoice =>
  tag === 'usual' ? { finality: 'finalized', followsChain: 'always' } : { finality: tag }
