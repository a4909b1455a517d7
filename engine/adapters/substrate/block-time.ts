import { Fault } from '../../../bricks/kit'
import type { SubstrateBlock, SubstrateChain } from '../../interfaces'

/** Five segments of 20 blocks are measured, which a node that prunes its state still has. */
const SEGMENTS = 5
const SEGMENT_BLOCKS = 20
const BLOCK_TIME_MS = { min: 100, max: 60_000 }

/**
 * Returns the heights that bound the segments, newest first. They are multiples of the segment length, so that processes whose finalized
 * blocks differ slightly measure the same blocks. A young chain has shorter segments, and the genesis block has no time.
 */
function segmentBounds(finalNumber: number): number[] {
  const length = Math.min(Math.max(Math.floor(finalNumber / (SEGMENTS + 1)), 1), SEGMENT_BLOCKS)
  const newest = finalNumber - (finalNumber % length)
  return Array.from({ length: SEGMENTS + 1 }, (_, index) => newest - index * length).filter((number) => number > 0)
}

/**
 * Measures the block time before `final`, as the median of the segments’ mean block times. A stall or a short burst changes too few segments
 * to count, and a lasting change counts after at most 80 blocks. Returns undefined if no segment can be read or has a duration.
 */
export async function measureBlockTimeMs(client: Pick<SubstrateChain, 'block'>, final: SubstrateBlock): Promise<number | undefined> {
  const read = (number: number) =>
    client.block(number).catch((error: unknown) => {
      if (error instanceof Fault) return null
      throw error
    })
  const bounds = await Promise.all(segmentBounds(final.number).map(read))
  const means = bounds
    .flatMap((end, index) => {
      const start = bounds[index + 1]
      return end && start && start.timeMs < end.timeMs ? (end.timeMs - start.timeMs) / (end.number - start.number) : []
    })
    .sort((a, b) => a - b)
  const median = means[Math.floor((means.length - 1) / 2)]
  return median && Math.min(Math.max(Math.round(median / 100) * 100, BLOCK_TIME_MS.min), BLOCK_TIME_MS.max)
}

/**
 * Returns a `final` method that also keeps `settings.blockTimeMs` current, with one measurement for each new segment. Whoever converts a time
 * to blocks has just asked for the finalized block, so no process needs a loop for this, and an unused chain gets no requests.
 */
export function trackBlockTime(
  client: Pick<SubstrateChain, 'final' | 'block'>,
  settings: { blockTimeMs: number },
): SubstrateChain['final'] {
  let latest: { newestBound: number | undefined; done: Promise<void> } | undefined
  return async () => {
    const final = await client.final()
    const [newestBound] = segmentBounds(final.number)
    if (!latest || latest.newestBound !== newestBound) {
      const done = measureBlockTimeMs(client, final).then((measuredMs) => {
        if (measuredMs !== undefined && latest?.done === done) settings.blockTimeMs = measuredMs
      })
      latest = { newestBound, done }
    }
    await latest.done
    return final
  }
}
