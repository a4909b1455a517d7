import * as z from 'zod'
import { Fault } from './fault'
import { type Hex, hexSchema } from './hex'
import type { Json } from './json'
import type { Value } from './values'

/** A block counts once a tag has reached it, or once so many others stand on top of it. */
export type Finality = 'finalized' | 'safe' | number

interface Watching {
  /** CAIP-2. */
  chain: string
  finality: Finality
  /** How much of the chain is made up for after nobody has looked, ms of its own time. */
  backfillMs: number
  /** The most runs it starts a minute; further ones wait. */
  perMinute: number
}

/** Events of one contract. All hex is in lower case. */
export interface EventWatch extends Watching {
  kind: 'event'
  address: Hex
  /** What each topic may be; null for anything. */
  topics: readonly (readonly Hex[] | null)[]
  /** Whether an event with these topics passes the rest of the filter. @throws {Fault} when it does not fit the signature. */
  passes(log: Pick<SightedLog, 'topics' | 'data'>): boolean
}

/** A number that is read every few blocks. */
export interface StateWatch extends Watching {
  kind: 'state'
  everyBlocks: number
  /** The question, without the block that is its last parameter. */
  read: { method: 'eth_call' | 'eth_getBalance'; params: readonly Json[] }
  /** `beyond` the line, `back` far enough to count again, or `between` the two. A balance comes as a word of 32 bytes. @throws {Fault} */
  side(reading: Hex): 'beyond' | 'between' | 'back'
}

/** Blocks whose number is a multiple. */
export interface BlockWatch extends Watching {
  kind: 'block'
  everyBlocks: number
}

/** What a trigger waits for on a chain. */
export type ChainWatch = EventWatch | StateWatch | BlockWatch

const word = hexSchema(32)

/** A block as triggers know it. */
export const sightedBlockSchema = z.strictObject({ number: z.int().min(0), hash: word, timeMs: z.int().min(0) })

const logSchema = z.strictObject({
  transaction: word,
  /** Which of the transaction’s events with the watched address and topics, from 0. Unlike its place in the block, that outlasts a reorganisation. */
  nth: z.int().min(0),
  topics: z.array(word).max(4),
  data: hexSchema(),
})

/** What was seen on a chain: the input of a run, which every worker looks up again. */
export const sightingSchema = z.discriminatedUnion('kind', [
  z.strictObject({ kind: z.literal('event'), block: sightedBlockSchema, log: logSchema }),
  // `crossed`: in this very block. Else it stood beyond the line when it was first read, or nodes no longer tell since when.
  z.strictObject({ kind: z.literal('state'), block: sightedBlockSchema, reading: hexSchema(), crossed: z.boolean() }),
  z.strictObject({ kind: z.literal('block'), block: sightedBlockSchema }),
])

export type SightedBlock = z.output<typeof sightedBlockSchema>
export type SightedLog = z.output<typeof logSchema>
export type Sighting<Kind extends ChainWatch['kind'] = ChainWatch['kind']> = Extract<z.output<typeof sightingSchema>, { kind: Kind }>

/** A run’s input as what a trigger of this kind saw. @throws {Fault} `bad_trigger`. */
export function readSighting<Kind extends ChainWatch['kind']>(kind: Kind, input: Value): Sighting<Kind> {
  const { data } = sightingSchema.safeParse(input)
  const isOfKind = (one: typeof data): one is Sighting<Kind> => one?.kind === kind
  if (isOfKind(data)) return data
  throw new Fault('bad_trigger', `The run does not say which ${kind} of a chain started it.`, { remedy: 'Let the trigger start it.' })
}
