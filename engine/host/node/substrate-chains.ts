import { zeroHash } from 'viem'
import { Fault } from '../../../bricks/kit'
import { LOCAL_SUBSTRATE_CHAIN } from '../../../bricks/kit/chains/chain-id'
import { createSubstrateChain, measureBlockTimeMs, surveySubstrate } from '../../adapters/substrate'
import type { ChainId, SubstrateChain, SubstrateSettings } from '../../interfaces'

/** Opens a Substrate chain without sending a request. Its id is enough to read it; its other settings are placeholders until its survey. */
export function openSubstrateChain(id: ChainId, rpcUrls: string[], fetch: typeof globalThis.fetch): SubstrateChain {
  const unsurveyed = { genesis: zeroHash, token: { symbol: 'planck', decimals: 0 }, ss58Prefix: 42, blockTimeMs: 6_000 }
  // Members check for themselves whether the runtime supports writes.
  const settings: SubstrateSettings = { id, name: id, rpcUrls, ...unsurveyed, local: id === LOCAL_SUBSTRATE_CHAIN, isWritable: true }
  return createSubstrateChain({ settings, fetch })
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

const MAX_MEASUREMENTS = 15
const measurements = new WeakMap<SubstrateChain, number[]>()

/**
 * Probes a chain, and sets its block time to the median of the first measurements. A single measurement that includes a stall would make
 * the node refuse every call as valid for too long. Measuring then stops, so that a later burst of blocks cannot loosen that limit.
 */
export async function probeBlockTime(chain: SubstrateChain): Promise<void> {
  const final = await chain.final()
  const earlier = measurements.get(chain) ?? []
  const measuredMs = earlier.length < MAX_MEASUREMENTS ? await measureBlockTimeMs(chain, final) : undefined
  if (measuredMs === undefined) return
  const sorted = [...earlier, measuredMs].sort((a, b) => a - b)
  measurements.set(chain, sorted)
  Object.assign(chain.settings, { blockTimeMs: sorted[Math.floor((sorted.length - 1) / 2)] })
}

/** The fault for an RPC URL of another chain. It names the URL by its position. */
export const wrongChainUrlFault = (id: ChainId, index: number, found: ChainId): Fault =>
  new Fault('chain_id_mismatch', `RPC URL ${index + 1} of ${id} serves the chain ${found}.`, {
    remedy: 'Correct the chain id or the URL in --rpc.',
  })
