import type { ChainWatch, Finality } from '../../../bricks/kit'
import {
  type ChainFinality,
  chainDefaultOf,
  choiceOfRead,
  type FinalityChoice,
  resolveFinality,
} from '../../../bricks/kit/chains/chain-finality'
import { familyOf } from '../../../bricks/kit/chains/chain-id'
import type { BundleStep } from '../../workflow/bundle/bundle'
import { type Catalogue, findBrick } from '../../workflow/compile/catalogue'

/** How fast a chain is. A time that is not known is NaN, and so is every figure that depends on it. */
export interface ChainPace {
  name: string
  blockMs: number
  /** How far each tag is behind the head. */
  lagMs: Record<'safe' | 'finalized', number>
  /** When the installation counts a write as final. */
  finality: ChainFinality
  local?: boolean
}

export type PaceOf = (chain: string) => ChainPace

/** The time that is allowed for a run’s requests, its agreement and its signatures. */
export const RUN_MS = 2_000
/** A write to a Substrate chain waits for the next block, and then takes one block to open and one to execute. */
const BLOCKS_TO_MINE = { evm: 1, substrate: 3 }

/** Returns how long a block takes to meet a finality. */
export function finalityMs({ blockMs, lagMs }: ChainPace, finality: Finality | 'latest'): number {
  if (finality === 'latest') return 0
  return typeof finality === 'number' ? finality * blockMs : lagMs[finality]
}

/** Returns how long a mined write takes to become final by its chain’s settings. */
export const chainFinalityMs = (pace: ChainPace): number =>
  Math.max(finalityMs(pace, pace.finality.tag), finalityMs(pace, pace.finality.confirmations))

/** Returns what a trigger or a read waits for on a chain. Of a tag and confirmations, it is the one that takes longer. */
export function awaitedFinality(pace: ChainPace, choice: FinalityChoice): Finality {
  const { tag, confirmations } = resolveFinality(choice, chainDefaultOf(pace))
  return tag === 'latest' || finalityMs(pace, confirmations) > finalityMs(pace, tag) ? confirmations : tag
}

/** Returns the time from the start of a run to the block with its write. */
export const minedAfterMs = (chain: string, paceOf: PaceOf): number => RUN_MS + BLOCKS_TO_MINE[familyOf(chain)] * paceOf(chain).blockMs

/** Returns the item with the longest time, where an unknown time is the longest. */
export const longest = <Item extends { ms: number }>(items: readonly Item[]): Item | undefined =>
  items.find(({ ms }) => Number.isNaN(ms)) ?? items.toSorted((a, b) => b.ms - a.ms)[0]

/** Returns the read of a chain whose block is the oldest when a run starts, and that block’s age. */
export function oldestRead(steps: readonly BundleStep[], catalogue: Catalogue, watch: ChainWatch | null, paceOf: PaceOf) {
  return longest(
    steps.flatMap(({ brick: id, version, config }) => {
      const brick = findBrick(catalogue, id, version)
      const read = brick?.source?.blockRead?.(config)
      if (!brick || !read || (read.followsTrigger && read.chain === watch?.chain)) return []
      const pace = paceOf(read.chain)
      const awaited = awaitedFinality(pace, choiceOfRead(read))
      const lagMs = awaited === 0 ? 0 : finalityMs(pace, awaited)
      const tag = typeof awaited === 'number' || lagMs < read.offsetMs ? null : awaited
      return { title: brick.title, tag, blockMs: pace.blockMs, ms: Math.max(lagMs, read.offsetMs) }
    }),
  )
}
