import { spawnSync } from 'node:child_process'
import path from 'node:path'
import { type Hex, zeroAddress } from 'viem'
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest'
import { LOCAL_SUBSTRATE_CHAIN } from '../../../bricks/kit/chains/chain-id'
import { excerptOf } from '../../../bricks/kit/substrate/excerpt'
import { serveNodes } from '../../adapters/nodes/serve-nodes.fixture'
import { createSubstrateChain } from '../../adapters/substrate'
import { signerOf } from '../../adapters/vault'
import { feedAbi } from '../../contracts/abi.gen'
import type { SubstrateChain } from '../../interfaces'
import type { DeploymentTerms } from '../../protocol/deploy/act'
import { draftTransfer } from '../../protocol/deploy/draft-transfer'
import { recoveryRequestMessage } from '../../protocol/deploy/recovery-request'
import { readFeedValue, readProxies } from '../../protocol/polkadot/account-state'
import { accountOfKey, multisigAccount, publicKeyOf } from '../../protocol/polkadot/accounts'
import {
  bundleOf,
  deployGraph,
  type Installation,
  openInstallation,
  pressRun,
  readerOf,
  termsOf,
  untilEnded,
} from '../../runtime/testing/installation.fixture'
import { chainKeys } from '../../runtime/testing/saved-chain.fixture'
import { type EngineChild, LIGHTWEIGHT, spawnEngine } from '../../runtime/testing/spawn-engine.fixture'
import { type Graph, graphSchema } from '../../workflow/graph/graph'
import { startTestSubstrate } from '../supervisor/substrate/test-node.fixture'
import { LOCAL_CHAIN } from './chains'
import { openNodeHub, runBy } from './installation.fixture'
import type { TestNode } from './node-process.fixture'

const PHAT = path.resolve(import.meta.dirname, '../../../phat.mjs')
const RUN_TIMEOUT_MS = 420_000
const CONTROLLER: Hex = `0x${'c0'.repeat(32)}`
/** The account whose balance the workflow reports. */
const WATCHED: Hex = `0x${'aa'.repeat(32)}`

let substrate: Awaited<ReturnType<typeof startTestSubstrate>>
let chain: SubstrateChain
let installation: Installation
let hub: Awaited<ReturnType<typeof openNodeHub>>
let engine: EngineChild
let nodes: TestNode[]
let graph: Graph
let deployment: Hex
/** Another deployment with the same owner, workflow and operators. */
let twin: Hex

async function startNode(name: string): Promise<TestNode> {
  const node = await hub.add(name, { rpc: { [LOCAL_CHAIN]: installation.anvil.url, [LOCAL_SUBSTRATE_CHAIN]: substrate.url } })
  await node.start()
  return node
}

const termsFor = (operators: readonly TestNode[]): Partial<DeploymentTerms> => ({
  ...runBy(operators),
  targets: { write: [LOCAL_SUBSTRATE_CHAIN, LOCAL_CHAIN].map((id) => ({ chain: id, contract: 'feed' })) },
  chains: { [LOCAL_CHAIN]: { controller: zeroAddress }, [LOCAL_SUBSTRATE_CHAIN]: { controller: CONTROLLER } },
  validityMs: 600_000,
})

async function balanceGraph(): Promise<Graph> {
  const { metadata } = await chain.runtimeAt((await chain.final()).hash)
  const entry = excerptOf(metadata, { kind: 'storage', pallet: 'System', name: 'Account' })
  const amounts = { data_free: { decimals: 12, unit: 'ROC' } }
  const node = (id: string, brick: string, config: object = {}) => ({ id, brick, version: 1, config, position: { x: 0, y: 0 } })
  const wire = (from: string, out: string, to: string, into: string) => ({ from: { node: from, port: out }, to: { node: to, port: into } })
  return graphSchema.parse({
    format: 'phat.graph/1',
    name: 'A feed',
    nodes: [
      node('start', 'manual'),
      node('read', 'substrate-read', { entry, arguments: { key: WATCHED }, amounts, results: ['data_free'], block: 'finalized' }),
      node('agree', 'median'),
      node('write', 'feed-write', { decimals: 8, description: 'BALANCE' }),
    ],
    wires: [wire('start', 'run', 'read', 'run'), wire('read', 'data_free', 'agree', 'value'), wire('agree', 'value', 'write', 'value')],
    meta: {},
  })
}

beforeAll(async () => {
  substrate = await startTestSubstrate({ fund: [accountOfKey(publicKeyOf(signerOf(chainKeys.relayer)))], autoBuild: true })
  chain = createSubstrateChain({ settings: substrate.settings })
  installation = await openInstallation({ substrateChains: [substrate.settings] })
  hub = await openNodeHub(installation)
  engine = await spawnEngine(installation.settings, undefined, LIGHTWEIGHT)
  nodes = await Promise.all(['A', 'B', 'C', 'D'].map(startNode))
  graph = await balanceGraph()
  deployment = await deployGraph(installation, graph, 4, termsFor(nodes))
  twin = await deployGraph(installation, graph, 4, termsFor(nodes))
}, 600_000)

afterAll(async () => {
  engine?.kill('SIGKILL')
  await hub?.close()
  await Promise.all([installation?.close(), substrate?.close()])
})

/** Runs the workflow with a new balance, reads both feeds as a consumer would, and verifies the run. Returns what it wrote to. */
async function settle(id: Hex, tokens: bigint, operators: readonly TestNode[]) {
  await substrate.fund([WATCHED], tokens * 10n ** 12n)
  const run = await pressRun(installation, id)
  expect((await untilEnded(installation.engine, run, RUN_TIMEOUT_MS)).run).toMatchObject({ status: 'settled' })
  const evidence = await installation.engine.getEvidence(run)
  const [onSubstrate, onEvm] = evidence.targets.write ?? []
  if (!onSubstrate || !onEvm) throw new Error('The run lacks a target.')
  const { hash } = await chain.final()
  expect(await readFeedValue(chain, onSubstrate.receiver, hash)).toMatchObject({ answer: tokens * 10n ** 8n, decimals: 8, run })
  const [, answer] = await readerOf(installation).readContract({ address: onEvm.receiver, abi: feedAbi, functionName: 'latestRoundData' })
  expect(answer).toBe(tokens * 10n ** 8n)

  const committee = multisigAccount(
    operators.map(({ folder }) => publicKeyOf(folder.signer)),
    id,
  )
  const proxies = await readProxies(chain, onSubstrate.anchor, hash)
  expect(proxies.map(({ delegate }) => delegate).sort()).toEqual([committee, CONTROLLER].sort())

  const input = JSON.stringify(evidence)
  expect(input).not.toContain(new URL(substrate.url).host)
  const { status, stdout } = spawnSync(process.execPath, [PHAT, 'verify', '-'], { input, encoding: 'utf8' })
  expect(status, stdout).toBe(0)
  expect(stdout).toContain('phat.evidence/8')
  return { target: onSubstrate, committee }
}

test('four nodes write separate feeds for two deployments on both chain families, and a feed keeps its address when an operator is replaced', async () => {
  const one = await settle(deployment, 3n, nodes)
  const other = await settle(twin, 5n, nodes)
  expect(other.committee).not.toBe(one.committee)
  expect(other.target.anchor).not.toBe(one.target.anchor)
  expect(await readFeedValue(chain, one.target.receiver, (await chain.final()).hash)).toMatchObject({ answer: 3n * 10n ** 8n })
  expect(nodes[0]?.status().chains).toContainEqual(expect.objectContaining({ id: LOCAL_SUBSTRATE_CHAIN, finality: '“finalized”' }))

  await nodes[3]?.stop()
  const next = [...nodes.slice(0, 3), await startNode('E')]
  const bundle = bundleOf(graph)
  const signed = installation.owner.upgrade(deployment, { ...termsOf(bundle, 4), ...termsFor(next) })
  await installation.engine.deploy({ signed, bundleText: bundle.text, name: graph.name })
  expect((await settle(deployment, 9n, next)).target).toEqual(one.target)
  nodes = next
}, 900_000)

test('a new installation writes to the same Substrate account, although one of its founders has left', async () => {
  const former = installation
  const { address } = (await former.engine.getEvidence((await former.engine.listRuns({ deployment, limit: 1 }))[0].id)).accounts[
    LOCAL_SUBSTRATE_CHAIN
  ]
  engine.kill('SIGKILL')
  const next = await openInstallation({ chains: former.settings.chains, substrateChains: [substrate.settings] })
  const server = await serveNodes(next.engine)
  onTestFinished(async () => {
    engine.kill('SIGKILL')
    installation = former
    await server.close()
    await next.close()
  })
  engine = await spawnEngine(next.settings, undefined, LIGHTWEIGHT)
  for (const node of nodes) await next.engine.addOperator(node)
  await Promise.all(nodes.map((node) => node.stop().then(() => node.start({ flags: ['--at', server.origin] }))))

  const { owner } = former
  const here = { instance: (await next.engine.instance()).id, owner: owner.key, expiryMs: Date.now() + 900_000 }
  const unsigned = { ...here, address: owner.key }
  const request = { request: unsigned, signature: owner.signText(recoveryRequestMessage(unsigned)) }
  const offer = (await next.engine.findRecoverable(request)).deployments.find(({ id }) => id === deployment)
  const act = await draftTransfer(offer, unsigned, { ...here, nonce: owner.nextNonce() })
  await next.engine.acceptTransfer({ request, signed: { act, signature: owner.sign(act).signature } })
  installation = {
    ...former,
    engine: next.engine,
    owner: { ...owner, act: (...args) => owner.sign({ ...owner.act(...args).act, ...here }) },
  }
  // The nodes were stopped while the former installation still answered them, so they may have missed a pause.
  expect(offer).toMatchObject({ status: 'paused', isStatusUnknown: true })
  await next.engine.act(installation.owner.act('resume', deployment))
  expect((await settle(deployment, 11n, nodes)).target.anchor).toBe(address)
}, 900_000)
