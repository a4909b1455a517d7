import { setTimeout as sleep } from 'node:timers/promises'
import type { EventWatch } from '../../../bricks/kit'
import { blockBefore, finalBlock, needBlock } from '../../chain-watch/blocks'
import type { ChainReader } from '../../chain-watch/reader'
import { createLogSearch, FilterRefused } from '../../chain-watch/search-logs'
import type { ChainCursor } from '../../world'
import { stepEvents } from './take-step'
import { createTrail, type Trail } from './trail'
import { type FollowWorld, type Step, watchOf } from './world'

/** Between two questions, ms: runs need the node more. */
const REST_MS = 200
/** It comes minutes after the first search, so it reaches further back than a trigger makes up for. */
const BEHIND_MS = 900_000

/** `done`: up to which block this engine has searched for a deployment. `upTo`: how far it is to. */
interface Mark {
  done: number
  upTo: number
}

/**
 * Gives a function that searches blocks again that cursors have passed, and queues the events that are missing: a node may have left them out, or
 * the engine that leads. The first time it goes as far back as triggers make up for; from then on it stays one turn behind, for nodes to catch up.
 */
export function createSecondSearch(world: FollowWorld, reader: ChainReader): (signal: AbortSignal) => Promise<void> {
  const search = createLogSearch(reader)
  let marks = new Map<string, Mark>()
  const keyOf = ({ deployment, sinceMs }: ChainCursor) => `${deployment}/${sinceMs}`

  async function stepOf(trail: Trail, cursor: ChainCursor, { done, upTo }: Mark): Promise<Step<EventWatch> | null> {
    const { place } = cursor
    const { watch } = await watchOf(world, cursor)
    if (watch.kind !== 'event' || place?.digest !== watch.digest || Math.max(done, place.from - 1) >= upTo) return null
    const final = await finalBlock(trail, watch.finality)
    const oldestMs = final.timeMs - watch.backfillMs - BEHIND_MS
    const last = await trail.header(Math.max(done, place.from - 1))
    const block = last && last.timeMs >= oldestMs ? await needBlock(trail, last.number) : await blockBefore(trail, final, oldestMs)
    return { cursor, watch, final, place: { ...place, block, from: Math.max(place.from, block.number + 1) } }
  }

  async function searchOn(trail: Trail, first: Step<EventWatch>[], signal: AbortSignal) {
    const endOf = ({ cursor, final }: Step) => Math.min(marks.get(keyOf(cursor))?.upTo ?? 0, final.number)
    let left = first
    while (!signal.aborted) {
      left = left.filter((step) => step.place.block.number < endOf(step))
      if (left.length === 0) return
      const stepped = await stepEvents(trail, search, left, world.clock.nowMs()).catch((error: unknown) => {
        if (!(error instanceof FilterRefused)) throw error
        left = left.filter(({ watch }) => !error.watches.includes(watch))
        return []
      })
      for (const { step, place, sighted: all } of stepped) {
        // What lies ahead of the cursor is left to it, and so keeps its order.
        const sighted = all.filter(({ sighting }) => sighting.block.number <= endOf(step))
        if (sighted.length > 0 && (await world.store.keepSighted([{ ...step.cursor, sighted }])).length === 0) return
        step.place = place
        Object.assign(marks.get(keyOf(step.cursor)) ?? {}, { done: Math.min(place.block.number, endOf(step)) })
      }
      await sleep(REST_MS, undefined, { signal }).catch(() => {})
    }
  }

  return async (signal) => {
    const trail = createTrail(reader)
    const all = (await world.store.chainCursors(reader.chain)).map((cursor) => {
      const at = cursor.place?.block.number ?? 0
      return { cursor, at, mark: marks.get(keyOf(cursor)) ?? { done: 0, upTo: at } }
    })
    marks = new Map(all.map(({ cursor, mark }) => [keyOf(cursor), mark]))
    const steps: Step<EventWatch>[] = []
    for (const { cursor, mark } of all) {
      // What keeps one from being followed, its cursor says.
      const step = signal.aborted ? null : await stepOf(trail, cursor, mark).catch(() => null)
      if (step) steps.push(step)
    }
    await searchOn(trail, steps, signal)
    for (const { mark, at } of all) mark.upTo = at
  }
}
