import { type ChainWatch, canonicalJson, type EventSource, Fault, type Hex, type Sighting } from '../../../bricks/kit'
import { eventSourceOf } from '../../../bricks/kit/chains/event-sources'
import { finalBlock, requireBlock } from './blocks'
import { eventsOf, joinFilters } from './events'
import type { ChainReader } from './reader'
import { SLACK_MS } from './sighting'

/**
 * Why a sighting (an event, crossing or block that a trigger detected) could not be confirmed. `early`: it may still become true. `absent`:
 * this node does not show it, which also happens while a node is indexing. `replaced`: a reorg replaced its block. `untrue`: retrying
 * cannot change the result.
 */
export interface SightingMismatch {
  kind: 'early' | 'absent' | 'replaced' | 'untrue'
  reason: string
}

/**
 * Verifies a sighting against its chain. Returns undefined if the chain confirms it. If the nodes have pruned the state of a Substrate event,
 * it is read from the storage `proof`, which is checked against their header of its block. @throws {Fault} those of the reader.
 */
export async function refetch(
  reader: ChainReader,
  watch: ChainWatch,
  sighting: Sighting,
  proof?: readonly Hex[],
): Promise<SightingMismatch | undefined> {
  try {
    return await compareWithChain(reader, watch, sighting)
  } catch (error) {
    // With a proof, there is no need to wait for a silent node that may keep the state.
    if (Fault.from(error).code !== 'block_pruned' || !proof || sighting.kind !== 'substrate-event') throw error
    const events: ChainReader['events'] = (number, names) => reader.events(number, names, proof)
    const header: ChainReader['header'] = async (name) =>
      name === sighting.block.number ? (await events(name, [])).block : reader.header(name)
    return compareWithChain({ ...reader, events, header }, watch, sighting)
  }
}

async function compareWithChain(reader: ChainReader, watch: ChainWatch, sighting: Sighting): Promise<SightingMismatch | undefined> {
  const { block } = sighting
  const blockLabel = `Block ${block.number} of ${watch.chain}`
  // Finality is read first, because a block that is read before it is final may be replaced between the two requests.
  const final = await finalBlock(reader, watch)
  if (final.number < block.number) return { kind: 'early', reason: `${blockLabel} does not have enough confirmations yet.` }
  const canonicalHeader = final.number === block.number ? final : await reader.header(block.number)
  if (canonicalHeader && canonicalHeader.hash !== block.hash)
    return { kind: 'replaced', reason: `${blockLabel} is not ${block.hash}, or not any more.` }
  if (!canonicalHeader) return { kind: 'absent', reason: `${blockLabel} was pruned by its node.` }
  if (canonicalHeader.timeMs !== block.timeMs) return { kind: 'untrue', reason: `${blockLabel} has a different timestamp.` }
  if (final.timeMs - block.timeMs > watch.backfillMs + SLACK_MS)
    return { kind: 'untrue', reason: `${blockLabel} is older than the trigger’s backfill window.` }

  if (watch.kind === 'event' && sighting.kind === 'event') {
    const source = eventSourceOf<EventSource>(watch, sighting.log) ?? watch
    const events = eventsOf(watch, await reader.logs(joinFilters([source]), { blockHash: block.hash }))
    // A sighting that an earlier version queued may have an address although this watch records none, or the reverse.
    const wanted = canonicalJson({ address: watch.address, ...sighting.log })
    if (!events.some(({ log, at }) => at.blockHash === block.hash && canonicalJson({ ...log, address: at.address }) === wanted))
      return { kind: 'absent', reason: `${blockLabel} has no such event.` }
  }
  if (sighting.kind === 'substrate-event') {
    const { pallet, name, index } = sighting.event
    const found = await reader.events(block.number, [{ pallet, name }])
    if (found.block.hash !== block.hash) return { kind: 'early', reason: `${blockLabel} differs between the chain’s nodes.` }
    // The events are part of the block’s state, so a node that has the block has all of them.
    const event = found.events.find((other) => other.index === index)
    if (!event) return { kind: 'untrue', reason: `${blockLabel} has no such event.` }
    if (canonicalJson(event) !== canonicalJson(sighting.event))
      return { kind: 'untrue', reason: `${blockLabel} has different contents in event ${index}.` }
  }
  if (watch.kind === 'state' && sighting.kind === 'state') {
    if ((await reader.read(watch, block)) !== sighting.reading) return { kind: 'untrue', reason: `${blockLabel} has another value.` }
    if (sighting.crossed && watch.side(await reader.read(watch, await requireBlock(reader, block.number - 1))) === 'beyond')
      return { kind: 'untrue', reason: `${blockLabel} did not cross the threshold: the value was already beyond it.` }
  }
  return undefined
}
