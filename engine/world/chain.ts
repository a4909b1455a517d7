import type { Address, Hex } from 'viem'

/** A chain’s name in CAIP-2 form, such as `eip155:31337`. */
export type ChainId = string

/** A block as the engine names it: height, hash and time (Unix ms). */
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
  /** Gas limit; estimated when absent. */
  gas?: bigint
  /** The chain’s coin that goes with it. */
  valueWei?: bigint
  /** The most that value and gas may come to together: the value gives way. */
  withinWei?: bigint
}

/** What a simulation said: gas it would use, or why it would revert. */
export type SimulationResult = { ok: true; gas: bigint } | { ok: false; reason: string; data: Hex }

/** A signed transaction, stored before it is sent. */
export interface SignedTransaction {
  hash: Hex
  raw: Hex
  nonce: number
  maxFeePerGasWei: bigint
  maxPriorityFeePerGasWei: bigint
  gas: bigint
}

/** What a transaction that is signed now offers. */
export interface GasOffer {
  /** The newest block. */
  head: BlockRef
  /** The most it may pay for a unit of gas: its account must have so much, whatever it pays in the end. */
  maxFeePerGasWei: bigint
}

/** A mined transaction. */
export interface Receipt {
  hash: Hex
  blockNumber: bigint
  blockHash: Hex
  status: 'success' | 'reverted'
  gasUsed: bigint
  /** All that was paid, for a unit of gas. */
  effectiveGasPriceWei: bigint
  logs: { address: Address; topics: Hex[]; data: Hex }[]
}

/** When a settlement counts as done on one chain. */
export interface FinalityPolicy {
  tag: 'latest' | 'safe' | 'finalized'
  confirmations: number
  /** Runs say so when nothing has become final for so long. Only on a local chain is the newest block final then. */
  timeoutMs: number
}

/** One target chain, as settings. */
export interface ChainSettings {
  id: ChainId
  name: string
  rpcUrls: string[]
  /** Those of them that were typed on a page: they may lead to public addresses alone. */
  typedUrls?: string[]
  blockTimeMs: number
  finality: FinalityPolicy
  fees: { kind: 'eip1559' | 'legacy'; multiplier: number; capWei: bigint }
  /** `deliveryMultiplier`: how much more gas than on Ethereum a delivery gets, where a chain counts in a unit of its own; 1 when absent. */
  gas: { estimateMultiplier: number; deliveryMultiplier?: number }
  anchor: Address
  feedFactory: Address
  /** True for a chain that this installation runs itself. */
  local: boolean
  /** Contracts to try reads and writes with, on a local chain. */
  samples?: { token: Address; receiver: Address }
}

/** One target chain. Every method may throw a `Fault` with code `chain_unreachable` (retry: true). */
export interface Chain {
  readonly settings: ChainSettings
  /** The account that pays gas here. */
  readonly relayer: Address
  genesis(): Promise<Hex>
  head(): Promise<BlockRef>
  /** The newest block that the finality policy calls final. `head`: the newest of all, where it is known. */
  final(head?: BlockRef): Promise<BlockRef>
  block(number: bigint): Promise<BlockRef | null>
  /** The newest final block whose time is at or before `timeMs`. */
  finalAt(timeMs: number): Promise<BlockRef>
  /** `eth_call`, at a block when given; null when the contract has no code there. @throws a Fault `call_reverted`. */
  call(call: ChainCall, at?: BlockRef): Promise<Hex | null>
  /** `codes`: what is taken to stand at addresses, whatever does; a node that cannot do so refuses with `chain_refused`. */
  simulate(call: ChainCall, from?: Address, codes?: Readonly<Record<Address, Hex>>): Promise<SimulationResult>
  balanceWei(account: Address): Promise<bigint>
  /** Transactions of `account` that are mined (`latest`) or mined and pending (`pending`). */
  nonce(account: Address, tag: 'latest' | 'pending'): Promise<number>
  /** Signs, and sends nothing. `bumpOf` raises both fees by at least 12.5 % over an earlier transaction with the same nonce. */
  sign(call: ChainCall, nonce: number, bumpOf?: SignedTransaction): Promise<SignedTransaction>
  /** Sends stored bytes; sending the same bytes again is not an error. */
  broadcast(raw: Hex): Promise<void>
  receipt(hash: Hex): Promise<Receipt | null>
  /** The calldata of the first transaction that caused such an event within these blocks. */
  callThatLogged(event: { address: Address; topics: (Hex | Hex[] | null)[]; from: bigint; to: bigint }): Promise<Hex | null>
  /** What `sign` would offer now. @throws a Fault `fee_above_cap`. */
  offer(): Promise<GasOffer>
  /** What a unit of gas probably costs now, for estimates. */
  gasPriceWei(): Promise<bigint>
}
