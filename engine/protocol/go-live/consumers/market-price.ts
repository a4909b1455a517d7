import type { CrashStop } from '../../../../bricks/kit/definition/source'
import { formatAgeLimit } from './effects'

/** A market price that follows a move later than this is called late. Most of a real crash can pass within ten minutes. */
export const MAX_PRICE_DELAY_MS = 300_000
/** A larger move that is not written uses up much of a liquidation’s bonus, which is often 5 %. */
export const MAX_PRICE_DEVIATION_PERCENT = 2

/** What stops or delays a move of the market prices behind one write. */
export interface MarketPrice {
  stops: CrashStop[]
  /** Whether several bricks give prices, so that a message must say which one it means. */
  isCombined: boolean
  /** The longest wait for a run. Null if neither a schedule nor the market starts runs. */
  scheduleMs: number | null
  /** The lag of pools that can decide the price. */
  poolsMs: number
  /** The bricks that average the price. `ms` is null for one without a window. */
  averages: { title: string; ms: number | null }[]
  /** The largest move that is skipped, and for how long. */
  deviation?: { percent: string; heartbeatMs: number } | undefined
}

/** Returns how long a move takes to be written in full, or null if nothing limits that. */
export function priceDelayOf({ scheduleMs, poolsMs, averages }: MarketPrice): number | null {
  const parts = [scheduleMs, poolsMs, ...averages.map(({ ms }) => ms)]
  return parts.reduce((sum, ms) => (sum === null || ms === null ? null : sum + ms), 0)
}

/** Says what each part of that delay adds, and how to shorten the parts that matter. */
export function explainPriceDelay({ scheduleMs, poolsMs, averages }: MarketPrice): { causes: string; remedy: string } {
  const adds = (ms: number | null) => (ms === null ? 'follows only gradually' : `adds up to ${formatAgeLimit(ms)}`)
  const causes = [
    scheduleMs === null ? 'No schedule starts its runs.' : `The schedule ${adds(scheduleMs)}.`,
    poolsMs > 0 && `The pools’ average ${adds(poolsMs)}.`,
    ...averages.map(({ title, ms }) => `${title} ${adds(ms)}.`),
  ]
  const remedies = [
    (scheduleMs === null || scheduleMs > 60_000) && RUN_EVERY_MINUTE,
    poolsMs > 0 && 'List three independent exchanges or APIs, in the newest version of Sources.',
    averages.length > 0 && 'Shorten or remove the average, unless the consumer is meant to lag.',
  ]
  return { causes: causes.filter(Boolean).join(' '), remedy: remedies.filter(Boolean).join(' ') }
}

export const RUN_EVERY_MINUTE = 'Run every minute, with a Deviation brick so that only moves and heartbeats cost gas.'

/** Says how long a small move waits. */
export const describeDeviation = ({ percent, heartbeatMs }: NonNullable<MarketPrice['deviation']>): string =>
  `A move of less than ${percent}\u00a0% waits for the heartbeat of ${formatAgeLimit(heartbeatMs)}.`
