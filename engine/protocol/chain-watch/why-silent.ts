import { type EventSource, type EventWatch, Fault, type Hex } from '../../../bricks/kit'
import { eventSourcesOf } from '../../../bricks/kit/chains/event-sources'
import { joinFilters } from './events'
import type { ChainReader } from './reader'
import { groupByKey } from './search-logs'

/** The selector of `aggregator()`, with which a price feed’s proxy names the contract behind it. */
const AGGREGATOR_CALL = '0x245a7bfc'

/** The topics of the events that only a feed’s aggregator emits. */
const AGGREGATOR_EVENTS: ReadonlySet<string> = new Set([
  // AnswerUpdated(int256,uint256,uint256)
  '0x0559884fd3a460db3073b7fc896cc77986f16e378210ded43186175bf646fc5f',
  // NewRound(uint256,address,uint256)
  '0x0109fc6f55cf40689f02fbaad7af7fe7bbac8a3d2186600afc7d3e10cac60271',
  // NewTransmission(uint32,int192,address,int192[],bytes,bytes32)
  '0xf6a97944f31ea060dfde0566e4167c1a1082551e64b60ecb14d599a9d023d451',
  // NewTransmission(uint32,int192,address,uint32,int192[],bytes,int192,bytes32,uint40)
  '0xc797025feeeaf2cd924c99e9205acb8ec04d5cad21c41ce637a38fb6dee6016a',
])

/** The largest range that the free plans of node providers search. */
const RECENT_BLOCKS = 5

/** Returns the reason why one of a watch’s events can never fire, if the chain shows one. A request that fails shows no reason. */
export async function diagnoseSilentWatch(reader: ChainReader, watch: EventWatch, head: number): Promise<Fault | undefined> {
  const sources = eventSourcesOf<EventSource>(watch)
  const results = await Promise.allSettled([
    ...sources.map((source) => findFeedProxy(reader, source)),
    findIndexedMismatch(reader, sources, head),
  ])
  return results.map((result) => (result.status === 'fulfilled' ? result.value : undefined)).find(Boolean)
}

/** A feed’s proxy forwards with ordinary calls instead of `delegatecall`, so events carry the aggregator’s address. */
async function findFeedProxy(reader: ChainReader, { address, topics }: EventSource): Promise<Fault | undefined> {
  if (!topics[0]?.some((topic) => AGGREGATOR_EVENTS.has(topic))) return undefined
  const digits = /^0x0{24}([0-9a-f]{40})$/.exec(await reader.call(address, AGGREGATOR_CALL))?.[1]
  const aggregator: Hex = `0x${digits}`
  if (digits === undefined || BigInt(aggregator) === 0n || aggregator === address) return undefined
  return new Fault('feed_proxy', `${address} is the proxy of a price feed and never emits this event. Its aggregator() is ${aggregator}.`, {
    remedy: `Set Contract to ${aggregator}. A feed can replace its aggregator; State threshold on the proxy keeps working when it does.`,
  })
}

/** An event’s topic does not depend on which fields are indexed, so a wrong signature matches logs that it cannot decode. */
async function findIndexedMismatch(reader: ChainReader, sources: readonly EventSource[], head: number): Promise<Fault | undefined> {
  const range = { from: Math.max(0, head - RECENT_BLOCKS + 1), to: head }
  const filter = joinFilters(sources)
  const logs = await reader.logs({ ...filter, topics: filter.topics.slice(0, 1) }, range)
  for (const emitted of groupByKey(logs, ({ address, topics }) => `${address} ${topics[0]}`)) {
    const [log] = emitted
    const listed = sources.filter(({ address, topics }) => address === log?.address && topics[0]?.some((one) => one === log.topics[0]))
    const [source] = listed
    if (!log || !source || emitted.some((one) => listed.some(({ topics }) => topics.length === one.topics.length))) continue
    return new Fault(
      'abi_mismatch',
      `The contract emits ${source.label ?? 'this event'} with ${log.topics.length - 1} indexed fields, but the signature has ${source.topics.length - 1}.`,
      { remedy: 'Mark the same fields as indexed as the contract’s ABI does.' },
    )
  }
  return undefined
}
