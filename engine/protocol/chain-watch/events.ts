import type { ChainWatch, EventSource, EventWatch, SightedLog } from '../../../bricks/kit'
import { eventSourceOf, eventSourcesOf, hasTopics } from '../../../bricks/kit/chains/event-sources'
import type { ChainLog, LogFilter } from './reader'

/** A watched event with its position on the chain. */
export interface WatchedLog {
  log: SightedLog
  at: ChainLog
  source: EventSource
}

/**
 * Whether a watch’s events are told apart by the request id in their first indexed field, and all have `nth` 0. Counting them would depend
 * on the list of consumers, which an upgrade may change while a request is queued.
 */
export const isKeyedByRequestId = (watch: ChainWatch): boolean =>
  watch.kind === 'event' && watch.requests !== undefined && watch.requests.protocol !== 'any-api'

/**
 * Selects the logs that have the address and topics of one of a watch’s sources. Each source counts its own events, so adding a source
 * does not renumber those of the others. `logs` must be in order, and cover whole transactions.
 */
export function eventsOf(watch: EventWatch, logs: readonly ChainLog[]): WatchedLog[] {
  const counters = eventSourcesOf<EventSource>(watch).map((source) => ({ source, counts: new Map<string, number>() }))
  return logs.flatMap((at) => {
    const { address, transactionHash: transaction, topics, data } = at
    const matching = counters.filter(({ source }) => address === source.address && hasTopics(source, topics))
    if (matching.length === 0) return []
    const log = { ...(watch.more && { address }), transaction, topics, data }
    const own = eventSourceOf<EventSource>(watch, log)
    return matching.flatMap(({ source, counts }) => {
      const nth = isKeyedByRequestId(watch) ? 0 : (counts.get(transaction) ?? 0)
      counts.set(transaction, nth + 1)
      return source === own ? [{ at, source, log: { ...log, nth } }] : []
    })
  })
}

type LogPattern = Pick<EventSource, 'address' | 'topics'>

const TOPICS = [0, 1, 2, 3]

/**
 * Identifies the topic positions that a source filters on. Merging filters with different positions would fetch all events of the contract.
 */
export const topicShapeOf = ({ topics }: LogPattern): string => TOPICS.filter((position) => topics[position]).join()

/** Merges several sources into one log filter that matches the events of all of them. */
export const joinFilters = (sources: readonly LogPattern[]): LogFilter => ({
  address: [...new Set(sources.map(({ address }) => address))],
  topics: TOPICS.map((position) =>
    sources.every(({ topics }) => topics[position]) ? [...new Set(sources.flatMap(({ topics }) => topics[position] ?? []))] : null,
  ),
})
