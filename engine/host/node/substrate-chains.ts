import { zeroHash } from 'viem'
import { Fault } from '../../../bricks/kit'
import { LOCAL_SUBSTRATE_CHAIN } from '../../../bricks/kit/chains/chain-id'
import { createSubstrateChain, surveySubstrate } from '../../adapters/substrate'
import type { ChainId, SubstrateChain, SubstrateSettings } from '../../interfaces'

/** Opens a Substrate chain without sending a request. Its id is enough to read it; its other settings are placeholders until its survey. */
export function openSubstrateChain(id: ChainId, rpcUrls: string[], fetch: typeof globalThis.fetch): SubstrateChain {
  const unsurveyed = { genesis: zeroHash, token: { symbol: 'planck', decimals: 0 }, ss58Prefix: 42, blockTimeMs: 6_000 }
  // Members check for themselves whether the runtime supports writes.
  const settings: SubstrateSettings = { id, name: id, rpcUrls, ...unsurveyed, local: id === LOCAL_SUBSTRATE_CHAIN, isWritable: true }
  // A node also measures the installation’s local chain, because nobody tells it that block time.
  return createSubstrateChain({ settings, fetch, tracksBlockTime: true })
}

/**
 * Completes a chain’s settings from one of its RPC nodes. The chain keeps its client, and with it the cached metadata.
 * @throws {Fault} `chain_unreachable`, `chain_id_mismatch`, `metadata_undecodable`.
 */
export async function surveySubstrateUrl(chain: SubstrateChain, url: string, fetch: typeof globalThis.fetch): Promise<SubstrateChain> {
  const { id, genesis, token, ss58Prefix, blockTimeMs } = await surveySubstrate(url, fetch)
  const { settings } = chain
  if (id !== settings.id) throw wrongChainUrlFault(settings.id, settings.rpcUrls.indexOf(url), id)
  Object.assign(settings, { genesis, token, ss58Prefix, blockTimeMs })
  return chain
}

/** The fault for an RPC URL of another chain. It names the URL by its position. */
export const wrongChainUrlFault = (id: ChainId, index: number, found: ChainId): Fault =>
  new Fault('chain_id_mismatch', `RPC URL ${index + 1} of ${id} serves the chain ${found}.`, {
    remedy: 'Correct the chain id or the URL in --rpc.',
  })
