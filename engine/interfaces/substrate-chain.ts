import type { Hex } from 'viem'
import type { Json } from '../../bricks/kit'
import type { Metadata } from '../../bricks/kit/substrate/metadata'
import type { ChainId } from './chain'

/** The settings of one Substrate chain. */
export interface SubstrateSettings {
  id: ChainId
  name: string
  /** HTTP JSON-RPC endpoints, in the order in which they are tried. */
  rpcUrls: string[]
  /** The subset of `rpcUrls` that was entered in the web app. The SSRF guard applies to these URLs. */
  typedUrls?: string[]
  genesis: Hex
  /** The chain’s own token. Amounts are stored in its smallest unit, the planck. */
  token: { symbol: string; decimals: number }
  ss58Prefix: number
  /** A client measures this again when it reads the finalized block. */
  blockTimeMs: number
  /** True for a chain that this installation runs itself. */
  local: boolean
  /** False if workflows may only read the chain. */
  isWritable: boolean
}

/** A block, with the value of `Timestamp.Now` in it. */
export interface SubstrateBlock {
  number: number
  hash: Hex
  parentHash: Hex
  timeMs: number
}

/** The runtime whose code is in the state of a block. */
export interface SubstrateRuntime {
  specVersion: number
  transactionVersion: number
  metadata: Metadata
}

/**
 * The engine’s interface to one Substrate chain. Every method may throw the retryable Fault `chain_unreachable`, and every method that
 * takes a block may throw `block_pruned`.
 */
export interface SubstrateChain {
  readonly settings: SubstrateSettings
  /** The block time from when the chain was added, if the client replaces that in `settings` with its own measurements. */
  readonly storedBlockTimeMs?: number
  /** Sends one JSON-RPC request. @throws {Fault} `rpc_error` if the node responds with an error. */
  request(method: string, params: readonly Json[]): Promise<Json>
  head(): Promise<SubstrateBlock>
  /** Returns the newest finalized block. */
  final(): Promise<SubstrateBlock>
  /** Returns the hash of the best chain’s block at this height, or null if there is none. It needs no state, so it works for pruned blocks. */
  blockHash(number: number): Promise<Hex | null>
  block(number: number): Promise<SubstrateBlock | null>
  /** Returns the newest finalized block whose time is at or before `timeMs`. */
  finalAt(timeMs: number): Promise<SubstrateBlock>
  /** Returns a block’s runtime. Metadata is cached by spec version. @throws {Fault} `metadata_undecodable`. */
  runtimeAt(block: Hex): Promise<SubstrateRuntime>
  /** Returns the bytes under a storage key, or null if there are none. */
  storage(key: string, block: Hex): Promise<Hex | null>
  /** Returns up to `limit` storage keys that start with `prefix`. */
  storageKeys(prefix: string, limit: number, block: Hex): Promise<Hex[]>
  /** Calls a runtime API, such as `TransactionPaymentApi_query_info`, with SCALE-encoded arguments. */
  callApi(method: string, args: Hex, block: Hex): Promise<Hex>
  /** Returns a block’s extrinsics, each with its length prefix. */
  extrinsics(block: Hex): Promise<Hex[]>
  /** Returns a storage proof with which a block’s events can be verified after its state is pruned. */
  eventProof(block: Hex): Promise<Hex[]>
  /**
   * Submits a signed extrinsic. It is idempotent: an extrinsic that the node’s pool already has is not an error. Returns the node’s reason
   * if it rejects the extrinsic as invalid, else undefined.
   */
  submit(extrinsic: Hex): Promise<string | undefined>
}
