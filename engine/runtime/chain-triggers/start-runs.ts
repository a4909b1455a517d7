import type { Hex } from 'viem'
import { Fault, type Sighting } from '../../../bricks/kit'
import type { NextSighting, ScanProblem } from '../../adapters/prisma/store'
import type { NewOpenItem } from '../../interfaces'
import { HistoryPruned, nullIfPruned } from '../../protocol/chain-watch/pruned-history'
import type { ChainReader } from '../../protocol/chain-watch/reader'
import { explainWatchMismatch, isKeyOf, type PlannedWatch, withSourceAddress } from '../../protocol/chain-watch/sighting'
import { triggerItem } from '../../protocol/record/lost-work'
import { createLruCache } from '../async/lru-cache'
import { mapConcurrent } from '../async/map-concurrent'
import { newRun, type Skip, skippedRun } from '../runs/new-run'
import { withRestoreWarning } from '../runs/open-items'
import { createMinuteCounts } from '../use-cases/limits/minute-counts'
import { type ChainTriggerDeps, pollSettingsOf, watchOf } from './deps'
import type { ProofFetcher } from './fetch-proofs'
import { PRUNED_GAP } from './gap'
import { findOwnWrite, type OwnWrite } from './loop-detection'

/** Bounds of the exponential backoff after a deployment’s run could not be started. */
const BACKOFF_MS = { least: 500, most: 15_000 }

/** Nodes keep at least the last few seconds, so the block of a sighting that is this fresh is not checked for pruning. */
const MIN_PRUNABLE_AGE_MS = 10_000

/** The state of a chain’s sighting queues after one pass: whether any advanced, whether any had entries, and which are full. */
export interface SightingQueueStatus {
  hasAdvanced: boolean
  isWaiting: boolean
  full: ReadonlySet<Hex>
  /** Why a deployment’s next sighting lacks its proof. */
  problems: ReadonlyMap<Hex, ScanProblem>
}

/**
 * Creates a function that turns the next queued sighting of each deployment on a chain into a run. A sighting stays one until the deployment’s
 * earlier runs have passed their turn on, because a reorg or a rescan can still remove it or put another before it.
 */
export function createRunStarter(
  deps: ChainTriggerDeps,
  readerOn: (chain: string) => ChainReader,
  chain: string,
  proofs?: ProofFetcher,
): (loop?: AbortSignal) => Promise<SightingQueueStatus> {
  const { store, clock } = deps
  // Only the chain’s leader starts runs, so its own counts hold for all engines. A new leader starts the current minute’s count at zero.
  const counts = createMinuteCounts()
  const backoffs = createLruCache<{ backoffMs: number; atMs: number }>(10_000)

  async function start(next: NextSighting): Promise<boolean> {
    const { deployment, version, key } = next
    const watch = await watchOf(deps, next)
    const sighting = withSourceAddress(watch, next.sighting, key)
    if (next.isBusy) return false
    if (next.isRepeat) return store.dequeueSighting(next, null)
    if (counts.of(deployment, clock.nowMs()) >= watch.perMinute) return false
    const isLocal = pollSettingsOf(deps, chain)?.local
    let why = whySkipped(watch, { ...next, sighting }, clock.nowMs())
    const input = why || !proofs ? sighting : proofs.inputOf({ ...next, sighting }, watch)
    if (!input) return false
    if (!why && !isLocal && watch.kind === 'block' && clock.nowMs() - sighting.block.timeMs > MIN_PRUNABLE_AGE_MS)
      why = await whyPruned(readerOn(chain), sighting)
    // Substrate blocks are not rescanned, so a node that lags on a fork must not cause a finalized event to be dropped below.
    if (!why && sighting.kind === 'substrate-event' && (await readerOn(chain).height()) < sighting.block.number) return false
    const canonical = why ? null : await readerOn(chain).header(sighting.block.number).catch(nullIfPruned)
    if (canonical && canonical.hash !== sighting.block.hash) {
      await store.deleteSighting(next)
      return true
    }
    // A block missing on the local chain was pruned, so the run starts and its members report that. Any other node is only lagging.
    const isPruned = !canonical && isLocal
    // A consumer may send its next request from its callback, and must get an answer to that too.
    const isRequest = watch.kind === 'event' && watch.requests !== undefined
    const own = why || isPruned || isRequest ? null : await findOwnWrite(deps, readerOn, next).catch(nullIfPruned)
    if (own) why = ownWriteSkip(own)
    const atMs = clock.nowMs()
    const run = { deployment, version, triggerKey: key, input, dueMs: atMs, atMs }
    const openItems = why && !own && watch.kind !== 'block' ? [itemOfSkippedEvent(deps, watch, sighting, why)] : []
    const isDequeued = await store.dequeueSighting(
      next,
      why ? { ...skippedRun(run, why), openItems } : newRun({ ...run, queue: 'ordered' }),
    )
    if (isDequeued && !why) counts.add(deployment, atMs)
    return isDequeued
  }

  return async (loop) => {
    const waiting = await store.nextSightings(chain)
    let hasAdvanced = false
    await mapConcurrent(
      waiting,
      async (next) => {
        const { backoffMs = 0, atMs = 0 } = backoffs.get(next.deployment) ?? {}
        if (clock.monotonicMs() < atMs + backoffMs) return
        try {
          if (await start(next)) hasAdvanced = true
          backoffs.delete(next.deployment)
        } catch (error) {
          backoffs.set(next.deployment, {
            backoffMs: Math.min(2 * backoffMs || BACKOFF_MS.least, BACKOFF_MS.most),
            atMs: clock.monotonicMs(),
          })
          deps.log(`Starting a run for ${chain}: ${Fault.from(error).message}`, { chain, deployment: next.deployment })
        }
      },
      loop,
    )
    return {
      hasAdvanced,
      isWaiting: waiting.length > 0,
      full: new Set(waiting.filter(({ isFull }) => isFull).map(({ deployment }) => deployment)),
      problems: proofs?.problemsOf(waiting) ?? new Map(),
    }
  }
}

/** A request for randomness that is skipped has no proof in its input, so members would refuse its retry. */
function itemOfSkippedEvent(deps: ChainTriggerDeps, watch: PlannedWatch, { block }: Sighting, why: Skip): NewOpenItem {
  const lacksProof = watch.kind === 'event' && watch.proof !== undefined
  return { ...triggerItem({ ...why, remedy: withRestoreWarning(deps, block, why.remedy ?? '') }), canRetry: !lacksProof }
}

function whySkipped(watch: PlannedWatch, { key, sighting, untilMs }: NextSighting, nowMs: number): Skip | undefined {
  if (nowMs > untilMs)
    return {
      code: 'sighting_too_old',
      reason: `Block ${sighting.block.number} has waited for its run longer than the trigger’s backfill window.`,
      remedy: 'Narrow the filter, allow more runs per minute, or increase the backfill window.',
    }
  try {
    if (isKeyOf(watch, sighting, key) && !explainWatchMismatch(watch, sighting)) return undefined
    return { code: 'run_overtaken', reason: 'Before this run started, the deployment was upgraded to a version with a different trigger.' }
  } catch (error) {
    const { code, message, remedy } = Fault.from(error)
    return { code, reason: message, remedy }
  }
}

/** Skips a pruned block, which the next one replaces. An event always gets its run, because its members may have other nodes, or a proof. */
async function whyPruned(reader: ChainReader, { block }: Sighting): Promise<Skip | undefined> {
  // Any other failure is left to the members, which retry it.
  if (!((await reader.header(block.number).catch((error: unknown) => error)) instanceof HistoryPruned)) return undefined
  const reason = `Block ${block.number} of ${reader.chain} started no run: the chain’s nodes pruned the block before workers could verify it.`
  return { code: 'blocks_left_out', reason, remedy: PRUNED_GAP.remedy }
}

const ownWriteSkip = ({ run }: OwnWrite): Skip => ({
  code: 'own_write',
  reason: `This was caused by the deployment’s own ${run ? `write in run ${run.slice(0, 10)}` : 'account management, such as funding its workers'}. A run for it would cause an endless loop.`,
  remedy: 'Watch something that the workflow does not cause, or filter out its own writes.',
})
