/** The server’s door to the engine: opens an installation, runs it, and serves its use-cases. */

import type { Hex } from 'viem'
import { generatePrivateKey } from 'viem/accounts'
import { bricks } from '../bricks'
import { type CallerAnswer, Fault, type Greeting } from '../bricks/kit'
import { createEvmChain, withChainReads } from './adapters/evm'
import { createHttp } from './adapters/http'
import { createStore } from './adapters/prisma/store'
import { recoverSigner } from './adapters/vault/keys'
import { secretsOf } from './adapters/vault/secret-keys'
import type { Bundle } from './bundle/bundle'
import { catalogueOf } from './compile/resolve'
import type { SignedAct } from './deploy/act'
import type { OffenceFile } from './network/offences/offence-file'
import type { RunEvent } from './record/events'
import type { Evidence } from './record/evidence'
import { MIN_FAILING } from './runtime/notices/find-incidents'
import type { RunningEngine } from './runtime/run-engine'
import { askForPush, type Push } from './runtime/tx-monitor/push-transaction'
import { type ActResult, act } from './runtime/use-cases/act'
import { awaitAnswer } from './runtime/use-cases/await-answer'
import { type BudgetCases, budgetCases } from './runtime/use-cases/budgets'
import { cancelRun } from './runtime/use-cases/cancel'
import { checkReach } from './runtime/use-cases/check-reach'
import { type Delivered, deliver, type Incoming } from './runtime/use-cases/deliver'
import { type DeployRequest, deploy } from './runtime/use-cases/deploy'
import { buildEvidence } from './runtime/use-cases/evidence'
import { createKnownDeployments } from './runtime/use-cases/known-deployments'
import { createMessageGate } from './runtime/use-cases/message-gate'
import { type ModelCases, modelCases } from './runtime/use-cases/model'
import { type NoticeCases, noticeCases } from './runtime/use-cases/notices'
import { type Operated, type OperatorOrder, operate } from './runtime/use-cases/operate'
import { proveOffence } from './runtime/use-cases/prove-offence'
import { resendReports } from './runtime/use-cases/resend'
import { type RetentionCases, retentionCases } from './runtime/use-cases/retention'
import { createRunGate } from './runtime/use-cases/run-gate'
import { type SecretCases, secretCases } from './runtime/use-cases/secrets'
import { createEventBell, streamEvents } from './runtime/use-cases/stream-events'
import { type HealthView, viewHealth } from './runtime/use-cases/view-health'
import {
  type NetworkView,
  type StoredGovernance,
  viewGovernance,
  viewNetwork,
  viewOffences,
  viewWorker,
  type WorkerView,
} from './runtime/use-cases/view-network'
import { type PeopleView, viewPeople, viewWorkerPast, viewWorkRecords, type WorkerPast } from './runtime/use-cases/view-people'
import { type RelayerView, viewRelayers } from './runtime/use-cases/view-relayers'
import { viewRoster } from './runtime/use-cases/view-roster'
import { type WorkerFaultCases, workerFaultCases } from './runtime/use-cases/worker-faults'
import type { CaseWorld } from './runtime/use-cases/world'
import { letThrough } from './start/allowed-addresses'
import { type ChainCases, chainCases } from './start/chains/chain-cases'
import { type ChainAccess, followChains, keepOpen } from './start/chains/follow-chains'
import { createNodeFetch, type NodeFigures } from './start/chains/node-fetch'
import { type SampleCases, sampleCases } from './start/chains/sample-cases'
import { shownChain } from './start/chains/shown-chain'
import type { KnownChains } from './start/chains/stored-chains'
import type { EngineSettings } from './start/settings'
import type { Chain, Clock, Http, InstanceRecord, OffenceRecord, OwnerAccount, Tallies, WorkRecord } from './world'

export { createHttp, createRateLimitBuffer } from './adapters/http'
export { placeSchema as chainPlaceSchema, type WatchCursor as ChainPlace } from './chain-watch/place'
export { isKeyOf, whyUnwanted } from './chain-watch/sighting'
export { surveyWatch } from './chain-watch/survey-watch'
export { whyWakesItself } from './compile/check-wakes-itself'
export { feedFactoryAbi, oracleAnchorAbi, phatFeedAbi, sampleReceiverAbi, sampleTokenAbi } from './contracts/abi.gen'
export { phatFeedDeployed } from './contracts/deployed.gen'
export { draftText, isSentence } from './draft'
export { modelMessages, readModelReply, wantsModel } from './draft/sentence'
export { reachOf } from './network/latency'
export { chainOver } from './observe/chain-reads'
export { permitOnly } from './observe/permit'
export { withSecrets } from './observe/secrets'
export { MIN_FAILING } from './runtime/notices/find-incidents'
export { dataPriceOf } from './runtime/relayer/data-price'
export { feedKeyOf, resolveTargets } from './runtime/runs/targets'
export { isFinalAtOnce } from './runtime/tx-monitor/watch-pace'
export { type Delivered, type Incoming, messageTooLarge } from './runtime/use-cases/deliver'
export { epochMs, epochOf, type Trigger, triggerOf } from './schedule/due'
export { writeGapOf } from './schedule/write-gap'
export { dataWei } from './settle/data-fee'
export { forwarderAddress } from './settle/encode'
export { firstBytes, firstGas, settleGas } from './settle/gas'
export { allowedAddresses, letThrough } from './start/allowed-addresses'
export type { ChainSettingsView } from './start/chains/chain-cases'
export { pricesAreOn } from './start/prices-are-on'
export { type EngineSettings, settingsFromEnv } from './start/settings'
export type { Chain, NoticeRecord, SecretRecord } from './world'

/** An installation: its use-cases, and the engine when this process is to run it. */
export interface Engine
  extends SecretCases,
    RetentionCases,
    NoticeCases,
    BudgetCases,
    WorkerFaultCases,
    ModelCases,
    ChainCases,
    SampleCases {
  readonly settings: EngineSettings
  /** Target chains, for reading; they come and go with the settings. */
  readonly chains: ReadonlyMap<string, Chain>
  /** Reads which chains are set up, and follows what changes about them. Until then there are those that this process was started with. */
  followChains(): Promise<void>
  /** Lets requests of bricks read the chains, beside what `http` reaches. */
  withChainReads<Base extends Http>(http: Base, clock: Clock): Base
  /** Runs deployments in this process. @throws {Fault} `chain_replaced`, `instance_replaced`. */
  start(): Promise<RunningEngine>
  /** Ends what is open; the engine too. */
  close(): Promise<void>
  /** @throws {Fault} `not_set_up` before the first start. */
  instance(): Promise<InstanceRecord>
  deploy(request: DeployRequest): Promise<{ deployment: Hex; version: number }>
  /** Refuses a bundle whose sources no worker may reach. @throws {Fault} `http_refused_address`. */
  checkReach(bundle: Pick<Bundle, 'content'>): void
  act(signed: SignedAct): Promise<ActResult>
  /** Pauses or closes a deployment without its owner’s key, or takes such a pause back. */
  operate(deployment: Hex, order: OperatorOrder): Promise<Operated>
  /** Adds some runs that have ended to the figures of usage; false while more wait. */
  countUsage(): Promise<boolean>
  /** Takes a message from outside for a deployment that messages start. */
  deliver(deployment: Hex, message: Incoming): Promise<Delivered | Greeting>
  /** Waits for what a run answers the sender of its message; null when it gives none in time. */
  awaitAnswer(run: Hex, withinMs: number): Promise<CallerAnswer | null>
  owner(owner: Hex): Promise<OwnerAccount>
  /** Ends a run of the owner that has not left for a chain. */
  cancelRun(owner: Hex, id: Hex): Promise<void>
  /** Sends those reports of a run of the owner again that did not reach their chain. */
  resendReports(owner: Hex, id: Hex): Promise<void>
  /** Has an engine send a waiting transaction again, raise its fee, or cancel it. @throws {Fault} `transaction_over`, `engine_down`. */
  pushTransaction(push: Push): Promise<void>
  /** How the nodes of chains answered this process in the last minute. */
  nodeFigures(): Promise<NodeFigures[]>
  /** Events after `afterSeq`, then new ones as they come, until the signal ends it. */
  streamEvents(options: { run: Hex; afterSeq: number; signal: AbortSignal }): AsyncGenerator<RunEvent>
  getEvidence(id: Hex): Promise<Evidence>
  relayers(): Promise<RelayerView[]>
  health(): Promise<HealthView>
  /** One small question, answered within seconds. */
  databaseAnswers(): Promise<boolean>
  tallies(): Promise<Tallies>
  /** The simulated network as it stands; null before it began. */
  network(): Promise<NetworkView | null>
  /** Its rules, and how they change; null before it began. */
  governance(): Promise<StoredGovernance | null>
  /** What one of its workers did in runs. */
  networkWorker(worker: number): Promise<WorkerView>
  /** Everybody in it as last counted; null before it began. */
  people(): Promise<PeopleView | null>
  /** How one of its workers stood before, and the committees that it served in. */
  workerPast(worker: number): Promise<WorkerPast>
  /** What some of them did in all their runs. */
  workRecords(workers: readonly number[]): Promise<WorkRecord[]>
  /** The newest offences of all workers. */
  offences(): Promise<OffenceRecord[]>
  /** The proof of an offence. @throws {Fault} `offence_unknown`, and what {@link getEvidence} throws. */
  offenceProof(run: Hex, worker: number, level: 3 | 4): Promise<OffenceFile>
  /** Who may be drawn into committees today. */
  roster(): ReturnType<typeof viewRoster>
  /** Codes that prove a text to be this installation’s. */
  authenticate(text: string): string[]
}

/** How an installation is opened. */
export interface OpenOptions {
  /** The most connections to the database. */
  connections?: number
  /** What `start` runs; absent in a process that only serves use-cases, which then loads no worker or key. */
  run?: (settings: EngineSettings, cases: CaseWorld, access: ChainAccess) => Promise<RunningEngine>
}

/** Opens an installation. Nothing runs until `start`; a process that only serves the web app never calls it, and needs no key but that of secrets. */
export function openEngine(settings: EngineSettings, { connections = 10, run }: OpenOptions = {}): Engine {
  const store = createStore(settings.databaseUrl, { connections })
  const clock = { nowMs: () => Date.now() }
  const catalogue = catalogueOf(bricks)
  const bell = createEventBell(store)
  const mayReach = letThrough(settings.allow)
  const vault = secretsOf(settings.phatDir)
  const runs = createRunGate(settings.runLimits)
  const gate = createMessageGate(runs)
  const followed = followChains(settings, store, vault)
  const nodes = createNodeFetch(settings.allow)
  const chains = new Map<string, Chain>()
  // Whoever does not run the engine only reads chains; the key pays for nothing.
  const relayerKey = generatePrivateKey()
  const setChains = ({ chains: wanted, readable }: KnownChains) => {
    nodes.know(readable)
    keepOpen(chains, wanted, (chain) => shownChain(createEvmChain({ settings: chain, relayerKey, fetch: nodes.fetch })))
  }
  setChains(followed.now())
  followed.tell(setChains)
  let running: Promise<RunningEngine> | undefined
  let standing: InstanceRecord | null = null
  const instance = async () => {
    standing ??= await store.instance()
    if (standing) return standing
    throw new Fault('not_set_up', 'The engine has not been started on this database yet.', {
      remedy: 'Start it with npx phat start.',
      retry: true,
    })
  }
  const cases: CaseWorld = { store, clock, catalogue, instance, chains, recover: recoverSigner }
  const secrets = secretCases(cases, vault)
  const known = createKnownDeployments({ ...cases, openSecrets: secrets.openSecrets })
  return {
    settings,
    chains,
    followChains: followed.follow,
    withChainReads: (http, time) => withChainReads(http, { nodes: followed.now().readable, clock: time, fetch: nodes.fetch }),
    instance,
    start() {
      running ??= run ? run(settings, cases, { followed, nodes }) : Promise.reject(notHere())
      return running
    },
    async close() {
      const ending = running
      running = undefined
      await (await ending?.catch(() => undefined))?.stop()
      await Promise.all([bell.close(), known.close(), followed.close()])
      await store.close()
    },
    deploy: (request) => deploy({ ...cases, known, runs, mayReach }, request),
    checkReach: (bundle) => checkReach(bundle, catalogue, mayReach),
    act: (signed) => act({ ...cases, known, runs }, signed),
    operate: (id, order) => operate({ ...cases, known }, id, order),
    countUsage: () => store.countUsage(),
    deliver: (id, message) => deliver({ ...cases, gate, runs, known }, id, message),
    awaitAnswer: (id, withinMs) => awaitAnswer(cases, bell, id, withinMs),
    owner: (owner) => store.owner(owner),
    cancelRun: (owner, id) => cancelRun(cases, owner, id),
    resendReports: (owner, id) => resendReports(cases, owner, id),
    pushTransaction: (push) => askForPush(store, push),
    nodeFigures: async () => (await running?.catch(() => undefined))?.nodeFigures?.() ?? nodes.figures(),
    streamEvents: (options) => streamEvents(store, bell, options),
    getEvidence: (id) => buildEvidence(cases, id),
    relayers: () => viewRelayers(cases),
    health: () => viewHealth(cases),
    databaseAnswers: store.answers,
    tallies: () => store.tallies(clock.nowMs(), MIN_FAILING),
    network: () => viewNetwork(cases),
    governance: () => viewGovernance(cases),
    networkWorker: (worker) => viewWorker(cases, worker),
    people: () => viewPeople(cases),
    workerPast: (worker) => viewWorkerPast(cases, worker),
    workRecords: (workers) => viewWorkRecords(cases, workers),
    offences: () => viewOffences(cases),
    offenceProof: (run, worker, level) => proveOffence(cases, run, worker, level),
    roster: () => viewRoster(cases),
    authenticate: vault.authenticate,
    ...secrets,
    putSecret: (secret) => secrets.putSecret(secret).finally(known.forgetEverywhere),
    deleteSecret: (owner, name) => secrets.deleteSecret(owner, name).finally(known.forgetEverywhere),
    ...retentionCases(cases, settings.retention),
    ...noticeCases(cases, vault),
    ...modelCases(cases, vault, () => createHttp({ clock, allow: mayReach })),
    ...budgetCases(cases),
    ...sampleCases(store),
    ...workerFaultCases(cases, vault, settings.workerFaults),
    ...chainCases({ first: settings.chains[0], store, vault, clock, followed, nodes }),
  }
}

const notHere = () =>
  new Fault('engine_elsewhere', 'This process does not run the engine.', { remedy: 'Start it with npx phat start, or phat engine.' })

export { DEMO_HOST } from './network/market'
