import pg from 'pg'
import type { Hex } from 'viem'
import { afterAll, beforeAll, beforeEach, expect, onTestFinished, test, vi } from 'vitest'
import { Fault } from '../../../../bricks/kit'
import { openCoordinator, type TestCoordinator } from '../../member/coordinator.fixture'
import { counterGraph, runOnce, upgradeTo } from '../../member/counter.fixture'
import type { NodeHost } from '../../member/deps'
import { sendCopies, startCopyLoop } from '../../recovery/copy-loop'
import { handOver } from '../../signer-sets/handover-loop'
import { stateProof } from '../../signer-sets/state-proof'
import { createOwner, deployGraph, type TestOwner } from '../../testing/installation.fixture'
import { secondGeneration, type TestOperator, testOperators } from '../../testing/second-generation.fixture'
import { openHome, type TestHome } from './installations.fixture'

const operators = testOperators('North', 'East', 'South', 'West')
const [first, second] = operators
let base: TestCoordinator
let owner: TestOwner
let home: TestHome
let owners = 0

async function open(): Promise<TestHome> {
  const opened = await openHome(base, operators, owner)
  onTestFinished(opened.close)
  return opened
}

beforeAll(async () => {
  base = await openCoordinator()
})
beforeEach(async () => {
  owner = createOwner('copies', `owner ${++owners}`)
  home = await open()
})
afterAll(() => base.close())

const deploy = () => deployGraph(home.installation, counterGraph(base), 4, secondGeneration(operators))
const recoveryOf = async (id: Hex) => (await home.installation.engine.recoverability([id])).get(id)
const copiesOf = async (id: Hex) => (await recoveryOf(id)).nodes.map(({ copy }) => copy).sort()

async function connectAll() {
  for (const operator of operators) await home.reconnect(operator)
}

function restart(operator: TestOperator, change: Partial<NodeHost> = {}) {
  home.connected.set(operator.address, base.startNode(operator, { instance: home.instance, ...change }))
}

/** Deletes a deployment’s rows from the journals of these nodes, and restarts them. */
async function forget(id: Hex, nodes: readonly TestOperator[], tables: readonly string[]) {
  const client = new pg.Client(base.installation.settings.databaseUrl)
  await client.connect()
  const addresses = nodes.map(({ address }) => address)
  for (const table of tables) await client.query(`delete from workers.${table} where deployment = $1 and worker = any($2)`, [id, addresses])
  await client.end()
  for (const node of nodes) restart(node)
}

/** Recovers a deployment on a new installation, and returns the state version from which its first run there starts. */
async function recoverAndRun(id: Hex): Promise<number> {
  const next = await open()
  await next.recover(id)
  const run = await runOnce(next, id)
  expect(run.status).toBe('settled')
  return run.prepared.stateVersion
}

test('the loop sends deployments that have never run, also to a node that connects later, and they are then recovered', async () => {
  const ids = [await deploy(), await deploy(), await deploy(), await deploy(), await deploy()]
  for (const { name, address } of operators.slice(0, 2)) {
    await home.deps.store.deleteOperator(address)
    await home.deps.store.saveOperator({ name, address, source: 'added' }, 1)
  }
  for (const operator of operators.slice(2)) await home.reconnect(operator)
  const loop = startCopyLoop(home.deps)
  onTestFinished(loop.stop)
  for (const id of ids) await expect.poll(() => copiesOf(id)).toEqual(['confirmed', 'confirmed', 'offline', 'offline'])
  expect(await recoveryOf(ids[0])).toMatchObject({ state: 'unrecoverable', problems: [{ code: 'operator_not_ready' }] })
  await home.reconnect(first)
  loop.kick()
  for (const id of ids) await expect.poll(() => recoveryOf(id)).toMatchObject({ state: 'recoverable' })
  expect(await recoverAndRun(ids[0])).toBe(0)
})

test('a confirmation is not requested twice, but lapses with an act or a reconnection, and a close is sent once', async () => {
  const id = await deploy()
  await connectAll()
  expect(await recoveryOf(id)).toMatchObject({ state: 'pending', problems: [] })
  await home.sendCopies()
  const recall = vi.spyOn(home.deps.nodes, 'recall')
  await home.sendCopies()
  expect(recall).not.toHaveBeenCalled()

  await forget(id, [first], ['recovery_record', 'signed_act', 'act_seen'])
  await home.reconnect(first)
  expect(await copiesOf(id)).toEqual(['confirmed', 'confirmed', 'confirmed', 'pending'])
  await home.sendCopies()
  expect(await base.nodeJournal.kept(id, first.address, 'version', 1)).toHaveLength(1)

  await home.installation.engine.act(home.installation.owner.act('pause', id))
  expect(await copiesOf(id)).toEqual(Array(4).fill('pending'))
  await home.installation.engine.act(home.installation.owner.act('close', id))
  await home.sendCopies()
  recall.mockClear()
  await connectAll()
  await home.sendCopies()
  expect(recall).not.toHaveBeenCalled()
  expect(await recoveryOf(id)).toBeUndefined()
  expect((await (await open()).list()).deployments).toEqual([])
})

test('nodes that refuse or do not answer are named with their reason, and are asked again later', async () => {
  const id = await deploy()
  await connectAll()
  restart(first, { admit: () => Promise.reject(new Fault('node_terms_refused', 'The terms are not pinned.', { remedy: 'Pin them.' })) })
  home.connected.delete(second.address)
  await home.sendCopies()
  const { state, problems } = await recoveryOf(id)
  expect(state).toBe('unrecoverable')
  expect(problems).toContainEqual({ code: 'node_terms_refused', message: `${first.name}: The terms are not pinned.`, remedy: 'Pin them.' })
  expect(problems).toContainEqual(expect.objectContaining({ code: 'worker_silent' }))
  expect(await base.nodeJournal.kept(id, first.address, 'version', 1)).toEqual([])

  restart(first)
  const due = async (afterMs: number) => (await home.deps.store.dueCopies([first.address], base.clock.nowMs() + afterMs, 9)).length
  expect([await due(0), await due(60_000)]).toEqual([0, 1])
  const retries = await home.deps.store.dueCopies([second.address], base.clock.nowMs() + 60_000, 9)
  await sendCopies(home.deps, { address: second.address, revision: 0 }, retries)
  const dueAgain = async (afterMs: number) => (await home.deps.store.dueCopies([second.address], base.clock.nowMs() + afterMs, 9)).length
  expect([await dueAgain(60_000), await dueAgain(90_000)]).toEqual([0, 1])
})

test('nodes that ran a deployment before they kept any get its state without another run', async () => {
  const id = await deploy()
  for (const _ of [1, 2]) await runOnce(home, id)
  await forget(id, operators, ['recovery_record'])
  await connectAll()
  await home.sendCopies()
  expect(await copiesOf(id)).toEqual(Array(4).fill('confirmed'))
  expect(await recoverAndRun(id)).toBe(2)
})

test('a deployment whose operators were replaced is recoverable once its chain has been handed over', async () => {
  const id = await deployGraph(home.installation, counterGraph(base), 4, secondGeneration([operators[0]]))
  await runOnce(home, id)
  await upgradeTo(home, id, counterGraph(base), secondGeneration(operators))
  await connectAll()
  await home.sendCopies()
  expect(await recoveryOf(id)).toMatchObject({ state: 'pending', problems: [{ code: 'handover_pending' }] })
  await handOver(home.deps, id, 2)
  expect(await recoveryOf(id)).toMatchObject({ state: 'recoverable', problems: [] })
})

test('a deployment that shows as recoverable after its committee has shrunk is recovered without the former operators', async () => {
  const id = await deploy()
  await runOnce(home, id)
  await upgradeTo(home, id, counterGraph(base), secondGeneration([first]))
  await handOver(home.deps, id, 2)
  await connectAll()
  await home.sendCopies()
  expect(await recoveryOf(id)).toMatchObject({ state: 'recoverable' })
  const next = await open()
  for (const { address } of operators.slice(1)) next.connected.delete(address)
  await next.recover(id)
  expect(await runOnce(next, id)).toMatchObject({ status: 'settled', prepared: { stateVersion: 1 } })
})

test('a node keeps no copy that it would refuse in a run', async () => {
  const id = await deploy()
  const recall = vi.spyOn(home.deps.nodes, 'recall')
  for (const _ of [1, 2, 3]) await runOnce(home, id)
  const task = { ...recall.mock.calls[0][0], worker: { address: first.address } }
  const [old, newest] = await Promise.all([1, 3].map((stateVersion) => stateProof(home.deps, id, { stateVersion })))
  const node = home.connected.get(first.address)
  const account = { address: id, collection: 0, founderKeys: [], height: 1, index: 0 }
  const changes = [
    [
      { signedAct: { ...task.signedAct, signature: createOwner('copies', 'stranger').sign(task.signedAct.act).signature } },
      'does not match',
    ],
    [{ bundleText: `${task.bundleText} ` }, 'bundle'],
    [{ state: { ...newest, values: { count: 99 } } }, 'Only 0 of 3 members signed the state'],
    [{ state: old }, 'older than one that this worker has already used'],
    [{ accounts: { 'eip155:31337': account } }, 'not created by its founders'],
  ] as const
  for (const [change, message] of changes) await expect(node.recall({ ...task, ...change })).rejects.toThrow(message)
  const stranger = base.startNode(testOperators('Stranger')[0], { instance: home.instance })
  await expect(stranger.recall(task)).rejects.toThrow('do not name this operator')
  expect((await node.recall(task)).deployments).toMatchObject([{ state: { version: 2 }, accounts: {} }])
})
