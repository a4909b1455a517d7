/** The engine’s entry point for server code. `openEngine` opens an installation, exposes its use cases, and can run its deployments. */

import { existsSync } from 'node:fs'
import path from 'node:path'
import { generatePrivateKey } from 'viem/accounts'
import { bricks } from '../bricks'
import { Fault } from '../bricks/kit'
import { systemClock } from './adapters/clock/system-clock'
import { createEvmChain, withChainReads } from './adapters/evm'
import { createHttp, hostRateOf, shareHostLimits } from './adapters/http'
import { createNodes } from './adapters/nodes/create-nodes'
import { createNodeEndpoint } from './adapters/nodes/endpoint'
import { afterCommit } from './adapters/prisma/shared-transaction'
import { createStore, type StoreOptions } from './adapters/prisma/store'
import { recoverSigner } from './adapters/vault/keys'
import { secretsOf } from './adapters/vault/secret-keys'
import { ssrfExemptionFor } from './host/start/allowed-addresses'
import { withReadCache } from './host/start/chains/cached-chain'
import { createChainUseCases } from './host/start/chains/chain-use-cases'
import { type ChainAccess, followChains, syncChainClients, syncSubstrateClients } from './host/start/chains/follow-chains'
import { withLearnedTip } from './host/start/chains/learned-tip'
import { createNodeFetch } from './host/start/chains/node-fetch'
import { createSampleUseCases } from './host/start/chains/sample-use-cases'
import type { KnownChains } from './host/start/chains/stored-chains'
import { createSubstrateUseCases } from './host/start/chains/substrate-use-cases'
import { logOnce } from './host/start/log-once'
import type { EngineSettings } from './host/start/settings'
import { warn } from './host/telemetry/log'
import type { Chain, Clock, Http, InstanceRecord, SubstrateChain } from './interfaces'
import { MIN_FAILING } from './protocol/health/findings/run-problems'
import { chainOverHttp } from './protocol/observe/chain-reads'
import { createStandbyPoll } from './runtime/alerts/standby'
import { previewNextCalls } from './runtime/fence/preview-calls'
import { assessDeployments } from './runtime/health/assess-deployments'
import { checksOfRequest } from './runtime/health/checks'
import { safeguardCases } from './runtime/health/safeguard-cases'
import { findBlockingNonces } from './runtime/relayer/blocking-nonces'
import { planGroupGas } from './runtime/relayer/group-gas'
import type { RunningEngine } from './runtime/run-engine'
import { readJobFacts } from './runtime/runs/safe/read-safe'
import { readShortfalls } from './runtime/runs/safe/read-shortfall'
import { replaySignedCalls } from './runtime/runs/safe/signed-calls'
import { requestPush } from './runtime/tx-monitor/push-transaction'
import { act } from './runtime/use-cases/act'
import { applyAdminOrder } from './runtime/use-cases/admin-stop'
import { alertCases } from './runtime/use-cases/alerts'
import { answerOf, awaitEffects, awaitedWriteOf } from './runtime/use-cases/await-answer'
import { budgetCases } from './runtime/use-cases/budgets'
import { cancelRun } from './runtime/use-cases/cancel'
import { hasStateToCarry, newestStateVersion } from './runtime/use-cases/checks/check-contracts'
import { loadUpgradeBase } from './runtime/use-cases/checks/check-key-change'
import { checkPrivateHosts } from './runtime/use-cases/checks/check-reach'
import { chooseRetriesOf, chooseRetryOf } from './runtime/use-cases/checks/choose-retry'
import { readNodeLoads } from './runtime/use-cases/checks/node-load'
import { deliverWebhook } from './runtime/use-cases/deliver-webhook'
import { deploy } from './runtime/use-cases/deploy'
import { createDeploymentCache } from './runtime/use-cases/deployment-cache'
import type { CaseDeps } from './runtime/use-cases/deps'
import { dismissOpenItems } from './runtime/use-cases/dismiss-open-items'
import { buildEvidence } from './runtime/use-cases/evidence'
import { createRunRateLimiter } from './runtime/use-cases/limits/run-rate-limit'
import { createWebhookRateLimiter } from './runtime/use-cases/limits/webhook-rate-limit'
import { modelCases } from './runtime/use-cases/model'
import { openPool } from './runtime/use-cases/open-pool'
import { operatorCases } from './runtime/use-cases/operators'
import { createProposalCases } from './runtime/use-cases/proposals/proposal-cases'
import { watchChannels } from './runtime/use-cases/proposals/report-unapproved'
import { proveOffence } from './runtime/use-cases/prove-offence'
import { publishingCases } from './runtime/use-cases/publishing'
import { loadRecordedRun } from './runtime/use-cases/recorded-run'
import { announceStatus } from './runtime/use-cases/recovery/announce-status'
import { createRecoveryCases } from './runtime/use-cases/recovery/create-recovery-cases'
import { planRelease } from './runtime/use-cases/releases/plan-release'
import { resendReports } from './runtime/use-cases/resend'
import { resendEffect } from './runtime/use-cases/resend-effect'
import { retentionCases } from './runtime/use-cases/retention-settings'
import { reviewRounds } from './runtime/use-cases/review-rounds'
import { secretCases } from './runtime/use-cases/secrets'
import { readStoredCalls } from './runtime/use-cases/stored-calls'
import { createRunEventListener, streamEvents } from './runtime/use-cases/stream-events'
import { viewHealth } from './runtime/use-cases/views/view-health'
import { viewGovernance, viewNetwork, viewOffences, viewWorker } from './runtime/use-cases/views/view-network'
import { viewRecoverability } from './runtime/use-cases/views/view-recoverability'
import { viewRelayers } from './runtime/use-cases/views/view-relayers'
import { viewRoster } from './runtime/use-cases/views/view-roster'
import { viewCensus, viewWorkerHistory, viewWorkRecords } from './runtime/use-cases/views/view-workers'
import { workerFaultCases } from './runtime/use-cases/worker-faults'
import type { Engine } from './server-interface'
import { catalogueOf } from './workflow/compile/resolve'

export * from './server-exports'
export type { Engine }

/** Options of `openEngine`. */
export interface OpenOptions extends StoreOptions {
  /** The source of time and timers. The default is the machine’s. */
  clock?: Clock
  /** The implementation of `start`. A process that only serves use cases omits it, and then loads no worker code or signing key. */
  run?: (settings: EngineSettings, cases: CaseDeps, access: ChainAccess) => Promise<RunningEngine>
}

/**
 * Opens an installation. No deployment runs until `start` is called. A process that only serves the web app never calls it, and needs only
 * the key for secrets.
 */
export function openEngine(settings: EngineSettings, { clock = systemClock, run, ...storeOptions }: OpenOptions = {}): Engine {
  const store = createStore(settings.databaseUrl, storeOptions)
  const catalogue = catalogueOf(bricks)
  const runEventListener = createRunEventListener(store)
  const isHostAllowed = ssrfExemptionFor(settings.allow)
  const vault = secretsOf(settings.phatDir)
  const runs = createRunRateLimiter(settings.runLimits)
  const gate = createWebhookRateLimiter(runs, clock)
  const followed = followChains(settings, store, vault)
  const nodes = createNodeFetch(settings.allow, { dataDir: settings.phatDir })
  const { turns, close: closeHostLimits } = shareHostLimits(store, { hasLeases: false })
  const hostLimits = { turns, hostRate: hostRateOf(settings.requestsPerHost) }
  const chains = new Map<string, Chain>()
  const substrateChains = new Map<string, SubstrateChain>()
  // These chains are only used for reading, so they get a throwaway relayer key that never pays for anything.
  const relayerKey = generatePrivateKey()
  const setChains = ({ chains: evmSettings, substrateChains: substrateSettings, readable }: KnownChains) => {
    nodes.registerChains(readable)
    syncSubstrateClients(substrateChains, substrateSettings, nodes.fetch)
    syncChainClients(chains, evmSettings, (chain) =>
      withReadCache(withLearnedTip(createEvmChain({ settings: chain, relayerKey, fetch: nodes.fetch }), store)),
    )
  }
  setChains(followed.now())
  followed.onChange(setChains)
  let running: Promise<RunningEngine> | undefined
  let cachedInstance: InstanceRecord | null = null
  const instance = async () => {
    cachedInstance ??= await store.instance()
    if (cachedInstance) return cachedInstance
    throw new Fault('not_set_up', 'The engine has not been started on this database yet.', {
      remedy: 'Start it with npx --no-install phat start.',
      retry: true,
    })
  }
  const cases: CaseDeps = { store, clock, catalogue, instance, chains, substrateChains, recover: recoverSigner }
  const secrets = secretCases(cases, vault)
  const alerts = alertCases(cases, vault)
  const withVault = { ...cases, vault }
  const known = createDeploymentCache({ ...cases, openSecrets: secrets.openSecrets })
  const pool = openPool(cases, settings.pool, logOnce(warn))
  const operators = operatorCases(cases, pool)
  const nodeEndpoint = createNodeEndpoint({ ...cases, pool })
  const operatorNodes = createNodes({ store, clock, recover: recoverSigner, log: warn })
  const addChainReads: Engine['withChainReads'] = (http, time, { isCurrent } = {}) =>
    withChainReads(http, { nodes: followed.now().readable, clock: time, fetch: isCurrent ? nodes.fetchCurrent : nodes.fetch })
  const onlyChains: Http = { request: ({ url }) => Promise.reject(new Error(`${url} is not a chain.`)) }
  const chainReads = chainOverHttp({ request: (request) => addChainReads(onlyChains, clock).request(request) })
  const deployDeps = { ...withVault, ...operators, known, runs, chainReads, isHostAllowed }
  const recovery = createRecoveryCases({ ...cases, known, runs, chainReads, nodes: operatorNodes })
  const actAndAnnounce: Engine['act'] = async (signed) => {
    const result = await act({ ...cases, known, runs, chainReads }, signed)
    if (!result.run) afterCommit(() => void announceStatus({ ...cases, nodes: operatorNodes }, result.deployment))
    return result
  }
  return {
    settings,
    chains,
    substrateChains,
    hostLimits,
    followChains: followed.follow,
    withChainReads: addChainReads,
    instance,
    start() {
      running ??= run ? run(settings, cases, { followed, nodes }) : Promise.reject(engineElsewhereFault())
      return running
    },
    async close() {
      const ending = running
      running = undefined
      await (await ending?.catch(() => undefined))?.stop()
      await Promise.all([runEventListener.close(), known.close(), followed.close(), nodeEndpoint.close(), operatorNodes.stop()])
      closeHostLimits()
      await store.close()
    },
    pollAsStandby: createStandbyPoll(store, async () => {
      // Without its chains, the scan would report them as removed.
      await followed.follow()
      await (await import('./server-standby')).scanAsStandby(settings, cases, vault)
    }),
    registrars: () => store.registrars(),
    hasStateToCarry: (id) => hasStateToCarry(cases, id),
    newestStateVersion: (id) => newestStateVersion(cases, id),
    serveNode: nodeEndpoint.serve,
    deploy: (request) => deploy(deployDeps, request),
    upgradeBase: (id) => store.deployment(id).then((record) => record && loadUpgradeBase(cases, record)),
    checkPrivateHosts: (bundle) => checkPrivateHosts(bundle, catalogue, isHostAllowed),
    readNodeLoads: (planned) => readNodeLoads(cases, planned),
    act: actAndAnnounce,
    applyAdminOrder: (id, order) => applyAdminOrder({ ...cases, known }, id, order),
    countUsage: () => store.countUsage(),
    deliver: (id, message) => deliverWebhook({ ...cases, gate, runs, known }, id, message),
    awaitEffects: (id, withinMs) => awaitEffects(cases, runEventListener, id, withinMs),
    answerOf: (id) => answerOf(cases, id),
    awaitedWriteOf: (id) => awaitedWriteOf(cases, id),
    owner: (owner) => store.owner(owner),
    cancelRun: (owner, id) => cancelRun(withVault, owner, id),
    resendEffect: (owner, id, step) => resendEffect(cases, owner, id, step),
    resendReports: (owner, id) => resendReports(cases, owner, id),
    planRelease: (id) => planRelease(cases, id),
    previewNextCalls: (request) => previewNextCalls(withVault, request),
    shortfalls: (id, options) => readShortfalls(cases, id, options),
    reviewRounds: (request) => reviewRounds(withVault, request),
    dismissOpenItems: (owner, id, selection) => dismissOpenItems(withVault, owner, id, selection),
    pushTransaction: (push) => requestPush(store, push),
    nodeFigures: async () => (await running?.catch(() => undefined))?.nodeFigures?.() ?? nodes.figures(),
    streamEvents: (options) => streamEvents(store, runEventListener, options),
    chooseRetry: (id, report) => chooseRetryOf(cases, id, report),
    chooseRetries: (id, reports) => chooseRetriesOf(cases, id, reports),
    readStoredCalls: (id, report) => readStoredCalls(cases, id, report),
    replaySignedCalls: (id) => replaySignedCalls(cases, id),
    getEvidence: (id) => buildEvidence(cases, id),
    getRecordedRun: (id, workers) => loadRecordedRun(cases, id, workers),
    relayers: () => viewRelayers(cases),
    readSafeJob: (chain, job, deployment) => readJobFacts(cases, chain, job, deployment),
    groupGas: (terms) => planGroupGas(cases, terms),
    blockingNonces: () => findBlockingNonces(cases.store, cases.clock.nowMs()),
    health: () => viewHealth(cases),
    deploymentHealth: (ids, options) => assessDeployments(cases, { ids, checks: checksOfRequest(ids), ...options }),
    recoverability: (ids) => viewRecoverability(cases, ids, existsSync(path.join(settings.phatDir, 'chain'))),
    safeguards: store.safeguards,
    databaseAnswers: store.answers,
    tallies: () => store.tallies(clock.nowMs(), MIN_FAILING),
    network: () => viewNetwork(cases),
    governance: () => viewGovernance(cases),
    networkWorker: (worker) => viewWorker(cases, worker),
    census: () => viewCensus(cases),
    workerHistory: (worker) => viewWorkerHistory(cases, worker),
    workRecords: (workers) => viewWorkRecords(cases, workers),
    offences: () => viewOffences(cases),
    offenceProof: (run, worker, level) => proveOffence(cases, run, worker, level),
    roster: () => viewRoster(cases),
    authenticate: vault.authenticate,
    ...secrets,
    putSecret: (secret) => watchChannels(withVault, secret.owner, () => secrets.putSecret(secret)).finally(known.forgetEverywhere),
    copySecrets: (owner, receiver, names) =>
      watchChannels(withVault, receiver, () => secrets.copySecrets(owner, receiver, names)).finally(known.forgetEverywhere),
    deleteSecret: (owner, name) => watchChannels(withVault, owner, () => secrets.deleteSecret(owner, name)).finally(known.forgetEverywhere),
    ...retentionCases(cases, settings.retention),
    ...alerts,
    putDestination: (owner, ...rest) => watchChannels(withVault, owner, () => alerts.putDestination(owner, ...rest)),
    putAlertThreshold: (owner, ...rest) => watchChannels(withVault, owner, () => alerts.putAlertThreshold(owner, ...rest)),
    deleteDestination: (owner, ...rest) => watchChannels(withVault, owner, () => alerts.deleteDestination(owner, ...rest)),
    ...publishingCases(cases, vault),
    ...modelCases(cases, vault, () => createHttp({ clock, allow: isHostAllowed, ...hostLimits })),
    ...budgetCases(cases),
    ...safeguardCases({
      ...cases,
      secrets: vault,
      fixedUrl: settings.monitorUrl,
      openHttp: () => createHttp({ clock, allow: isHostAllowed }),
    }),
    ...operators,
    ...recovery,
    ...createProposalCases({ ...deployDeps, ...recovery, nodes: operatorNodes }, (signed, { version }) =>
      version ? deploy(deployDeps, { ...version, signed }) : actAndAnnounce(signed),
    ),
    ...createSampleUseCases(store),
    ...workerFaultCases(cases, vault, settings.workerFaults),
    ...createChainUseCases({ first: settings.chains[0], store, vault, clock, followed, nodes }),
    ...createSubstrateUseCases({ store, vault, clock, followed, nodes, substrateChains }),
  }
}

const engineElsewhereFault = () =>
  new Fault('engine_elsewhere', 'This process does not run the engine.', {
    remedy: 'Start it with npx --no-install phat start, or phat engine.',
  })

export { originOf } from './protocol/attest/settled-feeds'
export { createSourceValueReader, type SourceValueReader } from './protocol/evaluate/source-value'
export { isRegistering } from './protocol/go-live/checklist/registration'
export type { SignedCalls } from './runtime/runs/safe/signed-calls'
