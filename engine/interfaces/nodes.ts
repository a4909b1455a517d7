import type { Hex } from 'viem'
import type { Agreement } from '../protocol/agree/agreement'
import type { Acceptance } from '../protocol/attest/acceptance'
import type { Attestation } from '../protocol/attest/attestation'
import type { KeptCall } from '../protocol/attest/kept-call'
import type { VersionStatement } from '../protocol/attest/version-statement'
import type { SignedAct, SignedTransfer } from '../protocol/deploy/act'
import type { SignedRecoveryRequest } from '../protocol/deploy/recovery-request'
import type { DeploymentAccount } from '../protocol/polkadot/request'
import type { SealCiphertexts } from '../protocol/sealing/ciphertexts'
import type { AcceptTask, MemberTask, StateProof, Workers } from './workers'

/** Asks a node for one page of an owner’s deployments, in the order of their ids and without their states. Any installation may send it. */
export interface OwnerRecallTask {
  request: SignedRecoveryRequest
  /** The `next` of the previous page. */
  after?: Hex
  worker: { address: Hex }
}

/**
 * Asks a node for one deployment with its state. Only the deployment’s home may send it. The node first records `deployment.transfer` and
 * `newestAct`, so a result also confirms a transfer, a pause or a close. Acts that are older than the node’s are not an error.
 */
export interface DeploymentRecallTask
  extends Pick<MemberTask, 'deployment' | 'signedAct' | 'newestAct' | 'ciphertexts' | 'watermarkMs' | 'failedMs'> {
  /** The bundle of `signedAct`, which the node then keeps even if that version has never run. */
  bundleText?: string
  /** With the bundle, for a node that has the feature `state-copies`: what it would otherwise learn from the next run. */
  state?: StateProof
  accounts?: Record<string, DeploymentAccount>
  /** With the bundle: when a recovery lost the state of earlier workers. Only nodes can tell that to the next installation. */
  stateLostMs?: number
  /** Asks for a page of calls instead of the state. `before` is the `next` of the previous page. */
  calls?: { before?: RecordRank }
  /** Asks for the node’s signature of an expired call instead of the state. */
  countersign?: KeptCall
  /** Asks for the node’s signature of the state that simulated workers have left. `signedAct` has the term `carriesState`. */
  carry?: Pick<StateProof, 'version' | 'values'> & { signedAct: SignedAct }
  worker: { address: Hex }
}

export type RecallTask = OwnerRecallTask | DeploymentRecallTask

/** The attest request of a run that changes the state, with the state that it started from. */
export interface RecalledProposal extends Pick<MemberTask, 'run' | 'signedAct' | 'bundleText' | 'state'> {
  targets: MemberTask['prepared']['targets']
  queue?: NonNullable<MemberTask['prepared']['queue']>
  releases?: NonNullable<MemberTask['prepared']['releases']>
  agreement: Agreement
}

/** What a node keeps of a deployment. The receiver must verify all of it. */
export interface RecalledDeployment
  extends Pick<MemberTask, 'signedAct' | 'newestAct' | 'bundleText' | 'ciphertexts' | 'watermarkMs' | 'failedMs'> {
  /** It always has its origin, and the newest transfer if there is one. */
  deployment: MemberTask['deployment'] & { instance: string }
  /** The newest pause, resume or transfer. It decides the status, which an upgrade does not change. */
  statusAct: SignedAct | null
  /** Whether the node was stopped while the installation still ran, and so may have missed a pause or a close. */
  mayHaveMissedActs?: boolean
  /** The act of the manual run with the highest nonce. */
  runAct: SignedAct | null
  /** The due time of a recent run, in Unix ms. It is up to a minute behind the last one. */
  lastRunMs: number | null
  /** The newest `stateLostMs` that the node was sent. */
  stateLostMs?: number
  /** The deployment’s account on each Substrate chain. */
  accounts: Record<string, DeploymentAccount>
  /** The newest state that a quorum has signed. Null if there is none, and in the result of an `OwnerRecallTask`. */
  state: StateProof | null
  /** The newest proposals that the node has attested and that start from `state` or after a `stateFrom`, oldest first. */
  proposals: RecalledProposal[]
}

/** A node’s answer to a `RecallTask`. `deployments` is empty if the node keeps no version of them. */
export interface RecallResult {
  deployments: RecalledDeployment[]
  /** The `after` of the next page, or null on the last page. */
  next: Hex | null
  /** The answers to `calls`, and to `countersign` or `carry`. A node ignores a request that is newer than its version. */
  callPage?: CallPage
  countersignature?: Hex | null
}

/** Some of the calls that a node has signed for a deployment, newest first. */
export interface CallPage {
  calls: KeptCall[]
  next: RecordRank | null
  /** On the first page: the runs from whose state a later run has started. */
  stateWriters: Hex[]
  /** Since when the node has kept calls, or 0 if it has from the deployment’s start. */
  sinceMs: number
}

export type RecordRank = readonly [major: number, minor: number]

/** The content of each kind of record that a node keeps so that its deployments can outlive their installation. */
export interface RecoveryContent {
  version: Pick<RecalledDeployment, 'deployment' | 'signedAct' | 'bundleText'>
  transfer: SignedTransfer
  account: DeploymentAccount
  state: StateProof
  /** Its bundle is in the `version` record of its terms. */
  proposal: Omit<RecalledProposal, 'bundleText'>
  run: { dueMs: number }
  runAct: SignedAct
  seals: SealCiphertexts[]
  call: KeptCall
  callLog: Pick<CallPage, 'sinceMs'>
  stateWriter: Hex
  /** The time of each of these four is its rank. */
  stateLoss: null
  watermark: Pick<MemberTask, 'failedMs'>
  contact: null
  outage: { startedMs: number }
  /** The whole list. Simulated workers keep this kind too. */
  keyChanges: SignedAct[]
  /** The whole list. */
  latestCalls: LatestCall[]
  /** Its rank is the nonce of an act with a form’s values for a feed. */
  formValues: null
}

/** The calls in one slot of one version, or the call of one retry, with the time of the newest value that was signed for the same write. */
export interface LatestCall {
  termsNonce: number
  slot: number
  retry?: Hex
  /** Null for the retry of a call that no later value replaces. */
  write: { node: string; target: string } | null
  newestMs: number
}

export interface RecoveryRecord<Kind extends keyof RecoveryContent> {
  /** Orders a deployment’s records of one kind. A higher rank is newer. */
  rank: RecordRank
  /** A version’s owner, an account’s chain or a proposal’s run. Other records have none. */
  name?: string
  content: RecoveryContent[Kind]
}

/** The part of the journal that holds copies of deployments. */
export interface RecoveryJournal {
  /** Stores a record unless there is one with its kind, rank and name. */
  keep<Kind extends keyof RecoveryContent>(
    deployment: Hex,
    worker: Hex,
    kind: Kind,
    record: RecoveryRecord<Kind>,
    atMs: number,
  ): Promise<void>
  /** Returns up to `limit` records, newest first. With `before`, it returns only those of a lower rank. */
  kept<Kind extends keyof RecoveryContent>(
    deployment: Hex,
    worker: Hex,
    kind: Kind,
    limit: number,
    before?: RecordRank,
  ): Promise<RecoveryRecord<Kind>[]>
  /** Returns the ids of an owner’s deployments that have a `version` record and follow `after`, in ascending order. */
  deploymentsOf(owner: Hex, worker: Hex, after: Hex, limit: number): Promise<Hex[]>
}

/** Asks a node to sign which version of a deployment it has. The answer comes from its journal, and not from `signedAct`. */
export interface VersionTask extends Pick<MemberTask, 'deployment' | 'signedAct'> {
  challenge: Hex
  worker: { address: Hex }
}

/** The coordinator’s interface to operators’ nodes. Each call goes to the node of `task.worker.address`. */
export interface Nodes extends Pick<Workers, 'observe' | 'attest' | 'signHandover' | 'signExtrinsic'> {
  signVersion(task: VersionTask): Promise<VersionStatement>
  accept(task: AcceptTask): Promise<Acceptance>
  /** @throws {Fault} `deployment_moved`. */
  recall(task: RecallTask): Promise<RecallResult>
  /**
   * Signs only the outcome slot of a run of any age, which proves its state and delivers nothing. The task’s `signedAct` and `run.act` are
   * the run’s own, and may be older than the deployment’s transfer.
   */
  attestOutcome(task: MemberTask, agreement: Agreement): Promise<Attestation[]>
}
