import * as z from 'zod'
import { bundleFacts } from '../bundles/bundles'
import type { Database } from '../database'

const rowsSchema = z.array(z.object({ id: z.string(), bundleId: z.string() }))

/** Returns the ids of the runs that used demo data. Each run is judged by its own version, and not by its deployment’s newest. */
export async function findDemoRuns(db: Database, runs: readonly { id: string }[]): Promise<Set<string>> {
  if (runs.length === 0) return new Set()
  const rows = rowsSchema.parse(
    await db.$queryRaw`select r.id, v.bundle_cid as "bundleId"
      from run r join deployment_version v on v.deployment_id = r.deployment_id and v.n = r.version
      where r.id = any(${runs.map(({ id }) => id)})`,
  )
  const facts = await bundleFacts(
    db,
    rows.map(({ bundleId }) => bundleId),
  )
  return new Set(rows.flatMap(({ id, bundleId }) => (facts.get(bundleId)?.usesDemoData ? [id] : [])))
}
