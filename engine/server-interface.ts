import type { Hex } from 'viem'
import type { CallerAnswer, HandshakeResponse } from '../bricks/kit'
import type { HttpOptions } from './adapters/http'
import type { NodeEndpoint } from './adapters/nodes/endpoint'
import type { MetricsSnapshot, OpenItemSelection, OwnerAccount, WorkRecord } from './adapters/prisma/store'
import type { LoadedRecording } from './analysis/rehearse/rehearse'
import type { ChainUseCases } from './host/start/chains/chain-use-cases'
import type { NodeStats } from './host/start/chains/node-fetch'
import type { SampleUseCases } from './host/start/chains/sample-use-cases'
import type { SubstrateUseCases } from './host/start/chains/substrate-use-cases'
import type { EngineSettings } from './host/start/settings'
import type { Chain, Http, InstanceRecord, OffenceRecord, SubstrateChain, WallClock } from './interfaces'
import type { SignedAct } from './protocol/deploy/act'
import type { UpgradeBase } from './protocol/deploy/approvers/draft-upgrade'
import type { NodeLoad } from './protocol/deploy/operator-needs'
import type { DeploymentHealth } from './protocol/health/health-of'
import type { Recoverability } from './protocol/health/recoverability'
import type { Safeguards } from './protocol/health/safeguards'
import type { OffenceFile } from './protocol/offences/offence-file'
import type { JobRounds } from './protocol/payments/round-review'
import type { RunEvent } from './protocol/record/events'
import type { Evidence } from './protocol/record/evidence'
import type { WriteProgress } from './protocol/record/write-progress'
import type { JobFacts } from './protocol/settle/safe-grant/facts'
import type { SafeJob } from './protocol/settle/safe-grant/jobs'
import type { PreviewRequest } from './runtime/fence/preview-calls'
import type { SafeguardCases } from './runtime/health/safeguard-cases'
import type { GroupGas, planGroupGas } from './runtime/relayer/group-gas'
import type { RunningEngine } from './runtime/run-engine'
import type { JobDeployment } from './runtime/runs/safe/read-safe'
import type { SafeShortfall, ShortfallOptions } from './runtime/runs/safe/read-shortfall'
import type { SignedCalls } from './runtime/runs/safe/signed-calls'
import type { Push } from './runtime/tx-monitor/push-transaction'
import type { ActResult } from './runtime/use-cases/act'
import type { AdminOrder, AdminOrderResult } from './runtime/use-cases/admin-stop'
import type { AlertCases } from './runtime/use-cases/alerts'
import type { BudgetCases } from './runtime/use-cases/budgets'
import type { ReportRef, RetryChoice } from './runtime/use-cases/checks/choose-retry'
import type { PlannedVersion } from './runtime/use-cases/checks/node-load'
import type { IncomingWebhook, WebhookResult } from './runtime/use-cases/deliver-webhook'
import type { DeployRequest } from './runtime/use-cases/deploy'
import type { ModelCases } from './runtime/use-cases/model'
import type { OperatorCases } from './runtime/use-cases/operators'
import type { ProposalCases } from './runtime/use-cases/proposals/proposal-cases'
import type { PublishingCases } from './runtime/use-cases/publishing'
import type { RecoveryCases } from './runtime/use-cases/recovery/recovery-cases'
import type { ReleasePlan } from './runtime/use-cases/releases/plan-release'
import type { resendEffect } from './runtime/use-cases/resend-effect'
import type { RetentionCases } from './runtime/use-cases/retention-settings'
import type { RoundsRequest } from './runtime/use-cases/review-rounds'
import type { SecretCases } from './runtime/use-cases/secrets'
import type { StoredCalls } from './runtime/use-cases/stored-calls'
import type { HealthView } from './runtime/use-cases/views/view-health'
import type { NetworkView, StoredGovernance, WorkerView } from './runtime/use-cases/views/view-network'
import type { RelayerView } from './runtime/use-cases/views/view-relayers'
import type { viewRoster } from './runtime/use-cases/views/view-roster'
import type { CensusView, WorkerHistory } from './runtime/use-cases/views/view-workers'
import type { WorkerFaultCases } from './runtime/use-cases/worker-faults'
import type { Bundle } from './workflow/bundle/bundle'

/** An open installation: its use cases, and `start` for the process that runs the deployments. */
export interface Engine
  extends SecretCases,
    RetentionCases,
    AlertCases,
    PublishingCases,
    BudgetCases,
    WorkerFaultCases,
    ModelCases,
    SafeguardCases,
    ChainUseCases,
    SubstrateUseCases,
    OperatorCases,
    RecoveryCases,
    ProposalCases,
    SampleUseCases {
  readonly settings: EngineSettings
  /** The options that make `createHttp` obey the per-host rate limits that all processes of the database share. */
  readonly hostLimits: Pick<HttpOptions, 'turns' | 'hostRate'>
  /** The target chains, for reading only. Entries are added and removed as the chain settings change. */
  readonly chains: ReadonlyMap<string, Chain>
  /** The Substrate chains, which are never in `chains`. */
  readonly substrateChains: ReadonlyMap<string, SubstrateChain>
  /** Loads the chains from the database and subscribes to changes. Until then `chains` holds only those in the start-up settings. */
  followChains(): Promise<void>
  /** Wraps `http` so that bricks can also read the installation’s chains through `chain:` URLs. `isCurrent` refuses nodes that are behind. */
  withChainReads<Base extends Http>(http: Base, clock: WallClock, options?: { isCurrent?: boolean }): Base
  /** Runs deployments in this process. @throws {Fault} `chain_replaced`, `instance_replaced`. */
  start(): Promise<RunningEngine>
  /** Sends the alerts if no engine has been connected for three minutes. Only the web app calls it, once a minute. */
  pollAsStandby(): Promise<void>
  /** Stops the engine if it is running, and closes all connections. */
  close(): Promise<void>
  /** Returns the installation’s identity. @throws {Fault} `not_set_up` before the first start. */
  instance(): Promise<InstanceRecord>
  /**
   * Returns the registrars’ addresses in ascending order. They authorise the first signer set of a v2 deployment with simulated workers.
   */
  registrars(): Promise<Hex[]>
  /** Returns the version of a deployment’s newest state, which new terms may name as `stateFrom`. */
  newestStateVersion(deployment: Hex): Promise<number>
  /** Whether a deployment’s state is still that of simulated workers, which new terms may keep with `carriesState`. */
  hasStateToCarry(deployment: Hex): Promise<boolean>
  /** Handles a poll or an answer of an operator’s node. */
  serveNode: NodeEndpoint['serve']
  deploy(request: DeployRequest): Promise<{ deployment: Hex; version: number }>
  /** Returns what a signer needs to draft a deployment’s next version with `upgradeFieldsOf`, or null if there is no such deployment. */
  upgradeBase(deployment: Hex): Promise<UpgradeBase | null>
  /** Rejects a bundle with a source address that workers are not allowed to reach. @throws {Fault} `http_refused_address`. */
  checkPrivateHosts(bundle: Pick<Bundle, 'content'>): void
  /** Returns a function that estimates the daily requests of an operator’s node, if it also ran a planned version. */
  readNodeLoads(planned: PlannedVersion): Promise<(operator: Hex) => NodeLoad>
  act(signed: SignedAct): Promise<ActResult>
  /** Lets an admin pause or close a deployment without its owner’s key, or lift such a pause. */
  applyAdminOrder(deployment: Hex, order: AdminOrder): Promise<AdminOrderResult>
  /** Adds a batch of ended runs to the usage statistics. Returns false if more runs remain. */
  countUsage(): Promise<boolean>
  /** Delivers an incoming message, such as a webhook call, to a deployment that is triggered by messages. */
  deliver(deployment: Hex, message: IncomingWebhook): Promise<WebhookResult | HandshakeResponse>
  /** Waits until a run has performed an effect or has ended, or `withinMs` passes. Returns whether the run has effects. */
  awaitEffects(run: Hex, withinMs: number): Promise<boolean>
  /** Computes a run’s response to the sender of its message by executing the workflow’s tail. Returns null if it has none. */
  answerOf(run: Hex): Promise<CallerAnswer | null>
  /** Says how far the write has come that a run’s response waits for, if there is one. */
  awaitedWriteOf(run: Hex): Promise<WriteProgress | null>
  owner(owner: Hex): Promise<OwnerAccount>
  /** Cancels one of the owner’s runs, provided that it has not sent anything to a chain yet. */
  cancelRun(owner: Hex, id: Hex): Promise<void>
  /** Resends the reports of one of the owner’s runs that did not reach their chain. */
  resendReports(owner: Hex, id: Hex): Promise<void>
  /** Describes what a deployment would call next, by a dry run from its stored state. */
  previewNextCalls(request: PreviewRequest): Promise<string[]>
  /** Returns what each Safe lacks in which a deployment’s open items wait for funds. */
  shortfalls(id: Hex, options?: ShortfallOptions): Promise<SafeShortfall[]>
  /** Lists the earlier rounds of a deployment’s pay lists, and dry-runs the round that a Form’s values name. */
  reviewRounds(request: RoundsRequest): Promise<JobRounds[]>
  /** Closes open items of one of the owner’s deployments without carrying them out, and returns their number. */
  dismissOpenItems(owner: Hex, id: Hex, selection: OpenItemSelection): Promise<number>
  /** Returns what a `release` act needs. @throws {Fault} `operators_not_ready` if the nodes are too old for one. */
  planRelease(id: Hex): Promise<ReleasePlan>
  /** Resends a run’s message whose retries had ended, and returns the run’s new status. */
  resendEffect(owner: Hex, id: Hex, step: string): ReturnType<typeof resendEffect>
  /**
   * Requests that an engine rebroadcast a pending transaction, raise its fee, or cancel it.
   * @throws {Fault} `transaction_over`, `engine_down`.
   */
  pushTransaction(push: Push): Promise<void>
  /** Returns statistics on this process’s requests to RPC nodes in the last minute. */
  nodeFigures(): Promise<NodeStats[]>
  /** Streams a run’s stored events after `afterSeq`, and then new events as they occur, until `signal` aborts. */
  streamEvents(options: { run: Hex; afterSeq: number; signal: AbortSignal }): AsyncGenerator<RunEvent>
  getEvidence(id: Hex): Promise<Evidence>
  /** Says whether the retry of a deployment’s report would sign its stored values, read its source again, or be refused. */
  chooseRetry(id: Hex, report: ReportRef): Promise<RetryChoice>
  /** Says the same for each of several reports, which share one search for equal calls. */
  chooseRetries(id: Hex, reports: readonly ReportRef[]): Promise<RetryChoice[]>
  /** Decodes a deployment’s signed report. It executes the workflow’s tail. */
  readStoredCalls(id: Hex, report: ReportRef): Promise<StoredCalls>
  /** Finds the calls from Safes of a run that has an agreement. It executes the workflow’s tail. */
  replaySignedCalls(id: Hex): Promise<SignedCalls | undefined>
  /** Returns the data of a finished run that a rehearsal needs, or why it is not available. `workers` limits its observations. */
  getRecordedRun(id: Hex, workers?: readonly Hex[]): Promise<LoadedRecording>
  relayers(): Promise<RelayerView[]>
  /** Returns the gas that each group of these terms would reserve for a feed. */
  groupGas(terms: Parameters<typeof planGroupGas>[1]): Promise<GroupGas[]>
  /** Reads a job’s grant, its Safe’s funds and approvals, and who can sign for it. @throws {Fault} if the chain cannot be read. */
  readSafeJob(chain: Chain, job: SafeJob, deployment: JobDeployment): Promise<JobFacts>
  /** Returns the rejected or overdue transaction of each chain that has one. */
  blockingNonces(): Promise<HealthView['blockingNonces']>
  health(): Promise<HealthView>
  /** Returns the health of deployments by id, by default of all running ones. It probes the chains that they use. */
  deploymentHealth(ids?: readonly string[], options?: { hasDetails: boolean }): Promise<Map<string, DeploymentHealth>>
  /** Returns by id whether deployments would survive the loss of this installation, if they name operators and are not closed. */
  recoverability(ids: readonly string[]): Promise<Map<string, Recoverability>>
  safeguards(): Promise<Safeguards>
  /** Whether the database responds to a trivial query. Returns within seconds. */
  databaseAnswers(): Promise<boolean>
  tallies(): Promise<MetricsSnapshot>
  /** Returns the current state of the simulated network, or null if the simulation has not begun. */
  network(): Promise<NetworkView | null>
  /** Returns the simulated network’s rules and the proposals to change them, or null if the simulation has not begun. */
  governance(): Promise<StoredGovernance | null>
  /** Returns one worker’s track record in runs. */
  networkWorker(worker: number): Promise<WorkerView>
  /** Returns the newest census of the simulated network, or null if the simulation has not begun. */
  census(): Promise<CensusView | null>
  /** Returns one worker’s history, and the committees that it served in. */
  workerHistory(worker: number): Promise<WorkerHistory>
  /** Returns the given workers’ totals over all of their runs. */
  workRecords(workers: readonly number[]): Promise<WorkRecord[]>
  /** Returns the newest offences of all workers. */
  offences(): Promise<OffenceRecord[]>
  /** Builds the proof of an offence. @throws {Fault} `offence_unknown`, and the faults of {@link getEvidence}. */
  offenceProof(run: Hex, worker: number, level: 3 | 4): Promise<OffenceFile>
  /** Returns the roster from which today’s committees are drawn. */
  roster(): ReturnType<typeof viewRoster>
  /** Computes HMACs that prove that this installation issued `text`: one with the current key, then one with each older key. */
  authenticate(text: string): string[]
}
