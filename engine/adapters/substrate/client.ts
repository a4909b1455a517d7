import * as z from 'zod'
import type { SubstrateChain, SubstrateSettings } from '../../interfaces'
import { trackBlockTime } from './block-time'
import { createBlockReader } from './blocks'
import { fetchEventProof } from './event-proof'
import { bytesSchema } from './results'
import { anyResult, createSubstrateRpc, RpcRefusal, type SubstrateNodes } from './rpc'
import { createRuntimeReader } from './runtimes'

/**
 * Error codes of `author_submitExtrinsic`. A node bans an extrinsic for a while after it has left the pool, even if it left by being
 * included in a block.
 */
const ALREADY_KNOWN = { temporarilyBanned: 1012, alreadyImported: 1013 }
const REJECTED = { badFormat: 1001, verificationFailed: 1002, invalid: 1010, unknownValidity: 1011, priorityTooLow: 1014 }

/** A client for a chain of which only the id and the RPC nodes are known. */
export type SubstrateClient = Omit<SubstrateChain, 'settings'>

/** Creates a client that speaks HTTP JSON-RPC. No node is contacted until a method is called. */
export function createSubstrateClient(nodes: SubstrateNodes, fetch = globalThis.fetch): SubstrateClient {
  const rpc = createSubstrateRpc(nodes, fetch)
  return {
    ...createBlockReader(rpc),
    runtimeAt: createRuntimeReader(nodes, rpc),
    request: (method, params) => rpc(anyResult, method, params),
    storage: (key, block) => rpc(bytesSchema.nullable(), 'state_getStorage', [key, block]),
    storageKeys: (prefix, limit, block) => rpc(z.array(bytesSchema), 'state_getKeysPaged', [prefix, limit, prefix, block]),
    callApi: (method, args, block) => rpc(bytesSchema, 'state_call', [method, args, block]),
    eventProof: (block) => fetchEventProof(rpc, block),
    async extrinsics(hash) {
      const { block } = await rpc(z.object({ block: z.object({ extrinsics: z.array(bytesSchema) }) }), 'chain_getBlock', [hash])
      return block.extrinsics
    },
    async submit(extrinsic) {
      try {
        await rpc(anyResult, 'author_submitExtrinsic', [extrinsic])
        return undefined
      } catch (refusal) {
        if (!(refusal instanceof RpcRefusal)) throw refusal
        if (Object.values(ALREADY_KNOWN).includes(refusal.error.code)) return undefined
        if (Object.values(REJECTED).includes(refusal.error.code)) return refusal.error.message
        throw refusal
      }
    },
  }
}

/**
 * Creates the engine’s client of a Substrate chain. `fetch` replaces the global one. The given block time is only the initial one, unless
 * `tracksBlockTime` is false. That is the default for the local chain, whose block time the installation sets itself.
 *
 * @example
 * const chain = createSubstrateChain({ settings })
 * const { metadata } = await chain.runtimeAt((await chain.final()).hash)
 */
export function createSubstrateChain({
  settings,
  fetch,
  tracksBlockTime = !settings.local,
}: {
  settings: SubstrateSettings
  fetch?: typeof globalThis.fetch
  tracksBlockTime?: boolean
}): SubstrateChain {
  const client = createSubstrateClient(settings, fetch)
  if (!tracksBlockTime) return { settings, ...client }
  const tracked = { ...settings }
  return { settings: tracked, storedBlockTimeMs: settings.blockTimeMs, ...client, final: trackBlockTime(client, tracked) }
}
