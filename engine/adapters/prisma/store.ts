import type { Hex } from 'viem'
import * as z from 'zod'
import type { InstanceRecord } from '../../interfaces'
import { openDatabase } from './client'
import { hex } from './column-schemas'
import { type DatabaseProblem, openHealthCheck } from './health-check'
import { createLeaderLocks, type LeaderLock } from './leader-lock'
import { createListener } from './listen'
import { explainingOutages } from './outage'
import { type Pool, sharedOrOwnPool } from './pool'
import { type Claims, ENGINE_LOCK, joinEngines } from './queries/claim-runs'
import { createFenceStore, type FenceStore } from './recovery/fence-store'
import { createPaydayStore, type PaydayStore } from './recovery/payday-store'
import { createRecallStore, type RecallStore } from './recovery/recall-store'
import { createScanStore, type ScanStore } from './recovery/scan-store'
import { toHex } from './rows'
import { createSafeguardStore, type SafeguardStore } from './safeguards/safeguard-store'
import { createSession } from './session'
import { withTransactionLock } from './shared-transaction'
import { openSql } from './sql'
import { type AlertStore, createAlertStore } from './stores/alert-store'
import { type ApproverKeyStore, createApproverKeyStore } from './stores/approver-key-store'
import { type BudgetStore, createBudgetStore } from './stores/budget-store'
import { type ChainStore, createChainStore } from './stores/chain-store'
import { type ChainTriggerStore, createChainTriggerStore } from './stores/chain-trigger-store'
import { createDeploymentStore, type DeploymentStore } from './stores/deployment-store'
import { createDispatchStore, type DispatchStore } from './stores/dispatch-store'
import { createFundingStore, type FundingStore } from './stores/funding-store'
import { createHealthStore, type HealthStore } from './stores/health-store'
import { createHostLimitStore, type HostLimitStore } from './stores/host-limit-store'
import { type MonitorStore, openMonitorStore } from './stores/monitor-store'
import { createOpenItemStore, type OpenItemStore } from './stores/open-item-store'
import { createOperatorStore, type OperatorStore } from './stores/operator-store'
import { createPayListStore, type PayListStore } from './stores/pay-list-store'
import { createPaymentMigrationStore, type PaymentMigrationStore } from './stores/payment-migration-store'
import { createPaymentScanStore, type PaymentScanStore } from './stores/payment-scan-store'
import { createPaymentStore, type PaymentStore } from './stores/payment-store'
import { createProposalStore, type ProposalStore } from './stores/proposal-store'
import { createPublicationStore, type PublicationStore } from './stores/publication-store'
import { createQueueStore, type QueueStore } from './stores/queue-store'
import { createRecoveredStateStore, type RecoveredStateStore } from './stores/recovered-state-store'
import { createRejectionStore, type RejectionStore } from './stores/rejection-store'
import { createRelayStore, type RelayStore } from './stores/relay-store'
import { createRetentionStore, type RetentionStore } from './stores/retention-store'
import { createRunStore, type RunStore } from './stores/run-store'
import { createScheduleStore, type ScheduleStore } from './stores/schedule-store'
import { createSecretStore, type SecretStore } from './stores/secret-store'
import { type CensusStore, createCensusStore } from './stores/simulator/census-store'
import { createNetworkStore, type NetworkStore } from './stores/simulator/network-store'
import { createWorkerFaultsStore, type WorkerFaultsStore } from './stores/simulator/worker-faults-store'
import { createWorkerRecordStore, type WorkerRecordStore } from './stores/simulator/worker-record-store'
import { createNodeLagStore, createStallStore, type NodeLagStore, type StallStore } from './stores/stall-store'
import { createSubstrateStore, type SubstrateStore } from './stores/substrate-store'
import { createUsageStore, type UsageStore } from './stores/usage-store'

export type { DatabaseProblem } from './health-check'
export type { Claims } from './queries/claim-runs'
export type { CommitteeMember } from './queries/committee-members'
export type { SourceCheck } from './queries/source-checks'
export type { SpendingHistory } from './queries/spending-history'
export type * from './queries/start-runs'
export type { FenceSummary } from './recovery/fence-store'
export type { PaydayCheck, Paydays } from './recovery/payday-store'
export type { DueRecall, MadeCall, RecoveredCall } from './recovery/recall-store'
export type { CallScan } from './recovery/scan-store'
export type * from './stores/alert-store'
export type { ApproverKeyRecord } from './stores/approver-key-store'
export type * from './stores/budget-store'
export type * from './stores/chain-store'
export type * from './stores/chain-trigger-store'
export type * from './stores/deployment-store'
export type { UnpaidOfSafe } from './stores/funding-store'
export type * from './stores/health-store'
export type * from './stores/host-limit-store'
export type * from './stores/monitor-store'
export type * from './stores/node-copy-store'
export type * from './stores/node-task-store'
export type * from './stores/open-item-store'
export type * from './stores/operator-store'
export type { UnmigratedItem } from './stores/payment-migration-store'
export type { PayingDeployment, PaymentCursor } from './stores/payment-scan-store'
export type * from './stores/proposal-store'
export type * from './stores/publication-store'
export type * from './stores/rejection-store'
export type * from './stores/relay-store'
export type * from './stores/retention-store'
export type * from './stores/run-store'
export type * from './stores/schedule-store'
export type * from './stores/secret-store'
export type * from './stores/simulator/census-store'
export type * from './stores/simulator/network-store'
export type * from './stores/simulator/worker-record-store'
export type * from './stores/stall-store'

/** All of the engine’s persistent state. Each method is one transaction. Each part is declared beside its implementation, in `stores/`. */
export interface Store
  extends RunStore,
    QueueStore,
    DeploymentStore,
    DispatchStore,
    ScheduleStore,
    PaydayStore,
    ChainTriggerStore,
    RecoveredStateStore,
    RecallStore,
    FenceStore,
    ScanStore,
    RelayStore,
    SecretStore,
    RetentionStore,
    AlertStore,
    OpenItemStore,
    PayListStore,
    PaymentStore,
    PaymentScanStore,
    ProposalStore,
    ApproverKeyStore,
    PublicationStore,
    MonitorStore,
    FundingStore,
    PaymentMigrationStore,
    HealthStore,
    HostLimitStore,
    UsageStore,
    SafeguardStore,
    NetworkStore,
    CensusStore,
    WorkerRecordStore,
    WorkerFaultsStore,
    ChainStore,
    RejectionStore,
    StallStore,
    NodeLagStore,
    SubstrateStore,
    OperatorStore,
    BudgetStore {
  /** Returns the installation that this database belongs to, or null before the first start. */
  instance(): Promise<InstanceRecord | null>
  /** Stores the installation’s identity unless one is already stored, and returns the identity in effect. */
  saveInstance(instance: InstanceRecord, atMs: number): Promise<InstanceRecord>
  /** Returns the registrars’ addresses in ascending order. They are the founders of second-generation deployments with simulated workers. */
  registrars(): Promise<Hex[]>
  saveRegistrars(addresses: readonly Hex[]): Promise<void>
  /** Stores an engine’s `PHAT_PUBLIC_URL`, for a web app that lacks the variable. */
  savePublicUrl(url: string | null): Promise<void>
  /** Returns the number of engine processes that are connected to the database. */
  engines(): Promise<number>
  /** Checks the database’s health, within seconds even if the database hangs. Returns undefined if it accepts writes. */
  checkHealth(): Promise<DatabaseProblem | undefined>
  /**
   * Tries to take the leader lock `name`, and returns null if another process holds it. The lock is held until it is released or the
   * process ends.
   */
  tryLead(name: string): Promise<LeaderLock | null>
  /** Runs `work` in one transaction, which other store methods join. Calls with the same `key` take turns across all processes. */
  withTransactionLock<Result>(key: string, work: () => Promise<Result>): Promise<Result>
  /** Calls `onId` with the payload of each notification on a channel. Returns a function that stops listening. */
  listen(
    channel:
      | 'phat_events'
      | 'phat_chains'
      | 'phat_deployments'
      | 'phat_runs'
      | 'phat_chain_settings'
      | 'phat_reorgs'
      | 'phat_pushes'
      | 'phat_publications'
      | 'phat_node_tasks'
      | 'phat_node_answers',
    onId: (id: string) => void,
  ): Promise<() => Promise<void>>
  notify(channel: 'phat_chains' | 'phat_deployments' | 'phat_runs' | 'phat_pushes' | 'phat_reorgs', id: string): Promise<void>
  /** Registers this process as an engine so that it can claim runs, until the `Claims` are closed or the process ends. */
  join(): Promise<Claims>
  close(): Promise<void>
}

const countSchema = z.array(z.object({ n: z.bigint() }))

/** How a store connects to the database. */
export interface StoreOptions {
  /** The size of the store’s main pool. */
  connections?: number
  /** A pool that replaces all pools of the store. The store then opens only one more connection for both locks and LISTEN, and one to `join`. */
  pool?: Pool | undefined
  /** If false, `listen` reports nothing and needs no connection. This suits a store that serves one request. */
  listens?: boolean
}

/** Implements `Store` in Postgres, from the parts in `stores/`. `joinEngines` claims runs, and `createRetentionStore` prunes them. */
export function createStore(databaseUrl: string, { connections = 10, pool, listens = true }: StoreOptions = {}): Store {
  const main = sharedOrOwnPool(pool, databaseUrl, { max: connections })
  const db = openDatabase(databaseUrl, main.pool)
  const sql = openSql(databaseUrl, Math.min(connections, 4), pool)
  const healthCheck = openHealthCheck(databaseUrl, pool)
  const monitor = openMonitorStore(databaseUrl, pool)
  const lockSession = createSession(databaseUrl, { holdsLocks: true })
  const listenSession = pool ? lockSession : createSession(databaseUrl, { holdsLocks: false })
  let closing: Promise<unknown> | undefined
  return explainingOutages<Store>({
    ...monitor,
    ...createRunStore(db, sql),
    ...createQueueStore(db, sql),
    ...createDeploymentStore(db, sql),
    ...createDispatchStore(databaseUrl, sql),
    ...createScheduleStore(db),
    ...createPaydayStore(db),
    ...createChainTriggerStore(db),
    ...createRecoveredStateStore(db),
    ...createRecallStore(db),
    ...createFenceStore(db),
    ...createScanStore(db),
    ...createRelayStore(db, sql),
    ...createSecretStore(db, sql),
    ...createRetentionStore(db, main.pool),
    ...createAlertStore(db),
    ...createOpenItemStore(db),
    ...createPayListStore(db),
    ...createPaymentStore(db),
    ...createPaymentScanStore(db),
    ...createProposalStore(db),
    ...createApproverKeyStore(db),
    ...createPublicationStore(db),
    ...createUsageStore(db),
    ...createSafeguardStore(db),
    ...createFundingStore(db),
    ...createPaymentMigrationStore(db),
    ...createHealthStore(db),
    ...createHostLimitStore(sql),
    ...createNetworkStore(db),
    ...createCensusStore(db),
    ...createWorkerRecordStore(db),
    ...createChainStore(db),
    ...createRejectionStore(db),
    ...createStallStore(db),
    ...createNodeLagStore(db),
    ...createSubstrateStore(db),
    ...createOperatorStore(db, sql),
    ...createBudgetStore(db, sql),
    ...createWorkerFaultsStore(db, sql),
    async instance() {
      const row = await db.instance.findFirst()
      return row && { id: row.id, rosterSeed: toHex(row.rosterSeed), rosterSize: row.rosterSize }
    },
    async saveInstance(instance, atMs) {
      const existing = await this.instance()
      if (existing) return existing
      await db.instance.createMany({ data: [{ ...instance, createdMs: atMs }], skipDuplicates: true })
      return instance
    },
    async registrars() {
      const row = await db.instance.findFirst({ select: { gatekeepers: true } })
      return z.array(hex).parse(row?.gatekeepers ?? [])
    },
    async saveRegistrars(addresses) {
      await db.instance.updateMany({ data: { gatekeepers: addresses.toSorted() } })
    },
    async savePublicUrl(publicUrl) {
      await db.instance.updateMany({ data: { publicUrl } })
    },
    async engines() {
      const [row] = countSchema.parse(
        await db.$queryRaw`select count(*) as n from pg_locks where locktype = 'advisory' and granted and mode = 'ShareLock'
          and ((classid::bigint << 32) | objid::bigint) = ${ENGINE_LOCK} and database = (select oid from pg_database where datname = current_database())`,
      )
      return Number(row?.n ?? 0n)
    },
    tryLead: createLeaderLocks(lockSession),
    withTransactionLock: (key, work) => withTransactionLock(db, key, work),
    listen: listens ? createListener(listenSession) : async () => async () => {},
    join: () => joinEngines(databaseUrl),
    async notify(channel, id) {
      await db.$queryRaw`select pg_notify(${channel}, ${id})::text`
    },
    checkHealth: healthCheck.find,
    async close() {
      closing ??= Promise.all([db.$disconnect().then(main.close), sql.close(), healthCheck.close(), lockSession.close(), monitor.close()])
      await closing
    },
  })
}
