import { setTimeout as sleep } from 'node:timers/promises'
import { numberToHex, zeroAddress } from 'viem'
import * as z from 'zod'
import { Fault, type Json } from '../../../../bricks/kit'
import { familyOf } from '../../../../bricks/kit/chains/chain-id'
import { createFailover } from '../../../adapters/evm/rpc/node-failover'
import { createSubstrateClient } from '../../../adapters/substrate/client'
import type { WallClock } from '../../../interfaces'
import {
  assumeKeptState,
  FULL_NODE_BLOCKS,
  type KeptState,
  type StateProbe,
  searchKeptState,
} from '../../../protocol/chain-watch/kept-state'
import { createLruCache } from '../../../runtime/async/lru-cache'

/** How many blocks’ state each client may keep as a full node. Only a longer chain tells such a node from an archive node. */
const CLIENT_BLOCKS = [
  [/^geth/i, FULL_NODE_BLOCKS.evm],
  [/reth/i, 10_064],
  [/erigon|nethermind/i, 300_000],
] as const
/** Besu keeps 512 blocks, and pallet-revive’s node 256 finalized ones. */
const OTHER_CLIENT_BLOCKS = 512
/** Before 3.1, Erigon can answer for pruned state with a wrong value (its issues 5274 and 16100), so only its default is relied on. */
const EARLY_ERIGON = { name: /^erigon\/v?(?:2|3\.0\.)/i, blocks: 90_000 }
const LIMITS = { timeoutMs: 5_000, maxBytes: 4_096 }
const CACHE_MS: Record<KeptState['kind'], number> = { recent: 600_000, all: 600_000, unknown: 30_000 }
/** A caller waits this long for a node. A slower measurement still serves the next caller. */
const WAIT_MS = 4_000

const resultSchema = z.object({ result: z.string() })

/** Measures how much state one RPC node keeps. The result is `unknown` if the node fails. */
export async function measureKeptState(chain: string, url: string, fetch: typeof globalThis.fetch): Promise<KeptState> {
  try {
    const probe = await { evm: openEvmProbe, substrate: openSubstrateProbe }[familyOf(chain)](chain, url, fetch)
    return probe ? await searchKeptState(chain, probe) : assumeKeptState(chain)
  } catch (error) {
    if (error instanceof Fault) return assumeKeptState(chain)
    throw error
  }
}

/** Creates a cached `measureKeptState`. Nothing is stored, because the node behind a URL can change at any time. */
export function cacheKeptStates(fetch: typeof globalThis.fetch, clock: WallClock) {
  const cache = createLruCache<{ state: Promise<KeptState>; untilMs: number }>(500)
  return (chain: string, url: string): Promise<KeptState> => {
    const key = `${chain} ${url}`
    if ((cache.get(key)?.untilMs ?? 0) <= clock.nowMs()) cache.delete(key)
    const startMs = clock.nowMs()
    const entry = cache.once(key, () => ({
      untilMs: startMs + CACHE_MS.unknown,
      state: measureKeptState(chain, url, fetch).then((state): KeptState => {
        cache.set(key, { state: Promise.resolve(state), untilMs: startMs + CACHE_MS[state.kind] })
        return state
      }),
    }))
    return Promise.race([entry.state, sleep(WAIT_MS, assumeKeptState(chain), { ref: false })])
  }
}

/** Describes the measurement of the node at `index` in a sentence. */
export function describeKeptState({ kind, blocks }: KeptState, index: number): string {
  if (kind === 'unknown')
    return `How much state node ${index + 1} keeps is unknown: it gave no reliable answer, or the chain is too young to tell.`
  return `Node ${index + 1} keeps the state of ${kind === 'all' ? 'all' : `the last ${blocks.toLocaleString('en-US')}`} blocks.`
}

async function openEvmProbe(id: string, url: string, fetch: typeof globalThis.fetch): Promise<StateProbe | null> {
  const send = createFailover(fetch, { nowMs: Date.now })
  async function request(method: string, ...params: Json[]): Promise<string | undefined> {
    const response = await send({ id, rpcUrls: [url] }, { jsonrpc: '2.0', id: 1, method, params }, LIMITS)
    return resultSchema.safeParse(JSON.parse(response)).data?.result
  }
  // Any refusal counts as pruning, whatever its wording, once the node has served the same request at its head. A rate limit throws.
  const hasStateAt = async (block: string) => (await request('eth_getBalance', zeroAddress, block)) !== undefined
  if (!(await hasStateAt('latest'))) return null
  // Some providers block this method.
  const client = (await request('web3_clientVersion').catch(() => undefined)) ?? ''
  const maxFullNodeBlocks = CLIENT_BLOCKS.find(([name]) => name.test(client))?.[1] ?? OTHER_CLIENT_BLOCKS
  const newest = Number(await request('eth_blockNumber'))
  const maxDepth = EARLY_ERIGON.name.test(client) ? EARLY_ERIGON.blocks : newest - 1
  return Number.isSafeInteger(newest) ? { newest, maxDepth, maxFullNodeBlocks, hasState: (block) => hasStateAt(numberToHex(block)) } : null
}

async function openSubstrateProbe(id: string, url: string, fetch: typeof globalThis.fetch): Promise<StateProbe> {
  const client = createSubstrateClient({ id, rpcUrls: [url] }, fetch)
  // A block’s time is part of its state.
  const hasState = (block: number) =>
    client.block(block).then(Boolean, (error: unknown) => {
      if (['block_pruned', 'rpc_error'].includes(Fault.from(error).code)) return false
      throw error
    })
  return { newest: (await client.final()).number, maxFullNodeBlocks: FULL_NODE_BLOCKS.substrate, hasState }
}
