import type { Hex } from 'viem'
import type { Value } from '../../bricks/kit'
import type { Agreement } from '../agree/agreement'
import type { Attestation, ResolvedTarget } from '../attest/attestation'
import type { Committee } from '../committee/committee'
import type { SignedAct } from '../deploy/act'
import type { StepTrace } from '../evaluate/evaluate'
import type { Exchange, Observation } from '../observe/observation'
import type { NewRunEvent, RunEvent } from '../record/events'
import type { EffectStatus, RunStatus, SettlementStatus } from '../record/statuses'

export type { EffectStatus, RunStatus, SettlementStatus } from '../record/statuses'

/** An epoch: the block that fixes its randomness, and who may be drawn in it. */
export interface EpochSeal {
  n: number
  randomness: Hex
  blockNumber: bigint
  blockHash: Hex
  /** Packed; null for an epoch that began before rosters were sealed. */
  roster: Uint8Array | null
  /** Who signed roster and randomness; none in such an epoch. */
  gatekeepers: { address: Hex; signature: Hex }[]
}

/** What is fixed for a run before its first observation. */
export interface Prepared {
  committee: Committee
  randomness: Hex
  /** Decimal string. */
  epochBlock: string
  /** Settle step → its targets, each with the version of the committee’s signer set there. */
  targets: Record<string, ResolvedTarget[]>
  /** Version of the state snapshot; 0 is empty. */
  stateVersion: number
  /** Said beside the reason in which the run ends, such as due times missed before it. */
  note: string
}

/** A run as stored. Times are Unix ms. */
export interface RunRecord {
  id: Hex
  /** Counts the deployment’s runs from 1. */
  number: number
  deploymentId: Hex
  version: number
  triggerKey: string
  input: Value
  dueMs: number
  epoch: number
  status: RunStatus
  reason: string
  /** The owner’s signed act of a manual run. */
  act: SignedAct | null
  prepared: Prepared | null
  deadlineMs: number | null
  /** From when on an engine had something to do for it, when it was read. */
  wakeMs: number | null
  createdMs: number
  endedMs: number | null
  /** When its details were cleared: what prepared it, its events but the last ones, observations and signatures are gone. */
  clearedMs: number | null
}

/** A run about to start. */
export interface NewRun {
  run: Hex
  deployment: Hex
  version: number
  triggerKey: string
  input: Value
  dueMs: number
  epoch: number
  status: RunStatus
  reason?: string
  act?: SignedAct
  atMs: number
  endedMs?: number
  /** Refuse while another run of the deployment has not ended. */
  exclusive: boolean
  events: NewRunEvent[]
  /** Not to be driven before this time; `atMs` when absent. */
  wakeMs?: number
}

/** An observation with what came with it. */
export interface ObservationRecord extends Observation {
  hash: Hex
  exchanges: Exchange[]
  trace: Record<string, StepTrace>
}

/** New facts about one settlement; applied only in the states named. */
export interface SettlementChange {
  slot: number
  from: readonly SettlementStatus[]
  status: SettlementStatus
  txHash?: Hex
  blockNumber?: string | null
  blockHash?: Hex | null
  gasUsed?: string
  gasPriceWei?: string
  delivered?: boolean | null
  /** What became of its nonce with it. */
  nonceStatus?: 'mined' | 'reverted'
}

/** One change of a run: rows and events, all or nothing, and only from the states named. */
export interface RunChange {
  run: Hex
  from: readonly RunStatus[]
  to?: RunStatus
  reason?: string
  prepared?: Prepared
  deadlineMs?: number
  endedMs?: number | null
  atMs: number
  events?: NewRunEvent[]
  /** From when on an engine has something to do for the run; null when nothing. A run that ends, its effects too, has nothing left. */
  wakeMs?: number | null
  /** The `wakeMs` that the run was claimed with: where it has changed since, the earlier of the two stands. */
  seenWakeMs?: number | null
  observations?: (ObservationRecord & { worker: Hex })[]
  agreement?: Agreement
  attestations?: Attestation[]
  states?: { step: string; version: number; value: Value }[]
  settlement?: SettlementChange
  /** Refused, with all else of the change, when every effect named is done or given up already. */
  effects?: EffectChange[]
}

/** New facts about one effect. */
export interface EffectChange {
  step: string
  status: EffectStatus
  /** Attempts that failed. */
  tries?: number
  worker?: Hex
  /** What came of it, in words. */
  detail?: string
}

/** An effect’s row. */
export interface EffectRecord {
  step: string
  status: EffectStatus
  tries: number
  worker: Hex | null
  detail: string
  updatedMs: number
}

/** A state snapshot with the run that made it; version 0 is empty. */
export interface StateSnapshot {
  version: number
  values: Record<string, Value>
  run: Hex | null
}

/** Runs and what belongs to them. */
export interface RunStore {
  /** False, and nothing changed, when the run is in another state or the row is there already. */
  advance(change: RunChange): Promise<boolean>
  run(id: Hex): Promise<RunRecord | null>
  runs(filter: { deployment?: Hex; before?: number; limit: number }): Promise<RunRecord[]>
  events(run: Hex, afterSeq: number): Promise<RunEvent[]>
  /** Signed observations, without what came with them. */
  observations(run: Hex): Promise<Observation[]>
  observationRecords(run: Hex): Promise<ObservationRecord[]>
  agreement(run: Hex): Promise<Agreement | null>
  attestations(run: Hex): Promise<Attestation[]>
  effects(run: Hex): Promise<EffectRecord[]>
  /** The newest snapshot, or the one of a version. */
  state(deployment: Hex, version?: number): Promise<StateSnapshot>
  /** Has engines look at every run that is settling. */
  wakeSettling(atMs: number): Promise<void>
}
