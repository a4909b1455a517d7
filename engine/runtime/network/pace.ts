import type { NetworkRecord } from '../../world'

/** A block of the network takes this long, unless a setting says otherwise. */
export const usualBlockMs = 12_000
/** Between two looks the network is still: what it does in a few blocks follows from the block before them, and costs least in one go. */
const blocksALook = 5
const minLookMs = 1_000

/** How many blocks are played in one go. */
export const lookBlocks = (blockMs: number): number => Math.max(blocksALook, Math.ceil(minLookMs / blockMs))

/** The block that the network is in, of which it was last written down how far it was. Without an engine it stands still. */
export function blockAt({ blocks, blockMs, atMs }: NetworkRecord, nowMs: number): number {
  const since = Math.max(0, Math.floor((nowMs - atMs) / blockMs))
  return blocks + Math.min(since, lookBlocks(blockMs))
}
