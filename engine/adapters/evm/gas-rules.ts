import type { PublicClient } from 'viem'
import * as z from 'zod'
import type { Chain } from '../../interfaces/chain'
import { type RpcSettings, toChainFault } from './rpc/rpc'

const CACHE_TTL_MS = 300_000

/** `eth_config` does not name forks. Glamsterdam is the first with the builders’ deposit contract (EIP-8282). */
const glamsterdamSchema = z.object({
  activationTime: z.coerce.number(),
  systemContracts: z.object({ BUILDER_DEPOSIT_CONTRACT_ADDRESS: z.string() }),
})
const forkSchema = glamsterdamSchema.nullish().catch(null)
const configSchema = z.object({ current: forkSchema, next: forkSchema, last: forkSchema })

/** Creates `Chain.gasRules`. */
export function createGasRulesReader(settings: RpcSettings, rpc: PublicClient): Chain['gasRules'] {
  let cached: { atMs: number; rules: ReturnType<Chain['gasRules']> } | undefined
  let config: z.output<typeof configSchema> | undefined

  async function read() {
    const [block, reply] = await Promise.all([
      rpc.request({ method: 'eth_getBlockByNumber', params: ['latest', false] }),
      // Many nodes lack this method, and providers refuse it in many ways. The last reply then stays in force.
      rpc.request<{ Method: 'eth_config'; Parameters: []; ReturnType: unknown }>({ method: 'eth_config', params: [] }).catch(() => null),
    ]).catch((error: unknown) => {
      cached = undefined
      throw toChainFault(settings, error)
    })
    config = configSchema.safeParse(reply).data ?? config
    const fork = config?.current ?? config?.next ?? config?.last
    return { blockGasLimit: Number(block?.gasLimit) || null, glamsterdamMs: fork ? fork.activationTime * 1_000 : null }
  }

  return () => {
    if (!cached || performance.now() - cached.atMs > CACHE_TTL_MS) cached = { atMs: performance.now(), rules: read() }
    return cached.rules
  }
}
