import * as z from 'zod'
import {
  Fault,
  type Hex,
  type Host,
  hexSchema,
  type Json,
  type SightedBlock,
  type SightedEvent,
  sightedEventSchema,
} from '../../../bricks/kit'
import { rethrowAsPruned } from './pruned-history'

/** Identifies an event of a Substrate runtime, such as `Balances.Transfer`. */
export type EventName = { pallet: string; name: string }

/** Some events of one Substrate block, in the block’s order. */
export interface BlockEvents {
  block: SightedBlock & { parentHash: Hex }
  events: SightedEvent[]
}

/** The part of a `ChainReader` that only Substrate chains serve. */
export interface SubstrateReads {
  /** Returns the events of a block that have one of these names, from its state or from a storage `proof`. @throws {Fault} `block_missing`. */
  events(block: number, names: readonly EventName[], proof?: readonly Hex[]): Promise<BlockEvents>
  /** Returns an event’s types in the runtime that is in a block’s state, or null if that runtime has no such event. */
  eventExcerpt(event: EventName, block: Hex): Promise<Json>
}

/** The first request after a runtime upgrade fetches the metadata. A full block has thousands of events, each with its excerpt. */
const LIMITS = { timeoutMs: 20_000, maxBytes: 32_000_000 }

const headerSchema = z.object({ number: z.int().min(0), hash: hexSchema(32), parentHash: hexSchema(32), timeMs: z.int().min(0) })
const eventsSchema = z.object({ block: headerSchema, events: z.array(sightedEventSchema.strip()) }).nullable()
const excerptReplySchema = z.object({ excerpt: z.json() })

async function request<T>(host: Host['chain'], chain: string, schema: z.ZodType<T>, method: string, ...params: Json[]): Promise<T> {
  const parsed = schema.safeParse(await host.request({ chain, method, params, ...LIMITS }).catch(rethrowAsPruned))
  if (parsed.success) return parsed.data
  throw new Fault('rpc_error', `${chain} returned an invalid response to ${method}.`, {
    remedy: 'Use another node of this chain.',
    retry: true,
    cause: parsed.error,
  })
}

/** Reads a Substrate chain’s blocks. Triggers see only finalized blocks there, so the height is that of the newest finalized one. */
export function substrateBlocks(host: Host['chain'], chain: string) {
  const header = (name: number | string) => request(host, chain, headerSchema.nullable(), 'phat_getBlock', name)
  return { header, height: async () => (await header('finalized'))?.number ?? 0 }
}

/** Reads a Substrate chain’s events and their types. */
export const substrateReads = (host: Host['chain'], chain: string): SubstrateReads => ({
  async events(block, names, proof) {
    const found = await request(host, chain, eventsSchema, 'phat_getEvents', block, [...names], ...(proof ? [[...proof]] : []))
    if (found?.block.number === block) return found
    throw new Fault('block_missing', `The node of ${chain} has no block ${block}.`, {
      remedy: 'The block is read again automatically. If this persists, use another node.',
      retry: true,
    })
  },
  eventExcerpt: async (event, block) =>
    (await request(host, chain, excerptReplySchema, 'phat_getExcerpt', { kind: 'event', ...event }, block)).excerpt,
})
