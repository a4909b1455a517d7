import type { Hex } from 'viem'
import type { OwnerAct, SignedAct } from '../deploy/act'
import type { Graph } from '../graph/graph'
import type { DeploymentStatus, OperatorStop, SetStatus } from '../record/statuses'
import type { EpochSeal, NewRun } from './run-store'

/** A deployment as stored. */
export interface DeploymentRecord {
  id: Hex
  owner: Hex
  /** Nonce of the act that started it. */
  nonce: number
  name: string
  workflowId: string | null
  status: DeploymentStatus
  operatorStop: OperatorStop | null
  stakePha: number
  /** The newest version’s number. */
  version: number
  /** When it is due next, Unix ms; null without a schedule or while it does not run. */
  nextMs: number | null
  createdMs: number
  updatedMs: number
}

/** One version of a deployment. */
export interface VersionRecord {
  deploymentId: Hex
  n: number
  bundleId: string
  bundleText: string
  signedAct: SignedAct
  revision: number | null
  createdMs: number
}

/** A deployment together with one of its versions: what workers verify. */
export interface DeploymentVersion {
  deployment: DeploymentRecord
  version: VersionRecord
}

/** A committee registered, or to be registered, on one anchor. */
export interface SignerSetRecord {
  chain: string
  anchor: Hex
  deploymentId: Hex
  version: number
  epoch: number
  members: { index: number; address: Hex }[]
  status: SetStatus
}

/** An owner’s test PHA. */
export interface OwnerAccount {
  owner: Hex
  balancePha: number
  lockedPha: number
  /** The nonce of the owner’s next act. */
  nextNonce: number
}

/** What an owner’s act changes, verified before. */
export interface ActChange {
  signed: SignedAct
  message: string
  atMs: number
  /** PHA that the owner’s balance changes by; negative locks. */
  balancePha: number
  /** The deployment that the change was worked out from; null for a new one. */
  seen: DeploymentRecord | null
  deployment: {
    id: Hex
    name?: string
    workflowId?: string | null
    status: DeploymentStatus
    operatorStop: OperatorStop | null
    stakePha: number
    /** A new version. */
    version?: { n: number; bundleId: string; bundleText: string; revision: number | null; drawing: Graph | undefined }
    /** The chain that wakes the new version, and by which trigger. */
    wokenBy?: { chain: string; brick: string } | null
    /** When it is due next; null never. */
    nextMs: number | null
  }
}

/** What the operator changes about a deployment. Closing it gives its stake back to its owner. */
export interface StopChange extends Pick<DeploymentRecord, 'status' | 'operatorStop' | 'nextMs'> {
  /** The deployment that the change was worked out from. */
  seen: DeploymentRecord
  /** Why its runs end of which nothing has left for a chain; null leaves them. */
  cancel: { code: string; reason: string; remedy: string } | null
  atMs: number
}

/**
 * What became of a run that a message was to start. `exists`: the message came before. `skipped`: runs follow one another, and one has not ended.
 * `stale`: the deployment does not run that version any more.
 */
export type StartOutcome = 'created' | 'exists' | 'skipped' | 'stale'

/** What became of a run that an owner’s act was to start. `replayed`: the act’s nonce was used. `busy`: runs follow one another, and one has not ended. */
export type PressOutcome = 'created' | 'replayed' | 'busy' | 'stale'

/** Deployments, owners, epochs and signer sets. */
export interface DeploymentStore {
  /** The owner’s account, as it would be if absent. */
  owner(owner: Hex): Promise<OwnerAccount>
  /**
   * Applies an act once. `replayed`: its nonce was used. `overtaken`: a newer act about the deployment came first. `short`: the balance does not
   * cover it. `stale`: the deployment is no longer as it was seen.
   */
  applyAct(change: ActChange): Promise<'applied' | 'replayed' | 'overtaken' | 'short' | 'stale'>
  /** Applies what the operator does, which is no act of the owner; gives how many runs it cancelled. */
  applyStop(change: StopChange): Promise<number | 'stale'>
  /** Starts a run with the owner’s act that it carries, once; `message` is what was signed. Only `created` uses the act’s nonce. */
  pressRun(run: NewRun & { act: SignedAct }, message: string): Promise<PressOutcome>
  /** Starts a run of a deployment that runs its version; `skipped` is kept in its place when it is exclusive and meets another. */
  startRun(run: NewRun, skipped: NewRun): Promise<StartOutcome>
  deployment(id: Hex): Promise<DeploymentRecord | null>
  deployments(filter?: { owner?: Hex; ids?: readonly Hex[] }): Promise<DeploymentRecord[]>
  versions(id: Hex): Promise<VersionRecord[]>
  version(id: Hex, n: number): Promise<DeploymentVersion | null>
  /** The owner’s newest act about a deployment, whole; acts that start runs aside. */
  newestAct(id: Hex): Promise<SignedAct | null>
  /** The act that an owner used a nonce for. */
  act(owner: Hex, nonce: number): Promise<OwnerAct | null>
  /** The seal that stands; or the one that gave a randomness, where it is kept, though another has taken its place. */
  epoch(n: number, randomness?: Hex): Promise<EpochSeal | null>
  /** Writes an epoch once, or in the place of the one with the block `instead`, which is kept; returns the one that stands. */
  sealEpoch(seal: EpochSeal, atMs: number, instead?: Hex): Promise<EpochSeal>
  /** The versions of an epoch’s set, by chain; the next number where it is new. @throws {Fault} `epoch_over` when a newer epoch’s set exists. */
  ensureSignerSets(
    set: Omit<SignerSetRecord, 'version' | 'chain' | 'anchor' | 'status'>,
    /** `lost`: the anchor’s newest set, where it has one that is not stored. Those before it are no longer used. */
    anchors: { chain: string; anchor: Hex; lost?: { version: number; epoch: number } | null }[],
    atMs: number,
  ): Promise<Record<string, number>>
  /** Sets of a deployment up to a version, oldest first, on one anchor. */
  signerSets(at: { chain: string; anchor: Hex; deploymentId: Hex; upTo: number }): Promise<SignerSetRecord[]>
  markRegistered(set: Pick<SignerSetRecord, 'chain' | 'anchor' | 'deploymentId' | 'version'>): Promise<void>
}
