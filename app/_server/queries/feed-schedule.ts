import type { Deployment } from '@/app/_schemas'
import type { ChainFamily } from '@/bricks/kit/chains/chain-id'
import type { BundleContent } from '@/engine/core'
import {
  heartbeatDueMs,
  intermittentOutputsOf,
  landingTimesOf,
  postponeWhileIdle,
  type Trigger,
  triggerOf,
  writeSkipsOf,
} from '@/engine/server'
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
const schedules = new WeakMap<
  BundleContent,
  { trigger: Trigger | null; skips: ReadonlyMap<string, number>; landings: ReadonlyMap<string, number> }
>()

function scheduleOf(content: BundleContent) {
  const schedule = schedules.get(content) ?? {
    trigger: triggerOf(content, catalogue),
    skips: writeSkipsOf(content, catalogue),
    landings: landingTimesOf(content, catalogue),
  }
  schedules.set(content, schedule)
  return schedule
}

/** Returns how long the step `node` may skip its write: its heartbeat, or 0 if every run writes. Null if it writes only under a condition. */
export const skipMsOf = (content: BundleContent, node: string): number | null => scheduleOf(content).skips.get(node) ?? null

/** Whether the step `node` writes before its heartbeat expires, rather than in the first run after that. */
export const isUpperLimit = (content: BundleContent, node: string): boolean => scheduleOf(content).landings.has(node)

/** A deployment at one time. */
export type LiveDeployment = Partial<Pick<Deployment, 'id' | 'health'>> & { nowMs: number }

/**
 * Returns from when a value that was written at `writtenMs` is stale. `resumesAtMs` is when the next write is due, if a break in the
 * schedule, such as a weekend, delays it beyond `writeGapMs`. With `live`, sources that are closed or waiting are such a break too.
 */
export function staleTimeOf(
  content: BundleContent,
  { node, family, writeGapMs }: { node: string; family: ChainFamily; writeGapMs: number | null },
  writtenMs: number | undefined,
  live?: LiveDeployment,
): { staleAtMs: number | null; resumesAtMs: number | null } {
  if (writtenMs === undefined || writeGapMs === null) return { staleAtMs: null, resumesAtMs: null }
  const fromMs = writtenMs + BLOCK_TIME_LAG_MS
  const dueMs = dueTimeOf(content, node, fromMs, live)
  const resumesAtMs = dueMs !== null && dueMs > fromMs + writeGapMs ? dueMs : null
  return { staleAtMs: (resumesAtMs ?? writtenMs + writeGapMs) + GRACE_MS[family], resumesAtMs }
}

function dueTimeOf(content: BundleContent, node: string, writtenMs: number, live: LiveDeployment | undefined): number | null {
  const current = live?.health?.availability?.find((write) => write.node === node)
  const availability = current && intermittentOutputsOf(content.plan.steps, catalogue).get(node)
  // Which run is the first after an opening depends on the deployment’s own due times.
  const trigger = availability ? triggerOf(content, catalogue, live?.id) : scheduleOf(content).trigger
  const nextDue = (ms: number) => trigger?.next(ms) ?? null
  const dueMs = heartbeatDueMs(nextDue, writtenMs, writtenMs + (skipMsOf(content, node) ?? 0), isUpperLimit(content, node))
  if (dueMs === null || !live || !current || !availability) return dueMs
  return postponeWhileIdle(dueMs, availability, { nextDue, lastIdleMs: current.lastIdleMs, nowMs: live.nowMs })
}
