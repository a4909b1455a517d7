import { listSources, sourceStepsOf } from '../../../protocol/health/sources/source-plan'
import { sourceResultsOf } from '../../../protocol/health/sources/source-results'
import { loadBundle } from '../../../workflow/bundle/migrate-bundle'
import { createLruCachePerDeps } from '../../async/lru-cache'
import type { HealthDeps } from './check'

async function load({ store, catalogue }: HealthDeps, bundleId: string) {
  const { content } = loadBundle(await store.bundleText(bundleId), catalogue, bundleId)
  const steps = sourceStepsOf(content, catalogue)
  const resultsOf = async (run: string) => sourceResultsOf(content, steps, await store.runDigest(run, steps))
  return { content, sources: listSources(steps), resultsOf }
}
const cacheOf = createLruCachePerDeps<ReturnType<typeof load>>(200)

/** Returns a bundle’s content and sources, and a function that reads what the sources gave in a run. */
export const loadSources = (deps: HealthDeps, bundleId: string) => cacheOf(deps.store).once(bundleId, () => load(deps, bundleId))
