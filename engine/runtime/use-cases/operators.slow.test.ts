import { createWalletClient, type Hex, http, publicActions } from 'viem'
import { privateKeyToAccount } from 'viem/accounts'
import { afterAll, beforeAll, expect, onTestFinished, test, vi } from 'vitest'
import { bricks } from '../../../bricks'
import { Fault } from '../../../bricks/kit'
import { connectNode, type NodeStatus, type NodeTask } from '../../adapters/nodes/client'
import { serveNodes } from '../../adapters/nodes/serve-nodes.fixture'
import { signerOf } from '../../adapters/vault/keys'
import { POOL_ADDRESS } from '../../contracts/addresses.gen'
import type { NodeAbout, Nodes } from '../../interfaces'
import { encodeJoin, encodeLeave, joinDigest } from '../../protocol/settle/pool'
import { openEngine } from '../../server'
import type { Graph } from '../../workflow/graph/graph'
import { openCoordinator, type TestCoordinator } from '../member/coordinator.fixture'
import { counterGraph } from '../member/counter.fixture'
import { OWN_RUNTIME } from '../own-runtime'
import { bundleOf, deployGraph, pressRun, termsOf, untilEnded } from '../testing/installation.fixture'
import { chainKeys } from '../testing/saved-chain.fixture'
import { secondGeneration, type TestOperator, testOperators } from '../testing/second-generation.fixture'

const versionsOf = (id: string) => [...bricks].filter((brick) => brick.id === id).map(({ version }) => version)
const ready: NodeAbout = {
  program: OWN_RUNTIME.program,
  bricks: Object.fromEntries(bricks.map(({ id }) => [id, [1, ...versionsOf(id)]])),
  chains: ['eip155:31337'],
  secrets: [],
  owners: 'any',
}
let coordinator: TestCoordinator
/** A second process on the installation’s database, as the web app is. */
let web: ReturnType<typeof openEngine>
let server: Awaited<ReturnType<typeof serveNodes>>
beforeAll(async () => {
  coordinator = await openCoordinator()
  const { settings, engine } = coordinator.installation
  web = openEngine({ ...settings, pool: { chain: 'eip155:31337', address: POOL_ADDRESS } }, { clock: coordinator.clock, connections: 4 })
  server = await serveNodes(web)
  await engine.start()
})
afterAll(async () => {
  await web.close()
  await server.close()
  await coordinator.close()
})

const deploy = (graph: Graph, operators: TestOperator[]) =>
  deployGraph({ engine: web, owner: coordinator.installation.owner }, graph, 4, secondGeneration(operators))
const close = (id: Hex) => web.act(coordinator.installation.owner.act('close', id))

function dispatch(member: Nodes, { method, args }: NodeTask) {
  if (method === 'observe') return member.observe(...args)
  if (method === 'attest') return member.attest(...args)
  return method === 'accept' ? member.accept(...args) : member.signHandover(...args)
}

/** Connects an operator’s real member, and resolves with its first status. */
function connect(operator: TestOperator, about: Partial<NodeAbout> = {}) {
  const member = coordinator.startNode(operator)
  return new Promise<NodeStatus & { stop(): Promise<void> }>((resolve) => {
    const { stop } = connectNode({
      at: server.origin,
      signer: signerOf(operator.key),
      clock: coordinator.clock,
      about: () => ({ ...ready, ...about }),
      handle: async (task) => ({ result: await dispatch(member, task) }),
      onStatus: (status) => resolve({ ...status, stop }),
    })
    onTestFinished(stop)
  })
}

async function add(operator: TestOperator, about?: Partial<NodeAbout>) {
  await web.addOperator(operator)
  return connect(operator, about)
}

test('nodes settle a stateful workflow over HTTP, have a record, and can be removed once they have handed over', async () => {
  const { engine, owner } = coordinator.installation
  const four = testOperators('North', 'East', 'South', 'West')
  const replaced = testOperators('North', 'East', 'South', 'Centre')
  const [west] = testOperators('West')
  const connections = await Promise.all(testOperators('North', 'East', 'South', 'West', 'Centre').map((operator) => add(operator)))
  expect(connections.map(({ fault }) => fault)).toEqual(Array(5).fill(undefined))
  const graph = counterGraph(coordinator)
  const id = await deploy(graph, four)
  for (let run = 0; run < 2; run++)
    expect((await untilEnded(engine, await pressRun(coordinator.installation, id))).run).toMatchObject({ status: 'settled' })
  expect(await web.newestStateVersion(id)).toBe(2)
  const details = await Promise.all(four.map(({ address }) => web.readOperator(address)))
  for (const detail of details)
    expect(detail).toMatchObject({ isOnline: true, about: ready, runs: { asked: 2 }, deployments: [{ id, name: graph.name }] })
  expect(details.reduce((sum, { runs }) => sum + runs.agreed, 0)).toBeGreaterThanOrEqual(6)

  await expect(web.removeOperator(west.address)).rejects.toMatchObject({
    code: 'operator_in_use',
    message: expect.stringContaining(graph.name),
  })
  const bundle = bundleOf(graph)
  const signed = owner.upgrade(id, { ...termsOf(bundle, 4), ...secondGeneration(replaced) })
  await web.deploy({ signed, bundleText: bundle.text, name: graph.name })
  await vi.waitFor(() => web.removeOperator(west.address), 60_000)
  await expect(web.readOperator(west.address)).rejects.toMatchObject({ code: 'operator_unknown' })
  await close(id)
  for (const { address } of replaced) await web.removeOperator(address)
}, 180_000)

test('an operator that newer terms have replaced is needed until the chain has the new set', async () => {
  const { owner } = coordinator.installation
  const [first, second] = testOperators('First', 'Second')
  for (const operator of [first, second]) await (await add(operator)).stop()
  const graph = counterGraph(coordinator)
  const id = await deploy(graph, [first])
  const bundle = bundleOf(graph)
  const signed = owner.upgrade(id, { ...termsOf(bundle, 4), ...secondGeneration([second]) })
  await web.deploy({ signed, bundleText: bundle.text, name: graph.name })
  await expect(web.removeOperator(first.address)).rejects.toMatchObject({ code: 'operator_in_use' })
  await close(id)
  await web.removeOperator(first.address)
})

test('deploying is refused while more than f operators lack something, and the owner needs no secret that only nodes use', async () => {
  const { owner, source } = coordinator.installation
  const four = testOperators('Red', 'Green', 'Blue', 'White')
  const [red, green, blue, white] = ['Red', 'Green', 'Blue', 'White'].flatMap((name) => testOperators(name))
  const plain = counterGraph(coordinator)
  const keyed = (config: object) => ({ ...config, headers: { 'x-key': '{secret:FEED_KEY}' } })
  const graph = { ...plain, nodes: plain.nodes.map((node) => (node.id === 'fetch' ? { ...node, config: keyed(node.config) } : node)) }
  const secrets = [{ owner: owner.key, name: 'FEED_KEY', hosts: [source.host] }]
  await add(red, { secrets })
  await web.addOperator(green)
  const lacking = await add(blue, { owners: [], chains: [], bricks: { ...ready.bricks, counter: [] } })
  const nonce = vi.spyOn(owner, 'deploy')
  const { code, message } = await deploy(graph, four).then(() => new Fault('none', '', { remedy: '' }), Fault.from)
  expect(code).toBe('operators_not_ready')
  expect(message).toContain('3 of 4 operators cannot run this deployment, and the committee tolerates 1.')
  expect(message).toContain('White is not an operator of this installation.')
  expect(message).toContain('Green lacks a node that has connected.')
  expect(message).toContain(
    'Blue lacks this owner in its policy, version 1 of the brick counter, an RPC URL for eip155:31337 and the secret FEED_KEY.',
  )
  await lacking.stop()
  await Promise.all([connect(green, { secrets }), add(white, { secrets })])
  await close((await web.deploy({ signed: nonce.mock.results[0]?.value, bundleText: bundleOf(graph).text, name: graph.name })).deployment)
})

test('a node’s request limit must cover all of the owner’s running schedules, but never stops a resume or an upgrade that adds nothing', async () => {
  const { owner } = coordinator.installation
  const [small] = testOperators('Small')
  await (await add(small, { requestsPerDay: 3 })).stop()
  const plain = counterGraph(coordinator)
  const every = (hours: number): Graph => ({
    ...plain,
    nodes: plain.nodes.map((node, at) =>
      at === 0 ? { ...node, brick: 'interval', version: 1, config: { everyMs: hours * 3_600_000 } } : node,
    ),
  })
  const first = await deploy(every(12), [small])
  const signing = vi.spyOn(owner, 'deploy')
  await expect(deploy(every(12), [small])).rejects.toThrow(
    'Small lacks a requestsPerDay of at least 4 for this owner’s schedules (it has 3).',
  )
  const refused = signing.mock.results.at(-1)?.value
  await (await connect(small, { requestsPerDay: 4 })).stop()
  const second = await web.deploy({ signed: refused, bundleText: bundleOf(every(12)).text, name: plain.name })
  await (await connect(small, { requestsPerDay: 1 })).stop()
  const slower = bundleOf(every(24))
  const signed = owner.upgrade(first, { ...termsOf(slower, 4), ...secondGeneration([small]) })
  await web.deploy({ signed, bundleText: slower.text, name: plain.name })
  await web.act(owner.act('pause', second.deployment))
  const loadOf = await web.readNodeLoads({ content: slower.content, owner: '0x01' })
  expect(loadOf(small.address)).toMatchObject({ owner: { least: 1 }, total: { least: 2 } })
  await web.act(owner.act('resume', second.deployment))
  for (const id of [first, second.deployment]) await close(id)
})

test('a name must be free and fit into a signed text', async () => {
  const [one, other] = testOperators('One', 'Other')
  await web.addOperator({ ...one, name: 'Acme' })
  await expect(web.addOperator({ ...other, name: 'ACME' })).rejects.toMatchObject({ code: 'name_taken' })
  await expect(web.addOperator({ ...other, name: 'Äcme' })).rejects.toMatchObject({ code: 'bad_request' })
  expect(await web.addOperator({ ...one, name: 'Acme Labs' })).toMatchObject({ name: 'Acme Labs', source: 'added', isOnline: false })
})

test('a bonded node connects, is not offered after it has left, and may stay while a deployment needs it', async () => {
  const [member] = testOperators('Stranger')
  const account = privateKeyToAccount(chainKeys.deployer)
  const wallet = createWalletClient({ account, transport: http(coordinator.installation.anvil.url), pollingInterval: 50 }).extend(
    publicActions,
  )
  async function send(data: Hex, value = 0n) {
    await wallet.waitForTransactionReceipt({ hash: await wallet.sendTransaction({ chain: null, to: POOL_ADDRESS, data, value }) })
  }
  /** Connects once, after every cached decision has expired. */
  async function tryToConnect() {
    await coordinator.clock.advance(61_000)
    await web.pool()
    const { stop, fault } = await connect(member)
    await stop()
    return fault?.code
  }
  const offered = async () => (await web.listOperators()).find(({ address }) => address === member.address)
  expect(await tryToConnect()).toBe('node_unknown')
  const digest = joinDigest({ chainId: 31_337, pool: POOL_ADDRESS, node: member.address, payer: account.address, nonce: 0n })
  await send(encodeJoin(member.address, signerOf(member.key).sign(digest)), (await web.pool())?.bondWei)
  expect(await tryToConnect()).toBeUndefined()
  const status = await connect(member)
  await status.stop()
  expect(status.pool).toEqual({ chain: 'eip155:31337', address: POOL_ADDRESS.toLowerCase() })
  expect(await offered()).toMatchObject({ source: 'pool', name: `Pool ${member.address.slice(2, 10)}`, isOnline: true })

  const id = await deploy(counterGraph(coordinator), [member])
  await send(encodeLeave(member.address))
  expect(await tryToConnect()).toBeUndefined()
  expect(await offered()).toBeUndefined()
  await close(id)
  expect(await tryToConnect()).toBe('node_unknown')
})
