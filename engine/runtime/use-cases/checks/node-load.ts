import type { Hex } from 'viem'
import { DAY_MS } from '../../../../bricks/kit/time/day'
import type { NodeLoad } from '../../../protocol/deploy/operator-needs'
import { triggerOf } from '../../../protocol/schedule/due'
import { runsPerDayOf } from '../../../protocol/schedule/runs-per-day'
import type { BundleContent } from '../../../workflow/bundle/bundle'
import { loadBundle } from '../../../workflow/bundle/migrate-bundle'
import { mostRunsOf } from '../../../workflow/compile/loops'
import { type Catalogue, findBrick } from '../../../workflow/compile/resolve'
import { createLruCachePerDeps } from '../../async/lru-cache'
import type { CaseDeps } from '../deps'

const DAYS_A_WEEK = 7

/** A version that is about to be deployed. `deployment` is set for an upgrade. */
export interface PlannedVersion {
  content: BundleContent
  owner: Hex | undefined
  deployment?: Hex | undefined
}

/**
 * Estimates the requests that a bundle’s schedule costs each node on its busiest UTC day of the next week, without retries. `least` counts
 * each source once, and `most` also counts full loops and all RPC calls that a chain read may make. A node counts at least one for a run.
 */
function dailyRequestsOf(content: BundleContent, catalogue: Catalogue, nowMs: number): { least: number; most: number } {
  const { steps } = content.plan
  const perRun = { least: 0, most: 0 }
  for (const step of steps.filter(({ part }) => part === 'head')) {
    const brick = findBrick(catalogue, step.brick, step.version)
    const { hosts = [], chainsRead = [] } = brick?.permissions?.(step.config) ?? {}
    const most = chainsRead.length > 0 ? (brick?.limits?.(step.config).requests ?? 0) : 0
    perRun.least += hosts.length + chainsRead.length
    perRun.most += mostRunsOf(step, steps, catalogue) * Math.max(most, hosts.length + chainsRead.length)
  }
  const runs = busiestDayOf(content, catalogue, Math.floor(nowMs / DAY_MS))
  return { least: runs * Math.max(1, perRun.least), most: runs * Math.max(1, perRun.most) }
}

/** Counting a cron schedule in a time zone takes up to half a second, so bundles with the same trigger share the result. */
const busiestDays = createLruCachePerDeps<number>(10_000)

/** Returns the most runs that a bundle’s schedule starts on one UTC day, in the week from `firstDay`. Days count from 1970. */
function busiestDayOf(content: BundleContent, catalogue: Catalogue, firstDay: number): number {
  const step = content.plan.steps.find(({ part }) => part === 'trigger')
  return busiestDays(catalogue).once(JSON.stringify([step?.brick, step?.version, step?.config, firstDay]), () => {
    const trigger = triggerOf(content, catalogue)
    const days = Array.from({ length: DAYS_A_WEEK }, (_, day) => runsPerDayOf(trigger, (firstDay + day) * DAY_MS - 1) ?? 0)
    return Math.ceil(Math.max(...days))
  })
}

const estimates = createLruCachePerDeps<Promise<{ least: number; most: number }>>(10_000)

/** Returns a function that gives the daily requests of an operator’s node once `planned` runs on it, beside this installation’s others. */
export async function readNodeLoads(
  { store, catalogue, clock }: Pick<CaseDeps, 'store' | 'catalogue' | 'clock'>,
  planned: PlannedVersion,
): Promise<(operator: Hex) => NodeLoad> {
  const nowMs = clock.nowMs()
  const own = dailyRequestsOf(planned.content, catalogue, nowMs)
  const estimate = (bundleId: string) =>
    estimates(store).once(`${bundleId}/${Math.floor(nowMs / DAY_MS)}`, async () =>
      dailyRequestsOf(loadBundle(await store.bundleText(bundleId), catalogue).content, catalogue, nowMs),
    )
  const loads = new Map<Hex, NodeLoad>()
  const alone = (): NodeLoad => ({ owner: { ...own }, total: { ...own }, added: own.least })
  for (const { id, owner, bundleId, operators, isRunning } of await store.deploymentsOnOperators()) {
    const isReplaced = id === planned.deployment
    if (!isRunning && !isReplaced) continue
    const { least, most } = await estimate(bundleId)
    for (const operator of operators) {
      const load = loads.get(operator) ?? alone()
      loads.set(operator, load)
      if (isReplaced) load.added -= least
      for (const sum of isReplaced ? [] : owner === planned.owner ? [load.owner, load.total] : [load.total]) {
        sum.least += least
        sum.most += most
      }
    }
  }
  return (operator) => loads.get(operator) ?? alone()
}
