import { APART_CODE } from '../../../bricks/kit/sources/note-key'
import type { AlertRecord, SourceCheck, Store, WatchedDeployment } from '../../adapters/prisma/store'
import type { Clock, Incident, OpenIncident } from '../../interfaces'
import { groupBy } from '../../protocol/agree/group-by'
import { advanceStreaks, findLostSources, type SourceStreak } from '../../protocol/health/sources/lost-sources'
import { listSources, sourceStepsOf, withSpreads } from '../../protocol/health/sources/source-plan'
import { sourceResultsOf, sourcesToBlame } from '../../protocol/health/sources/source-results'
import { readBundle } from '../../workflow/bundle/make-bundle'
import type { Catalogue } from '../../workflow/compile/resolve'
import { createLruCache } from '../async/lru-cache'
import { lostSourceIncident, withBlamedSources } from './source-incidents'

/** The most deployments that one scan checks, of those with a failing source and again of the others. Traces can be large. */
const MAX_BATCH_SIZE = 100
/** The most runs of one deployment that a check reads. It is more than a scan interval’s runs at one run every 10 seconds. */
const MAX_RUNS = 8

/** Creates the monitor that follows each source through the workers’ traces. Its state is stored, so it outlives restarts and pruning. */
export function watchSources({ store, catalogue, clock }: { store: Store; catalogue: Catalogue; clock: Clock }) {
  async function loadPlan(bundleId: string) {
    const content = { plan: readBundle(await store.bundleText(bundleId), bundleId).content.plan }
    const steps = sourceStepsOf(content, catalogue)
    const resultsOf = async (run: string) => sourceResultsOf(content, steps, await store.runDigest(run, steps))
    return { content, sources: listSources(steps), hasRedundancy: steps.some(({ isRedundant }) => isRedundant), resultsOf }
  }
  const plans = createLruCache<ReturnType<typeof loadPlan>>(2 * MAX_BATCH_SIZE)
  const planOf = (bundleId: string) => plans.once(bundleId, () => loadPlan(bundleId))

  async function check({ id, bundleId }: WatchedDeployment, last: SourceCheck | undefined, alerts: readonly Incident[]) {
    const { content, sources, hasRedundancy, resultsOf } = await planOf(bundleId)
    const known = last?.streaks ?? alerts.map((alert) => streakOfAlert(alert, bundleId))
    let streaks = known.filter(({ subject }) => withSpreads(sources).some((source) => source.subject === subject))
    const runs = hasRedundancy || streaks.length > 0 ? await store.observedRuns(id, bundleId, last?.runNumber ?? 0, MAX_RUNS) : []
    const judged = []
    for (const run of runs) {
      const results = await resultsOf(run.id)
      judged.unshift({ ...run, bundleId, results })
      // What failed before a flawless run is over, so a healthy deployment costs one run per check.
      if (streaks.length === 0 && results.length > 0 && results.every(({ state, isApart }) => state === 'ok' && !isApart)) break
    }
    for (const run of judged) streaks = advanceStreaks(streaks, run)
    const found = findLostSources(sources, streaks)
    await store.saveSourceCheck(
      { deploymentId: id, checkedMs: clock.nowMs(), runNumber: runs[0]?.number ?? last?.runNumber ?? 0, streaks },
      found.map(({ lost }) => lost),
    )
    return found.map((one) => lostSourceIncident(id, one, content, catalogue))
  }

  return {
    /** Returns the incidents of lost sources. A deployment whose turn has not come keeps those that it has. */
    async scan(watched: readonly WatchedDeployment[], alerts: readonly AlertRecord[]): Promise<Incident[]> {
      const checks = new Map((await store.sourceChecks()).map((one) => [one.deploymentId, one]))
      const isOpen = ({ code, state }: AlertRecord) =>
        (code === 'source_gone' || code === APART_CODE) && (state === 'new' || state === 'told')
      const open = groupBy<Incident, string>(alerts.filter(isOpen), ({ deploymentId }) => deploymentId)
      const oldestFirst = watched.toSorted((a, b) => (checks.get(a.id)?.checkedMs ?? 0) - (checks.get(b.id)?.checkedMs ?? 0))
      for (const queue of groupBy(oldestFirst, ({ id }) => Boolean(checks.get(id)?.streaks.length)).values())
        for (const one of queue.slice(0, MAX_BATCH_SIZE)) open.set(one.id, await check(one, checks.get(one.id), open.get(one.id) ?? []))
      return watched.flatMap(({ id }) => open.get(id) ?? [])
    },
    /** Adds the sources to blame to the incident of a failure streak, if the deployment has several. */
    async blame({ bundleId }: WatchedDeployment, incident: OpenIncident | undefined): Promise<OpenIncident | undefined> {
      if (!incident?.streak) return incident
      const { hasRedundancy, resultsOf } = await planOf(bundleId)
      return hasRedundancy ? withBlamedSources(incident, sourcesToBlame(await resultsOf(incident.streak.lastRunId))) : incident
    },
  }
}

/** Earlier releases stored only the alert of a lost source. It stays open until runs show that the source has recovered. */
function streakOfAlert({ subject, sinceMs }: Incident, bundleId: string): SourceStreak {
  return { subject, lostSinceMs: sinceMs, pending: null, failure: { code: 'source_error' }, message: null, bundleId }
}
