import type { Hex } from 'viem'
import type { ReportBody } from '../attest/report-digest'
import type { NewRunEvent } from '../record/events'
import type { NonceStatus } from '../record/statuses'
import type { SignedTransaction } from './chain'
import type { RunChange, SettlementStatus } from './run-store'

/** What a nonce is spent on. */
export type Purpose = 'settlement' | 'signer_set' | 'feed' | 'epoch' | 'withdrawal'

/** A relayer account on one chain. */
export interface AccountRecord {
  chain: string
  address: Hex
  nextNonce: number
  genesis: Hex
}

/** A nonce and what it was spent on. */
export interface NonceRecord {
  chain: string
  address: Hex
  nonce: number
  purpose: Purpose
  ref: string
  status: NonceStatus
  to: Hex
  data: Hex
  txHash: Hex | null
  blockNumber: bigint | null
  blockHash: Hex | null
}

/** A stored transaction. */
export interface TxRecord extends SignedTransaction {
  chain: string
  address: Hex
  signedAtBlock: bigint
}

/** A report on its way to one target. */
export interface SettlementRecord {
  run: Hex
  slot: number
  chain: string
  account: Hex
  nonce: number
  anchor: Hex
  receiver: Hex
  payload: Hex
  report: ReportBody
  data: Hex
  status: SettlementStatus
  txHash: Hex | null
  blockNumber: bigint | null
  blockHash: Hex | null
  gasUsed: bigint | null
  gasPriceWei: bigint | null
  delivered: boolean | null
  validUntilMs: number
}

/** A call about to get a nonce. `settlement` and `event` go in the same transaction as the signed bytes. */
export interface Reservation {
  chain: string
  address: Hex
  purpose: Purpose
  ref: string
  to: Hex
  data: Hex
  atMs: number
  signedAtBlock: bigint
  /** Signs for the nonce that is next; again, should another process take that one first. */
  sign(nonce: number): Promise<SignedTransaction>
  settlement?: Pick<SettlementRecord, 'run' | 'slot' | 'anchor' | 'receiver' | 'payload' | 'report' | 'validUntilMs'>
  events?(tx: SignedTransaction): NewRunEvent[]
  /** What else becomes of the run together with it; by default it stays as it is, settling. */
  change?: Omit<RunChange, 'run' | 'atMs'>
}

/** What became of a nonce. `feeWei`: what it cost, unless its settlement says that. */
export type NonceMark = Pick<NonceRecord, 'chain' | 'address' | 'nonce' | 'status' | 'txHash' | 'blockNumber' | 'blockHash'> & {
  feeWei?: bigint | null
}

/** Nonces, transactions and settlements. */
export interface RelayStore {
  account(chain: string, address: Hex): Promise<AccountRecord | null>
  /** `isFormer`: another account pays on its chain now. */
  accounts(): Promise<(AccountRecord & { isFormer: boolean })[]>
  /** Makes this the account that pays on a chain, and all others there former ones. */
  appointRelayer(chain: string, address: Hex): Promise<void>
  /** Creates the row, or raises its nonce to `nextNonce` when it is of the same chain. */
  openAccount(account: AccountRecord): Promise<AccountRecord>
  /** True while no nonce was taken on a chain and no signer set registered. */
  isUntouched(chain: string): Promise<boolean>
  /** Gives an account another first block than the `mistaken` one; false when another process did. */
  correctGenesis(account: AccountRecord, mistaken: Hex): Promise<boolean>
  /**
   * Takes back what waits behind a nonce that was never given out, for a chain that counts up to `mined`: it would wait for ever. Settlements
   * among it are sent anew. Returns how many nonces were taken back.
   */
  closeGap(account: Pick<AccountRecord, 'chain' | 'address'>, mined: number): Promise<number>
  /** Signs for the next nonce and stores both together; null when purpose and ref have a nonce already, or the slot a settlement that did not revert. */
  reserve(reservation: Reservation): Promise<TxRecord | null>
  nonceFor(chain: string, purpose: Purpose, ref: string): Promise<NonceRecord | null>
  /** Nonces not known to be mined, in order. */
  openNonces(chain: string, address: Hex): Promise<NonceRecord[]>
  /** Mined nonces, newest first. */
  minedNonces(chain: string, address: Hex, limit: number, belowNonce?: number): Promise<NonceRecord[]>
  markNonce(at: NonceMark): Promise<void>
  transactions(chain: string, address: Hex, nonces: readonly number[]): Promise<TxRecord[]>
  addTransaction(tx: TxRecord, atMs: number): Promise<void>
  settlements(run: Hex): Promise<SettlementRecord[]>
  settlementByNonce(chain: string, account: Hex, nonce: number): Promise<SettlementRecord | null>
  /** Gives up the report that a nonce carries: it is good until now only. */
  expireSettlement(chain: string, account: Hex, nonce: number, atMs: number): Promise<void>
  /** Settlements that wait for the chain. */
  openSettlements(chain: string): Promise<SettlementRecord[]>
}
