import type { SightedBlock } from '..'

/** The output ports that describe the block of a sighting. */
export const BLOCK_PORTS = { block: 'decimal', time: 'time', hash: 'bytes(32)' }

/** Returns the values for {@link BLOCK_PORTS}. */
export const blockValues = ({ number, timeMs, hash }: SightedBlock) => ({ block: String(number), time: timeMs, hash })

/** Returns a fake block for sample inputs. */
export const sampleSightedBlock = (nowMs: number, number = 1): SightedBlock => ({
  number,
  hash: `0x${'0'.repeat(64)}`,
  timeMs: nowMs - (nowMs % 1000),
})

/** The `TriggerSpec` fields shared by triggers that are started by a chain instead of a schedule. */
export const CHAIN_TRIGGER_SPEC = { witness: 'refetched', next: () => null, input: () => null } as const
