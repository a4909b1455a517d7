import { chainDefaultOf, choiceOfRead, type FinalityChoice, resolveFinality } from '../../../bricks/kit/chains/chain-finality'
import type { DeploymentActivity } from '../../adapters/prisma/store'
import { namedHoldersOf } from '../../protocol/attest/holders'
import { releasedRanges } from '../../protocol/attest/releases'
import { MAX_QUEUE_WAIT_MS } from '../../protocol/chain-watch/sighting'
import { withBrickNames } from '../../protocol/evaluate/brick-titles'
import { deliveryFactsOf } from '../../protocol/health/delivery-facts'
import type { HealthFacts } from '../../protocol/health/facts'
import { feedStreaksOf } from '../../protocol/health/failing-feeds'
import { type DeploymentHealth, healthOf } from '../../protocol/health/health-of'
import { heldValuesOf } from '../../protocol/health/held-values'
import { plannedWritesOf } from '../../protocol/health/idle-writes'
import { type BlockTag, describeNodesBehind } from '../../protocol/health/nodes-behind'
import { MAX_COUNTED } from '../../protocol/health/open-items'
import type { RestoreRecord } from '../../protocol/health/restore'
import { isMaxSkipUpperLimit, maxSkipMsOf } from '../../protocol/health/write-schedule'
import { type Trigger, triggerOf } from '../../protocol/schedule/due'
import type { BundleContent } from '../../workflow/bundle/bundle'
import { loadBundle } from '../../workflow/bundle/migrate-bundle'
import { findBrick } from '../../workflow/compile/catalogue'
import { createLruCache, createLruCachePerDeps } from '../async/lru-cache'
import { mapConcurrent } from '../async/map-concurrent'
import { loadBrickNames } from '../runs/load-brick-names'
import { loadChainFacts } from './chain-facts'
import type { Check, CheckScope, HealthDeps } from './checks/check'
import { explainFailedRuns } from './checks/explain-failed-runs'
import { runChecks } from './checks/run-checks'

export type { HealthDeps }

interface AssessOptions {
  /** The deployments to assess. The default is all running ones. */
  ids?: readonly string[] | undefined
  /** Paused or closed deployments to assess beside all running ones. */
  stoppedIds?: readonly string[]
  /** The paused or closed deployments that are checked now. The others count with their stored problems. */
  dueIds?: readonly string[]
  /** The checks to run now. The others count with the results of the engine’s last scan. */
  checks?: readonly Check[]
  scope?: CheckScope
  /** Whether findings get the texts that cards and alerts need. */
  hasDetails?: boolean | undefined
  /** Set by an engine, which need not ask the database whether one is running. */
  isEngineUp?: boolean
}

/** Limits the reading of traces, so that alerts are not delayed when thousands of deployments fail together. */
const EXPLAIN_TIMEOUT_MS = 15_000

type TagRead = { chain: string; tag: BlockTag }

type PlanFacts = Awaited<ReturnType<typeof loadPlan>>

const plans = createLruCachePerDeps<Promise<PlanFacts>>(20_000)

const planOf = (deps: HealthDeps, activity: DeploymentActivity, texts: Map<string, Promise<string>>) =>
  plans(deps.store).once(`${activity.id} ${activity.version} ${activity.bundleId}`, () => loadPlan(deps, activity, texts))

/** Lists the block tags at which running deployments read chains, with repetitions. */
export async function listTagReads(deps: HealthDeps): Promise<TagRead[]> {
  const texts = new Map<string, Promise<string>>()
  const running = await Promise.all((await deps.store.deploymentActivity()).map((activity) => planOf(deps, activity, texts)))
  return running.flatMap((plan) => tagReadsOf(deps, plan))
}

/**
 * Gathers the facts about deployments and returns their health by id.
 * @example const stale = [...(await assessDeployments(deps))].filter(([, health]) => health.staleSinceMs !== null)
 */
export async function assessDeployments(
  deps: HealthDeps,
  { ids, stoppedIds = [], dueIds = [], checks = [], scope = 'page', hasDetails, isEngineUp }: AssessOptions = {},
): Promise<Map<string, DeploymentHealth>> {
  if (ids?.length === 0) return new Map()
  const { store, clock } = deps
  const [activities, engines, lags] = await Promise.all([
    store.deploymentActivity(ids, stoppedIds),
    isEngineUp ? 1 : store.engines(),
    store.nodeLags(),
  ])
  // The activity is judged as of now, however long the checks take.
  const nowMs = clock.nowMs()
  const texts = new Map<string, Promise<string>>()
  const deployments = await Promise.all(
    activities.map(async (activity) => {
      const plan = await planOf(deps, activity, texts)
      const chainIds = new Set([...activity.targetChains, ...(plan.watchedChain ? [plan.watchedChain] : [])])
      return { activity, plan, chainIds: activity.status === 'running' ? [...chainIds] : [] }
    }),
  )
  const running = deployments.flatMap(({ activity, chainIds }) => (activity.status === 'running' ? { ...activity, chainIds } : []))
  const stopped = activities.flatMap((activity) => (activity.status === 'running' ? [] : { ...activity, chainIds: [] }))
  const due = stopped.filter(({ id }) => dueIds.includes(id))
  const checksOfStopped = checks.filter(({ coversStopped }) => coversStopped && due.length > 0)
  const results = await Promise.all([runChecks(deps, checks, running, scope), runChecks(deps, checksOfStopped, due, scope)])
  const checked = new Map(results.flatMap((found) => [...found]))
  const chainFactsOf = await loadChainFacts(deps)
  const mayHold = deployments.filter(({ activity, plan }) => plan.holders.length > 0 && activity.status !== 'closed')
  const states = await store.newestStates(mayHold.flatMap(({ activity, plan }) => plan.holders.map(({ step }) => [activity.id, step.id])))
  const releases = await store.releases(mayHold.map(({ activity }) => activity.id))
  const idle = await store.idleRuns(
    deployments.flatMap(({ activity, plan }) => (plan.writes && activity.status === 'running' ? activity.id : [])),
  )
  const committees = await store.committeePresence(running.map(({ id }) => id))
  const operators = new Map(committees.map(({ id, members }) => [id, members]))
  const [stalls, restore, failovers] = await Promise.all([store.chainStalls(), store.lastRestore(), store.failovers()])
  const installation = installationFactsOf(engines, restore)
  const assessed = deployments.map(({ activity, plan, chainIds }) => {
    const { id, blockedFeeds } = activity
    const lag = lags.find(({ chain, tag }) => tagReadsOf(deps, plan).some((read) => read.chain === chain && read.tag === tag))
    const facts: HealthFacts = {
      ...activity,
      ...plan,
      ...installation,
      failovers: failovers.filter(({ noticedMs }) => activity.createdMs <= noticedMs),
      checked: checked.get(id) ?? activity.checked,
      chains: chainIds.map((chain) => chainFactsOf(chain, activity)),
      stalls: stalls.filter(({ chain }) => chainIds.includes(chain) || plan.readChains.includes(chain)),
      nodesBehind: lag && { message: describeNodesBehind(lag.name, lag.nodes), sinceMs: lag.sinceMs, chain: lag.chain },
      queue: queueOf(activity, plan, nowMs),
      heldValues: heldValuesOf(plan.holders, states.get(id) ?? {}, releasedRanges(releases.get(id) ?? [], nowMs)),
      idleRuns: idle.get(id),
      feedStreaks: blockedFeeds ? feedStreaksOf(plan.settlements, blockedFeeds) : [],
      operators: operators.get(id),
    }
    return { activity, facts, health: healthOf(facts, nowMs) }
  })
  const affected = new Map(assessed.flatMap((one) => (hasDetails && one.health.findings.length > 0 ? [[one.activity.id, one]] : [])))
  const explainUntilMs = clock.monotonicMs() + EXPLAIN_TIMEOUT_MS
  await mapConcurrent(affected.size > 0 ? await store.watched([...affected.keys()]) : [], async (details) => {
    const one = affected.get(details.id)
    if (!one) return
    const runs = await Promise.all([...new Set(one.health.delays.flatMap(({ runId }) => runId ?? []))].map((id) => store.run(id)))
    // If a run’s traces cannot be read in time, its finding keeps the run’s own reason.
    const failing = clock.monotonicMs() < explainUntilMs ? details.failing : null
    const explained = await explainFailedRuns(deps, one.activity, failing).catch(() => undefined)
    const names = await loadBrickNames(deps, one.activity.id, one.activity.version)
    const named = <Part extends { reason: string }>(part: Part) => ({ ...part, reason: withBrickNames(part.reason, names, names) })
    const reasons = { firstOpenItems: details.firstOpenItems.map(named), failingFeeds: details.failingFeeds && named(details.failingFeeds) }
    one.health = healthOf(
      { ...one.facts, details: { ...details, ...reasons, explained, delayedRuns: runs.flatMap((run) => run ?? []) } },
      nowMs,
    )
  })
  return new Map(assessed.map(({ activity, health }) => [activity.id, health]))
}

/** Returns the facts that all deployments share. A restored copy counts as on hold only while no engine runs. */
export function installationFactsOf(engines: number, restore: RestoreRecord | null) {
  return { isEngineUp: engines > 0, isOnHold: engines === 0 && restore?.state === 'held', restore }
}

/**
 * Adds up the runs and the sightings that wait. A sighting’s wait is derived from its expiry, because its block’s time would include the
 * wait for finality. An earlier version’s backfill window may have set that expiry, so the wait starts at the last change at the earliest.
 */
function queueOf({ queuedRuns: runs, queuedSightings: sightings, changedMs }: DeploymentActivity, plan: PlanFacts, nowMs: number) {
  if (!sightings) return runs
  const sightedMs = Math.max(sightings.queuedMs ?? sightings.untilMs - plan.backfillMs - MAX_QUEUE_WAIT_MS, changedMs)
  return { count: Math.min(sightings.count + (runs?.count ?? 0), MAX_COUNTED), oldestMs: Math.min(sightedMs, runs?.oldestMs ?? nowMs) }
}

/** Loads the facts that depend only on a deployment’s version. `texts` lets deployments of the same bundle share one query. */
async function loadPlan(
  { store, catalogue }: HealthDeps,
  { id, bundleId, terms }: DeploymentActivity,
  texts: Map<string, Promise<string>>,
) {
  const text = texts.get(bundleId) ?? store.bundleText(bundleId)
  texts.set(bundleId, text)
  const { content } = loadBundle(await text, catalogue, bundleId)
  const trigger = triggerOf(content, catalogue, id)
  // Evaluating a cron expression is slow, and every assessment until the next write needs the same due times.
  const dueTimes = createLruCache<number | null>(64)
  return {
    trigger: kindOf(trigger),
    nextDue: (afterMs: number) => dueTimes.once(String(afterMs), () => trigger?.next(afterMs) ?? null),
    maxSkipMs: maxSkipMsOf(content, catalogue),
    isUpperLimit: isMaxSkipUpperLimit(content, catalogue),
    writes: plannedWritesOf(content, catalogue),
    ...deliveryFactsOf(content, terms, catalogue),
    watchedChain: trigger?.watch?.chain,
    finalityChoices: finalityChoicesOf(content, catalogue, trigger?.watch),
    readChains: content.permissions.chainsRead ?? [],
    backfillMs: trigger?.watch?.backfillMs ?? 0,
    holders: namedHoldersOf(content, catalogue),
    settlements: content.settlements,
  }
}

const tagReadsOf = ({ chains }: HealthDeps, { finalityChoices }: PlanFacts): TagRead[] =>
  finalityChoices.map((choice) => {
    const { tag } = resolveFinality(choice, chainDefaultOf(chains.get(choice.chain)?.settings))
    return { chain: choice.chain, tag }
  })

function finalityChoicesOf(
  { plan }: BundleContent,
  catalogue: HealthDeps['catalogue'],
  watch: Trigger['watch'] | undefined,
): (FinalityChoice & { chain: string })[] {
  const reads = plan.steps.flatMap(({ brick, version, config }) => {
    const read = findBrick(catalogue, brick, version)?.source?.blockRead?.(config)
    return !read || (read.followsTrigger && read.chain === watch?.chain) ? [] : { chain: read.chain, ...choiceOfRead(read) }
  })
  return watch ? [...reads, watch] : reads
}

function kindOf(trigger: Trigger | null): HealthFacts['trigger'] {
  if (!trigger) return 'missing'
  if (trigger.watch) return 'chain'
  if (trigger.wake) return 'poll'
  return trigger.next(0) === null ? 'on_demand' : 'schedule'
}
