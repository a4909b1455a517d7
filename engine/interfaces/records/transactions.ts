import type { Hex } from 'viem'
import type { ReportBody } from '../../protocol/attest/report-digest'
import type { AccountCommittee, Inclusion, ProposalPlan } from '../../protocol/polkadot/records'
import type { PureAccount } from '../../protocol/polkadot/request'
import type { NewRunEvent } from '../../protocol/record/events'
import type { SettlementStatus } from '../../protocol/record/statuses'
import type { UnwrittenFeed } from '../../protocol/record/unwritten-feed'
import type { ChainId, SignedTransaction } from '../chain'
import type { RunChange } from './runs'

/** The kind of transaction that a relayer’s nonce is used for. */
export type NoncePurpose = 'settlement' | 'signer_set' | 'feed' | 'request_contract' | 'epoch' | 'expiry' | 'withdrawal'

/** A relayer account on one chain. */
export interface AccountRecord {
  chain: string
  address: Hex
  nextNonce: number
  genesis: Hex
}

/** A stored transaction. A nonce has several if its fee was raised. */
export interface TxRecord extends SignedTransaction {
  chain: string
  address: Hex
  signedAtBlock: bigint
}

/** The delivery of one report to one target, and its current status. */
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
  status: SettlementStatus
  txHash: Hex | null
  blockNumber: bigint | null
  blockHash: Hex | null
  gasUsed: bigint | null
  gasPriceWei: bigint | null
  delivered: boolean | null
  /** The feed ignored the value, because it already held a newer value. */
  superseded: boolean
  /** The feeds of a group that did not take their values. Absent if there are none. */
  unwritten?: UnwrittenFeed[]
  validUntilMs: number
}

/** A request to reserve a nonce for a call. `settlement` and `events` are stored in the same database transaction as the signed bytes. */
export interface Reservation {
  chain: string
  address: Hex
  purpose: NoncePurpose
  ref: string
  /** The deployment that is charged for whichever transaction uses the nonce. Null charges the installation. */
  deployment: Hex | null
  to: Hex
  data: Hex
  atMs: number
  signedAtBlock: bigint
  /** Signs the call with the given nonce. It is called again if another process reserves that nonce first. */
  sign(nonce: number): Promise<SignedTransaction>
  settlement?: Pick<SettlementRecord, 'run' | 'slot' | 'anchor' | 'receiver' | 'payload' | 'report' | 'validUntilMs'>
  events?(tx: SignedTransaction): NewRunEvent[]
  /** A change to the run that is applied in the same database transaction. By default the run stays in `settling`. */
  change?: Omit<RunChange, 'run' | 'atMs'>
}

/** Identifies a deployment’s account on a chain. */
export interface AccountKey {
  chain: ChainId
  deploymentId: Hex
}

/** A deployment’s account on a Substrate chain. It is `opening` until the founders have handed it to the first committee. */
export interface SubstrateAccountRecord extends AccountKey {
  status: 'opening' | 'open' | 'closed'
  pure: PureAccount | null
  collection: number | null
  committee: AccountCommittee | null
  /** The newest version of the deployment whose committee and controller are on chain. */
  version: number
  problem: string | null
}

/** A call that a multisig account is asked to approve. It is `withdrawing` while its approvals are being cancelled. */
export interface ProposalRecord extends AccountKey {
  id: string
  run: Hex | null
  status: 'open' | 'withdrawing' | 'ended'
  callHash: Hex
  plan: ProposalPlan
}

/** A signed extrinsic. The relayer signs `fund` for a member’s fees and `deposit` for a deployment’s deposits, and members sign the others. */
export interface ExtrinsicRecord extends AccountKey {
  hash: Hex
  proposalId: string | null
  purpose: 'open' | 'approve' | 'cancel' | 'fund' | 'deposit' | 'refund'
  signer: Hex
  nonce: number
  raw: Hex
  /** The block at which its era begins. */
  birth: number
  recipient: Hex | null
  planck: bigint
  /** The roster index of the simulated worker that is funded. */
  worker: number | null
  /** A `stalled` extrinsic was rejected or is stuck. Its step is signed again, but blocks are searched for it until it is `dropped`. */
  status: 'pending' | 'stalled' | 'included' | 'final' | 'dropped'
  inclusion: Inclusion | null
}
