import * as z from 'zod'
import { Fault, type Json } from '../../../bricks/kit'
import type { ChainSettings } from '../../interfaces'
import { hasInstantFinality } from './watch-pace'

/** Sends one JSON-RPC request to a chain’s nodes. */
export type SendRpcRequest = (method: string, ...params: Json[]) => Promise<Json>

/** The method with which Hardhat and Anvil report that they mine a block for each transaction. */
export const AUTOMINE_METHOD = 'hardhat_getAutomine'

const quantity = z.string().transform(Number).pipe(z.int())
const blockSchema = z
  .object({ number: quantity, timestamp: quantity, gasUsed: z.string().optional() })
  .transform(({ number, timestamp, gasUsed }) => ({ number, timeMs: timestamp * 1000, isEmpty: Number(gasUsed) === 0 }))

/** The fields of a block that show how its chain makes blocks. */
export type BlockFacts = z.output<typeof blockSchema>

/** Reads a block. Returns undefined if the nodes do not have it. */
export const readBlock = async (ask: SendRpcRequest, at: number | 'latest'): Promise<BlockFacts | undefined> =>
  blockSchema.safeParse(await unlessRefused(ask('eth_getBlockByNumber', at === 'latest' ? at : `0x${at.toString(16)}`, false))).data

/** How many of the newest blocks are sampled. A chain that mines on demand makes no empty blocks, and half of these must be empty. */
const SAMPLE_BLOCKS = 8
/** A chain without empty blocks is steady if its last `blocks` came at least this often. The shorter span is for nodes that prune. */
const STEADY = { blocks: [1_000, 100], maxBlockMs: 30_000 }
/** A pause is a stall after this many block times, but not before `minMs`. A chain that skips empty blocks pauses for longer. */
const STALL_AFTER = { blocks: 20, minMs: { withEmptyBlocks: 120_000, steady: 300_000 } }
/** When a chain that mines on demand is added, its detected settings are instant finality and a timeout of at most this. */
const ON_DEMAND_TIMEOUT_MS = 3_000

/** The shortest pause that can be a stall on any chain. */
export const MIN_STALL_MS = STALL_AFTER.minMs.withEmptyBlocks

/**
 * Returns how long a chain may make no block after `head` before it counts as stalled. That is forever unless its newest blocks show that
 * it makes blocks on a schedule: the local chain, development nodes and some rollups make a block only for a transaction. `settings` are
 * undefined for a read-only chain.
 */
export async function stallTimeoutMs(
  ask: SendRpcRequest,
  head: Pick<BlockFacts, 'number' | 'timeMs'>,
  settings: Pick<ChainSettings, 'finality'> | undefined,
): Promise<number> {
  const never = Number.POSITIVE_INFINITY
  const isInstant = settings !== undefined && hasInstantFinality(settings)
  if (head.number <= SAMPLE_BLOCKS || (isInstant && settings.finality.timeoutMs <= ON_DEMAND_TIMEOUT_MS)) return never
  // Providers reject an unknown method in many ways, also with an HTTP status alone, so any failure counts as no.
  if ((await ask(AUTOMINE_METHOD).catch(() => false)) === true) return never
  const blockMsSince = (block: BlockFacts) => (head.timeMs - block.timeMs) / (head.number - block.number)

  const sample: BlockFacts[] = []
  for (let back = 1; back <= SAMPLE_BLOCKS; back++) {
    const block = await readBlock(ask, head.number - back)
    if (block) sample.push(block)
  }
  const first = sample.at(-1)
  if (first && blockMsSince(first) > 0 && 2 * sample.filter(({ isEmpty }) => isEmpty).length >= SAMPLE_BLOCKS)
    return Math.max(STALL_AFTER.minMs.withEmptyBlocks, STALL_AFTER.blocks * blockMsSince(first))

  if (isInstant || head.number <= Math.max(...STEADY.blocks)) return never
  for (const back of STEADY.blocks) {
    const block = await readBlock(ask, head.number - back)
    if (block)
      return blockMsSince(block) > STEADY.maxBlockMs ? never : Math.max(STALL_AFTER.minMs.steady, STALL_AFTER.blocks * blockMsSince(block))
  }
  return never
}

/** Returns null if the node refuses the request, as it does for a block that it has pruned. */
const unlessRefused = (request: Promise<Json>): Promise<Json> =>
  request.catch((error: unknown) => {
    if (error instanceof Fault && error.code === 'rpc_error') return null
    throw error
  })
