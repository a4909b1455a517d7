import type { Hex } from 'viem'
import { Fault, type StateWatch } from '../../../bricks/kit'
import { resolveFinality } from '../../../bricks/kit/chains/chain-finality'
import type { ChainCursor, CursorChange, ScanProblem } from '../../adapters/prisma/store'
import { createLogSearch, FilterRefused } from '../../protocol/chain-watch/search-logs'
import { inBatches } from '../async/in-batches'
import { mapConcurrent } from '../async/map-concurrent'
import { markProgress } from '../async/stuck-loops'
import { beginStep, requireCurrent } from './begin-step'
import type { CachedChainReader } from './cached-chain-reader'
import { type ChainTriggerDeps, pollSettingsOf, type Step, type StepResult } from './deps'
import { gapRun } from './gap'
import { createEventStepper } from './step-past-pruned'
import { createSubstrateStepper } from './step-substrate-events'
import { groupLogSearches, stepBlocks, stepState, stepsOfKind } from './take-step'

/** How often cursors that advanced without finding anything are stored. After a failover, up to this much is searched again. */
const WRITE_EVERY_MS = 10_000
/** The maximum backoff for a deployment whose own log filter or contract call fails. */
const MAX_BACKOFF_MS = 60_000

/** Polls one chain on behalf of all deployments that it triggers. */
export interface ChainPoller {
  /** Makes the next poll reload the cursors from the database, because deployments may have changed. */
  reload(): void
  /**
   * Advances every deployment’s cursor by one step, except for the deployments in `full`, whose sighting queues are full. A cursor that has
   * no problem of its own gets its entry of `problems`.
   */
  pollOnce(
    full: ReadonlySet<Hex>,
    problems?: ReadonlyMap<Hex, ScanProblem>,
    loop?: AbortSignal,
  ): Promise<{ hasFound: boolean; isBehind: boolean }>
}

type Change = CursorChange & Required<Pick<CursorChange, 'moved'>>

/**
 * Creates the poller for one chain. Cursors are cached in memory and run ahead of the database only by blocks in which nothing was found,
 * so a crash loses no sighting.
 */
export function createChainPoller(deps: ChainTriggerDeps, cachedReader: CachedChainReader): ChainPoller {
  const search = createLogSearch(cachedReader)
  const stepEvents = createEventStepper(cachedReader, search, deps.clock)
  const backoffUntil = new WeakMap<ChainCursor, number>()
  let cursors = new Map<Hex, ChainCursor>()
  let isLoaded = false
  let writtenMs = 0
  /**
   * The batch whose write has failed, and may have been committed. It is repeated before the next step, because a later look at a threshold
   * could find the same crossing under another name.
   */
  let unconfirmed: readonly Change[] | undefined

  async function load() {
    isLoaded = true
    const stored = await deps.store.chainCursors(cachedReader.chain).catch((error: unknown) => {
      isLoaded = false
      throw error
    })
    const ahead = (cursor: ChainCursor) => {
      const known = cursors.get(cursor.deployment)
      return known?.sinceMs === cursor.sinceMs ? { ...cursor, place: known.place } : cursor
    }
    cursors = new Map(stored.map((cursor) => [cursor.deployment, ahead(cursor)]))
  }

  function recordFailure(cursor: ChainCursor, error: unknown, isOwn: boolean, nowMs: number): Change {
    const { code, message, remedy } = Fault.from(error)
    const sinceMs = cursor.problem?.sinceMs ?? nowMs
    if (!cursor.problem)
      deps.log(`Following ${cachedReader.chain}: ${message}`, { chain: cachedReader.chain, deployment: cursor.deployment })
    if (isOwn) backoffUntil.set(cursor, deps.clock.monotonicMs() + Math.min(nowMs - sinceMs, MAX_BACKOFF_MS))
    return { ...cursorKey(cursor), sighted: [], moved: { place: cursor.place, problem: { code, message, remedy, sinceMs } } }
  }

  /** A threshold reports the present value, so a crossing counts only on a node that is up to date. */
  async function stepThreshold(step: Step<StateWatch>, nowMs: number): Promise<StepResult> {
    const { watch, final } = step
    const stepped = await stepState(cachedReader, step, nowMs)
    if (stepped.sighted.length === 0 && stepped.place.side === step.place.side) return stepped
    const { tag } = resolveFinality(watch, watch.followsChain && (await cachedReader.finality()))
    await requireCurrent(deps, watch.chain, tag, final)
    return stepped
  }

  async function stepAll(due: readonly ChainCursor[], nowMs: number, loop?: AbortSignal) {
    const steps: Step[] = []
    const stepped: StepResult[] = []
    const failures: Change[] = []
    await mapConcurrent(
      due,
      (cursor) =>
        beginStep(deps, cachedReader, cursor).then(
          (step) => void steps.push(step),
          (error) => void failures.push(recordFailure(cursor, error, false, nowMs)),
        ),
      loop,
    )
    const attempt = (some: readonly Step[], taking: Promise<StepResult | StepResult[]>) =>
      taking
        .then(
          (done) => void stepped.push(...[done].flat()),
          (error) => {
            const refused: readonly unknown[] = error instanceof FilterRefused ? error.watches : []
            for (const { cursor, watch } of some)
              failures.push(recordFailure(cursor, error, watch.kind === 'state' || refused.includes(watch), nowMs))
          },
        )
        .finally(() => markProgress(loop))
    const events = stepsOfKind('event', steps)
    for (const step of events) if (step.place.block.number >= step.final.number) stepped.push({ step, place: step.place, sighted: [] })
    for (const some of groupLogSearches(events, search)) await attempt(some, stepEvents(cachedReader, some))
    await mapConcurrent(stepsOfKind('block', steps), (step) => attempt([step], stepBlocks(cachedReader, step, nowMs)))
    await mapConcurrent(stepsOfKind('state', steps), (step) => attempt([step], stepThreshold(step, nowMs)))
    const substrateSteps = stepsOfKind('substrate-event', steps)
    const stepSubstrate = createSubstrateStepper(
      cachedReader,
      substrateSteps,
      nowMs,
      pollSettingsOf(deps, cachedReader.chain)?.local === true,
    )
    await mapConcurrent(substrateSteps, (step) => attempt([step], stepSubstrate(step)))
    return { stepped, failures }
  }

  const move = ({ deployment, moved }: Change) => Object.assign(cursors.get(deployment) ?? {}, moved)

  async function saveBatch(batch: readonly Change[]) {
    unconfirmed = undefined
    try {
      const saved = new Set(await deps.store.enqueueSightings(batch))
      for (const change of batch) if (saved.has(change.deployment)) move(change)
      if (saved.size < batch.length) isLoaded = false
    } catch (error) {
      if (Fault.from(error).code === 'database_down') unconfirmed = batch
      throw error
    }
  }

  async function saveChanges(changes: readonly Change[]) {
    const isFlushDue = deps.clock.monotonicMs() - writtenMs > WRITE_EVERY_MS
    if (isFlushDue) writtenMs = deps.clock.monotonicMs()
    const written = new Set(changes.filter((change) => isFlushDue || mustSaveNow(change, cursors.get(change.deployment))))
    for (const change of changes) if (!written.has(change)) move(change)
    for (const batch of inBatches([...written])) await saveBatch(batch)
  }

  return {
    reload() {
      isLoaded = false
    },
    async pollOnce(full, problems, loop) {
      if (unconfirmed) await saveBatch(unconfirmed)
      if (!isLoaded) await load()
      const nowMs = deps.clock.nowMs()
      const due = [...cursors.values()].filter(
        (cursor) => !full.has(cursor.deployment) && (backoffUntil.get(cursor) ?? 0) <= deps.clock.monotonicMs(),
      )
      const { stepped, failures } = await stepAll(due, nowMs, loop)
      await saveChanges([...stepped.map((one) => changeOf(one, nowMs, problems?.get(one.step.cursor.deployment) ?? null)), ...failures])
      return { hasFound: stepped.some(({ sighted }) => sighted.length > 0), isBehind: stepped.some(isBehind) }
    },
  }
}

const cursorKey = ({ deployment, version, sinceMs }: ChainCursor) => ({ deployment, version, sinceMs })

const isBehind = ({ step, place }: StepResult): boolean => step.watch.kind !== 'state' && place.block.number < step.final.number

function changeOf(stepped: StepResult, nowMs: number, problem: ScanProblem | null): Change {
  const { step, place, sighted } = stepped
  return {
    ...cursorKey(step.cursor),
    sighted,
    gap: gapRun(step, nowMs),
    moved: { place: isBehind(stepped) ? place : { ...place, lookedMs: nowMs }, problem },
  }
}

const mustSaveNow = ({ sighted, gap, moved: { place, problem } }: Change, before: ChainCursor | undefined): boolean =>
  sighted.length > 0 ||
  gap !== undefined ||
  problem?.code !== before?.problem?.code ||
  place?.digest !== before?.place?.digest ||
  place?.side !== before?.place?.side
