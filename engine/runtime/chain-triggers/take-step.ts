import { type BlockWatch, type EventWatch, Fault, type SightedLog, type StateWatch } from '../../../bricks/kit'
import { needBlock } from '../../chain-watch/blocks'
import { lookForCrossing } from '../../chain-watch/cross'
import { eventsOf } from '../../chain-watch/events'
import { groups, type LogSearch } from '../../chain-watch/search-logs'
import type { Sighted } from '../../world'
import type { Trail } from './trail'
import { type Step, type Stepped, toSighted } from './world'

/** So many blocks are fetched in one step at the most. */
const MAX_BLOCKS = 50
/** So many are searched again with the newest: a node that is behind says that there is nothing in blocks that it has not got. */
const OVERLAP = 8

/** Those that one search serves. Who is far behind holds up nobody who is not. */
export function searchedTogether(steps: readonly Step<EventWatch>[], { mostBlocks }: LogSearch): Step<EventWatch>[][] {
  const behind = steps.filter(({ place, final }) => place.block.number < final.number)
  return groups(behind, ({ place, final }) => `${final.number}/${Math.floor((final.number - place.block.number - 1) / mostBlocks)}`)
}

/** Searches the next blocks for the events of several deployments. */
export async function stepEvents(trail: Trail, search: LogSearch, steps: readonly Step<EventWatch>[], nowMs: number): Promise<Stepped[]> {
  const least = (of: (step: Step) => number) => steps.reduce((found, step) => Math.min(found, of(step)), Number.POSITIVE_INFINITY)
  const next = least(({ place }) => place.block.number + 1)
  const last = least(({ final }) => final.number)
  const again = Math.max(
    next - OVERLAP,
    last + 1 - search.mostBlocks,
    least(({ place }) => place.from),
  )
  const watches = steps.map(({ watch }) => watch)
  const searched = await search.find(watches, Math.min(next, again), last)
  const found = steps.map((step) => ({
    step,
    events: eventsOf(step.watch, searched.logs.get(step.watch) ?? []).filter(
      ({ at, log }) => at.blockNumber >= step.place.from && mayPass(step.watch, log),
    ),
  }))
  const numbers = new Set(found.flatMap(({ events }) => events.map(({ at }) => at.blockNumber)))
  const end = await needBlock(trail, [...numbers].sort((a, b) => a - b)[MAX_BLOCKS] ?? searched.to)

  const stepped: Stepped[] = []
  for (const { step, events } of found) {
    const sighted: Sighted[] = []
    for (const { at, log } of events.filter(({ at: { blockNumber } }) => blockNumber <= end.number)) {
      const block = await needBlock(trail, at.blockNumber)
      if (block.hash !== at.blockHash) throw replaced(trail, block.number)
      sighted.push(toSighted(step, { kind: 'event', block, log }, nowMs, [at.transactionIndex, log.nth]))
    }
    stepped.push({ step, sighted, place: end.number > step.place.block.number ? { ...step.place, block: end } : step.place })
  }
  return stepped
}

/** One that cannot be read is queued too: its owner is shown so when its turn comes. */
function mayPass(watch: EventWatch, log: SightedLog): boolean {
  try {
    return watch.passes(log)
  } catch {
    return true
  }
}

function replaced(trail: Trail, number: number): Fault {
  trail.forget()
  return new Fault('block_missing', `Block ${number} of ${trail.chain} was replaced while it was read.`, {
    remedy: 'Nothing: it is read again. If this goes on, the node’s events do not fit its blocks: use another.',
    retry: true,
  })
}

/** Finds the next blocks that are due. */
export async function stepBlocks(trail: Trail, step: Step<BlockWatch>, nowMs: number): Promise<Stepped> {
  const { watch, place, final } = step
  const sighted: Sighted[] = []
  const first = (Math.floor(place.block.number / watch.everyBlocks) + 1) * watch.everyBlocks
  for (let number = first; number <= final.number; number += watch.everyBlocks) {
    const block = await needBlock(trail, number)
    sighted.push(toSighted(step, { kind: 'block', block }, nowMs))
    if (sighted.length === MAX_BLOCKS) return { step, sighted, place: { ...place, block } }
  }
  return { step, sighted, place: final.number > place.block.number ? { ...place, block: final } : place }
}

/** Reads a threshold when it is due: first at once, then in step with all that are read as often. */
export async function stepState(trail: Trail, step: Step<StateWatch>, nowMs: number): Promise<Stepped> {
  const { watch, final, place: before } = step
  const isDue = !before.side || Math.floor(final.number / watch.everyBlocks) > Math.floor(before.block.number / watch.everyBlocks)
  if (!isDue) return { step, place: before, sighted: [] }
  const { place, found } = await lookForCrossing(trail, watch, before, final)
  return { step, place, sighted: found ? [{ ...toSighted(step, found.sighting, nowMs), name: found.name }] : [] }
}

/** Narrows steps to those of one kind. */
export const ofKind = <Kind extends Step['watch']['kind']>(kind: Kind, steps: readonly Step[]) =>
  steps.filter((step): step is Step<Extract<EventWatch | StateWatch | BlockWatch, { kind: Kind }>> => step.watch.kind === kind)
