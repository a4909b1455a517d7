import type { SightedBlock } from '..'

/** The outputs that tell of the block in which something was seen. */
export const BLOCK_PORTS = { block: 'decimal', time: 'time', hash: 'bytes(32)' }

/** The values at those outputs. */
export const blockValues = ({ number, timeMs, hash }: SightedBlock) => ({ block: String(number), time: timeMs, hash })

/** A block that no chain has, for a sample. */
export const madeUpBlock = (nowMs: number, number = 1): SightedBlock => ({
  number,
  hash: `0x${'0'.repeat(64)}`,
  timeMs: nowMs - (nowMs % 1000),
})

/** The part of a trigger that blocks start, and no clock. */
export const BY_BLOCKS = { witness: 'refetched', next: () => null, input: () => null } as const
