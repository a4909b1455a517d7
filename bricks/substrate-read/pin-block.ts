import * as z from 'zod'
import { DEFAULT_GRID_MS, type ExecuteContext, Fault, findBlockAtTime, formatDuration, hexSchema, type PinnedBlock } from '../kit'
import { LOCAL_SUBSTRATE_CHAIN } from '../kit/chains/chain-id'
import type { BlockRead } from '../kit/definition/finality-lag'
import { triggerBlockOf, triggerTimeMs } from '../kit/time/event-time'
import { requestParsed } from './ask-node'
import type { SubstrateReadConfig } from './config'

/**
 * The default time offset. It is longer than finality normally takes, so that every worker sees a finalized block after the target time,
 * and therefore picks the same block before it.
 */
const DEFAULT_BEHIND_MS = 60_000
/** The search first assumes this block time. Going back too far would reach state that most nodes have pruned. */
const BLOCK_MS = 6000n
const BLOCK_BYTES = 32_768
/** The fake block of a dry run’s sample input has the zero hash, and exists on no chain. */
const SAMPLE_HASH = /^0x0+$/
const MAX_TIME_MS = 8_640_000_000_000_000

const blockSchema = z
  .object({ number: z.int().min(0).transform(BigInt), hash: hexSchema(32), timeMs: z.int().min(0).max(MAX_TIME_MS) })
  .nullable()

const offsetMsOf = ({ chain, behindMs }: SubstrateReadConfig): number =>
  behindMs ?? (chain === LOCAL_SUBSTRATE_CHAIN ? 0 : DEFAULT_BEHIND_MS)

/** Describes the block that `pinFinalBlock` chooses. */
export function finalBlockRead(config: SubstrateReadConfig): BlockRead | undefined {
  const { chain, block, behindMs } = config
  if (block === 'given') return undefined
  const isAtTime = block === 'final-at-time'
  return { chain, tag: 'finalized', offsetMs: isAtTime ? offsetMsOf(config) : 0, followsTrigger: isAtTime && !behindMs }
}

/**
 * Resolves the block settings to one finalized block. Behind a trigger on the same chain, that is the trigger’s own block.
 * @throws {Fault} `block_missing`, `block_search`, and the faults of `host.chain`.
 */
export async function pinFinalBlock(context: ExecuteContext<SubstrateReadConfig, 'chain'>): Promise<PinnedBlock> {
  const { config, inputs, host, nowMs, trigger, triggerChain, explain } = context
  const blockMissingFault = (what: string) =>
    new Fault('block_missing', `${config.chain} has no ${what}.`, {
      remedy: 'Choose a finalized block that the node still stores, or use an archive node.',
      retry: true,
    })
  const read = async (id: bigint | 'finalized'): Promise<PinnedBlock> => {
    const params = [id === 'finalized' ? id : Number(id)]
    const block = await requestParsed(host.chain, { ...config, maxBytes: BLOCK_BYTES }, blockSchema, 'phat_getBlock', params)
    if (block && (id === 'finalized' || block.number === id)) return block
    throw blockMissingFault(id === 'finalized' ? 'finalized block' : `block ${id}`)
  }
  if (config.block === 'finalized') return read('finalized')
  if (config.block === 'given') {
    const number = BigInt(config.blockId)
    if (number > (await read('finalized')).number) throw blockMissingFault(`finalized block ${number}`)
    return read(number)
  }
  const atMs = typeof inputs.at === 'number' ? inputs.at : (triggerTimeMs(trigger) ?? nowMs - (nowMs % DEFAULT_GRID_MS))
  const triggerBlock = triggerChain === config.chain ? triggerBlockOf(trigger) : undefined
  if (triggerBlock?.timeMs === atMs && !config.behindMs && !SAMPLE_HASH.test(triggerBlock.hash))
    return { ...triggerBlock, number: BigInt(triggerBlock.number) }
  const isLocal = config.chain === LOCAL_SUBSTRATE_CHAIN
  const timeMs = atMs - offsetMsOf(config)
  const newest = await read('finalized')
  if (newest.timeMs < timeMs && !isLocal)
    explain(
      `The newest finalized block is ${formatDuration(timeMs - newest.timeMs)} older than the time, so workers may read different blocks.`,
    )
  return findBlockAtTime(timeMs, newest, read, config.chain, BLOCK_MS)
}
