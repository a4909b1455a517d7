import type { Hex } from 'viem'
import type { BudgetStore } from './budget-store'
import type { CensusStore } from './census-store'
import type { ChainStore } from './chain-store'
import type { DeploymentStore } from './deployment-store'
import type { FollowStore } from './follow-store'
import type { MonitorStore } from './monitor-store'
import type { NetworkStore } from './network-store'
import type { NoticeStore } from './notice-store'
import type { RelayStore } from './relay-store'
import type { RetentionStore } from './retention-store'
import type { RunRecord, RunStore } from './run-store'
import type { ScheduleStore } from './schedule-store'
import type { SecretStore } from './secret-store'
import type { UsageStore } from './usage-store'
import type { WorkerFaultsStore } from './worker-faults-store'
import type { WorkerRecordStore } from './worker-record-store'

/** What an installation is, as everybody may know. */
export interface InstanceRecord {
  id: string
  rosterSeed: Hex
  rosterSize: number
}

/** What keeps a database from working; `answers` when it only takes no writes. */
export interface DatabaseProblem {
  answers: boolean
  problem: string
  remedy: string
}

/** The runs that one engine holds. They are free again at once when its process dies. */
export interface Claims {
  /**
   * Takes up to `most` runs that something is to be done for and that no other engine holds. Where more wait, each deployment’s share of worker
   * time follows its stake.
   */
  take(most: number, nowMs: number): Promise<RunRecord[]>
  /** Lets go of a run, at the next `take`; `spent` is what its deployment had of the workers. */
  leave(run: Hex, spent?: { deployment: Hex; workerMs: number }): void
  close(): Promise<void>
}

/** Everything durable. Each method is one transaction. */
export interface Store
  extends RunStore,
    DeploymentStore,
    ScheduleStore,
    FollowStore,
    RelayStore,
    SecretStore,
    RetentionStore,
    NoticeStore,
    MonitorStore,
    UsageStore,
    NetworkStore,
    CensusStore,
    WorkerRecordStore,
    WorkerFaultsStore,
    ChainStore,
    BudgetStore {
  /** What this database belongs to; null before the first start. */
  instance(): Promise<InstanceRecord | null>
  /** Writes it down once; returns what stands. */
  saveInstance(instance: InstanceRecord, atMs: number): Promise<InstanceRecord>
  /** How many engine processes are alive. */
  engines(): Promise<number>
  /** What is wrong with the database, within seconds also when it hangs; undefined when it takes writes. */
  trouble(): Promise<DatabaseProblem | undefined>
  /** Takes a lock that lasts until released or the process ends; null while another holds it. */
  tryLead(name: string): Promise<{ release(): Promise<void>; lost: Promise<void> } | null>
  /** Calls back with an id at each notification on a channel, until stopped. */
  listen(
    channel: 'phat_events' | 'phat_chains' | 'phat_deployments' | 'phat_runs' | 'phat_chain_settings' | 'phat_pushes',
    onId: (id: string) => void,
  ): Promise<() => Promise<void>>
  notify(channel: 'phat_chains' | 'phat_deployments' | 'phat_runs' | 'phat_pushes', id: string): Promise<void>
  /** Takes part as an engine, until closed or the process ends. */
  join(): Promise<Claims>
  close(): Promise<void>
}
