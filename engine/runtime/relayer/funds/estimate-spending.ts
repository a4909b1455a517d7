import { DAY_MS } from '../../../../bricks/kit/time/day'
import { quietIntervalsOf } from '../../../protocol/health/gaps/write-gap'
import { triggerOf } from '../../../protocol/schedule/due'
import { runsPerDayOf } from '../../../protocol/schedule/runs-per-day'
import { writeSkipsOf } from '../../../protocol/schedule/write-skip'
import { deliveryGasOf } from '../../../protocol/settle/delivery-gas'
import { largestOf, type Spending } from '../../../protocol/settle/funding'
import { loadBundle } from '../../../workflow/bundle/migrate-bundle'
import { ownEntryOf } from '../../../workflow/graph/of-node'
import { createLruCachePerDeps } from '../../async/lru-cache'
import type { RuntimeDeps } from '../../deps'
import { certaintyOf, dailySpendingOf } from './daily-spending'
import { mostPerDay, type WritePrices } from './write-prices'

/** An estimate from this many deployments and writes is costly, and hardly changes with the next write, so it is reused. */
const REUSE = { minRows: 100, forMs: 60_000 }

/** The dependencies of the estimate of gas spending. */
export type FundsDeps = Pick<RuntimeDeps, 'store' | 'clock' | 'catalogue'>

const plans = createLruCachePerDeps<ReturnType<typeof loadPlan>>(20_000)
const estimates = createLruCachePerDeps<{ atMs: number; spending: Spending }>(100)

/** Estimates what the running deployments, and the paused one `including`, spend on a chain. */
export async function estimateSpending(deps: FundsDeps, chain: string, prices: WritePrices, including?: string): Promise<Spending> {
  const { store, clock } = deps
  const key = `${chain} ${including}`
  const known = estimates(store).get(key)
  if (known && clock.monotonicMs() - known.atMs < REUSE.forMs) return known.spending
  const nowMs = clock.nowMs()
  const dayStartMs = nowMs - (nowMs % DAY_MS)
  const { writers, writes, fromMs } = await store.spendingHistory(chain, nowMs, including)
  const spentOn = (day: 'today' | 'yesterday') => writers.reduce((sum, writer) => sum + writer[day], 0n)
  const spending = { perDay: 0n, peak: largestOf([spentOn('today'), spentOn('yesterday')]), isKnown: true, hasRate: true }
  for (const { id, version, createdMs, bundleId, terms, days, today } of writers) {
    const { isScheduled, outputs } = await plans(store).once(`${bundleId} ${dayStartMs}`, () => loadPlan(deps, bundleId, dayStartMs))
    const planned = outputs.flatMap((output) =>
      (ownEntryOf(terms.targets, output.node) ?? []).flatMap((to) => (to.chain === chain ? output : [])),
    )
    const priced = await prices.price(terms, planned)
    const own = writes.filter((write) => write.id === id && write.version === version)
    const sampleMs = createdMs < fromMs ? (writes.at(-1)?.atMs ?? nowMs) - fromMs : undefined
    // Where writes are left out and cannot be extrapolated, even a first day’s total is the better measure.
    const measured = sampleMs && !isScheduled && days.length === 0 ? [{ amount: today, isComplete: false, isEarlier: false }] : days
    const quietMs = DAY_MS / mostPerDay(planned)
    const isFixed = planned.every((output) => output.isFixed)
    const facts = { ...priced, isScheduled, isFixed, sampleMs, quietMs, days, writes: own }
    const { isKnown, hasRate } = certaintyOf(facts)
    spending.perDay += dailySpendingOf({ ...facts, days: measured }, nowMs)
    spending.isKnown &&= isKnown
    spending.hasRate &&= hasRate
  }
  if (writers.length + writes.length >= REUSE.minRows) estimates(store).set(key, { atMs: clock.monotonicMs(), spending })
  return spending
}

/** A schedule is evaluated from the start of the day, so that all processes get the same result. */
async function loadPlan({ store, catalogue }: FundsDeps, bundleId: string, dayStartMs: number) {
  const { content } = loadBundle(await store.bundleText(bundleId), catalogue, bundleId)
  const runsPerDay = runsPerDayOf(triggerOf(content, catalogue), dayStartMs - 1)
  const [skips, quietMsOf] = [writeSkipsOf(content, catalogue), quietIntervalsOf(content, catalogue, dayStartMs)]
  const outputs = content.settlements.map(({ node, feed, account }) => {
    const deliveryGas = deliveryGasOf(content, catalogue, node) ?? 0
    const perDay = skips.get(node) === 0 ? (runsPerDay ?? 0) : DAY_MS / (quietMsOf(node) ?? Number.POSITIVE_INFINITY)
    const isFixed = runsPerDay !== null && skips.get(node) === 0
    return { node, perDay, isFixed, deliveryGas, isFeed: Boolean(feed), safeGas: account && deliveryGas }
  })
  return { isScheduled: runsPerDay !== null, outputs }
}
