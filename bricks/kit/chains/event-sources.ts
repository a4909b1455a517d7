import type { EventSource, SightedLog } from './chain-watch'
import type { Hex } from './hex'

type Sources<Source> = Source & { more?: readonly Source[] }

/** Lists the (contract, event) pairs of a watch, its own first. */
export const eventSourcesOf = <Source extends EventSource>(watch: Sources<Source>): Source[] => [watch, ...(watch.more ?? [])]

/** Lists the contracts of a watch, each once. */
export const contractsOf = (watch: Sources<EventSource>): Hex[] => [...new Set(eventSourcesOf(watch).map(({ address }) => address))]

/** Whether an event has the topics that are watched. */
export const hasTopics = ({ topics: wanted }: EventSource, topics: readonly Hex[]): boolean =>
  wanted.every((choices, position) => choices === null || choices.some((choice) => choice === topics[position]))

/** Applies a source’s filter to a log. A log that cannot be decoded passes, so that the owner later sees the error as a skipped run. */
export function mayPassFilter(source: EventSource, log: Pick<SightedLog, 'topics' | 'data'>): boolean {
  try {
    return source.passes(log)
  } catch {
    return true
  }
}

/**
 * Returns the one source that a log belongs to, so that it starts one run even if several filters match it. That is the first source whose
 * filter it passes, or else one with its contract and event. A log without an address was found by a watch of a single event, so it
 * belongs to the first source.
 */
export function eventSourceOf<Source extends EventSource>(
  watch: Sources<Source>,
  log: Pick<SightedLog, 'address' | 'topics' | 'data'>,
): Source | undefined {
  if (log.address === undefined) return watch
  const named = eventSourcesOf<Source>(watch).filter(
    ({ address, topics }) => address === log.address && topics[0]?.some((topic) => topic === log.topics[0]),
  )
  if (named.length <= 1) return named[0]
  // The Transfer events of ERC-20 and ERC-721 have the same first topic, and differ only in the number of topics.
  const fitting = named.filter(({ topics }) => topics.length === log.topics.length)
  const candidates = fitting.length > 0 ? fitting : named
  const matching = candidates.filter((source) => hasTopics(source, log.topics))
  return matching.find((source) => mayPassFilter(source, log)) ?? matching[0] ?? candidates[0]
}
