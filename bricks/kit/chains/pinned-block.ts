import * as z from 'zod'
import { totalBackoffMs } from '../backoff'
import type { ConfigIssue } from '../definition/config-issue'
import type { Limits, Usage } from '../definition/permissions'
import { Fault } from '../fault'
import type { Host } from '../host'
import { durationSetting } from '../settings'
import { type ChainRequestOptions, requestChain } from './chain'
import { requestFinality } from './chain-finality'

/** The ways in which a brick can choose the single block at which it makes all its reads. */
export const BLOCK_CHOICES = ['final-at-time', 'finalized', 'safe', 'latest', 'given'] as const

/** The default step to which a worker’s clock is rounded down. */
export const DEFAULT_GRID_MS = 60_000

/** The settings that make all honest workers read at the same block. Spread them into the config of a brick that reads a chain. */
export const blockSettings = () => ({
  block: z.enum(BLOCK_CHOICES).default('final-at-time').meta({
    title: 'At block',
    widget: 'select',
    description:
      '“Final at time” reads the newest final block at or before the “At” input or the run’s time, so all workers read the same state.',
  }),
  blockId: z
    .string()
    .regex(/^(?:\d{1,18}|0x[0-9a-f]{64})?$/, 'Enter a block number or hash.')
    .default('')
    .meta({ title: 'Block number or hash', widget: 'text' }),
  finality: z
    .enum(['usual', 'finalized', 'safe', 'latest'])
    .default('usual')
    .meta({
      title: 'Finality',
      widget: 'select',
      names: { usual: 'Chain default' },
      description: '“Chain default” is the finality on the chain’s page. “latest” is fresher, but a reorg can replace its block.',
      advanced: true,
    }),
  behindMs: durationSetting(0, 86_400_000).default(0).meta({
    title: 'Time offset',
    widget: 'duration',
    unit: 'ms',
    description: 'Subtracted from the time, so that its block is already final.',
    advanced: true,
  }),
  gridMs: durationSetting(1000, 86_400_000).default(DEFAULT_GRID_MS).meta({
    title: 'Round time to',
    widget: 'duration',
    unit: 'ms',
    description: 'Applies if “At” is not wired. Above 1 min, all runs within one interval read the same block.',
    advanced: true,
  }),
})

const AT_TIME = { block: ['final-at-time'] }

/** The `settingConditions` for {@link blockSettings}. */
export const blockConditions = { blockId: { block: ['given'] }, finality: AT_TIME, behindMs: AT_TIME, gridMs: AT_TIME }

/** The parsed values of {@link blockSettings}. */
export interface BlockSettings {
  block: (typeof BLOCK_CHOICES)[number]
  blockId: string
  finality: 'usual' | 'finalized' | 'safe' | 'latest'
  behindMs: number
  gridMs: number
}

/** The block at which a brick makes all its reads. */
export interface PinnedBlock {
  number: bigint
  hash: `0x${string}`
  timeMs: number
}

/** The maximum number of blocks fetched when searching for a block by time. */
const MAX_READS = 30
/** The further requests that “Chain default” may make: for the finality, and for the block that has its confirmations. */
const FINALITY_READS = 10

/** The maximum number of RPC requests that {@link pinBlock} makes, not counting retries. */
export const blockReads = ({ block, finality }: BlockSettings): number =>
  block === 'final-at-time' ? MAX_READS + (finality === 'usual' ? FINALITY_READS : 0) : 1

/** The response size limit for a block header, which excludes lists such as the block’s transactions. */
const HEADER_BYTES = 32_768
const MAX_TIME_MS = 60_000

/**
 * Returns the worst-case usage of finding the block and then making `calls` requests at it. Block lookups are sequential, while the calls
 * are assumed to be concurrent.
 */
export function chainLimits(config: BlockSettings & Omit<ChainRequestOptions, 'chain'>, calls: number): Usage & Limits {
  const { timeoutMs, retries, backoffMs, maxBytes } = config
  const blocks = blockReads(config)
  const perRequestMs = (retries + 1) * timeoutMs + totalBackoffMs(retries, backoffMs)
  const attempts = retries + 1
  const shared = { requests: blocks * attempts, bytes: blocks * HEADER_BYTES * attempts }
  return {
    requests: shared.requests + calls * attempts,
    bytes: shared.bytes + calls * maxBytes * attempts,
    timeMs: Math.min(MAX_TIME_MS, (blocks + 1) * perRequestMs),
    shared,
  }
}

/** Reports an error if `given` is chosen without a block, and a warning for `latest`, which differs between workers. */
export function checkBlock({ block, blockId }: BlockSettings): ConfigIssue[] {
  if (block === 'given' && blockId === '')
    return [{ code: 'block_not_given', path: 'blockId', message: 'Enter a block number or hash, or change “At block”.' }]
  if (block !== 'latest') return []
  return [
    {
      code: 'unpinned_block',
      severity: 'warning',
      path: 'block',
      message: 'Each worker may see a different latest block, and so read a different value.',
      fix: { title: 'Use the final block at the run’s time', path: 'block', value: 'final-at-time' },
    },
  ]
}

/**
 * Resolves the block settings to one block. `atMs` is the time wired to the brick, if any, and `runMs` is the trigger’s, in Unix ms.
 * @throws {Fault} `block_missing`, `block_search`, and the faults of `host.chain`.
 */
export async function pinBlock(
  chain: Host['chain'],
  requestOptions: ChainRequestOptions,
  settings: BlockSettings,
  { atMs, nowMs, runMs }: { atMs: number | undefined; nowMs: number; runMs?: number | undefined },
): Promise<PinnedBlock> {
  const read = async (id: string | bigint): Promise<PinnedBlock> => {
    const byHash = typeof id === 'string' && id.length === 66
    const name = typeof id === 'bigint' ? `0x${id.toString(16)}` : id
    const header = { ...requestOptions, maxBytes: HEADER_BYTES }
    const found = headerSchema.safeParse(
      await requestChain(chain, header, byHash ? 'eth_getBlockByHash' : 'eth_getBlockByNumber', [name, false]),
    )
    if (found.success) return found.data
    throw blockMissing(
      `${requestOptions.chain} has no block ${id}.`,
      'Choose a block that the RPC node still stores, or use an archive node.',
    )
  }
  if (settings.block === 'given') return read(/^\d+$/.test(settings.blockId) ? BigInt(settings.blockId) : settings.blockId)
  if (settings.block !== 'final-at-time') return read(settings.block)
  const clockMs = Math.floor(nowMs / settings.gridMs) * settings.gridMs
  const timeMs = (atMs ?? clockMs) - settings.behindMs
  const search = (untilMs: number, newest: PinnedBlock) => findBlockAtTime(untilMs, newest, read, requestOptions.chain)
  if (settings.finality !== 'usual') return search(timeMs, await read(settings.finality))
  const { tag, confirmations } = await requestFinality(chain, { ...requestOptions, maxBytes: HEADER_BYTES })
  const tagged = await read(tag)
  if (confirmations === 0) return search(timeMs, tagged)
  // Confirmations are counted as of the run’s time, because each worker may see another head.
  const top = await search(Math.max(timeMs, runMs ?? clockMs), tag === 'latest' ? tagged : await read('latest'))
  const confirmed = top.number > confirmations ? top.number - BigInt(confirmations) : 0n
  return search(timeMs, confirmed < tagged.number ? await read(confirmed) : tagged)
}

const quantity = z.string().regex(/^0x[0-9a-f]{1,16}$/i)
const headerSchema = z
  .object({ number: quantity, hash: z.templateLiteral(['0x', z.string().regex(/^[0-9a-f]{64}$/)]), timestamp: quantity })
  .transform(({ number, hash, timestamp }): PinnedBlock => ({ number: BigInt(number), hash, timeMs: Number(timestamp) * 1000 }))

/**
 * Finds the newest block at or before `timeMs`. Steps back from `newest` until the time is bracketed, then uses interpolation search, with
 * a bisection step whenever the previous step failed to halve the range. `blockMs` is the block time that the first step assumes.
 * @throws {Fault} `block_missing`, `block_search`, and the faults of `read`.
 */
export async function findBlockAtTime<Block extends PinnedBlock>(
  timeMs: number,
  newest: Block,
  read: (number: bigint) => Promise<Block>,
  chain: string,
  blockMs = 1000n,
): Promise<Block> {
  if (newest.timeMs <= timeMs) return newest
  let after = newest
  let before: Block | undefined
  let bisect = false
  for (let reads = 1; ; reads++) {
    if (before && after.number - before.number === 1n) return before
    if (after.number === 0n) throw blockMissing(`${chain} had no block yet at ${new Date(timeMs).toISOString()}.`, 'Choose a later time.')
    if (reads === MAX_READS) break
    const width: bigint | undefined = before && after.number - before.number
    const block = await read(before ? guessBetween(before, after, timeMs, bisect) : stepBack(newest, after, timeMs, blockMs))
    if (block.timeMs <= timeMs) before = block
    else after = block
    bisect = width !== undefined && before !== undefined && 2n * (after.number - before.number) > width
  }
  throw new Fault('block_search', `No block of ${chain} at ${new Date(timeMs).toISOString()} was found with ${MAX_READS} questions.`, {
    remedy: 'Read at a more recent time.',
  })
}

function guessBetween(before: PinnedBlock, after: PinnedBlock, timeMs: number, bisect: boolean): bigint {
  const width = after.number - before.number
  if (bisect) return before.number + width / 2n
  const step = (width * BigInt(timeMs - before.timeMs)) / BigInt(after.timeMs - before.timeMs)
  const guess = before.number + (step > 0n ? step : 1n)
  return guess < after.number ? guess : after.number - 1n
}

/**
 * Chooses an earlier block to try. The first step assumes one block per `blockMs`. Later steps use the block rate seen so far and go twice the
 * estimated distance, in order to overshoot the target.
 */
function stepBack(newest: PinnedBlock, after: PinnedBlock, timeMs: number, blockMs: bigint): bigint {
  const seen = newest.number - after.number
  const tookMs = BigInt(newest.timeMs - after.timeMs)
  const restMs = BigInt(after.timeMs - timeMs)
  const estimatedBlocks = seen === 0n || tookMs === 0n ? restMs / blockMs : (2n * restMs * seen) / tookMs
  const distance = 1n + (estimatedBlocks > seen ? estimatedBlocks : seen)
  return after.number > distance ? after.number - distance : 0n
}

const blockMissing = (message: string, remedy: string): Fault => new Fault('block_missing', message, { remedy, retry: true })
