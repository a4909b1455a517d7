import type { Hex } from 'viem'
import type { SignedAct, SignedTransfer } from '../../protocol/deploy/act'
import type { DeploymentAccount } from '../../protocol/polkadot/request'
import type { AdminStop, DeploymentStatus, SetStatus } from '../../protocol/record/statuses'
import type { SealCiphertexts } from '../../protocol/sealing/ciphertexts'
import type { Graph } from '../../workflow/graph/graph'
import type { SealedSecret } from '../vault'
import type { NewRun } from './runs'

/** A one-click fix for an incident: new values for settings of the brick `node`. A `null` value removes the setting. */
export interface IncidentFix {
  title: string
  node: string
  settings: Readonly<Record<string, unknown>>
}

/** A problem with a deployment of which its owner is notified. `mend` is its one-click fix, if it has one. */
export interface Incident {
  deploymentId: Hex
  /** The brick and data source that the incident concerns, or an empty string if it concerns the whole deployment. */
  subject: string
  code: string
  text: string
  remedy: string
  /** The text of the notification that is sent when the incident is resolved. */
  overText: string
  mend: IncidentFix | null
  sinceMs: number
}

/** An incident that is open now. `streak` is present if the incident is a series of failed runs. */
export interface OpenIncident extends Incident {
  streak?: { runs: number; lastRunId: string }
}

/** A deployment’s row. */
export interface DeploymentRecord {
  id: Hex
  owner: Hex
  /** The nonce of the owner’s act that created the deployment, which may have been on another installation. */
  nonce: number
  /** Present for a deployment on the second generation of contracts. */
  founders?: Hex[]
  /** The installation that created the deployment. It is present once the deployment has been transferred, and so is `transfer`. */
  instance?: string
  transfer?: SignedTransfer
  /** The acts that gave the deployment its approvers and owners, oldest first. */
  keyChanges?: SignedAct[]
  name: string
  workflowId: string | null
  status: DeploymentStatus
  operatorStop: AdminStop | null
  stakePha: number
  /** The number of the deployment’s newest version. */
  version: number
  /** The next scheduled time, in Unix ms. Null if the deployment has no schedule or is not running. */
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

/** A signer set: a committee that is registered, or waiting to be registered, on one chain’s anchor. */
export interface SignerSetRecord {
  chain: string
  anchor: Hex
  deploymentId: Hex
  version: number
  epoch: number
  members: { index: number; address: Hex }[]
  status: SetStatus
}

/** The changes that an owner’s act causes. The caller has already verified the act. */
export interface ActChange {
  signed: SignedAct
  message: string
  atMs: number
  /** The change to the owner’s balance, in PHA. It is negative when stake is locked. */
  balancePha: number
  /** The deployment as it was read when the change was computed, for optimistic concurrency. Null for a new deployment. */
  seen: DeploymentRecord | null
  /** The secrets that a new owner gets from the former one. */
  inherited?: SealedSecret[]
  /** Whether `seen` is paused and watches chain events, so that skipping blocks loses work. */
  missesEvents?: boolean
  deployment: {
    id: Hex
    name?: string
    workflowId?: string | null
    status: DeploymentStatus
    operatorStop: AdminStop | null
    stakePha: number
    /** The new version, if the act creates one. `drawing` is the graph as it was in the editor. */
    version?: { n: number; bundleId: string; bundleText: string; revision: number | null; drawing: Graph | undefined }
    /** The deployment’s key changes, if the act adds one or brings them from the nodes. */
    keyChanges?: SignedAct[] | undefined
    /** The ciphertexts of the new version’s seals. */
    seals?: { hash: Hex; ciphertexts: SealCiphertexts }[]
    /** What a transfer brings from the nodes. `signedAct` sets the terms of `version`, and `accounts` are by Substrate chain. */
    recalled?: { instance: string; nonce: number; founders: Hex[]; signedAct: SignedAct; accounts: Record<string, DeploymentAccount> }
    /** The runs whose open items report what a transfer could not bring back. */
    lostWork?: readonly NewRun[]
    /** For a deployment that is new here and has lost its state: the chains to search for its earlier calls, from when, and the time of the loss. */
    lostStateSearches?: readonly { chain: string; fromMs: number; stateLostMs: number }[] | undefined
    /** From when the scheduled times of a deployment that is new here may be unpaid. */
    paydaysFromMs?: number | undefined
    /** The block time from which a transferred deployment’s new chain cursor starts. */
    backfillFromMs?: number | undefined
    /** The chain and the trigger brick that start the new version’s runs, if it has a chain trigger. */
    wokenBy?: { chain: string; brick: string } | null
    /** The next scheduled time, or null for none. */
    nextMs: number | null
  }
}

/** An admin’s action on a deployment: pausing it, lifting that pause, or closing it. Closing returns the stake to the owner. */
export interface StopChange extends Pick<DeploymentRecord, 'status' | 'operatorStop' | 'nextMs'>, Pick<ActChange, 'missesEvents'> {
  /** Whether a chain trigger that runs again continues where it stopped. */
  catchUp?: boolean
  /** The deployment as it was read when the change was computed, for optimistic concurrency. */
  seen: DeploymentRecord
  /** If set, runs that have not yet sent anything to a chain are cancelled with this reason. If null, they continue. */
  cancel: { code: string; reason: string; remedy: string } | null
  atMs: number
}

/** The public identity of an installation. */
export interface InstanceRecord {
  id: string
  /** The seed and size from which the first list of simulated workers is generated. */
  rosterSeed: Hex
  rosterSize: number
}
