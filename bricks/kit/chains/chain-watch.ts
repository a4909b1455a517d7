import * as z from 'zod'
import { Fault } from '../fault'
import type { Host } from '../host'
import type { Json } from '../json/json'
import type { RequestSource } from '../requests/protocol'
import type { Value } from '../types/values'
import { type Hex, hexSchema } from './hex'

/** When a block counts as final: once the `finalized` or `safe` tag has reached it, or after this number of confirmations. */
export type Finality = 'finalized' | 'safe' | number

interface BaseWatch {
  /** The chain’s CAIP-2 id. */
  chain: string
  finality: Finality
  /**
   * Whether the chain’s own finality replaces `finality`, or only its confirmations do. In the latter case, `finality` is the minimum on a
   * chain that waits for a tag. Requests use that, because an Any API consumer may cancel after five minutes, which is before Ethereum
   * finalizes. Use `resolveFinality` to apply it.
   */
  followsChain?: 'always' | 'confirmations'
  /** How far back to catch up after downtime, in ms of block time. */
  backfillMs: number
  /** The maximum number of runs started per minute. Further runs wait. */
  perMinute: number
}

/** One event of one contract, with its filter. All hex strings are lower case. */
export interface EventSource {
  address: Hex
  /** The allowed values of each topic, or null to allow any value. */
  topics: readonly (readonly Hex[] | null)[]
  /** Applies the rest of the filter to a log whose topics match. @throws {Fault} if the log does not fit the event’s signature. */
  passes(log: Pick<SightedLog, 'topics' | 'data'>): boolean
  /** Names the event and its contract for a run’s page, if the trigger watches several. */
  label?: string
}

/** Watches an event of a contract, and any `more` on the same chain. They share one cursor and one queue. */
export interface EventWatch extends BaseWatch, EventSource {
  kind: 'event'
  more?: readonly EventSource[]
  /** Set if the events are requests that the workflow answers. If its contract is not an address, the engine fills in `address`. */
  requests?: RequestSource & { consumers: readonly Hex[] }
  proof?: ProofSpec
}

/**
 * Data that an event’s run needs, and that is published later, such as a drand round. The engine waits for it and adds it to the run’s
 * input. Workers do not fetch it again, so the trigger’s `execute` must verify it.
 */
export interface ProofSpec {
  /** Returns when the proof of a log is published, in Unix ms. Queued events start their runs in this order. */
  readyAtMs(log: Pick<SightedLog, 'topics' | 'data'>): number
  /** Fetches and verifies the proof. @throws {Fault} while no source has it. */
  fetch(log: Pick<SightedLog, 'topics' | 'data'>, host: Pick<Host, 'http'>): Promise<Hex>
}

/** Watches an on-chain number against a threshold, by reading it every `everyBlocks` blocks. */
export interface StateWatch extends BaseWatch {
  kind: 'state'
  everyBlocks: number
  /** The JSON-RPC request, without its last parameter, which is the block. */
  read: { method: 'eth_call' | 'eth_getBalance'; params: readonly Json[] }
  /**
   * Classifies a reading, with hysteresis: `beyond` the threshold, `back` far enough to re-arm the trigger, or `between` the two. A balance
   * is passed as a 32-byte word.
   * @throws {Fault}
   */
  side(reading: Hex): 'beyond' | 'between' | 'back'
}

/** Watches for blocks whose number is a multiple of `everyBlocks`. */
export interface BlockWatch extends BaseWatch {
  kind: 'block'
  everyBlocks: number
}

/** Watches events of one pallet of a Substrate chain, in finalized blocks. */
export interface SubstrateEventWatch extends BaseWatch {
  kind: 'substrate-event'
  pallet: string
  /** The names of the events. They all have the same fields. */
  names: readonly string[]
  /**
   * Checks a watched event’s type definitions from a runtime’s metadata (`excerpt`), which are null if the runtime lacks the event. @throws
   * {Fault} `runtime_changed`.
   */
  checkRuntime(name: string, excerpt: Json): void
  /** Applies the filter to a watched event. @throws {Fault} `runtime_changed`, or if its data does not fit its types. */
  passes(event: SightedEvent): boolean
  /** Returns an event’s fields for display: accounts as SS58 addresses, and amounts with their unit. @throws {Fault} as `passes`. */
  display(event: SightedEvent, ss58Prefix: number | undefined): Record<string, Value>
}

/** The on-chain condition that a trigger waits for. */
export type ChainWatch = EventWatch | StateWatch | BlockWatch | SubstrateEventWatch

const word = hexSchema(32)

/** The block in which a sighting occurred. */
export const sightedBlockSchema = z.strictObject({ number: z.int().min(0), hash: word, timeMs: z.int().min(0) })

const logSchema = z.strictObject({
  /** The emitting contract. Only a watch of several events records it. */
  address: hexSchema(20).exactOptional(),
  transaction: word,
  /**
   * The zero-based index among the transaction’s events that match its source’s address and topics. Unlike the log index within the block,
   * this index survives a reorg.
   */
  nth: z.int().min(0),
  topics: z.array(word).max(4),
  data: hexSchema(),
})

/** One record of a Substrate block’s `System.Events`. */
export const sightedEventSchema = z.strictObject({
  /** The zero-based index among all events of the block. */
  index: z.int().min(0),
  /** The extrinsic that emitted the event. Null if it was emitted while the block was initialised or finalised. */
  extrinsicIndex: z.int().min(0).nullable(),
  pallet: z.string(),
  name: z.string(),
  /** The SCALE-encoded fields. */
  data: hexSchema(),
  /** The event’s types in the runtime that emitted it, so that a replay needs no node. The brick parses them. */
  excerpt: z.json(),
})

/** A sighting: something observed on a chain. It is the input of a run, and every worker fetches it again to verify it. */
export const sightingSchema = z.discriminatedUnion('kind', [
  z.strictObject({ kind: z.literal('event'), block: sightedBlockSchema, log: logSchema, proof: hexSchema().exactOptional() }),
  // `crossed` is true if the value crossed the threshold in this exact block. It is false if the value was already beyond the threshold
  // when first read, or if the nodes no longer have the state needed to find the crossing.
  z.strictObject({ kind: z.literal('state'), block: sightedBlockSchema, reading: hexSchema(), crossed: z.boolean() }),
  z.strictObject({ kind: z.literal('block'), block: sightedBlockSchema }),
  z.strictObject({ kind: z.literal('substrate-event'), block: sightedBlockSchema, event: sightedEventSchema }),
])

export type SightedBlock = z.output<typeof sightedBlockSchema>
export type SightedLog = z.output<typeof logSchema>
export type SightedEvent = z.output<typeof sightedEventSchema>
export type Sighting<Kind extends ChainWatch['kind'] = ChainWatch['kind']> = Extract<z.output<typeof sightingSchema>, { kind: Kind }>

/** Returns what kind of thing a watch or sighting is about, whatever the family of its chain. */
export const subjectOf = ({ kind }: Pick<ChainWatch, 'kind'>): 'event' | 'state' | 'block' => (kind === 'substrate-event' ? 'event' : kind)

/** Parses a run’s input as a sighting of the given kind. @throws {Fault} `bad_trigger`. */
export function readSighting<Kind extends ChainWatch['kind']>(kind: Kind, input: Value): Sighting<Kind> {
  const { data } = sightingSchema.safeParse(input)
  const isOfKind = (one: typeof data): one is Sighting<Kind> => one?.kind === kind
  if (isOfKind(data)) return data
  throw new Fault('bad_trigger', `The run does not say which ${subjectOf({ kind })} of a chain started it.`, {
    remedy: 'Let the chain trigger start the run, instead of running it manually.',
  })
}
