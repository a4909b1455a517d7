import type { Hex } from 'viem'
import { afterAll, afterEach, beforeAll, describe, expect, onTestFinished, test, vi } from 'vitest'
import { bricks } from '../../../../bricks'
import { verifyEvidence } from '../../../analysis/dry-run/verify-evidence'
import type { MemberTask, RecalledDeployment } from '../../../interfaces'
import { deploymentIdOf } from '../../../protocol/deploy/deployment-id'
import { catalogueOf } from '../../../workflow/compile/resolve'
import { driveRun } from '../../coordinator/drive'
import { lostSettingsCheck } from '../../health/checks/lost-settings'
import { openCoordinator, type TestCoordinator } from '../../member/coordinator.fixture'
import { calling, counterGraph, latestOf, receiverOf, runOnce, upgradeTo } from '../../member/counter.fixture'
import { observeRun, settleRun, tasksOf } from '../../member/drive.fixture'
import { adoptPause } from '../../recovery/adopt-pauses'
import { bundleOf, createOwner, deployGraph, feedGraph, pressRun, type TestOwner, termsOf } from '../../testing/installation.fixture'
import { ACCEPTING, placeReceiver } from '../../testing/receivers.fixture'
import { minerOf } from '../../testing/saved-chain.fixture'
import { secondGeneration, testOperators } from '../../testing/second-generation.fixture'
import { openHome, type TestBackup, type TestHome } from './installations.fixture'

const operators = testOperators('North', 'East', 'South', 'West')
const onOperators = secondGeneration(operators)
const homes = new Set<TestHome>()
let base: TestCoordinator
let owner: TestOwner
/** The installation that the owner uses. The others are closed after each test. */
let home: TestHome
let owners = 0

async function open(backup?: TestBackup): Promise<TestHome> {
  const opened = await openHome(base, operators, owner, backup)
  homes.add(opened)
  return opened
}

/** Opens the first installation of a new owner. */
async function start(): Promise<TestHome> {
  owner = createOwner('recovery', `owner ${++owners}`)
  home = await open()
  return home
}

const closeHomes = (kept?: TestHome) => Promise.all([...homes].map((one) => one !== kept && homes.delete(one) && one.close()))

beforeAll(async () => {
  base = await openCoordinator()
})
afterEach(() => closeHomes(home))
afterAll(() => closeHomes().then(() => base.close()))

/** Deploys a counter, and settles its first run. */
async function deployCounter(isPayout = false): Promise<Hex> {
  const call = isPayout ? calling((await placeReceiver(base.installation, ACCEPTING)).address) : {}
  const id = await deployGraph(home.installation, counterGraph(base, isPayout), 4, { ...onOperators, ...call })
  await expectCount(home, id, 1)
  return id
}

async function expectCount(home: TestHome, id: Hex, count: number) {
  const run = await runOnce(home, id)
  expect(run).toMatchObject({ status: 'settled', prepared: { stateVersion: count - 1 } })
  return run
}

/** Has the first `signers` nodes attest a run, and sends nothing to the chain. */
async function attestOnly(run: Hex, signers: number) {
  const agreement = await home.deps.store.agreement(run)
  for (const task of (await tasksOf(home.deps, run)).slice(0, signers)) await home.deps.nodes.attest(task, agreement)
}

function lie(home: TestHome, change: (recalled: RecalledDeployment) => RecalledDeployment) {
  const node = home.connected.get(operators[0].address)
  const { recall } = node
  node.recall = (task) => recall(task).then((result) => ({ ...result, deployments: result.deployments.map(change) }))
}

const losses = [
  { phase: 'was observed', signers: 0, isDelivered: false },
  { phase: 'was attested by one node', signers: 1, isDelivered: false },
  { phase: 'was attested by all nodes', signers: 4, isDelivered: false },
  { phase: 'was delivered', signers: 0, isDelivered: true },
]

// The cases share two deployments, and each loses the installation that the previous one has opened.
describe.each(['transfer', 'restore'])('after a %s with a node down', (way) => {
  const counts = new Map<Hex, number>()
  let counter: Hex
  let payout: Hex
  let backup: TestBackup | undefined
  beforeAll(async () => {
    await start()
    counter = await deployCounter()
    payout = await deployCounter(true)
    if (way === 'restore') backup = await home.backUp()
    for (const id of [counter, payout]) counts.set(id, 2)
    for (const id of [counter, payout]) await expectCount(home, id, 2)
  })

  test.each(losses)('a counter and a payout go on from a run that $phase', async ({ signers, isDelivered }) => {
    const feed = await receiverOf(home, counter)
    const lost = new Map<Hex, Hex>()
    for (const [id, count] of counts) {
      const run = await pressRun(home.installation, id)
      await observeRun(home, run)
      await (isDelivered ? settleRun(home, run) : attestOnly(run, signers))
      lost.set(id, run)
      counts.set(id, count + (isDelivered ? 2 : 1))
    }

    home = await open(backup)
    const { address } = operators[3]
    const down = home.connected.get(address)
    home.connected.delete(address)
    if (backup) expect((await home.list()).deployments).toEqual([])
    else for (const id of counts.keys()) await home.recover(id)
    if (signers > 0) {
      const waiting = await pressRun(home.installation, payout)
      await driveRun(home.deps, await home.deps.store.run(waiting))
      const reason = expect.stringContaining(`The call of run ${lost.get(payout)}`)
      expect(await home.deps.store.run(waiting)).toMatchObject({ status: 'due', reason })
      await home.installation.engine.cancelRun(owner.key, waiting)
    }
    await expectCount(home, counter, counts.get(counter))
    expect(await latestOf(home, feed)).toEqual({ round: counts.get(counter), value: counts.get(counter) })
    if (signers > 0) await base.pass(125_000)
    await expectCount(home, payout, counts.get(payout))
    home.connected.set(address, down)
  })
})

test('a run that was in progress at the backup, and was delivered afterwards, counts once', async () => {
  const first = await start()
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
  const first = await start()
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

test('a transferred deployment opens a chain with its first installation’s id and founders, and has an item for lost settings', async () => {
  const first = await start()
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

  const { store } = next.deps
  const items = ({ deps }: TestHome) => deps.store.openItemsWithKey([id], 'settings_lost')
  async function scan(scope = 'full', daysLater = 0) {
    const clock = { ...next.deps.clock, nowMs: () => next.deps.clock.nowMs() + daysLater * 86_400_000 }
    const readings = await lostSettingsCheck.plan({ ...next.deps, clock }, await store.deploymentActivity([id]), scope)
    return (await Promise.all(readings.map((reading) => reading.read([])))).flat().map(({ headline }) => headline)
  }
  expect([await items(first), await items(next)]).toMatchObject([[], [{ id }]])
  expect(await scan('full', 8)).toEqual(['This recovered deployment has no alert channel and no gas budget.'])
  // No work is lost, so the deployment is not failing, and the alert about open items is left for a real one.
  expect([(await store.deploymentActivity([id]))[0].openItems, await store.changedOpenItems()]).toEqual([[], []])
  await next.installation.engine.putDestination(owner.key, null, { channel: 'webhook', url: base.installation.source.origin })
  expect(await scan()).toEqual(['This recovered deployment has no gas budget.'])
  await store.saveGasBudget({ chain: 'eip155:31337', kind: 'all', subject: '', weiPerDay: 1n }, 0)
  expect([await scan('page'), await items(next)]).toMatchObject([[], [{ id }]])
  expect([await scan(), await items(next)]).toEqual([[], []])
})

test('a deployment that was upgraded while paused arrives paused with its new terms, and a closed one is not offered', async () => {
  const first = await start()
  const [paused, closed] = [await deployCounter(), await deployCounter()]
  const backup = await first.backUp()
  await first.installation.engine.act(first.installation.owner.act('pause', paused))
  await first.installation.engine.act(first.installation.owner.act('close', closed))
  await upgradeTo(first, paused, counterGraph(base), onOperators)
  // The nodes were offline at all of these acts.
  for (const operator of operators) await first.reconnect(operator)
  await first.sendCopies()
  const offer = { id: paused, status: 'paused', termsAct: expect.objectContaining({ nonce: 6 }), move: 1, problem: null }

  const restored = await open(backup)
  const problem = expect.objectContaining({ remedy: expect.stringContaining('Close it again') })
  const listed = [offer, { id: closed, problem }].map((one) => expect.objectContaining(one))
  expect((await restored.list()).deployments).toEqual(expect.arrayContaining(listed))
  await expect(restored.recover(closed)).rejects.toMatchObject({ code: 'not_running' })
  await restored.installation.engine.act(restored.installation.owner.act('close', closed))
  expect((await restored.list()).deployments).toMatchObject([offer])

  const next = await open()
  expect(await next.list()).toMatchObject({ deployments: [offer], nextNonce: 7 })
  await next.recover(paused)
  await expect(pressRun(next.installation, paused)).rejects.toMatchObject({ code: 'not_running' })
  await next.installation.engine.act(next.installation.owner.act('resume', paused))
  await expectCount(next, paused, 2)
})

test('a restored installation adopts the pauses that nodes know of, and the owner can resume', async () => {
  const first = await start()
  const [paused, closed, resumed] = [await deployCounter(), await deployCounter(), await deployCounter()]
  const backup = await first.backUp()
  for (const [action, id] of [
    ['pause', paused],
    ['close', closed],
    ['pause', resumed],
    ['resume', resumed],
  ] as const)
    await first.installation.engine.act(first.installation.owner.act(action, id))
  for (const operator of operators) await first.reconnect(operator)
  await first.sendCopies()
  const restored = await open(backup)
  for (const id of [paused, closed, resumed]) {
    expect(await adoptPause(restored.deps, id)).toBe(true)
    expect(await restored.deps.store.deployment(id)).toMatchObject({ status: id === resumed ? 'running' : 'paused' })
  }
  await restored.list()
  await restored.installation.engine.act(restored.installation.owner.act('resume', paused))
  await expectCount(restored, paused, 2)
})

test('a reset of the state is applied once, also if the database has lost it', async () => {
  const first = await start()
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
  await start()
  const id = await deployCounter()
  const next = await open()
  const all = new Map(next.connected)
  const disconnectTwo = () => operators.slice(2).map(({ address }) => next.connected.delete(address))
  const reconnect = () => [...all].map(([address, node]) => next.connected.set(address, node))
  disconnectTwo()
  const missingOperators = operators.slice(2).map(({ name }) => name)
  expect(await next.list()).toMatchObject({ deployments: [{ missingOperators, problem: { code: 'operators_not_ready' } }] })
  expect((await next.list()).deployments[0].problem.remedy).not.toContain('phat operators add')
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

test('a former home that mislabels and pads the proofs in its tasks cannot keep the state from the next one', async () => {
  const first = await start()
  const id = await deployCounter()
  const padding = 'ab'.repeat(100_000)
  const spoil = ({ state, prepared, ...task }: MemberTask): MemberTask => {
    const attestations = state.proof.attestations.map((one) => ({ ...one, worker: owner.key }))
    const proof = { ...state.proof, attestations, epochBlock: padding }
    return { ...task, prepared: { ...prepared, note: padding }, state: { ...state, proof } }
  }
  for (const node of first.connected.values()) {
    const { observe, attest } = node
    node.observe = (task) => observe(spoil(task))
    node.attest = (task, agreement) => attest(spoil(task), agreement)
  }
  await expectCount(first, id, 2)
  const next = await open()
  await next.recover(id)
  const recall = vi.spyOn(next.deps.nodes, 'recall')
  await expectCount(next, id, 3)
  expect(JSON.stringify(await recall.mock.results[0].value).length).toBeLessThan(padding.length)
})

test('a list continues past a node’s first page, and searches are rate limited', async () => {
  const first = await start()
  const bundle = bundleOf(feedGraph(base.installation.source.origin))
  const [{ address }] = operators
  for (let i = 0; i < 51; i++) {
    const signedAct = first.installation.owner.deploy({ ...termsOf(bundle, 4), ...secondGeneration([operators[0]]) })
    const deployment = { id: deploymentIdOf(signedAct.act), owner: owner.key, nonce: signedAct.act.nonce, founders: [address] }
    await first.deps.nodes.recall({ deployment, signedAct, newestAct: signedAct, bundleText: bundle.text, worker: { address } })
  }
  const nowMs = vi.spyOn(base.clock, 'nowMs').mockReturnValue(base.clock.nowMs())
  onTestFinished(() => nowMs.mockRestore())
  expect((await first.list()).deployments).toHaveLength(51)
  first.connected.clear()
  for (let i = 1; i < 30; i++) await first.list()
  await expect(first.list()).rejects.toMatchObject({ code: 'recovery_busy' })
})

describe('a node that', () => {
  let id: Hex
  let count = 2
  beforeAll(async () => {
    await start()
    id = await deployCounter(true)
    await expectCount(home, id, count)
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
  ])('%s and signs no outcome changes nothing', async (_, change) => {
    home = await open()
    lie(home, change)
    vi.spyOn(home.connected.get(operators[0].address), 'attestOutcome').mockResolvedValue([])
    await home.recover(id)
    await expectCount(home, id, ++count)
  })
})
