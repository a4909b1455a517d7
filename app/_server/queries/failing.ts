import type * as z from 'zod'
import type { failingSchema } from '@/app/_schemas'
import { feedStreaksSchema, MIN_FAILING } from '@/engine/server'
import type { Database } from '../database'

/**
 * Returns why runs keep failing, by deployment, for the given ids or for all deployments. Those that are not failing are left out. If runs
 * fail only for some feeds, the longest streak of a feed counts.
 */
export async function findFailing(
  db: Database,
  ids?: readonly string[],
  minRuns = MIN_FAILING,
): Promise<Map<string, z.input<typeof failingSchema>>> {
  const where = ids ? { deploymentId: { in: [...ids] } } : {}
  const [whole, partial] = await Promise.all([
    db.failing.findMany({ where: { runs: { gte: minRuns }, ...where } }),
    db.failingFeeds.findMany({ where }),
  ])
  const ofFeeds = partial.flatMap(({ deploymentId, streaks, lastRunNumber: _, ...row }) => {
    const [longest] = Object.values(feedStreaksSchema.parse(streaks)).toSorted((a, b) => b.runs - a.runs)
    return longest && longest.runs >= minRuns ? [[deploymentId, { ...row, ...longest }] as const] : []
  })
  const ofRuns = whole.map(
    ({ deploymentId, sinceMs, firstRunNumber: _, ...row }) => [deploymentId, { ...row, sinceMs: Number(sinceMs) }] as const,
  )
  return new Map([...ofFeeds, ...ofRuns])
}
