import type { EventWatch } from '../../../bricks/kit'
import type { ChainCursor } from '../../adapters/prisma/store'
import { blockBefore, finalBlock, requireBlock } from '../../protocol/chain-watch/blocks'
import { nullIfPruned } from '../../protocol/chain-watch/pruned-history'
import type { ChainReader } from '../../protocol/chain-watch/reader'
import { createLogSearch, FilterRefused } from '../../protocol/chain-watch/search-logs'
import { markProgress } from '../async/stuck-loops'
import { type CachedChainReader, createCachedChainReader } from './cached-chain-reader'
import { type ChainTriggerDeps, type Step, watchOf } from './deps'
import { createEventStepper } from './step-past-pruned'

/** The pause between two log searches, which leaves the RPC node’s capacity to runs. */
const PAUSE_MS = 200
/** Added to the trigger’s backfill window, because the rescan of a block happens minutes after its regular scan. */
const EXTRA_LOOKBACK_MS = 900_000

/**
 * Progress of the rescan for one deployment: `done` is the last block that this engine rescanned, and `upTo` is the last block to rescan.
 */
interface Progress {
  done: number
  upTo: number
}

/**
 * Creates a function that rescans blocks which the cursors have already passed, and queues any events that were missed. An RPC node or the
 * leading engine may have omitted them. The first call covers each trigger’s backfill window. Later calls stop where the cursor was at the
 * previous call, which gives lagging nodes time to catch up.
 */
export function createLogRescanner(deps: ChainTriggerDeps, reader: ChainReader): (signal: AbortSignal) => Promise<void> {
  // Pruned blocks are passed over without recording a gap, because the regular poll has already searched them.
  const stepEvents = createEventStepper(reader, createLogSearch(reader), deps.clock)
  let progressByCursor = new Map<string, Progress>()
  const keyOf = ({ deployment, sinceMs }: ChainCursor) => `${deployment}/${sinceMs}`

  async function stepOf(cachedReader: CachedChainReader, cursor: ChainCursor, { done, upTo }: Progress): Promise<Step<EventWatch> | null> {
    const { place } = cursor
    const watch = await watchOf(deps, cursor)
    if (watch.kind !== 'event' || place?.digest !== watch.digest || Math.max(done, place.from - 1) >= upTo) return null
    const final = await finalBlock(cachedReader, watch)
    const oldestMs = final.timeMs - watch.backfillMs - EXTRA_LOOKBACK_MS
    const last = await cachedReader.header(Math.max(done, place.from - 1)).catch(nullIfPruned)
    const block =
      last && last.timeMs >= oldestMs ? await requireBlock(cachedReader, last.number) : await blockBefore(cachedReader, final, oldestMs)
    return { cursor, watch, final, place: { ...place, block, from: Math.max(place.from, block.number + 1) } }
  }

  async function searchToEnd(cachedReader: CachedChainReader, first: Step<EventWatch>[], signal: AbortSignal) {
    const endOf = ({ cursor, final }: Step) => Math.min(progressByCursor.get(keyOf(cursor))?.upTo ?? 0, final.number)
    let left = first
    while (!signal.aborted) {
      markProgress(signal)
      left = left.filter((step) => step.place.block.number < endOf(step))
      if (left.length === 0) return
      const stepped = await stepEvents(cachedReader, left).catch((error: unknown) => {
        if (!(error instanceof FilterRefused)) throw error
        left = left.filter(({ watch }) => !error.watches.includes(watch))
        return []
      })
      const pending = new Map(left.map((step) => [step.cursor, step]))
      for (const { step, place, sighted: all } of stepped) {
        // Events beyond the cursor are left to the regular poll, so that they are queued in order.
        const sighted = all.filter(({ sighting }) => sighting.block.number <= endOf(step))
        if (sighted.length > 0 && (await deps.store.enqueueSightings([{ ...step.cursor, sighted }])).length === 0) return
        Object.assign(pending.get(step.cursor) ?? {}, { place })
        Object.assign(progressByCursor.get(keyOf(step.cursor)) ?? {}, { done: Math.min(place.block.number, endOf(step)) })
      }
      await deps.clock.sleep(PAUSE_MS, { signal, loop: signal })
    }
  }

  return async (signal) => {
    const cachedReader = createCachedChainReader(reader)
    const all = (await deps.store.chainCursors(reader.chain)).map((cursor) => {
      const at = cursor.place?.block.number ?? 0
      return { cursor, at, progress: progressByCursor.get(keyOf(cursor)) ?? { done: 0, upTo: at } }
    })
    progressByCursor = new Map(all.map(({ cursor, progress }) => [keyOf(cursor), progress]))
    const steps: Step<EventWatch>[] = []
    for (const { cursor, progress } of all) {
      // Errors are ignored here, because the regular poll records them in the cursor’s `problem`.
      const step = signal.aborted ? null : await stepOf(cachedReader, cursor, progress).catch(() => null)
      if (step) steps.push(step)
      markProgress(signal)
    }
    await searchToEnd(cachedReader, steps, signal)
    for (const { progress, at } of all) progress.upTo = at
  }
}
