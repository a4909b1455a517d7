import type { ChainFamily } from '@/bricks/kit/chains/chain-id'
import type { BundleContent } from '@/engine/core'
import { type Trigger, triggerOf, writeSkipsOf } from '@/engine/server'
import { catalogue } from '../catalogue'

/**
 * The time that a due write may need to appear on its chain. For EVM chains it equals the smallest staleness margin of the sample Solidity
 * consumer, so that a page never calls a value healthy that the sample rejects. A Substrate feed needs longer: its age counts from the
 * observation, and it is read only once final.
 */
const GRACE_MS: Record<ChainFamily, number> = { evm: 60_000, substrate: 300_000 }

/** How far a block’s time may lie before the run that wrote into it. Some chains date a block by the start of its slot. */
const BLOCK_TIME_LAG_MS = 15_000

/** The analysis covers the whole bundle, so all of its feeds share one. */
const schedules = new WeakMap<BundleContent, { trigger: Trigger | null; skips: ReadonlyMap<string, number> }>()

function scheduleOf(content: BundleContent) {
  const schedule = schedules.get(content) ?? { trigger: triggerOf(content, catalogue), skips: writeSkipsOf(content, catalogue) }
  schedules.set(content, schedule)
  return schedule
}

/** Returns how long the step `node` may skip its write: its heartbeat, or 0 if every run writes. Null if it writes only under a condition. */
export const skipMsOf = (content: BundleContent, node: string): number | null => scheduleOf(content).skips.get(node) ?? null

/**
 * Returns from when a value that was written at `writtenMs` is stale. `resumesAtMs` is when the next write is due, if a break in the
 * schedule, such as a weekend, delays it beyond `writeGapMs`. That gap is measured on the upcoming due times, so it does not include a break
 * that has already begun.
 */
export function staleTimeOf(
  content: BundleContent,
  { node, family, writeGapMs }: { node: string; family: ChainFamily; writeGapMs: number | null },
  writtenMs: number | undefined,
): { staleAtMs: number | null; resumesAtMs: number | null } {
  if (writtenMs === undefined || writeGapMs === null) return { staleAtMs: null, resumesAtMs: null }
  const fromMs = writtenMs + BLOCK_TIME_LAG_MS
  const dueMs = scheduleOf(content).trigger?.next(fromMs + (skipMsOf(content, node) ?? 0)) ?? null
  const resumesAtMs = dueMs !== null && dueMs > fromMs + writeGapMs ? dueMs : null
  return { staleAtMs: (resumesAtMs ?? writtenMs + writeGapMs) + GRACE_MS[family], resumesAtMs }
}
