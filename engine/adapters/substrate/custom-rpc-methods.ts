/**
 * The custom `phat_*` RPC methods, which the adapter answers itself. Metadata and a block’s events are too large for evidence, so bricks
 * get excerpts of them.
 */

import type { Hex } from 'viem'
import * as z from 'zod'
import { Fault, type Json } from '../../../bricks/kit'
import { type EntryRef, type Excerpt, excerptOf } from '../../../bricks/kit/substrate/excerpt'
import { entryRefSchema } from '../../../bricks/kit/substrate/excerpt-schema'
import type { Metadata } from '../../../bricks/kit/substrate/metadata'
import type { SubstrateClient } from './client'
import { readEventProof } from './event-proof'
import { createPromiseCache } from './promise-cache'
import { bytesSchema, hashSchema, headerSchema } from './results'
import { EVENTS_KEY, type RawEvent, splitEvents } from './split-events'

const blockNumber = z.int().min(0)
const getBlockParams = z.tuple([z.union([z.enum(['finalized', 'latest']), blockNumber])])
const getExcerptParams = z.tuple([entryRefSchema, hashSchema])
const getEventsParams = z.tuple([
  blockNumber,
  z.array(entryRefSchema.omit({ kind: true })).max(1_000),
  z.array(bytesSchema).max(1_000).optional(),
])

const excerpts = new WeakMap<Metadata, Map<string, Excerpt>>()

/** Returns an entry’s excerpt, or null if the runtime lacks the entry or bricks cannot use it. */
function findExcerpt(metadata: Metadata, ref: EntryRef): Excerpt | null {
  const cache = excerpts.get(metadata) ?? new Map<string, Excerpt>()
  excerpts.set(metadata, cache)
  const key = `${ref.kind} ${ref.pallet}.${ref.name}`
  try {
    const excerpt = cache.get(key) ?? excerptOf(metadata, ref)
    cache.set(key, excerpt)
    return excerpt
  } catch (error) {
    if (error instanceof Fault && (error.code === 'entry_missing' || error.code === 'entry_unsupported')) return null
    throw error
  }
}

/** Creates `phat_getBlock`, `phat_getExcerpt` and `phat_getEvents` for one chain. They throw a ZodError for invalid parameters. */
export function createCustomRpcMethods(chain: string, client: SubstrateClient): Map<string, (params: readonly Json[]) => Promise<unknown>> {
  const eventsByBlock = createPromiseCache<RawEvent[]>(32)
  const runtimeBlocks = createPromiseCache<Hex>(512)

  /**
   * Returns the block whose runtime wrote a block’s state, which is its parent. The block of an upgrade already has the new code, while its
   * events and its storage, which the next block migrates, have the old types.
   */
  const runtimeBlockOf = (block: Hex) =>
    runtimeBlocks(block, async () => {
      const header = headerSchema.safeParse(await client.request('chain_getHeader', [block])).data
      if (header) return header.number === 0 ? block : header.parentHash
      throw new Fault('block_missing', `The nodes of ${chain} have no block ${block}.`, { remedy: 'Try again shortly.', retry: true })
    })

  function getBlock(params: readonly Json[]) {
    const [name] = getBlockParams.parse(params)
    return name === 'finalized' ? client.final() : name === 'latest' ? client.head() : client.block(name)
  }

  async function getExcerpt(params: readonly Json[]) {
    const [ref, block] = getExcerptParams.parse(params)
    const { specVersion, metadata } = await client.runtimeAt(ref.kind === 'storage' ? await runtimeBlockOf(block) : block)
    const constants = ref.kind === 'constant' ? metadata.decoded.pallets.find(({ name }) => name === ref.pallet)?.constants : []
    const constant = constants?.find(({ name }) => name === ref.name)?.value
    return { specVersion, excerpt: findExcerpt(metadata, ref), ...(constant === undefined ? {} : { constant }) }
  }

  async function getEvents(params: readonly Json[]) {
    const [number, names, proof] = getEventsParams.parse(params)
    const proven = proof && (await readEventProof(client, number, proof))
    const block = proof ? proven?.block : await client.block(number)
    if (!block) return null
    const { metadata } = await client.runtimeAt(proven?.runtimeBlock ?? (number === 0 ? block.hash : block.parentHash))
    const all = await eventsByBlock(block.hash, async () => {
      const stored = proven?.events ?? (await client.storage(EVENTS_KEY, block.hash))
      try {
        return stored === null ? [] : splitEvents(metadata, stored)
      } catch (cause) {
        throw new Fault('metadata_undecodable', `The events of block ${number} of ${chain} do not match the chain’s metadata.`, {
          remedy: 'Use another node of this chain.',
          cause,
        })
      }
    })
    const events = all
      .filter((event) => names.some(({ pallet, name }) => pallet === event.pallet && name === event.name))
      .map((event) => ({ ...event, excerpt: findExcerpt(metadata, { kind: 'event', pallet: event.pallet, name: event.name }) }))
    return { block, events }
  }

  return new Map(Object.entries({ phat_getBlock: getBlock, phat_getExcerpt: getExcerpt, phat_getEvents: getEvents }))
}
