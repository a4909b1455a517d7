import * as z from 'zod'
import type { DeploymentStatistics } from '@/app/_schemas'
import type { BundleContent } from '@/engine/core'
import { createLruCache, loadRunDigest, type SourceSample, samplesOf, sourceStatisticsOf, sourceStepsOf } from '@/engine/server'
import { catalogue } from '../catalogue'
import type { Database } from '../database'
import { findBrickNames } from '../queries/brick-names'
import { labelSources } from './source-labels'

export const MAX_RUNS = 100
/** Only this many of the newest runs are searched for observations, which skipped and pruned runs lack. */
export const MAX_SEARCHED_RUNS = 2_000
/** Observations with replies of megabytes are slow to read. After this long the window ends early, and the next request extends it. */
const TIME_BUDGET_MS = 1_000

/** The observations of an ended run do not change, so each run is read once. */
const cache = createLruCache<Promise<SourceSample[]>>(2_000)

const runsSchema = z.array(z.object({ id: z.string(), atMs: z.coerce.number() }))

/** Computes each source’s success rate, latency and distance from the agreed value over the newest runs of one version. */
export async function findSourceStatistics(
  db: Database,
  { id, version }: { id: string; version: number },
  content: BundleContent,
): Promise<DeploymentStatistics['sources']> {
  const sources = sourceStepsOf(content, catalogue)
  if (sources.length === 0) return { window: null, list: [] }
  const runs = runsSchema.parse(
    await db.$queryRaw`select id, created_ms as "atMs" from (
        select id, number, version, created_ms, ended_ms from run where deployment_id = ${id} order by number desc limit ${MAX_SEARCHED_RUNS}) r
      cross join lateral (select from observation where run_id = r.id limit 1) observed
      where version = ${version} and ended_ms is not null order by number desc limit ${MAX_RUNS}`,
  )
  const load = async (run: string) =>
    (await loadRunDigest(db, run, sources)).observations.flatMap((digest) => samplesOf(content, sources, digest, digest.agreed))

  const deadlineMs = performance.now() + TIME_BUDGET_MS
  const samples: SourceSample[] = []
  const times: number[] = []
  for (const run of runs) {
    if (performance.now() > deadlineMs && !cache.get(run.id)) break
    samples.push(...(await cache.once(run.id, () => load(run.id))))
    times.push(run.atMs)
  }
  const labels = labelSources(content, sources, await findBrickNames(db, id, version))
  return {
    window: times.length === 0 ? null : { runs: times.length, fromMs: Math.min(...times), toMs: Math.max(...times) },
    list: sourceStatisticsOf(sources, samples).map((source, index) => ({ ...source, ...labels[index] })),
  }
}
