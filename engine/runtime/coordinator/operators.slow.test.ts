import { type Hex, zeroAddress } from 'viem'
import { afterAll, beforeAll, beforeEach, expect, test, vi } from 'vitest'
import { Fault } from '../../../bricks/kit'
import { createTestVendor, TEST_POLICY } from '../../adapters/intel/test-vendor.fixture'
import { trustRoot } from '../../adapters/intel/trust-root.fixture'
import { signerOf } from '../../adapters/vault/keys'
import { acceptanceDigest } from '../../protocol/attest/acceptance'
import { signObservation } from '../../protocol/observe/witness'
import { problemsOf } from '../health/checks/check.fixture'
import { committeeCheck } from '../health/checks/committee'
import { openCoordinator, type TestCoordinator } from '../member/coordinator.fixture'
import { runOnce } from '../member/counter.fixture'
import { settleRun } from '../member/drive.fixture'
import { deployGraph, feedGraph, pressRun } from '../testing/installation.fixture'
import { secondGeneration, testOperators } from '../testing/second-generation.fixture'
import { messageGraph, signedMessage, started } from '../testing/webhook.fixture'
import { driveRun } from './drive'

const operators = testOperators('North', 'East', 'South', 'West')
const faulty = signerOf(operators[0].key)
let coordinator: TestCoordinator
beforeAll(async () => {
  coordinator = await openCoordinator()
})
beforeEach(() => {
  for (const operator of operators) coordinator.startNode(operator)
})
afterAll(() => coordinator.close())

const deploy = (graph = feedGraph(coordinator.installation.source.origin)): Promise<Hex> =>
  deployGraph(coordinator.installation, graph, 4, secondGeneration(operators))
const nested = (levels: number): unknown => (levels === 0 ? 0 : [nested(levels - 1)])

test.each([
  ['a huge value', { values: { other: { value: 'x'.repeat(200_000) } } }, 'is larger than'],
  ['a deeply nested value', { values: { other: { value: nested(190) } } }, 'levels deep'],
  ['an impossible time', { observedAtMs: Number.MAX_SAFE_INTEGER }, 'impossible time'],
  ['another bundle', { bundle: `0x${'ab'.repeat(32)}` }, 'another bundle'],
])('a node’s observation with %s is not forwarded to the other nodes', async (_, change, reason) => {
  const node = coordinator.startNode(operators[0])
  const { observe } = node
  node.observe = async (task) => {
    const observation = await observe(task)
    return { ...observation, ...(await signObservation({ ...observation.body, ...change }, faulty.sign)) }
  }
  const run = await runOnce(coordinator, await deploy())
  expect(run.status).toBe('settled')
  const { store } = coordinator.deps
  expect((await store.agreement(run.id)).set).toHaveLength(3)
  expect((await store.events(run.id, 0)).filter(({ type }) => type === 'observation.rejected')).toMatchObject([
    { data: { worker: faulty.address, reason: expect.stringContaining(reason) } },
  ])
})

const refuse = () => Promise.reject(new Fault('task_refused', 'The node refuses.', { remedy: 'Ask its operator.' }))

test.each<[string, () => unknown]>([
  ['refuses to observe', () => vi.spyOn(coordinator.startNode(operators[0]), 'observe').mockImplementation(refuse)],
  ['refuses to attest', () => vi.spyOn(coordinator.startNode(operators[0]), 'attest').mockImplementation(refuse)],
  ['is silent', () => coordinator.stopNode(operators[0])],
  ['cannot reach the source', () => coordinator.startNode(operators[0], { limitRequests: (http) => ({ ...http, request: refuse }) })],
])('a connected node that %s is missing from its committee after three runs, until it takes part again', async (_, breakNode) => {
  const id = await deploy()
  const { store } = coordinator.deps
  const textsAfterRun = async () => {
    expect(await runOnce(coordinator, id)).toMatchObject({ status: 'settled' })
    // At time 0, every node counts as connected.
    return (await problemsOf(committeeCheck, store, 0)).map(({ headline, harm, detail }) => `${headline} ${harm} ${detail}`)
  }
  breakNode()
  expect([await textsAfterRun(), await textsAfterRun()]).toEqual([[], []])
  expect(await textsAfterRun()).toEqual([expect.stringContaining(`deployment. ${operators[0].name} is connected, but`)])
  expect((await store.tallies(0, 5)).operators.filter((one) => one.missedDeployments > 0)).toMatchObject([{ address: faulty.address }])
  coordinator.startNode(operators[0])
  expect(await textsAfterRun()).toEqual([])
})

test('a node that is the first to accept, with a stale time, does not block the registration', async () => {
  coordinator.startNode(operators[0]).accept = async ({ deployment, signedAct }) => ({
    operator: faulty.address,
    atMs: 1,
    signature: faulty.sign(acceptanceDigest(deployment.id, signedAct.act.terms, 1)),
  })
  expect(await runOnce(coordinator, await deploy())).toMatchObject({ status: 'settled' })
})

test('a run waits for its registration while the RPC nodes of two operators are down', async () => {
  const { deps, installation } = coordinator
  const down = new Fault('chain_unreachable', 'The RPC node is down.', { remedy: 'Wait.', retry: true })
  for (const operator of operators.slice(2)) vi.spyOn(coordinator.startNode(operator), 'signHandover').mockRejectedValueOnce(down)
  const run = await pressRun(installation, await deploy())
  await driveRun(deps, await deps.store.run(run))
  expect(await deps.store.run(run)).toMatchObject({ status: 'due', reason: expect.stringContaining('The RPC node is down.') })
  expect(await settleRun(coordinator, run)).toMatchObject({ status: 'settled', reason: 'Every run writes.' })
})

/** Returns dependencies whose first request to attest does not reach two of the four nodes. */
function withTwoNodesCutOff() {
  const { deps } = coordinator
  const cutOff = new Set(operators.slice(2).map(({ address }) => address))
  const silent = new Fault('worker_silent', 'Its node did not answer within 15 s.', { remedy: 'Wait.' })
  const attest = (task, agreement) => (cutOff.delete(task.worker.address) ? Promise.reject(silent) : deps.nodes.attest(task, agreement))
  return { ...deps, nodes: { ...deps.nodes, attest } }
}

test('the run of a message waits for nodes that go silent between observing and attesting', async () => {
  const { run } = await started(coordinator.installation.engine.deliver(await deploy(messageGraph()), signedMessage('{"price":"3"}')))
  expect(await settleRun({ ...coordinator, deps: withTwoNodesCutOff() }, run)).toMatchObject({ status: 'settled' })
})

test('a manual run does not wait for such nodes, and names them', async () => {
  const run = await pressRun(coordinator.installation, await deploy())
  const ended = await settleRun({ ...coordinator, deps: withTwoNodesCutOff() }, run)
  expect(ended).toMatchObject({ status: 'failed', reason: expect.stringMatching(/The nodes of \w+ and \w+ did not respond/) })
})

test('the installation responds to a webhook’s caller with what the operators signed', async () => {
  const { installation, deps } = coordinator
  const graph = messageGraph()
  const id = await deploy({
    ...graph,
    nodes: [...graph.nodes, { id: 'reply', brick: 'respond', version: 1, config: { status: 201 }, position: { x: 0, y: 0 } }],
    wires: [...graph.wires, { from: { node: 'start', port: 'price' }, to: { node: 'reply', port: 'body' } }],
  })
  const { run } = await started(installation.engine.deliver(id, signedMessage('{"price":"12.5"}')))
  expect(await settleRun(coordinator, run)).toMatchObject({ status: 'settled' })
  expect(await deps.store.effects(run)).toMatchObject([{ step: 'reply', status: 'done', worker: zeroAddress }])
  expect(await installation.engine.answerOf(run)).toMatchObject({ status: 201, body: expect.stringContaining('12.5') })
})

test('under an enclave policy, only nodes with valid quotes are asked to sign, and a run waits for their collateral', async () => {
  const { deps, installation } = coordinator
  const vendor = createTestVendor(Date.now())
  trustRoot(vendor.root)
  const { store } = deps
  const claimAs = (address: Hex, quoted: Hex) => store.saveEnclaveClaim(address, vendor.claim(quoted), deps.clock.nowMs())
  async function saveCollateral() {
    for (const due of await store.dueEnclaveClaims(Number.MAX_SAFE_INTEGER, 4))
      await store.saveCollateral(due, { collateral: vendor.collateral })
  }
  const nodes = operators.map((operator) => vi.spyOn(coordinator.startNode(operator), 'attest'))
  const terms = { ...secondGeneration(operators, { controller: faulty.address }), enclave: TEST_POLICY }
  const id = await deployGraph(installation, feedGraph(installation.source.origin), 4, terms)
  for (const [at, { address }] of operators.entries()) await claimAs(address, at === 0 ? zeroAddress : address)
  const reads = vi.spyOn(store, 'enclaveClaims')
  const run = runOnce(coordinator, id)
  // The collateral arrives only after the run has found each claim without it.
  await expect.poll(() => reads.mock.settledResults.filter(({ type }) => type === 'fulfilled').length).toBeGreaterThanOrEqual(4)
  await saveCollateral()
  expect(await run).toMatchObject({ status: 'settled' })
  expect(nodes.map(({ mock }) => mock.calls.length)).toEqual([0, 1, 1, 1])

  await claimAs(operators[1].address, zeroAddress).then(saveCollateral)
  expect(await runOnce(coordinator, id)).toMatchObject({
    status: 'failed',
    reason: expect.stringMatching(/^The quote is for another node.*2 of 4 members attested/),
  })
})
