import { createWalletClient, encodeFunctionData, type Hex, http, publicActions } from 'viem'
import { privateKeyToAccount } from 'viem/accounts'
import { afterAll, beforeAll, beforeEach, expect, test } from 'vitest'
import { feedAbi } from '../../contracts/abi.gen'
import { ANCHOR_ADDRESS } from '../../contracts/addresses.gen'
import { forwarderAddress, signersHash } from '../../protocol/settle/encode'
import { openCoordinator, type TestCoordinator } from '../member/coordinator.fixture'
import { counterGraph, latestOf, receiverOf, runOnce, upgradeTo } from '../member/counter.fixture'
import { settleRun } from '../member/drive.fixture'
import { refuse } from '../member/refuse'
import { readCurrentSet } from '../testing/anchor.fixture'
import { deployGraph, feedGraph } from '../testing/installation.fixture'
import { chainKeys, minerOf } from '../testing/saved-chain.fixture'
import { secondGeneration, testOperators } from '../testing/second-generation.fixture'
import { handOver } from './handover-loop'

const four = testOperators('North', 'East', 'South', 'West')
const replaced = testOperators('North', 'East', 'South', 'Centre')
const others = testOperators('Red', 'Green', 'Blue', 'White')
let coordinator: TestCoordinator
beforeAll(async () => {
  coordinator = await openCoordinator()
})
beforeEach(() => {
  for (const operator of [...four, ...replaced, ...others]) coordinator.startNode(operator)
})
afterAll(() => coordinator.close())

async function expectCurrentSet(id: Hex, version: number, operators: typeof four) {
  const addresses = operators.map(({ address }) => address)
  expect(await readCurrentSet(coordinator.installation, id)).toEqual({ version, signersHash: signersHash(addresses) })
}

test('a deployment goes from simulated workers to four operators and replaces one, at one feed address', async () => {
  const graph = counterGraph(coordinator)
  const id = await deployGraph(coordinator.installation, graph, 4, secondGeneration())
  const feed = await receiverOf(coordinator, id)
  for (let run = 0; run < 2; run++) await runOnce(coordinator, id)
  expect(await latestOf(coordinator, feed)).toEqual({ round: 2, value: 2 })

  await upgradeTo(coordinator, id, graph, secondGeneration(four))
  await handOver(coordinator.deps, id, 2)
  await expectCurrentSet(id, 2, four)
  await runOnce(coordinator, id)
  // Nodes cannot verify what simulated workers signed, so the total starts again.
  expect(await latestOf(coordinator, feed)).toEqual({ round: 3, value: 1 })

  coordinator.stopNode(four.find(({ name }) => name === 'West'))
  await upgradeTo(coordinator, id, graph, secondGeneration(replaced))
  expect(await runOnce(coordinator, id)).toMatchObject({ status: 'settled' })
  await expectCurrentSet(id, 3, replaced)
  expect(await latestOf(coordinator, feed)).toEqual({ round: 4, value: 2 })
  await expect(upgradeTo(coordinator, id, graph, secondGeneration())).rejects.toThrow('cannot go back from operators')
})

test('a run names the operators whose nodes are stopped, before and after they are registered', async () => {
  const id = await deployGraph(coordinator.installation, counterGraph(coordinator), 4, secondGeneration(four))
  const absent = four.filter(({ name }) => name === 'East' || name === 'West')
  for (const operator of absent) coordinator.stopNode(operator)
  expect(await runOnce(coordinator, id)).toMatchObject({
    status: 'refused',
    reason: expect.stringMatching(/2 of 4 operators accepted.*East: /),
  })
  coordinator.startNode(absent[0])
  expect(await runOnce(coordinator, id)).toMatchObject({ status: 'settled' })
  coordinator.stopNode(absent[0])
  expect(await runOnce(coordinator, id)).toMatchObject({
    status: 'refused',
    reason: expect.stringContaining('The nodes of East and West did not respond.'),
  })
})

test('a list that never accepts is not registered, and a later upgrade replaces it', async () => {
  const graph = counterGraph(coordinator)
  const id = await deployGraph(coordinator.installation, graph, 4, secondGeneration(four))
  await runOnce(coordinator, id)
  for (const operator of others.slice(2)) coordinator.startNode(operator, { admit: () => Promise.reject(refuse('Unknown owner.')) })
  await upgradeTo(coordinator, id, graph, secondGeneration(others))
  await expect(handOver(coordinator.deps, id, 2)).rejects.toThrow(/2 of 4 operators accepted.*Unknown owner/)
  await expectCurrentSet(id, 1, four)
  await upgradeTo(coordinator, id, graph, secondGeneration(replaced))
  await handOver(coordinator.deps, id, 3)
  await expectCurrentSet(id, 2, replaced)
})

test('an upgrade cannot change a deployment’s generation', async () => {
  const graph = counterGraph(coordinator)
  const id = await deployGraph(coordinator.installation, graph, 4)
  await expect(upgradeTo(coordinator, id, graph, secondGeneration(four))).rejects.toThrow('uses the first generation')
})

// This test moves the chain’s clock, so it comes last.
test('a feed moves to another deployment after two days and not earlier, and operators keep their set across epochs', async () => {
  const { installation, deps } = coordinator
  const account = privateKeyToAccount(chainKeys.deployer)
  const controller = createWalletClient({ account, transport: http(installation.anvil.url) }).extend(publicActions)
  const graph = feedGraph(installation.source.origin)
  const old = await deployGraph(installation, graph, 4, secondGeneration(four, { controller: account.address.toLowerCase() }))
  const feed = await receiverOf(coordinator, old)
  await runOnce(coordinator, old)
  const inherit = { targets: { write: [{ chain: 'eip155:31337', contract: feed, feed: true }] } }
  const heir = await deployGraph(installation, graph, 4, { ...secondGeneration(others), ...inherit })
  const send = async (call) => {
    await controller.sendTransaction({ to: feed, data: encodeFunctionData({ abi: feedAbi, ...call }), chain: null })
    await minerOf(installation.anvil.url).mine({ blocks: 1, interval: 0 })
  }
  // The owner signs by real time, so the act’s expiry and the API’s clock are moved to the coordinator’s time.
  const runLater = async (deployment: Hex) => {
    const { act } = installation.owner.act('run', deployment)
    const nowMs = deps.clock.nowMs()
    const signed = installation.owner.sign({ ...act, expiryMs: nowMs + 600_000 })
    installation.clock.shiftWallClock(nowMs - installation.clock.nowMs())
    return settleRun(coordinator, (await installation.engine.act(signed)).run)
  }
  await send({ functionName: 'proposeMove', args: [forwarderAddress({ anchor: ANCHOR_ADDRESS, deployment: heir }), account.address] })
  await coordinator.pass(2 * 86_400_000 - 600_000)
  await expect(send({ functionName: 'move' })).rejects.toThrow()
  expect(await runLater(heir)).toMatchObject({ status: 'failed' })
  expect(await runLater(old)).toMatchObject({ status: 'settled' })
  await expectCurrentSet(old, 1, four)

  await coordinator.pass(601_000)
  await send({ functionName: 'move' })
  expect(await runLater(heir)).toMatchObject({ status: 'settled' })
  expect(await runLater(old)).toMatchObject({ status: 'failed' })
  expect(await latestOf(coordinator, feed)).toMatchObject({ round: 3 })
})
