import { chainDefaultOf, choiceOfRead, type FinalityChoice, resolveFinality } from '../../../bricks/kit/chains/chain-finality'
import type { DeploymentActivity } from '../../adapters/prisma/store'
import { type NamedHolder, namedHoldersOf } from '../../protocol/attest/holders'
import { releasedRanges } from '../../protocol/attest/releases'
import { MAX_QUEUE_WAIT_MS } from '../../protocol/chain-watch/sighting'
import { deliveryFactsOf } from '../../protocol/health/delivery-facts'
import type { HealthFacts } from '../../protocol/health/facts'
import { feedStreaksOf } from '../../protocol/health/failing-feeds'
import { type DeploymentHealth, healthOf } from '../../protocol/health/health-of'
import { heldValuesOf } from '../../protocol/health/held-values'
import { plannedWritesOf } from '../../protocol/health/idle-writes'
import { type BlockTag, describeNodesBehind } from '../../protocol/health/nodes-behind'
import { MAX_COUNTED } from '../../protocol/health/open-items'
import { isMaxSkipUpperLimit, maxSkipMsOf } from '../../protocol/health/write-schedule'
import { type Trigger, triggerOf } from '../../protocol/schedule/due'
import type { BundleContent } from '../../workflow/bundle/bundle'
import { readBundle } from '../../workflow/bundle/make-bundle'
import { findBrick } from '../../workflow/compile/catalogue'
import { createLruCache, createLruCachePerDeps } from '../async/lru-cache'
import type { RuntimeDeps } from '../deps'
import { loadChainFacts } from './chain-facts'
import type { ProbeChain } from './chain-probes'

/** The dependencies of `assessDeployments`. */
export type HealthDeps = Pick<RuntimeDeps, 'store' | 'clock' | 'chains' | 'substrateChains' | 'catalogue'>

interface AssessOptions {
  /** The deployments to assess. The default is all running ones. */
  ids?: readonly string[] | undefined
  /**
   * Without it, no node is contacted, and an unreachable node or an empty relayer account shows only once it delays a run or a write. The
   * engine’s loops omit it, to stay within public nodes’ rate limits.
   */
  probeChain?: ProbeChain
  /** Set by an engine, which need not ask the database whether one is running. */
  isEngineUp?: true
}

type TagRead = { chain: string; tag: BlockTag }

type PlanFacts = Pick<HealthFacts, 'trigger' | 'nextDue' | 'maxSkipMs' | 'isUpperLimit' | 'writes' | 'targets' | 'awaitsFinality'> & {
  watchedChain: string | undefined
  finalityChoices: (FinalityChoice & { chain: string })[]
  backfillMs: number
  holders: NamedHolder[]
  settlements: BundleContent['settlements']
}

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
  { ids, probeChain, isEngineUp }: AssessOptions = {},
): Promise<Map<string, DeploymentHealth>> {
  if (ids?.length === 0) return new Map()
  const { store, clock } = deps
  const [activities, engines, lags] = await Promise.all([store.deploymentActivity(ids), isEngineUp ? 1 : store.engines(), store.nodeLags()])
  const texts = new Map<string, Promise<string>>()
  const deployments = await Promise.all(
    activities.map(async (activity) => {
      const plan = await planOf(deps, activity, texts)
      const chainIds = new Set([...activity.targetChains, ...(plan.watchedChain ? [plan.watchedChain] : [])])
      return { activity, plan, chainIds: activity.status === 'running' ? [...chainIds] : [] }
    }),
  )
  const chainFactsOf = await loadChainFacts(deps, new Set(deployments.flatMap(({ chainIds }) => chainIds)), probeChain)
  const mayHold = deployments.filter(({ activity, plan }) => plan.holders.length > 0 && activity.status !== 'closed')
  const states = await store.newestStates(mayHold.flatMap(({ activity, plan }) => plan.holders.map(({ step }) => [activity.id, step.id])))
  const releases = await store.releases(mayHold.map(({ activity }) => activity.id))
  const idle = await store.idleRuns(
    deployments.flatMap(({ activity, plan }) => (plan.writes && activity.status === 'running' ? activity.id : [])),
  )
  const committees = await store.committeePresence(activities.flatMap(({ id, status }) => (status === 'running' ? id : [])))
  const operators = new Map(committees.map(({ id, members }) => [id, members]))
  const engine = { isEngineUp: engines > 0, isOnHold: engines === 0 && (await store.lastRestore())?.state === 'held' }
  const nowMs = clock.nowMs()
  return new Map(
    deployments.map(({ activity, plan, chainIds }) => {
      const chains = chainIds.map((chain) => chainFactsOf(chain, activity))
      const queue = queueOf(activity, plan, nowMs)
      const idleRuns = idle.get(activity.id)
      const heldValues = heldValuesOf(plan.holders, states.get(activity.id) ?? {}, releasedRanges(releases.get(activity.id) ?? [], nowMs))
      const feedStreaks = activity.blockedFeeds ? feedStreaksOf(plan.settlements, activity.blockedFeeds) : []
      const lag = lags.find(({ chain, tag }) => tagReadsOf(deps, plan).some((read) => read.chain === chain && read.tag === tag))
      const nodesBehind = lag && { message: describeNodesBehind(lag.name, lag.nodes), sinceMs: lag.sinceMs }
      return [
        activity.id,
        healthOf(
          {
            ...activity,
            ...plan,
            chains,
            nodesBehind,
            queue,
            heldValues,
            idleRuns,
            feedStreaks,
            ...engine,
            operators: operators.get(activity.id),
          },
          nowMs,
        ),
      ]
    }),
  )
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
  const { content } = readBundle(await text, bundleId)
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
): PlanFacts['finalityChoices'] {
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
