import type { Hex } from 'viem'
import type { FaultData, RecipientProgress } from '../../bricks/kit'
import type { StoredDocument } from '../../bricks/kit/storage/upload-request'
import type { Agreement } from '../protocol/agree/agreement'
import type { Acceptance } from '../protocol/attest/acceptance'
import type { Attestation } from '../protocol/attest/attestation'
import type { DecidedWrite } from '../protocol/attest/write-result'
import type { WorkerCard } from '../protocol/committee/committee'
import type { SealedDraw } from '../protocol/committee/epoch-seal'
import type { SignedAct, SignedTransfer } from '../protocol/deploy/act'
import type { ExtrinsicRequest } from '../protocol/polkadot/request'
import type { SealCiphertexts } from '../protocol/sealing/ciphertexts'
import type { ChainId } from './chain'
import type { SignerSetRecord } from './records/deployments'
import type { SealedWorkerFaults } from './records/network'
import type { ObservationRecord, Prepared, RunRecord, StateSnapshot } from './records/runs'
import type { SealedSecret } from './vault'

/** The data about a run that the coordinator sends to a member. The member does not trust the coordinator and verifies all of it. */
export interface MemberTask {
  run: Pick<RunRecord, 'id' | 'triggerKey' | 'input' | 'dueMs' | 'epoch' | 'act'>
  /** What the deployment’s id is derived from. Only a second-generation deployment has `founders`. */
  deployment: {
    id: Hex
    owner: Hex
    nonce: number
    founders?: Hex[]
    /** The deployment’s origin, which is the installation whose id is in the deployment’s id. The default is the task’s sender. */
    instance?: string
    /** The newest transfer. A deployment that has never moved has neither this nor `instance`. */
    transfer?: SignedTransfer
    /** The acts that gave the deployment its approvers and owners, up to the task’s version. `owner` signed the last one. */
    keyChanges?: SignedAct[]
  }
  /** The owner’s signed action that set the deployment terms for this run. */
  signedAct: SignedAct
  /** The owner’s newest act on the deployment. Workers refuse the run if this act paused or closed the deployment. */
  newestAct: SignedAct
  bundleText: string
  prepared: Prepared
  /** The inputs from which the member repeats the committee draw to verify it. Null for named operators. */
  draw: SealedDraw | null
  state: StateProof
  /** The owner’s secrets that the bundle refers to, encrypted. The worker’s host decrypts them. */
  secrets: SealedSecret[]
  /** The ciphertexts of the terms’ `sealed` secrets, which only the named operators’ nodes can decrypt. */
  ciphertexts?: SealCiphertexts[]
  /** For nodes: all messages that arrived before this time, or all events of earlier blocks, have been carried out or have failed. */
  watermarkMs?: number
  /** The arrival times of the oldest messages before the watermark that are open items. */
  failedMs?: number[]
  /** A storage proof of the Substrate event that started the run, for members whose RPC nodes have pruned its block’s state. */
  eventProof?: Hex[]
  /** The admin’s fault-injection setting. Each worker determines for itself whether the setting applies to it. */
  faults: SealedWorkerFaults | null
  /** The committee member that this task is for. */
  worker: WorkerCard
}

/** An effect to perform, with the agreement and attestations which prove that a quorum attested its run. */
export interface EffectTask {
  step: string
  agreement: Agreement
  attestations: Attestation[]
  /** The recipients that earlier attempts have finished with. */
  recipients?: RecipientProgress | null
  /** For a step after a write: that write’s result, which no signature covers. */
  decided?: DecidedWrite | undefined
}

/** The result of one attempt at an effect: a one-line summary for users, or the fault with what a retry needs to know. */
export type EffectResult =
  | { ok: true; line: string; document?: StoredDocument }
  | { ok: false; fault: FaultData; retryAfterMs: number; recipients: RecipientProgress | null }

/** A state snapshot with the signatures of the committee that produced it. The empty state, version 0, needs no proof. */
export interface StateProof extends StateSnapshot {
  proof: StateWitness | null
}

/** The proof of a state snapshot: the attestations of the run that produced it, and the inputs to repeat that run’s committee draw. */
export interface StateWitness {
  run: Hex
  /** The owner’s act for the deployment version that the run executed. */
  signedAct: SignedAct
  kind: 'settle' | 'skip' | 'fail'
  epoch: number
  randomness: Hex
  epochBlock: string
  /** Null if named operators signed the snapshot. */
  draw: SealedDraw | null
  /** The hash of the run’s effects, which is part of the outcome that the members signed. Null if the workflow has no effects. */
  effects: Hex | null
  attestations: Attestation[]
}

/** A member’s observation, with the time that it took to evaluate the workflow’s head. */
export type MemberObservation = ObservationRecord & {
  worker: Hex
  tookMs: number
  /** The member’s clock when it responded, in Unix ms. It distinguishes an observation from before an outage from one by a wrong clock. */
  clockMs?: number
}

/** An attestation as a member returns it. `of` is only present if a dishonest member signed something other than the expected content. */
export type MemberAttestation = Attestation & {
  /** The full content that the member signed, if it differs from what the observation set implies. */
  of?: unknown
}

/** A committee as the coordinator claims it was drawn, with the inputs that a member needs to repeat the draw. */
export interface DrawnSet {
  /** The set’s version number among the deployment’s signer sets on one anchor. */
  version: number
  epoch: number
  randomness: Hex
  /** The number of the block that the draw’s randomness comes from, as a decimal string. */
  epochBlock: string
  draw: SealedDraw
  /** The owner’s signed action that set the deployment terms under which this committee was drawn. */
  signedAct: SignedAct
  members: { index: number; address: Hex }[]
}

/** A signer set that was registered between a backup and its restore. The chain has its members, but the inputs of its draw are lost. */
export type LostSet = Pick<DrawnSet, 'version' | 'members'>

/** A request to a member of the outgoing signer set to sign the handover to the next set on one anchor. */
export interface SignSetTask {
  deployment: MemberTask['deployment']
  chain: ChainId
  anchor: Hex
  outgoing: DrawnSet | LostSet
  next: DrawnSet
  /** When the signature expires, in Unix ms. Only the second-generation anchor takes a deadline. */
  deadlineMs?: number
  worker: { index: number; address: Hex }
}

/** A request to a named operator to state that its node serves these terms. */
export type AcceptTask = Pick<MemberTask, 'deployment' | 'signedAct' | 'bundleText' | 'ciphertexts' | 'worker'>

/** A request to sign the registration of the operators that `signedAct` names, as the next signer set on one chain. */
export interface HandoverTask extends Pick<MemberTask, 'deployment' | 'signedAct'> {
  chain: ChainId
  /** The set that is current on the chain. Version 0 means that there is none, and the members are the founders. */
  outgoing: { version: number; addresses: Hex[] }
  acceptances: Acceptance[]
  /** When the signature expires, in Unix ms. */
  deadlineMs: number
  worker: { index: number; address: Hex }
}

/**
 * A request to sign one extrinsic on a Substrate chain. `signedAct` sets the terms that apply, and `newestAct` proves that a deployment is
 * closed. A handover brings the `draw` of the next simulated committee, or the `acceptances` of the next operators.
 */
export interface ExtrinsicTask extends Pick<MemberTask, 'deployment' | 'signedAct' | 'newestAct'> {
  request: ExtrinsicRequest
  draw?: Omit<DrawnSet, 'version' | 'signedAct'>
  acceptances: Acceptance[]
  worker: { index: number; address: Hex }
}

/** Identifies one version of a deployment’s signer set on one anchor. */
export type SignerSetKey = Pick<SignerSetRecord, 'chain' | 'anchor' | 'deploymentId' | 'version'>

/**
 * The coordinator’s interface to workers. Each call is made on behalf of one worker. A thrown Fault counts as no response from that worker.
 */
export interface Workers {
  /** Returns the addresses of the workers at the given roster indexes. */
  addresses(indexes: readonly number[]): Promise<Hex[]>
  /** Returns the workers’ compressed public keys, from which their accounts on Substrate chains are derived. */
  publicKeys(indexes: readonly number[]): Promise<Hex[]>
  observe(task: MemberTask): Promise<MemberObservation>
  attest(task: MemberTask, agreement: Agreement): Promise<MemberAttestation[]>
  /** Signs only the outcome of a stateful run of any age, which proves the state that it has left. */
  attestOutcome(task: MemberTask, agreement: Agreement): Promise<Attestation[]>
  /** Performs one effect of a run that a quorum attested. It throws only if the member refuses the task or does not respond. */
  perform(task: MemberTask, effect: EffectTask): Promise<EffectResult>
  signSet(task: SignSetTask): Promise<Hex>
  signHandover(task: HandoverTask): Promise<Hex>
  /** Returns the member’s signature over the extrinsic that it built from the task. */
  signExtrinsic(task: ExtrinsicTask): Promise<Hex>
  stop(): Promise<void>
}

/**
 * The nonces of the newest owner’s acts that a worker has seen for a deployment: the newest of any kind, and the newest that set the
 * deployment terms.
 */
export interface SeenActs {
  act: number
  terms: number
}

/** A report that a member signed, with what it takes to look it up on chain. Times are Unix ms. */
export interface SignedDelivery {
  chain: ChainId
  anchor: Hex
  slot: number
  receiver: Hex
  isFeed: boolean
  /** Set if the report writes its feeds through a group. The anchor then records its delivery, as it does for a call. */
  isGroup?: boolean | undefined
  /** Set for a feed write of a workflow with a brick such as Only once. Later runs wait for it as for a call. */
  isOnlyWrite?: boolean | undefined
  /** Whether the call answers a contract’s request. */
  isAnswer?: boolean
  observedAtMs: number
  validUntilMs: number
}

/** One entry of the log in which members record the newest state that they have started from. */
export interface StateLogEntry {
  /** The entry’s position in the log, from 1. */
  seq: number
  /** The nonce of the terms under which the state was signed. With `version`, it orders all states of a deployment. */
  termsNonce: number
  version: number
  /** Distinguishes this state from another that a quorum signed with the same version. */
  stateHash: Hex
  /** The run that signed `deliveries` from this state, or null. */
  run: Hex | null
  deliveries: SignedDelivery[]
}

/** The workers’ own append-only storage. It keeps a worker from contradicting itself across retries and restarts. */
export interface Journal {
  /**
   * Stores a worker’s observation of a run unless it already has one, so that the coordinator cannot retry until it gets a value it
   * prefers. `said` is the first observation, or null if that has been pruned. `seen` holds the newest acts on the deployment that the
   * worker has seen.
   */
  observe(deployment: Hex, observation: MemberObservation, atMs: number): Promise<{ said: MemberObservation | null; seen: SeenActs }>
  /**
   * Binds a worker to one observation set for a run and stores its signatures, atomically. The first binding wins: `bound` is the hash of
   * the set that the worker is bound to, and `standing` holds its stored signatures for that set.
   */
  sign(
    run: Hex,
    worker: Hex,
    setHash: Hex,
    signed: readonly Pick<Attestation, 'slot' | 'digest' | 'signature'>[],
    atMs: number,
  ): Promise<{ bound: Hex; standing: Attestation[] }>
  /** Whether a worker outside `members` is bound to a set for this run. */
  isSignedByOthers(run: Hex, members: readonly Hex[]): Promise<boolean>
  /** Records that a worker has seen acts on a deployment, and returns the highest nonces that it has ever seen. */
  see(deployment: Hex, worker: Hex, shown: SeenActs, atMs: number): Promise<SeenActs>
  /** Records the signer set whose handover a worker signs for a version. The first record wins, and its hash is returned. */
  vouch(setKey: SignerSetKey, worker: Hex, signersHash: Hex, atMs: number): Promise<Hex>
  /** Stores an owner’s act unless the worker has one with that nonce, and returns the stored one. */
  storeAct(deployment: Hex, worker: Hex, signed: SignedAct, atMs: number): Promise<SignedAct>
  /** Returns the act with the highest nonce that `storeAct` has stored, or null. With `actions`, only those count. */
  newestAct(deployment: Hex, worker: Hex, actions?: readonly SignedAct['act']['action'][]): Promise<SignedAct | null>
  /** Returns the newest entry of a state log, or null. `holder` is a node’s address, or `0x` for all simulated workers together. */
  latestStateEntry(deployment: Hex, holder: Hex): Promise<StateLogEntry | null>
  /** Appends to a state log by compare-and-swap. Returns false if it already has an entry with this `seq`. */
  appendStateEntry(deployment: Hex, holder: Hex, entry: StateLogEntry, atMs: number): Promise<boolean>
  close(): Promise<void>
}
