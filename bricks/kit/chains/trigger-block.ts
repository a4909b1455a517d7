import type { ExecuteContext } from '../definition/execute'
import type { BlockRead } from '../definition/finality-lag'
import { triggerBlockOf, triggerTimeMs } from '../time/event-time'
import type { ChainRequestOptions } from './chain'
import { type BlockSettings, DEFAULT_GRID_MS, type PinnedBlock, pinBlock } from './pinned-block'

/** The part of a chain-reading brick’s context that decides its block. */
export type PinContext = Pick<
  ExecuteContext<BlockSettings & ChainRequestOptions, 'chain'>,
  'config' | 'inputs' | 'host' | 'nowMs' | 'trigger' | 'triggerChain'
>

/** Whether these settings choose the block by the trigger’s time, in a brick that uses `pinTriggerBlock` or follows its rule. */
export const readsAtTrigger = ({ block }: { block: string }): boolean => block === 'final-at-time'

/** Describes the block that `pinTriggerBlock` chooses. */
export function triggerBlockRead({ chain, block, finality, behindMs, gridMs }: BlockSettings & { chain: string }): BlockRead | undefined {
  if (block === 'given') return undefined
  if (block !== 'final-at-time') return { chain, tag: block, offsetMs: 0, followsTrigger: false }
  const offsetMs = behindMs + (gridMs > DEFAULT_GRID_MS ? gridMs : 0)
  return { chain, tag: finality, offsetMs, followsTrigger: offsetMs === 0 }
}

/** The made-up block of a dry run’s sample has this hash, and exists on no chain. */
const SAMPLE_HASH = /^0x0+$/

/**
 * Resolves the block settings like `pinBlock`, but uses the trigger’s time where `at` has no wire. Behind a trigger on the same chain, it
 * returns the trigger’s own block: a search by time could find an older block that is final, or a later one with the same timestamp.
 * @throws {Fault} as `pinBlock`.
 */
export async function pinTriggerBlock({ config, inputs, host, nowMs, trigger, triggerChain }: PinContext): Promise<PinnedBlock> {
  const atMs = typeof inputs.at === 'number' ? inputs.at : roundToGrid(triggerTimeMs(trigger), config.gridMs)
  const block = triggerChain === config.chain && config.block === 'final-at-time' ? triggerBlockOf(trigger) : undefined
  if (block && block.timeMs === atMs && config.behindMs === 0 && !SAMPLE_HASH.test(block.hash))
    return { ...block, number: BigInt(block.number) }
  return pinBlock(host.chain, config, config, { atMs, nowMs, runMs: triggerTimeMs(trigger) })
}

/**
 * The default rounding (`gridMs`) only hides differences between workers’ clocks, so a trigger’s time does not need it. A larger step is
 * applied, because it means that the user wants periodic snapshots.
 */
const roundToGrid = (timeMs: number | undefined, gridMs: number): number | undefined =>
  timeMs !== undefined && gridMs > DEFAULT_GRID_MS ? timeMs - (timeMs % gridMs) : timeMs
