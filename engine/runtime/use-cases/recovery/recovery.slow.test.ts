import type { Hex } from 'viem'
import { afterAll, afterEach, beforeAll, beforeEach, expect, test, vi } from 'vitest'
import { bricks } from '../../../../bricks'
import { verifyEvidence } from '../../../analysis/dry-run/verify-evidence'
import type { RecalledDeployment } from '../../../interfaces'
import { catalogueOf } from '../../../workflow/compile/resolve'
import { driveRun } from '../../coordinator/drive'
import { openCoordinator, type TestCoordinator } from '../../member/coordinator.fixture'
import { calling, counterGraph, latestOf, receiverOf, runOnce, upgradeTo } from '../../member/counter.fixture'
import { observeRun, settleRun, tasksOf } from '../../member/drive.fixture'
import { createOwner, deployGraph, feedGraph, pressRun, type TestOwner } from '../../testing/installation.fixture'
import { ACCEPTING, placeReceiver } from '../../testing/receivers.fixture'
import { minerOf } from '../../testing/saved-chain.fixture'
import { secondGeneration, testOperators } from '../../testing/second-generation.fixture'
import { openHome, type TestBackup, type TestHome } from './installations.fixture'

const operators = testOperators('North', 'East', 'South', 'West')
const onOperators = secondGeneration(operators)
const homes: TestHome[] = []
let base: TestCoordinator
let owner: TestOwner
let first: TestHome

async function open(backup?: TestBackup): Promise<TestHome> {
  const home = await openHome(base, operators, owner, backup)
  homes.push(home)
  return home
}
beforeAll(async () => {
  base = await openCoordinator()
})
beforeEach(async ({ task }) => {
  owner = createOwner('recovery', task.name)
  first = await open()
})
afterEach(() => Promise.all(homes.splice(0).map((home) => home.close())))
afterAll(() => base.close())

/** Deploys a counter, and settles its first run. */
async function deployCounter(isPayout = false): Promise<Hex> {
  const call = isPayout ? calling((await placeReceiver(base.installation, ACCEPTING)).address) : {}
  const id = await deployGraph(first.installation, counterGraph(base, isPayout), 4, { ...onOperators, ...call })
  await expectCount(first, id, 1)
  return id
}

async function expectCount(home: TestHome, id: Hex, count: number) {
  const run = await runOnce(home, id)
  expect(run).toMatchObject({ status: 'settled', prepared: { stateVersion: count - 1 } })
  return run
}

/** Has the first `signers` nodes attest a run, and sends nothing to the chain. */
async function attestOnly(run: Hex, signers: number) {
  const agreement = await first.deps.store.agreement(run)
  for (const task of (await tasksOf(first.deps, run)).slice(0, signers)) await first.deps.nodes.attest(task, agreement)
}

function lie(home: TestHome, change: (recalled: RecalledDeployment) => RecalledDeployment) {
  const node = home.connected.get(operators[0].address)
  const { recall } = node
  node.recall = (task) => recall(task).then((result) => ({ ...result, deployments: result.deployments.map(change) }))
}

const losses = [
  ['was observed', 0, false],
  ['was attested by one node', 1, false],
  ['was attested by all nodes', 4, false],
  ['was delivered', 0, true],
] as const
const cases = ['transfer', 'restore'].flatMap((way) =>
  ['counter', 'payout'].flatMap((kind) => losses.map(([phase, signers, isDelivered]) => ({ way, kind, phase, signers, isDelivered }))),
)

test.each(cases)('after a $way with a node down, a $kind goes on from a run that $phase', async ({ way, kind, signers, isDelivered }) => {
  const id = await deployCounter(kind === 'payout')
  const feed = await receiverOf(first, id)
  const backup = await first.backUp()
  await expectCount(first, id, 2)
  const lost = await pressRun(first.installation, id)
  await observeRun(first, lost)
  await (isDelivered ? settleRun(first, lost) : attestOnly(lost, signers))

  const next = await open(way === 'restore' ? backup : undefined)
  next.connected.delete(operators[3].address)
  if (way === 'restore') expect((await next.list()).deployments).toEqual([])
  else await next.recover(id)
  if (kind === 'payout' && signers > 0) {
    const waiting = await pressRun(next.installation, id)
    await driveRun(next.deps, await next.deps.store.run(waiting))
    expect(await next.deps.store.run(waiting)).toMatchObject({ status: 'due', reason: expect.stringContaining(`The call of run ${lost}`) })
    await next.installation.engine.cancelRun(owner.key, waiting)
    await base.pass(125_000)
  }
  const count = isDelivered ? 4 : 3
  await expectCount(next, id, count)
  if (kind === 'counter') expect(await latestOf(next, feed)).toEqual({ round: count, value: count })
})

test('a run that was in progress at the backup, and was delivered afterwards, counts once', async () => {
  const id = await deployCounter(true)
  const lost = await pressRun(first.installation, id)
  await observeRun(first, lost)
  const backup = await first.backUp()
  await settleRun(first, lost)
  await base.pass(125_000)
  const restored = await open(backup)
  await settleRun(restored, lost)
  await expectCount(restored, id, 3)
  await expectCount(restored, id, 4)
})

test('a transferred deployment is upgraded with evidence that verifies, moves back, and its former home gets no signature', async () => {
  const id = await deployCounter()
  const next = await open()
  await deployGraph(next.installation, counterGraph(base), 4, onOperators)
  await next.recover(id)
  expect(await runOnce(first, id)).toMatchObject({ status: 'refused' })
  const moved = await expectCount(next, id, 2)
  await upgradeTo(next, id, counterGraph(base), secondGeneration([...operators.slice(1)]))
  const upgraded = await expectCount(next, id, 3)
  for (const run of [moved, upgraded]) {
    const evidence = JSON.parse(JSON.stringify(await next.installation.engine.getEvidence(run.id)))
    expect(evidence.deployment.instance).toBe(run === moved ? undefined : first.instance)
    expect(await verifyEvidence(evidence, catalogueOf(bricks))).toMatchObject({ ok: true })
  }
  const back = await open(await first.backUp())
  expect(await back.list()).toMatchObject({ deployments: [{ id, move: 2, home: next.instance, existsHere: true }] })
  expect(await back.recover(id)).toEqual({ deployment: id, version: 2 })
  await expectCount(back, id, 4)
  expect((await back.list()).deployments).toEqual([])
})

test('a transferred deployment opens a chain with its first installation’s id and its founders', async () => {
  const miner = minerOf(base.installation.anvil.url)
  const snapshot = await miner.snapshot()
  const graph = feedGraph(base.installation.source.origin)
  const id = await deployGraph(first.installation, graph, 4, onOperators)
  await upgradeTo(first, id, graph, secondGeneration(operators.slice(1)))
  expect(await runOnce(first, id)).toMatchObject({ status: 'settled' })
  // The chain is now like one that the deployment has never used.
  await miner.revert({ id: snapshot })
  const next = await open()
  await next.recover(id)
  await upgradeTo(next, id, graph, secondGeneration(operators.slice(2)))
  expect(await runOnce(next, id)).toMatchObject({ status: 'settled', prepared: { targets: { write: [{ setVersion: 1 }] } } })
})

test('a paused deployment arrives paused, and a closed one is not offered', async () => {
  const [paused, closed] = [await deployCounter(), await deployCounter()]
  await first.installation.engine.act(first.installation.owner.act('pause', paused))
  await first.installation.engine.act(first.installation.owner.act('close', closed))
  await Promise.all([first.announce(paused), first.announce(closed)])
  const next = await open()
  expect(await next.list()).toMatchObject({ deployments: [{ id: paused, status: 'paused', move: 1, problem: null }], nextNonce: 6 })
  await next.recover(paused)
  await expect(pressRun(next.installation, paused)).rejects.toMatchObject({ code: 'not_running' })
  await next.installation.engine.act(next.installation.owner.act('resume', paused))
  await expectCount(next, paused, 2)
})

test('a reset of the state is applied once, also if the database has lost it', async () => {
  const id = await deployCounter()
  await expectCount(first, id, 2)
  const backup = await first.backUp()
  await upgradeTo(first, id, counterGraph(base), { ...onOperators, stateFrom: 0 })
  await expectCount(first, id, 1)
  const restored = await open(backup)
  await restored.recover(id)
  await expectCount(restored, id, 2)
  await expectCount(restored, id, 3)
  expect(await restored.installation.engine.newestStateVersion(id)).toBe(3)
})

test('nothing moves or runs without a quorum, and a transfer that found none can be sent again', async () => {
  const id = await deployCounter()
  const next = await open()
  const all = new Map(next.connected)
  const disconnectTwo = () => operators.slice(2).map(({ address }) => next.connected.delete(address))
  const reconnect = () => [...all].map(([address, node]) => next.connected.set(address, node))
  disconnectTwo()
  const missingOperators = operators.slice(2).map(({ name }) => name)
  expect(await next.list()).toMatchObject({ deployments: [{ missingOperators, problem: { code: 'operators_not_ready' } }] })
  reconnect()
  const signed = next.signTransfer((await next.list()).deployments[0])
  disconnectTwo()
  await expect(next.transfer(signed)).rejects.toThrow('2 of 4 operators recorded the transfer')
  expect(await next.deps.store.deployment(id)).toBeNull()
  reconnect()
  await next.transfer(signed)
  await expect(next.transfer(signed)).rejects.toMatchObject({ code: 'act_replayed' })

  disconnectTwo()
  const run = await pressRun(next.installation, id)
  await driveRun(next.deps, await next.deps.store.run(run))
  expect(await next.deps.store.run(run)).toMatchObject({ status: 'due', reason: expect.stringContaining('2 of 4 operators returned') })
  reconnect()
  expect(await settleRun(next, run)).toMatchObject({ status: 'settled', prepared: { stateVersion: 1 } })
})

test.each<[string, (recalled: RecalledDeployment) => RecalledDeployment]>([
  ['hides the state', (one) => ({ ...one, state: null, proposals: [] })],
  ['invents a state', (one) => ({ ...one, state: one.state && { ...one.state, version: 99 } })],
  ['invents a close', (one) => ({ ...one, newestAct: { ...one.newestAct, act: { ...owner.act('close', one.deployment.id).act } } })],
  [
    'drops an observation',
    (one) => ({
      ...one,
      proposals: one.proposals.map((its) => ({ ...its, agreement: { ...its.agreement, set: its.agreement.set.slice(1) } })),
    }),
  ],
])('a node that %s and signs no outcome changes nothing', async (_, change) => {
  const id = await deployCounter(true)
  await expectCount(first, id, 2)
  const next = await open()
  lie(next, change)
  vi.spyOn(next.connected.get(operators[0].address), 'attestOutcome').mockResolvedValue([])
  await next.recover(id)
  await expectCount(next, id, 3)
})
