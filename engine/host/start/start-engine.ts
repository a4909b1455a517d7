import { performance } from 'node:perf_hooks'
import { setFlagsFromString } from 'node:v8'
import type { Hex } from 'viem'
import { createEvmChain, withChainReads } from '../../adapters/evm'
import { createHttp, guardedSocket, hostRateOf, longestWaitMs, shareHostLimits } from '../../adapters/http'
import { createMail } from '../../adapters/mail'
import { createNodes } from '../../adapters/nodes/create-nodes'
import type { TemporalSettings } from '../../adapters/temporal/settings'
import { closeRestoreGap, openVault, recoverSigner, rememberSignature, signerOf } from '../../adapters/vault'
import { callInThread, createNetworkPlayer, createWorkers, shareAccessBroker, type ThreadedWorkers } from '../../adapters/worker-threads'
import { judgeEvidence } from '../../analysis/offences/judge-evidence'
import type { Chain, Clock, NetworkPlayer, OpenTaskQueue, RunWatcher, SubstrateChain } from '../../interfaces'
import { createAccessBroker } from '../../protocol/observe/access/access-broker'
import { startAlertLoop } from '../../runtime/alerts/alert-loop'
import { describeTemporalProblem } from '../../runtime/dispatch/problems'
import { listTagReads } from '../../runtime/health/assess-deployments'
import { startMonitorLoop } from '../../runtime/health/outside-monitor'
import { watchNodesBehind } from '../../runtime/health/watch-nodes-behind'
import { startPublishLoop } from '../../runtime/publishing/publish-loop'
import { createUploader } from '../../runtime/publishing/upload-job'
import { type RunningEngine, runEngine } from '../../runtime/run-engine'
import { signedNetworkStore } from '../../runtime/simulator/signed-store'
import { startSimulationLoop } from '../../runtime/simulator/simulation-loop'
import { startStallMonitor } from '../../runtime/tx-monitor/watch-stalls'
import type { CaseDeps } from '../../runtime/use-cases/deps'
import { buildEvidence, collectEvidence } from '../../runtime/use-cases/evidence'
import { fixedFaults } from '../../runtime/use-cases/worker-faults'
import type { Catalogue } from '../../workflow/compile/catalogue'
import { warn } from '../telemetry/log'
import { watchRuns } from '../telemetry/watch-runs'
import { ssrfExemptionFor } from './allowed-addresses'
import { isLocalChain } from './chains/behind/behind-rule'
import { findFileDifferences } from './chains/file-differences'
import { type ChainAccess, syncChainClients, syncSubstrateClients } from './chains/follow-chains'
import { learnMinTip } from './chains/learned-tip'
import type { NodeStats } from './chains/node-fetch'
import { runChainSetups } from './chains/set-up-chain'
import { stallSubjectsOf } from './chains/stall-subjects'
import { importChainFiles, type KnownChains } from './chains/stored-chains'
import { trackBlockTimes } from './chains/track-block-times'
import { checkInstallation, dropMismatchedChains } from './check-installation'
import { startCollateralLoop } from './collateral-loop'
import { createCurrentVerifier } from './current-quotes'
import { loadCachingVerifier } from './load-verifier'
import { logOnce } from './log-once'
import type { MemberSettings } from './member-settings'
import { isHostLimited, watchOverload } from './overload'
import { openRelayers } from './relayers'
import type { EngineSettings } from './settings'
import { startAfterHold } from './start-after-hold'
import { createScriptCheck } from './uses-scripts'

// Thread programs are built next to this file. Tests run the TypeScript sources, and use the programs in dist/.
const program = (name: string) => new URL(import.meta.url.endsWith('.ts') ? `../../../dist/${name}.js` : `./${name}.js`, import.meta.url)

/** Starts the parts of an engine that run in threads of their own. Tests replace it to run them without threads. */
export interface ThreadFactory {
  startWorkers(settings: MemberSettings, threads: number, clock: Clock, catalogue: Catalogue): ThreadedWorkers
  startNetworkPlayer(): NetworkPlayer
}

const workerThreads: ThreadFactory = {
  // The heartbeat (`heartbeatIntervalMs`) detects a thread that hangs. The call timeout is generous because it terminates the whole thread, and one
  // slow call on a busy machine must not fail all the others.
  startWorkers: (settings, threads, _clock, catalogue) =>
    createWorkers({
      entry: program('member'),
      settings,
      threads,
      callTimeoutMs: 300_000,
      heartbeatIntervalMs: 20_000,
      isCpuBound: createScriptCheck(catalogue),
      onSignature: rememberSignature,
    }),
  startNetworkPlayer: () => createNetworkPlayer(program('network')),
}

/**
 * Connects the runtime to its adapters, and runs an installation’s deployments in this process.
 * @throws {Fault} `instance_replaced`, `chain_replaced`, or a fault of `probeChain`.
 */
export const startEngine: typeof startLoops = (settings, cases, ...rest) =>
  startAfterHold({ ...cases, log: warn }, (wasHeld) => {
    // The original may have run throughout the hold. Only a supervised engine may change the key file, because others have a copy.
    if (wasHeld && settings.localUrl) closeRestoreGap(settings.phatDir, cases.clock.nowMs())
    return startLoops(settings, cases, ...rest)
  })

async function startLoops(
  settings: EngineSettings,
  cases: CaseDeps,
  { followed, nodes }: ChainAccess,
  metrics?: RunWatcher,
  { startWorkers, startNetworkPlayer }: ThreadFactory = workerThreads,
): Promise<RunningEngine> {
  // On a machine with much memory, V8 by default lets each thread’s heap grow to four times its live size before collecting garbage.
  setFlagsFromString('--heap-growing-percent=70')
  const { clock, catalogue } = cases
  const vault = openVault(settings.phatDir)
  const store = { ...cases.store, ...signedNetworkStore(cases.store, vault.registrars()) }
  const { homeChain, demoMarket, allow, threads, timeouts, retention, runsAtOnce } = settings
  const log = logOnce(warn)
  const relayerOn = openRelayers(vault)
  function open(chain: Chain['settings']) {
    const client = createEvmChain({ settings: chain, payer: relayerOn(chain.id), batch: chain.local, fetch: nodes.fetch, post: nodes.post })
    return learnMinTip(client, { store, clock, log })
  }
  await importChainFiles(settings, store, vault.secrets, clock.nowMs())
  await followed.follow()
  const chains = new Map<string, Chain>()
  const atStart = followed.now()
  for (const difference of findFileDifferences(settings, atStart)) log(difference)
  syncChainClients(chains, atStart.chains, open)
  const substrateChains = new Map<string, SubstrateChain>()
  syncSubstrateClients(substrateChains, atStart.substrateChains, nodes.fetch)
  const startupContext = { settings, vault, store, clock, log, chains, fetch: nodes.fetch }
  const watcher = await watchRuns(store, metrics)
  const { turns, close: closeHostLimits } = shareHostLimits(store, { hasLeases: true })
  const access = shareAccessBroker(createAccessBroker(clock))
  const shared = { turns, accessChannel: access.name }
  const workers = startWorkers(memberSettings(settings, atStart, shared), threads, clock, catalogue)
  const http = createHttp({ clock, demoMarket, turns, hostRate: hostRateOf(settings.requestsPerHost), allow: ssrfExemptionFor(allow) })
  const httpForChains = ({ readable }: KnownChains) => withChainReads(http, { nodes: readable, clock, fetch: nodes.fetch })
  let chainHttp = httpForChains(atStart)
  const operatorNodes = createNodes({ store, clock, log, recover: recoverSigner })
  const close = () =>
    Promise.allSettled([workers.stop(), operatorNodes.stop(), http.close(), watcher.close()]).finally(closeHostLimits).finally(access.close)
  try {
    // Every thread must be ready before the first run, because a thread starts slowly and members have a deadline. A starting thread only
    // loads code, so the keys, database and chains are checked concurrently.
    await Promise.all([checkInstallation(startupContext), ...Array.from({ length: threads }, () => workers.addresses([0]))])
    const engine = await runEngine(
      {
        store,
        workers,
        nodes: operatorNodes,
        clock,
        catalogue,
        homeChain,
        timeouts,
        retention,
        runsAtOnce,
        hostRate: settings.requestsPerHost,
        overload: watchOverload([() => performance.eventLoopUtilization().active, workers.activeMs], () => longestWaitMs(turns)),
        chains,
        substrateChains,
        substrateRelayer: signerOf(vault.relayerKey()),
        registrars: vault.registrars(),
        gaps: vault.gaps,
        findBehind: nodes.findBehind,
        recover: recoverSigner,
        loadQuoteVerifier: loadCachingVerifier,
        roster: { seed: vault.rosterSeed, size: vault.rosterSize },
        log,
        watcher,
      },
      { request: (request) => chainHttp.request(request) },
      settings.temporal && temporalQueueOf(settings.temporal, vault.instance, log),
    )
    // This engine counts as running only now, so one that started at the same time without the variable may have erased the URL.
    if (settings.publicUrl) await store.savePublicUrl(settings.publicUrl)
    const setChains = async (known: KnownChains) => {
      // Members verify a run’s targets, so they must know a new chain before the coordinator uses it.
      await workers.configureAll('setChains', memberSettings(settings, known, shared))
      syncChainClients(chains, known.chains, open)
      syncSubstrateClients(substrateChains, known.substrateChains, nodes.fetch)
      chainHttp = httpForChains(known)
      await dropMismatchedChains(startupContext)
      engine.followChains()
    }
    // No listener was registered while the engine started, so changes to the chains in that time are applied here.
    for (let known = atStart; known !== followed.now(); ) {
      known = followed.now()
      await setChains(known)
    }
    followed.onChange(setChains)
    const roster = { seed: vault.rosterSeed, size: vault.rosterSize }
    const chainSetups = runChainSetups(
      { store, clock, log, keys: vault.keys, relayerOn, registrars: vault.registrars(), fetch: nodes.fetch },
      followed,
    )
    const replayRun = async (run: Hex) => judgeEvidence(await buildEvidence(cases, run), catalogue)
    const network = startSimulationLoop({ store, clock, log, roster, replayRun }, startNetworkPlayer, {
      blockMs: settings.networkBlockMs,
    })
    const alerts = startAlertLoop({
      store,
      clock,
      catalogue,
      chains,
      log,
      http,
      secrets: vault.secrets,
      substrateChains,
      publicUrl: settings.publicUrl,
      localUrl: settings.localUrl,
      verifyCurrentQuote: settings.collateralUrl ? createCurrentVerifier(clock, settings.collateralUrl) : undefined,
      ignoreBodyErrors: settings.ignoreBodyErrors,
      mail: createMail({ open: guardedSocket(ssrfExemptionFor(allow)) }),
    })
    const publishing = startPublishLoop({
      store,
      clock,
      log,
      secrets: vault.secrets,
      uploader: createUploader(http, clock.nowMs),
      collectEvidence: (run) => collectEvidence(cases, run),
      loadQuoteVerifier: loadCachingVerifier,
      uploadInThread: (job, signal) =>
        callInThread(
          { entry: program('upload'), settings: { allow, turns, hostRate: hostRateOf(settings.requestsPerHost) }, signal },
          'upload',
          job,
        ),
    })
    const stalls = startStallMonitor({ store, clock, log, chains: stallSubjectsOf({ followed, nodes }, http, clock) })
    const blockTimes = trackBlockTimes({ store, clock, log, chains })
    const lags = watchNodesBehind({
      store,
      clock,
      log,
      findBehind: nodes.findBehind,
      chains: () => followed.now().readable.filter((chain) => !isLocalChain(chain)),
      listReads: () => listTagReads({ store, clock, catalogue, chains, substrateChains }),
    })
    const monitor = startMonitorLoop({
      store,
      clock,
      log,
      catalogue,
      chains,
      substrateChains,
      secrets: vault.secrets,
      fixedUrl: settings.monitorUrl,
      // Whoever sets the variable controls the machine, so its host may be private without being opened to workflows.
      openHttp: () => createHttp({ clock, allow: settings.monitorUrl ? () => true : ssrfExemptionFor(allow) }),
    })
    const collateral = settings.collateralUrl ? [startCollateralLoop({ store, clock, log }, settings.collateralUrl)] : []
    return {
      isHostLimited: () => isHostLimited(longestWaitMs(turns)),
      dispatcherProblem: engine.dispatcherProblem,
      hasRuns: engine.hasRuns,
      nodeFigures: async () => [...nodes.figures(), ...(await workers.callAll<NodeStats[]>('nodeFigures')).flat()],
      async stop() {
        await Promise.all(
          [engine, network, alerts, publishing, chainSetups, stalls, blockTimes, lags, monitor, ...collateral].map((part) => part.stop()),
        )
        await close()
      },
    }
  } catch (error) {
    await close()
    throw error
  }
}

function memberSettings(
  settings: EngineSettings,
  known: KnownChains,
  shared: Pick<MemberSettings, 'turns' | 'accessChannel'>,
): MemberSettings {
  const { chains, substrateChains, readable } = known
  const { phatDir, workersUrl, homeChain, demoMarket, allow, faults, lagMs, workerFaults, requestsPerHost } = settings
  return {
    phatDir,
    workersUrl,
    chains,
    substrateChains,
    homeChain,
    demoMarket,
    allow,
    faults,
    readable,
    ...shared,
    ...(lagMs === undefined ? {} : { lagMs }),
    ...(workerFaults ? { workerFaults: fixedFaults(workerFaults) } : {}),
    hostRate: hostRateOf(requestsPerHost),
    ignoreBodyErrors: settings.ignoreBodyErrors,
    journalConnections: settings.connectionPlan?.journalPool,
  }
}

/** Returns how an installation’s engine connects to its task queue on Temporal. The adapter and the SDK are loaded only then. */
function temporalQueueOf(settings: TemporalSettings, instance: string, log: (message: string) => void): OpenTaskQueue {
  return async (onTask) => {
    const { openTemporalQueue } = await import('../../adapters/temporal/task-queue')
    return openTemporalQueue({
      settings,
      name: `${instance}-runs`,
      onTask,
      log,
      onProblem(code, detail) {
        const { problem, remedy } = describeTemporalProblem(code)
        log(`${problem} Address ${settings.address}, namespace “${settings.namespace}”: ${detail}. ${remedy}`)
      },
    })
  }
}
