import { sha256 } from '@noble/hashes/sha2.js'
import { bytesToHex, utf8ToBytes } from '@noble/hashes/utils.js'
import { type ChainWatch, canonicalJson, type EventSource, type EventWatch, type Sighting } from '../../../bricks/kit'
import { eventSourceOf, hasTopics } from '../../../bricks/kit/chains/event-sources'
import { isKeyedByRequestId } from './events'
import { isWatchedEvent } from './substrate-events'

/** A plan’s chain trigger. `digest` changes when its signed settings do. */
export type PlannedWatch = ChainWatch & {
  brick: string
  digest: string
  /** True if a run only answers a request and stores no state, so that a second run does no harm: the contract accepts one answer. */
  isIdempotent?: boolean
}

/** How long a sighting may wait for its run beyond the trigger’s backfill period, ms. */
export const SLACK_MS = 3_600_000

/**
 * How long a sighting may stay queued beyond the trigger’s backfill window. Members accept a delay of up to `SLACK_MS`, and a quarter of
 * that is reserved for executing the run.
 */
export const MAX_QUEUE_WAIT_MS = (3 * SLACK_MS) / 4

/**
 * If the block of a crossing is unknown, members cannot verify when it happened, so at most one run starts in each period of this length,
 * ms.
 */
const UNKNOWN_CROSSING_PERIOD_MS = 600_000

/**
 * Returns the deduplication key of a sighting (an event, crossing or block that a trigger detected). Each key starts one run. An event
 * keeps its key when a reorg moves it to another block. A request gets a new key if its run is idempotent, because its first answer may be
 * mined before it, or no longer fit it.
 */
export function nameOf(watch: PlannedWatch, sighting: Sighting): string {
  const name = nameInAnyBlock(watch, sighting)
  if (watch.isIdempotent) return `${name}:${sighting.block.hash}`
  if (watch.kind !== 'event' || !watch.more) return name
  // Each source numbers its own events. The first keeps the names that it has as a trigger’s only source, so adding one repeats nothing.
  const digest = filterDigest(watch, sighting)
  return digest === filterDigest(watch) ? name : `${name}:${digest}`
}

/** Returns the name that an event has whichever place its source has in the watch. It differs from `nameOf` only for the first source. */
export const nameInSource = (watch: PlannedWatch, sighting: Sighting): string =>
  watch.kind === 'event' && !watch.requests
    ? `${nameInAnyBlock(watch, sighting)}:${filterDigest(watch, sighting)}`
    : nameOf(watch, sighting)

function nameInAnyBlock(watch: PlannedWatch, sighting: Sighting): string {
  const { brick, digest } = watch
  if (sighting.kind === 'event') {
    const { transaction, topics, nth } = sighting.log
    return `${brick}:${transaction}:${isKeyedByRequestId(watch) ? topics[1] : nth}`
  }
  const { number, hash, timeMs } = sighting.block
  // A finalized block is never replaced, so the same number with another hash belongs to another chain, or to one that was reset.
  if (sighting.kind === 'substrate-event') return `${brick}:${number}:${sighting.event.index}:${hash}`
  if (sighting.kind === 'block') return `${brick}:${number}`
  return `${brick}:${digest}:${sighting.crossed ? number : `stood-${Math.floor(timeMs / UNKNOWN_CROSSING_PERIOD_MS)}`}`
}

/** Returns a short hash of settings. */
export const digestOf = (settings: unknown): string => bytesToHex(sha256(utf8ToBytes(canonicalJson(settings))).subarray(0, 8))

/** Returns the key of a sighting’s run. In another block it is another run, because a member observes each run only once. */
export const sightingKey = (watch: PlannedWatch, sighting: Sighting): string =>
  `${nameInAnyBlock(watch, sighting)}:${sighting.block.hash}${watch.kind === 'event' ? `:${filterDigest(watch, sighting)}` : ''}`

/**
 * Hashes the log filter that found an event, or else the watch’s first one. A watch’s other sources and a request’s consumers are left out,
 * so that listing another one does not drop what is queued.
 */
function filterDigest(watch: EventWatch, sighting?: Sighting): string {
  const { address, topics } = (sighting?.kind === 'event' && eventSourceOf<EventSource>(watch, sighting.log)) || watch
  return digestOf(watch.requests ? [address] : [address, topics])
}

/** Whether `key` is the key of a sighting’s run, with or without the suffix that is added when a later version takes the run over. */
export const isKeyOf = (watch: PlannedWatch, sighting: Sighting, key: string): boolean =>
  key.replace(/:v\d{1,9}$/, '') === sightingKey(watch, sighting)

/** Adds its contract to an event that a watch of a single source has queued, because that source may no longer be the first. */
export function withSourceAddress(watch: PlannedWatch, sighting: Sighting, key: string): Sighting {
  if (watch.kind !== 'event' || sighting.kind !== 'event' || sighting.log.address) return sighting
  const placed = (watch.more ?? []).map(({ address }) => ({ ...sighting, log: { ...sighting.log, address } }))
  return [sighting, ...placed].find((one) => isKeyOf(watch, one, key)) ?? sighting
}

/**
 * Explains why a sighting does not match a watch, without reading the chain. Returns undefined if it matches. @throws {Fault} if it does
 * not fit the event’s signature.
 */
export function explainWatchMismatch(watch: ChainWatch, sighting: Sighting): string | undefined {
  if (watch.kind === 'event' && sighting.kind === 'event') {
    const { log } = sighting
    const source = eventSourceOf<EventSource>(watch, log)
    return source && hasTopics(source, log.topics) && source.passes(log) ? undefined : 'The event does not pass the trigger’s filter.'
  }
  if (watch.kind === 'substrate-event' && sighting.kind === 'substrate-event')
    return isWatchedEvent(watch, sighting.event) && watch.passes(sighting.event)
      ? undefined
      : 'The event does not pass the trigger’s filter.'
  if (watch.kind === 'state' && sighting.kind === 'state')
    return watch.side(sighting.reading) === 'beyond' ? undefined : 'The value is not beyond the trigger’s threshold.'
  if (watch.kind === 'block' && sighting.kind === 'block')
    return sighting.block.number % watch.everyBlocks === 0 ? undefined : `The block’s number is not a multiple of ${watch.everyBlocks}.`
  return 'The trigger waits for something else.'
}
