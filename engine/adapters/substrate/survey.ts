import * as z from 'zod'
import { substrateChainId } from '../../../bricks/kit/chains/chain-id'
import { knownSubstrateChain } from '../../../bricks/kit/chains/substrate-chains'
import type { Metadata } from '../../../bricks/kit/substrate/metadata'
import type { SubstrateBlock, SubstrateSettings } from '../../interfaces'
import { createSubstrateClient, type SubstrateClient } from './client'
import { genesisAt, RpcRefusal, unreachableFault } from './rpc'

/** The properties of a chain, as one of its nodes reports them. */
export interface SubstrateSurvey extends Pick<SubstrateSettings, 'id' | 'name' | 'genesis' | 'token' | 'ss58Prefix' | 'blockTimeMs'> {
  specVersion: number
  final: SubstrateBlock
  metadata: Metadata
}

const TIMEOUT_MS = 15_000
/** The block time is averaged over this many blocks, which a node that prunes its state still has. */
const MEASURED_BLOCKS = 20
const BLOCK_TIME_MS = { fallback: 6_000, min: 100, max: 60_000 }
const GENERIC_PREFIX = 42

/** A chain with several tokens reports each property as a list, with its native token first. */
const firstOf = <Value>(schema: z.ZodType<Value>) => z.preprocess((value) => (Array.isArray(value) ? value[0] : value), schema)
const propertiesSchema = z
  .object({
    tokenSymbol: firstOf(z.string().regex(/^[\p{L}\p{N}$._-]{1,12}$/u))
      .optional()
      .catch(undefined),
    tokenDecimals: firstOf(z.int().min(0).max(30)).optional().catch(undefined),
    ss58Format: z.int().min(0).max(16_383).optional().catch(undefined),
  })
  .catch({})
const nameSchema = z
  .string()
  .trim()
  .regex(/^[^\p{C}]{1,60}$/u)

/**
 * Asks the node at `url` for the properties of its chain. A chain that is known by name gets its name and token from that list. A chain
 * that declares no token is counted in planck.
 * @throws {Fault} `chain_unreachable`, `http_refused_address`, `metadata_undecodable`, `rpc_error`.
 */
export async function surveySubstrate(url: string, fetch = globalThis.fetch): Promise<SubstrateSurvey> {
  const endpoint = { name: 'The chain', rpcUrls: [url] }
  const genesis = await genesisAt(url, AbortSignal.timeout(TIMEOUT_MS), fetch).catch((cause: unknown) => {
    throw unreachableFault({ id: '', ...endpoint }, [{ cause }])
  })
  const id = substrateChainId(genesis)
  const client = createSubstrateClient({ id, ...endpoint }, fetch)
  const optional = (method: string) =>
    client.request(method, []).catch((error: unknown) => {
      if (error instanceof RpcRefusal) return null
      throw error
    })
  const final = await client.final()
  const [{ specVersion, metadata }, properties, name, blockTimeMs = BLOCK_TIME_MS.fallback] = await Promise.all([
    client.runtimeAt(final.hash),
    optional('system_properties'),
    optional('system_chain'),
    measureBlockTimeMs(client, final),
  ])
  const { tokenSymbol: symbol, tokenDecimals: decimals, ss58Format } = propertiesSchema.parse(properties)
  const known = knownSubstrateChain(id)
  return {
    ...{ id, genesis, specVersion, final, metadata, blockTimeMs },
    name: known?.name ?? nameSchema.safeParse(name).data ?? 'Substrate chain',
    token: known?.token ?? (symbol === undefined || decimals === undefined ? { symbol: 'planck', decimals: 0 } : { symbol, decimals }),
    ss58Prefix: ss58Format ?? known?.ss58Prefix ?? GENERIC_PREFIX,
  }
}

/** Measures the mean time between the blocks before `final`. Returns undefined if they cannot be read, or have no duration. */
export async function measureBlockTimeMs(client: Pick<SubstrateClient, 'block'>, final: SubstrateBlock): Promise<number | undefined> {
  // The genesis block has no time.
  const count = Math.min(MEASURED_BLOCKS, final.number - 1)
  const earlier = count > 0 ? await client.block(final.number - count).catch(() => null) : null
  if (!earlier || earlier.timeMs >= final.timeMs) return undefined
  const measuredMs = Math.round((final.timeMs - earlier.timeMs) / count / 100) * 100
  return Math.min(Math.max(measuredMs, BLOCK_TIME_MS.min), BLOCK_TIME_MS.max)
}
