import type { MarketPrice } from '../../protocol/go-live/consumers/market-price'
import { runGapOf } from '../../protocol/health/gaps/write-gap'
import type { BundleContent } from '../../workflow/bundle/bundle'
import { type Catalogue, findBrick } from '../../workflow/compile/catalogue'
import { ancestorsOf } from '../dry-run/dry-stage'
import { crashStopsOf } from './crash-warnings'
import { estimatePolling, sourceLagOf } from './estimate-delays'
import { assumePace } from './measure-pace'

/**
 * Says, for each write, what stops or delays a move of the market prices that it depends on. It is undefined for a write without any.
 * @example marketPricesOf(bundle.content, catalogue, Date.now())('feed')?.scheduleMs // 3_600_000 for a run every hour
 */
export function marketPricesOf(content: BundleContent, catalogue: Catalogue, nowMs: number): (write: string) => MarketPrice | undefined {
  const { watch, isPolled, pollMs } = estimatePolling({ content, paceOf: assumePace, nowMs }, catalogue)
  // A chain whose pace is unknown adds nothing, and a schedule’s planned pauses are closures rather than delays.
  const watchesMarket = isPolled || watch?.kind === 'state'
  const scheduleMs = watchesMarket ? (runGapOf(content, catalogue, nowMs) ?? (pollMs || 0)) : null

  return (write) => {
    const before = ancestorsOf(content.plan.steps, write)
    const steps = content.plan.steps.filter(({ id }) => before.has(id))
    const stops = crashStopsOf(steps, catalogue)
    if (!stops) return undefined
    const bricks = steps.flatMap(({ brick: id, version, config }) => {
      const brick = findBrick(catalogue, id, version)
      return brick ? { brick, config } : []
    })
    const averages = bricks
      .filter(({ brick }) => brick.state?.averages)
      .map(({ brick, config }) => ({ title: brick.title, ms: brick.state?.comparisonWindow?.(config).withinMs ?? null }))
    const deviations = bricks.flatMap(({ brick: { flow }, config }) =>
      flow?.deviationPercent && flow.heartbeat
        ? { percent: flow.deviationPercent(config), heartbeatMs: flow.heartbeat(config).everyMs }
        : [],
    )
    // A heartbeat that is due in every run skips nothing.
    const skipping = deviations.filter(({ heartbeatMs }) => heartbeatMs > (scheduleMs ?? 0))
    return {
      stops,
      isCombined: bricks.filter(({ brick }) => brick.source?.crashStops).length > 1,
      scheduleMs,
      poolsMs: sourceLagOf(steps, catalogue),
      averages,
      deviation: skipping.toSorted((a, b) => Number(b.percent) - Number(a.percent))[0],
    }
  }
}
