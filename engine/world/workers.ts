import type { Hex } from 'viem'
import type { Agreement } from '../agree/agreement'
import type { Attestation } from '../attest/attestation'
import type { WorkerCard } from '../committee/committee'
import type { SealedDraw } from '../committee/epoch-seal'
import type { SignedAct } from '../deploy/act'
import type { ChainId } from './chain'
import type { SignerSetRecord } from './deployment-store'
import type { ObservationRecord, Prepared, RunRecord, StateSnapshot } from './run-store'
import type { SealedSecret } from './vault'
import type { SealedWorkerFaults } from './worker-faults-store'

/** A run as the coordinator shows it to a member, who believes none of it unchecked. */
export interface MemberTask {
  run: Pick<RunRecord, 'id' | 'triggerKey' | 'input' | 'dueMs' | 'epoch' | 'act'>
  deployment: { id: Hex; owner: Hex; nonce: number }
  /** The owner’s act whose terms the run follows. */
  signedAct: SignedAct
  /** The owner’s newest act about the deployment: workers run nothing that it paused or closed. */
  newestAct: SignedAct
  bundleText: string
  prepared: Prepared
  /** What the committee is drawn from again. */
  draw: SealedDraw
  state: StateProof
  /** The owner’s secrets that the bundle names, sealed; the worker’s host opens them. */
  secrets: SealedSecret[]
  /** Which part of the workers the operator wants to misbehave; each finds out for itself whether it is meant. */
  faults: SealedWorkerFaults | null
  /** Which member of the committee it is asked of. */
  worker: WorkerCard
}

/** An effect to perform, with what shows that its run was attested. */
export interface EffectTask {
  step: string
  agreement: Agreement
  attestations: Attestation[]
}

/** A state snapshot with the signatures of the committee that made it; version 0 needs none. */
export interface StateProof extends StateSnapshot {
  proof: StateWitness | null
}

/** Who made a snapshot: the run’s committee can be drawn again from this. */
export interface StateWitness {
  run: Hex
  /** The version that it ran. */
  signedAct: SignedAct
  kind: 'settle' | 'skip' | 'fail'
  epoch: number
  randomness: Hex
  epochBlock: string
  draw: SealedDraw
  /** What the run’s effects were signed with; null where the plan has none. */
  effects: Hex | null
  attestations: Attestation[]
}

/** A member’s observation, with how long its head took. */
export type MemberObservation = ObservationRecord & { worker: Hex; tookMs: number }

/** A signature as a member hands it out. An honest one signs only what follows from the set, so it need not say what that is. */
export type MemberAttestation = Attestation & {
  /** What it signed where that is something else, whole. */
  of?: unknown
}

/** A committee as the coordinator claims that it was drawn, with what it can be drawn from again. */
export interface DrawnSet {
  /** Its number among the deployment’s sets on one anchor. */
  version: number
  epoch: number
  randomness: Hex
  /** Decimal string. */
  epochBlock: string
  draw: SealedDraw
  /** The owner’s act whose terms it was drawn by. */
  signedAct: SignedAct
  members: { index: number; address: Hex }[]
}

/** A set that was registered between a backup and its restore: the chain has its members, and nobody what they were drawn from. */
export type LostSet = Pick<DrawnSet, 'version' | 'members'>

/** A signer set that a member of the outgoing one is asked to vouch for, on one anchor. */
export interface SignSetTask {
  deployment: MemberTask['deployment']
  chain: ChainId
  anchor: Hex
  outgoing: DrawnSet | LostSet
  next: DrawnSet
  worker: { index: number; address: Hex }
}

/** One version of a deployment’s signers on one anchor. */
export type SetPlace = Pick<SignerSetRecord, 'chain' | 'anchor' | 'deploymentId' | 'version'>

/** The workers’ side. Each call acts as one worker; a fault means that it does not answer. */
export interface Workers {
  /** Addresses of workers by their position in the roster. */
  addresses(indexes: readonly number[]): Promise<Hex[]>
  observe(task: MemberTask): Promise<MemberObservation>
  attest(task: MemberTask, agreement: Agreement): Promise<MemberAttestation[]>
  /** Performs one effect of a run that a quorum attested; resolves with one line for people. */
  perform(task: MemberTask, effect: EffectTask): Promise<string>
  signSet(task: SignSetTask): Promise<Hex>
  stop(): Promise<void>
}

/** Nonces of the newest act about a deployment, and of the newest that sets its terms. */
export interface SeenActs {
  act: number
  terms: number
}

/** A worker’s own durable storage. */
export interface Journal {
  /**
   * Keeps a worker’s first observation of a run; returns the one that stands, now or from before, and the newest acts about the deployment that the
   * worker was ever shown. `said` is null once it was long ago.
   */
  observe(deployment: Hex, observation: MemberObservation, atMs: number): Promise<{ said: MemberObservation | null; seen: SeenActs }>
  /** Binds a worker to one set for a run and keeps its signatures for it, together; returns the set that it is bound to and what stands. */
  sign(
    run: Hex,
    worker: Hex,
    setHash: Hex,
    signed: readonly Pick<Attestation, 'slot' | 'digest' | 'signature'>[],
    atMs: number,
  ): Promise<{ bound: Hex; standing: Attestation[] }>
  /** Remembers that a worker was shown acts of a deployment; returns the newest nonces that it ever was. */
  see(deployment: Hex, worker: Hex, shown: SeenActs, atMs: number): Promise<SeenActs>
  /** Remembers which set a worker vouched for as a version; returns the hash of the one that it vouched for, now or from before. */
  vouch(place: SetPlace, worker: Hex, signersHash: Hex, atMs: number): Promise<Hex>
  close(): Promise<void>
}
