import { type ChainWatch, type EventSource, type EventWatch, Fault, type Hex, type SightedBlock, type Sighting } from '../../../bricks/kit'
import { requireBlock } from './blocks'
import { eventsOf, type WatchedLog } from './events'
import type { ChainReader } from './reader'
import { createLogSearch } from './search-logs'
import { findRecentEvents } from './substrate-events'
import { diagnoseSilentWatch } from './why-silent'

/** The most events to return, and the number of log requests after which no further block range is started. */
const LIMITS = { events: 5, searches: 30 }
/** The size of the first block range. Free RPC plans allow it, and a busy contract has enough events in it. */
const FIRST_BLOCKS = 10

/** The result of searching a chain’s recent history for a watch, including blocks that are not final. */
export interface RecentSightings {
  sightings: Sighting[]
  /**
   * `leftOut` counts the events in the range that match the topics but fail the rest of the filter. `error` is why the search ended early.
   */
  searched?: { from: number; to: number; leftOut: number; error?: string }
}

/** Finds the newest events that pass the filter, the current value, or the newest matching block. @throws {Fault} those of the reader. */
export async function findRecentSightings(reader: ChainReader, watch: ChainWatch): Promise<RecentSightings> {
  const block = await requireBlock(reader, 'latest')
  if (watch.kind === 'event') return searchBack(reader, watch, block.number)
  if (watch.kind === 'substrate-event') return findRecentEvents(reader, watch, block, LIMITS.events)
  if (watch.kind === 'state') return { sightings: [{ kind: 'state', block, reading: await reader.read(watch, block), crossed: false }] }
  return { sightings: [{ kind: 'block', block: await requireBlock(reader, block.number - (block.number % watch.everyBlocks)) }] }
}

/**
 * Returns a transaction’s events of the watched contracts and signatures. Those that pass the filter come first. @throws {Fault}
 * `transaction_unknown`.
 */
export async function findInTransaction(reader: ChainReader, watch: EventWatch, transaction: Hex): Promise<RecentSightings> {
  const receipt = await reader.receipt(transaction)
  if (!receipt)
    throw new Fault('transaction_unknown', `The node of ${watch.chain} has no mined transaction ${transaction}.`, {
      remedy: 'Check the hash and the trigger’s chain. Some nodes prune old transactions.',
    })
  const passing = eventsOf(watch, receipt.logs).filter(({ source, log }) => source.passes(log))
  const unfiltered = { ...withAnyArguments(watch), ...(watch.more && { more: watch.more.map(withAnyArguments) }) }
  const others = eventsOf(unfiltered, receipt.logs).filter(({ at }) => !passing.some((one) => one.at === at))
  return { sightings: await withBlocks(reader, [...passing, ...others]) }
}

const withAnyArguments = <Source extends EventSource>(source: Source): Source => ({
  ...source,
  topics: source.topics.map((choices, position) => (position === 0 ? choices : null)),
})

async function searchBack(reader: ChainReader, watch: EventWatch, head: number): Promise<RecentSightings> {
  let searches = 0
  const logs: ChainReader['logs'] = (filter, within) => {
    searches++
    return reader.logs(filter, within)
  }
  const search = createLogSearch({ ...reader, logs })
  const searched: NonNullable<RecentSightings['searched']> = { from: head + 1, to: head, leftOut: 0 }
  const found: WatchedLog[] = []
  for (let blocks = FIRST_BLOCKS; searched.from > 0 && found.length < LIMITS.events && searches < LIMITS.searches; blocks *= 4) {
    const to = searched.from - 1
    const from = Math.max(0, searched.from - Math.min(blocks, search.maxBlocks))
    const part = await search.find([watch], from, to).catch(Fault.from)
    if (part instanceof Fault) {
      if (to === head) throw part
      searched.error = part.message
      break
    }
    // The node served only the older part of the range. Try again with a range that it serves in full.
    if (part.to < to) continue
    for (const event of eventsOf(watch, part.logs.get(watch) ?? []).reverse())
      if (event.source.passes(event.log)) found.push(event)
      else searched.leftOut++
    searched.from = from
  }
  const problem = found.length + searched.leftOut === 0 ? await diagnoseSilentWatch(reader, watch, head) : undefined
  if (problem) throw problem
  return { sightings: await withBlocks(reader, found), searched }
}

async function withBlocks(reader: ChainReader, events: readonly WatchedLog[]): Promise<Sighting[]> {
  const sightings: Sighting[] = []
  let block: SightedBlock | undefined
  for (const { log, at } of events.slice(0, LIMITS.events)) {
    if (block?.number !== at.blockNumber) block = await requireBlock(reader, at.blockNumber)
    sightings.push({ kind: 'event', block, log })
  }
  return sightings
}
