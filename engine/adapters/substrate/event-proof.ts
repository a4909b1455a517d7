// A Substrate node prunes a block’s events with its state, but keeps its header. A storage proof that was taken in time therefore lets
// anyone verify the events later, against the header’s state root.

import type { Hex } from 'viem'
import * as z from 'zod'
import { Fault } from '../../../bricks/kit'
import type { SubstrateChain } from '../../interfaces'
import { TIMESTAMP_KEY, timestampSchema } from './blocks'
import { bytesSchema, hashSchema, headerSchema } from './results'
import type { SubstrateRpc } from './rpc'
import { EVENTS_KEY } from './split-events'
import { openStorageProof } from './storage-proof'

/** The storage key of `System.LastRuntimeUpgrade`, which has the name and version of the runtime that executed a block. */
export const RUNTIME_KEY = '0x26aa394eea5630e07c48ae0c9558cef7f9cce9c888469bb1a0dceaa129672ef8'

const readProofSchema = z.object({ proof: z.array(bytesSchema) })
const rootedHeaderSchema = headerSchema.extend({ stateRoot: hashSchema })

/** Requests a proof of a block’s events, time and runtime version. */
export const fetchEventProof = async (rpc: SubstrateRpc, block: Hex): Promise<Hex[]> =>
  (await rpc(readProofSchema, 'state_getReadProof', [[EVENTS_KEY, TIMESTAMP_KEY, RUNTIME_KEY], block])).proof

/**
 * Reads a block and its encoded events from a proof. `runtimeBlock` is a recent block whose runtime decodes them. Returns null if the nodes
 * do not have the block. @throws {Fault} `block_pruned` if the proof does not replace the block’s state.
 */
export async function readEventProof(client: Omit<SubstrateChain, 'settings'>, number: number, proof: readonly Hex[]) {
  const hash = await client.blockHash(number)
  const header = hash && rootedHeaderSchema.safeParse(await client.request('chain_getHeader', [hash])).data
  if (!hash || !header) return null
  const read = openStorageProof(header.stateRoot, proof)
  const [events, time, runtime] = [read(EVENTS_KEY), read(TIMESTAMP_KEY), read(RUNTIME_KEY)]
  if (!events || !time || !runtime) throw prunedFault(number, 'the proof of its events does not match its header')
  const final = await client.final()
  if (runtime !== (await client.storage(RUNTIME_KEY, final.hash)))
    throw prunedFault(number, 'the runtime that decodes its events has been replaced')
  const block = { number, hash, parentHash: header.parentHash, timeMs: timestampSchema.parse(time) ?? 0 }
  return { block, events, runtimeBlock: final.parentHash }
}

const prunedFault = (number: number, why: string): Fault =>
  new Fault('block_pruned', `The state of block ${number} is pruned, and ${why}.`, { remedy: 'Add the URL of an archive node.' })
