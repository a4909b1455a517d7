import type { Address, Hex } from 'viem'
import type { Rejection } from '../protocol/settle/rejections/classes'
import type { Revert } from '../protocol/settle/revert'

/** A chain’s id in CAIP-2 form, such as `eip155:31337`. */
export type ChainId = string

/** A reference to a block: its height, its hash, its parent’s hash and its time in Unix ms. */
export interface BlockRef {
  number: bigint
  hash: Hex
  parentHash: Hex
  timeMs: number
}

/** A call to a contract, before any nonce or fee is chosen. */
export interface ChainCall {
  to: Address
  data: Hex
  /** The gas limit. It is estimated when absent. */
  gas?: bigint
  /** The amount of the chain’s native coin to send with the call. */
  valueWei?: bigint
  /** An upper limit on the value plus the maximum gas cost. The value is reduced to fit. */
  withinWei?: bigint
}

/** The result of simulating a call: the gas it would use, or the reason it would revert. */
export type SimulationResult = { ok: true; gas: bigint } | { ok: false; reason: string; data: Hex }

/** The state on which a call runs. `pending` is the next block as the node would build it, with the current time. */
export type CallBlock = 'latest' | 'pending' | Pick<BlockRef, 'hash'>

/** A call for `Chain.tryCall`. Without `to`, `data` is run as a contract’s init code. `codes` overrides the code at some addresses. */
export type TriedCall = Omit<ChainCall, 'to'> & { from: Address; to?: Address; codes?: Readonly<Record<Address, Hex>> }

/** The result of `Chain.tryCall`: what the call returned, or why it failed. */
export type CallResult = { ok: true; data: Hex } | { ok: false; revert: Revert }

/** A signed transaction. It is always stored before it is broadcast. */
export interface SignedTransaction {
  hash: Hex
  raw: Hex
  nonce: number
  maxFeePerGasWei: bigint
  maxPriorityFeePerGasWei: bigint
  gas: bigint
}

/** The fee that a transaction would offer if it were signed now. */
export interface GasOffer {
  /** The head block at which the fee was computed. */
  head: BlockRef
  /** The maximum fee per unit of gas. The sender’s balance must cover this rate, even though the final price is usually lower. */
  maxFeePerGasWei: bigint
  /** The market’s tip per unit of gas, which is part of that fee. */
  tipWei: bigint
}

/** A mined transaction. */
export interface Receipt {
  hash: Hex
  blockNumber: bigint
  blockHash: Hex
  status: 'success' | 'reverted'
  gasUsed: bigint
  /** The total cost divided by the gas used. It includes the L1 data fee and the operator fee on chains that charge them. */
  effectiveGasPriceWei: bigint
  logs: { address: Address; topics: Hex[]; data: Hex }[]
}

/** A chain’s finality policy. A block is final once the RPC block `tag` has reached it and it has `confirmations` blocks on top of it. */
export interface FinalityPolicy {
  tag: 'latest' | 'safe' | 'finalized'
  confirmations: number
  /** If no block becomes final for this long, the chain is reported as stalled. On a local chain the head block counts as final instead. */
  timeoutMs: number
}

/** The settings of one target chain. */
export interface ChainSettings {
  id: ChainId
  name: string
  rpcUrls: string[]
  /** The subset of `rpcUrls` that was entered in the web app. The SSRF guard applies to these URLs. */
  typedUrls?: string[]
  blockTimeMs: number
  finality: FinalityPolicy
  /** `minTipWei` is the least tip that a transaction offers. It defaults to the one in the chain’s profile, if it has a profile. */
  fees: { kind: 'eip1559' | 'legacy'; multiplier: number; capWei: bigint; minTipWei?: bigint }
  /** `deliveryMultiplier` scales the gas for delivering a report, on chains whose gas unit differs from Ethereum’s. It defaults to 1. */
  gas: { estimateMultiplier: number; deliveryMultiplier?: number }
  anchor: Address
  feedFactory: Address
  /** True for a chain that this installation runs itself. */
  local: boolean
  /** The sample contracts with which users can try reads and writes. Only a local chain has them. */
  samples?: { token: Address; receiver: Address }
}

/** The engine’s interface to one target chain. Every method may throw a retryable `Fault` with code `chain_unreachable`. */
export interface Chain {
  readonly settings: ChainSettings
  /** The account that pays for gas on this chain. */
  readonly relayer: Address
  /** Whether pallet-revive runs the chain’s contracts, as on Polkadot Hub. The node is asked once. */
  isRevive(): Promise<boolean>
  /** Returns the hash of the chain’s first block, or null if the nodes have pruned it. */
  genesis(): Promise<Hex | null>
  head(): Promise<BlockRef>
  /** Returns the newest block that is final under the finality policy. Pass the `head` block, if known, to save a request. */
  final(head?: BlockRef): Promise<BlockRef>
  block(number: bigint): Promise<BlockRef | null>
  /** Returns the newest final block whose time is at or before `timeMs`. */
  finalAt(timeMs: number): Promise<BlockRef>
  /**
   * Runs `eth_call` at block `at`, or at the head. Returns null if the address has no code at that block.
   * @throws {Fault} `call_reverted`.
   */
  call(call: ChainCall, at?: Pick<BlockRef, 'hash' | 'number'>): Promise<Hex | null>
  /** Returns the code at an address in the latest block, or `0x` if it has none. */
  code(address: Address): Promise<Hex>
  /** Runs `eth_call` from any account. A revert, or an address without code, is a result and not an error. */
  tryCall(call: TriedCall, at?: CallBlock): Promise<CallResult>
  /**
   * Estimates a call’s gas without sending it. `codes` is a state override that replaces the code at the given addresses. A node that does
   * not support overrides causes `chain_refused`.
   */
  simulate(call: Omit<TriedCall, 'from'>, from?: Address, codes?: Readonly<Record<Address, Hex>>): Promise<SimulationResult>
  /** Returns an account’s balance at a block, or else at the latest one. */
  balanceWei(account: Address, at?: BlockRef): Promise<bigint>
  /** Returns the transaction count of `account`: mined transactions for `latest`, mined and pending ones for `pending`. */
  nonce(account: Address, tag: 'latest' | 'pending'): Promise<number>
  /**
   * Signs a transaction without sending it. Pass `bumpOf` to replace an earlier transaction with the same nonce: both fees are then raised
   * by at least 12.5 %.
   */
  sign(call: ChainCall, nonce: number, bumpOf?: SignedTransaction): Promise<SignedTransaction>
  /** Signs a rejected transaction again, with fees or a gas limit that fit the node’s limit. Returns null if there are none. */
  signToFit(tx: SignedTransaction, rejection: Rejection): Promise<SignedTransaction | null>
  /**
   * Broadcasts a signed transaction. It is idempotent: sending the same bytes again is not an error. The result is `unconfirmed`
   * if a node says that it knows the transaction but does not show it. Some nodes say so of one that they have rejected before.
   * With `toAll`, or if this client has broadcast it before, it goes to every node, and not only to the first that accepts it.
   * @throws {TransactionRejected} if no node accepts it.
   */
  broadcast(raw: Hex, options?: { toAll?: boolean }): Promise<'accepted' | 'unconfirmed'>
  receipt(hash: Hex): Promise<Receipt | null>
  /** Returns the recipient and calldata of a transaction, or null if the node does not have it. A contract creation has no recipient. */
  transaction(hash: Hex): Promise<{ to: Address | null; data: Hex } | null>
  /** Returns the matching events in blocks `from` to `to`. A node that limits the range or has pruned it causes `chain_refused`. */
  logs(filter: Parameters<Chain['callThatLogged']>[0]): Promise<{ topics: Hex[]; data: Hex; hash: Hex; block: bigint }[]>
  /** Returns the calldata of the first transaction that emitted a matching event in blocks `from` to `to`, or null if there is none. */
  callThatLogged(event: { address: Address; topics: (Hex | Hex[] | null)[]; from: bigint; to: bigint }): Promise<Hex | null>
  /** Returns the block gas limit, and the time of Glamsterdam if a node names one (EIP-7910). It may be a few minutes old. */
  gasRules(): Promise<{ blockGasLimit: number | null; glamsterdamMs: number | null }>
  /** Returns the fee that `sign` would offer now. @throws {Fault} `fee_above_cap`. */
  offer(): Promise<GasOffer>
  /** Returns the expected price per unit of gas (base fee plus tip), for cost estimates. The tip counts as at least `minTipWei`. */
  gasPriceWei(minTipWei?: bigint): Promise<bigint>
}
