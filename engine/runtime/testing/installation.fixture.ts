import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import os from 'node:os'
import path from 'node:path'
import { bytesToHex, createPublicClient, type Hex, hexToBytes, http, keccak256, stringToHex } from 'viem'
import { bricks } from '../../../bricks'
import type { Anvil } from '../../adapters/evm'
import { type PublicNode, servePublicNode } from '../../adapters/evm/public-node.fixture'
import { type Loopback, startLoopback } from '../../adapters/http/loopback.fixture'
import { createTestDatabase } from '../../adapters/prisma/test-database'
import type { Keys } from '../../adapters/vault/file-vault'
import { firstChain } from '../../host/start/settings'
import { startEngine } from '../../host/start/start-engine'
import type { RunStatus } from '../../interfaces'
import type { DeploymentTerms, OwnerAct, SignedAct } from '../../protocol/deploy/act'
import { actMessage } from '../../protocol/deploy/message'
import { operatorsOf } from '../../protocol/deploy/terms'
import { textBytes } from '../../protocol/deploy/verify-act'
import { addressOfKey, signDigest } from '../../protocol/observe/signature'
import type { Engine, EngineSettings } from '../../server'
import { defaultRosterSize } from '../../simulator/roster'
import type { Bundle } from '../../workflow/bundle/bundle'
import { makeBundle } from '../../workflow/bundle/make-bundle'
import { compile } from '../../workflow/compile/compile'
import { newestVersion } from '../../workflow/compile/newest-version.fixture'
import { catalogueOf } from '../../workflow/compile/resolve'
import type { Graph } from '../../workflow/graph/graph'
import { defaultTimeouts } from '../deps'
import { startEngineInProcess } from './in-process-workers.fixture'
import { chainKeys, minerOf, startSavedChain, testKey } from './saved-chain.fixture'
import { seededKey } from './seed.fixture'
import { createRunningClock, type TestClock } from './test-clock.fixture'
import { openTestEngine, type TestEngine } from './test-engine.fixture'

/** A complete installation for one test: its own database, chain, key file and HTTP price source. */
export interface Installation {
  settings: EngineSettings
  engine: TestEngine
  source: Loopback
  /** The engine’s clock. It runs in real time, and a test can fast-forward it. An engine with threads uses the system clock instead. */
  clock: TestClock
  /** Sets the price that the source returns from now on. */
  setPrice(next: string): void
  anvil: Anvil
  /** With `finalityLag`, the node through which the engine reaches `anvil`. */
  node?: PublicNode | undefined
  stateFile: string
  owner: TestOwner
  close(): Promise<void>
}

/** How an installation differs from the cheapest one that works. */
export interface InstallationOptions {
  /** The Postgres server for its database. The default is the one that the test run shares. */
  databaseServer?: string
  /** Runs the workers in threads, with the product’s clock and connection pool. By default they run in the test’s own thread. */
  hasThreads?: boolean
  /** The number of simulated workers. The default is far below the product’s, whose roster takes a CPU second to build and read. */
  rosterSize?: number
  /** Seconds between two saves of the chain to `stateFile`. By default the chain is only saved when it stops. */
  saveChainEveryS?: number
  /** Makes the chain a public one, which prunes state and is final after this many blocks. Otherwise it is the product’s local chain. */
  finalityLag?: number
  /** For a test that mines the blocks itself: the time of the first, and the block time in the chain’s settings. */
  pace?: { startMs: number; blockTimeMs: number }
}

/** Options for an installation that works as the product’s does, for benchmarks and smoke tests. */
export const FULL_SIZE: InstallationOptions = { hasThreads: true, rosterSize: defaultRosterSize }

/** A `lagMs` that outlasts any test: lagging members hold their observations until the test calls `clock.wakeSleepers(HELD_MS, count)`. */
export const HELD_MS = 3_600_001

/** Writes a key file. The seed decides the instance name, and with it the owner’s key and every deployment’s and run’s id. */
function writeKeys(dir: string, rosterSize: number): Keys {
  const keys: Keys = {
    ...chainKeys,
    instance: `phat-${seededKey('instance').slice(2, 10)}`,
    rosterSeed: testKey('roster'),
    rosterSize,
    workerSeed: testKey('workers'),
    workersPassword: testKey('workers’ password').slice(2, 50),
    secretsKeys: [seededKey('secrets')],
  }
  writeFileSync(path.join(dir, 'keys.json'), JSON.stringify(keys), { mode: 0o600 })
  return keys
}

/** Opens an installation whose engine is not started yet. `change` overrides the engine’s settings. */
export async function openInstallation(
  change: Partial<EngineSettings> = {},
  { databaseServer, hasThreads = false, rosterSize = 1_000, saveChainEveryS = 3_600, finalityLag, pace }: InstallationOptions = {},
): Promise<Installation> {
  const dir = mkdtempSync(path.join(os.tmpdir(), 'phat-engine-'))
  const stateFile = path.join(dir, 'state.json')
  const { instance } = writeKeys(dir, rosterSize)
  const mining = pace ? { startedAtS: pace.startMs / 1_000 } : { blockTimeSeconds: 1, mixedMining: true }
  let price = '1999.25'
  const [database, { anvil, contracts }, source] = await Promise.all([
    createTestDatabase(databaseServer),
    startSavedChain({ stateFile, saveEveryS: saveChainEveryS, ...mining }),
    startLoopback((_, response) => response.writeHead(200, { 'content-type': 'application/json' }).end(JSON.stringify({ price }))),
  ])
  const node = finalityLag === undefined ? undefined : await servePublicNode(anvil, finalityLag)
  await node?.finalize()
  const chain = firstChain((node ?? anvil).url, { chainId: 31_337, ...contracts, local: !node })
  if (node) chain.finality = { tag: 'finalized', confirmations: 0, timeoutMs: 1_200_000 }
  if (pace) chain.blockTimeMs = pace.blockTimeMs
  const settings: EngineSettings = {
    databaseUrl: database.url,
    workersUrl: database.workersUrl,
    phatDir: dir,
    chains: [chain],
    homeChain: chain.id,
    demoMarket: true,
    allow: [source.host],
    faults: {},
    threads: 1,
    timeouts: defaultTimeouts,
    ...change,
  }
  const clock = createRunningClock()
  const engine = openTestEngine(settings, hasThreads ? { run: startEngine } : { clock, run: startEngineInProcess, connections: 4 })
  const installation: Installation = {
    settings,
    engine,
    source,
    clock,
    anvil,
    node,
    stateFile,
    setPrice(next) {
      price = next
    },
    owner: createOwner(instance),
    // `installation.anvil` is read here because a test may have replaced the chain.
    async close() {
      await engine.close()
      await Promise.all([source.close(), node?.close(), installation.anvil.stop(), database.drop()])
      rmSync(dir, { recursive: true, force: true })
    },
  }
  return installation
}

/** An owner with an Ethereum key, who signs acts with consecutive nonces. */
export interface TestOwner {
  key: Hex
  nextNonce(): number
  sign(act: OwnerAct): SignedAct
  signText(text: string): Hex
  /** Second-generation terms get the third text, for a workflow called `name`, and their founders. */
  deploy(terms: DeploymentTerms, name?: string): SignedAct
  upgrade(deployment: Hex, terms: DeploymentTerms, name?: string): SignedAct
  act(action: 'run' | 'pause' | 'resume' | 'close', deployment: Hex): SignedAct
}

/** Creates an owner whose key is derived from the installation’s instance and `name`. */
export function createOwner(instance: string, name = 'owner'): TestOwner {
  const secret = hexToBytes(keccak256(stringToHex(`${name} of ${instance}`)))
  const key = addressOfKey(secret)
  let nonce = 0
  const signText = (text: string) => signDigest(keccak256(bytesToHex(textBytes(text))), secret)
  const sign = (act: OwnerAct): SignedAct => ({ act, signature: signText(actMessage(act)) })
  const common = () => ({ instance, owner: key, nonce: nonce++, expiryMs: Date.now() + 600_000 })
  const text = ({ chains }: DeploymentTerms, name = 'A feed') => (chains ? { text: { version: 3 as const, name, address: key } } : {})
  const founders = (terms: DeploymentTerms) =>
    terms.chains
      ? {
          founders:
            operatorsOf(terms)?.map(({ address }) => address) ?? chainKeys.registrars.map((one) => addressOfKey(hexToBytes(one))).sort(),
        }
      : {}
  return {
    key,
    nextNonce: () => nonce++,
    sign,
    signText,
    deploy: (terms, name) => sign({ action: 'deploy', ...common(), ...text(terms, name), ...founders(terms), terms }),
    upgrade: (deployment, terms, name) => sign({ action: 'upgrade', ...common(), ...text(terms, name), deployment, terms }),
    act: (action, deployment) => sign({ action, ...common(), deployment }),
  }
}

const position = { x: 0, y: 0 }

/** A price feed: manual or cron → http-fetch → json-select → median → feed-write. */
export function feedGraph(
  origin: string,
  trigger: Pick<Graph['nodes'][number], 'brick' | 'config'> = { brick: 'manual', config: {} },
): Graph {
  const node = (id: string, brick: string, config: Graph['nodes'][number]['config']) => ({
    id,
    brick,
    version: newestVersion(brick),
    config,
    position,
  })
  const wire = (from: string, fromPort: string, to: string, toPort: string) => ({
    from: { node: from, port: fromPort },
    to: { node: to, port: toPort },
  })
  return {
    format: 'phat.graph/4',
    name: 'A feed',
    nodes: [
      { ...node('start', trigger.brick, trigger.config), version: 1 },
      node('fetch', 'http-fetch', { url: `${origin}/price` }),
      node('select', 'json-select', { path: '$.price', as: 'decimal' }),
      node('agree', 'median', {}),
      node('write', 'feed-write', { decimals: 8, description: 'TEST / USD' }),
    ],
    wires: [
      wire('start', 'run', 'fetch', 'run'),
      wire('fetch', 'body', 'select', 'json'),
      wire('select', 'value', 'agree', 'value'),
      wire('agree', 'value', 'write', 'value'),
    ],
    meta: { summary: '', tags: [], targets: {} },
  }
}

/** {@link feedGraph} with a deviation brick before the write. */
export function guardedGraph(origin: string, trigger?: Parameters<typeof feedGraph>[1]): Graph {
  const graph = feedGraph(origin, trigger)
  const guard = { id: 'guard', brick: 'deviation', version: 3, config: { percent: '1', heartbeatMs: 3_600_000 }, position }
  const wires = graph.wires.flatMap((wire) =>
    wire.to.node === 'write'
      ? [
          { from: wire.from, to: { node: 'guard', port: 'value' } },
          { from: { node: 'guard', port: 'value' }, to: wire.to },
          { from: { node: 'guard', port: 'pass' }, to: { node: 'write', port: 'run' } },
        ]
      : [wire],
  )
  return { ...graph, nodes: [...graph.nodes, guard], wires }
}

/** Compiles a graph into a bundle. @throws when the graph does not compile. */
export function bundleOf(graph: Graph): Bundle {
  const { compiled, diagnostics } = compile(graph, catalogueOf(bricks))
  if (!compiled) throw new Error(`The test’s graph does not compile: ${JSON.stringify(diagnostics)}`)
  return makeBundle(compiled)
}

/** Terms with one target for each settle step. */
export const termsOf = (bundle: Bundle, n: number, chain = 'eip155:31337'): DeploymentTerms => ({
  bundleId: bundle.id,
  targets: Object.fromEntries(bundle.content.settlements.map(({ node }) => [node, [{ chain, contract: 'feed' as const }]])),
  committee: { n, minConfidence: 5 },
  stakePha: 100,
  validityMs: 120_000,
})

/** An owner, and the engine that receives the owner’s acts. */
type Acting = Pick<Installation, 'owner'> & { engine: Engine }

/** Deploys a graph with a committee of `n`, and returns the deployment’s id. */
export async function deployGraph({ engine, owner }: Acting, graph: Graph, n: number, terms: Partial<DeploymentTerms> = {}): Promise<Hex> {
  const bundle = bundleOf(graph)
  const signed = owner.deploy({ ...termsOf(bundle, n), ...terms }, graph.name)
  return (await engine.deploy({ signed, bundleText: bundle.text, name: graph.name })).deployment
}

/** Starts a run manually with a signed act, and returns the run’s id. */
export async function pressRun({ engine, owner }: Acting, deployment: Hex): Promise<Hex> {
  const { run } = await engine.act(owner.act('run', deployment))
  if (!run) throw new Error('The act started no run.')
  return run
}

const ends: readonly RunStatus[] = ['settled', 'partly_settled', 'skipped', 'refused', 'failed', 'cancelled']

/** Mines a block on the local home chain, so that a settlement need not wait a second for its confirmation. A test may have stopped the chain. */
async function mineConfirmation({ settings: { chains, homeChain } }: Engine): Promise<void> {
  const url = chains.find(({ id, local }) => id === homeChain && local)?.rpcUrls[0]
  if (url)
    await minerOf(url)
      .mine({ blocks: 1, interval: 0 })
      .catch(() => {})
}

/** Waits until a run has ended, and returns it with its events and settlements. */
export async function untilEnded(engine: TestEngine, run: Hex, withinMs = 40_000) {
  // A run that a reorg reopened has an old `run.ended` event, so the run’s status decides.
  for await (const { type } of engine.streamEvents({ run, afterSeq: 0, signal: AbortSignal.timeout(withinMs) })) {
    if (type === 'settlement.included') await mineConfirmation(engine)
    if (type !== 'run.ended') continue
    const detail = await engine.getRun(run)
    if (ends.includes(detail.run.status)) return detail
  }
  const { run: last, events } = await engine.getRun(run)
  throw new Error(`Run ${run} is still ${last.status} (${last.reason}): ${events.map(({ type }) => type).join(' ')}`)
}

/** A client that reads an installation’s chain. */
export const readerOf = ({ anvil }: Pick<Installation, 'anvil'>) => createPublicClient({ transport: http(anvil.url), cacheTime: 0 })
