import type { Hex } from 'viem'
import { afterAll, beforeAll, expect, onTestFinished, test, vi } from 'vitest'
import { verifyEvidence } from '../../analysis/dry-run/verify-evidence'
import { upgradeFieldsOf } from '../../protocol/deploy/approvers/draft-upgrade'
import { openModelDatabase } from '../chaos/model/database.fixture'
import { driveRun } from '../coordinator/drive'
import { chainOf } from '../deps'
import { openCoordinator, type TestCoordinator } from '../member/coordinator.fixture'
import { calling, counterGraph, latestOf, receiverOf, runOnce, upgradeTo } from '../member/counter.fixture'
import { observeRun, settleRun } from '../member/drive.fixture'
import { CHAIN } from '../member/fake-deps.fixture'
import { openAccount } from '../relayer/open-account'
import { deploymentOfTask, loadVersion } from '../runs/load'
import { handOver } from '../signer-sets/handover-loop'
import { approvedBy, TWO_OF_THREE } from '../testing/approvers.fixture'
import { bundleOf, deployGraph, pressRun, termsOf } from '../testing/installation.fixture'
import { ACCEPTING, placeReceiver, revertingWith } from '../testing/receivers.fixture'
import { secondGeneration, testOperators } from '../testing/second-generation.fixture'
import { openHome } from '../use-cases/recovery/installations.fixture'
import { invalidateCatchUp } from './catch-up'
import { sendCopy } from './send-copy'

const operators = testOperators('North', 'East', 'South', 'West')
const onOperators = secondGeneration(operators)
const carrying = { ...onOperators, carriesState: true as const }
const MAY_STILL_CHANGE = { code: 'copy_incomplete', message: expect.stringContaining('whose last run may still change it') }
let base: TestCoordinator
beforeAll(async () => {
  base = await openCoordinator(undefined, { finalityLag: 3 })
  for (const operator of operators) base.startNode(operator)
})
afterAll(() => base.close())

async function expectCount(home: TestCoordinator, id: Hex, value: number) {
  const run = await runOnce(home, id)
  expect(run).toMatchObject({ status: 'settled' })
  expect(await latestOf(home, await receiverOf(home, id))).toMatchObject({ value })
  return run
}

async function changeOverAtOne() {
  const id = await deployGraph(base.installation, counterGraph(base), 4, secondGeneration())
  await expectCount(base, id, 1)
  await upgradeTo(base, id, counterGraph(base), carrying)
  return id
}

const sendCopies = (id: Hex) => Promise.all(operators.map(({ address }) => sendCopy(base.deps, id, { address })))

/** Asks the first node to take over a made-up state, with the act of version `n` as the consent. */
async function offer(id: Hex, n: number, count: number) {
  const loaded = await loadVersion(base.deps, id, n)
  const { signedAct } = loaded.version
  const task = { deployment: await deploymentOfTask(base.deps, loaded), signedAct, newestAct: signedAct, worker: operators[0] }
  return base.deps.nodes.recall({ ...task, carry: { signedAct, version: 9, values: { count } } })
}

test('operators go on from a call that began after the approvals and is in flight at the change, and their evidence verifies', async () => {
  const { installation, deps } = base
  const { engine, owner } = installation
  const [graph, target] = [counterGraph(base, true), calling((await placeReceiver(installation, ACCEPTING)).address)]
  const bundle = bundleOf(graph)
  const id = await deployGraph(installation, graph, 4, { ...secondGeneration(), ...target })
  async function signVersion(change, ...approvers) {
    const terms = { ...termsOf(bundle, 4), ...change, ...target, approvers: TWO_OF_THREE }
    const { act } = owner.upgrade(id, terms)
    const fields = upgradeFieldsOf(await engine.upgradeBase(id), { owner: owner.key, nextNonce: act.nonce }, terms)
    const signed = owner.sign({ ...act, ...fields })
    return { signed: approvers.length > 0 ? approvedBy(signed, ...approvers) : signed, bundleText: bundle.text, name: graph.name }
  }
  const startRun = async () => (await engine.act(approvedBy(owner.act('run', id), 'A', 'B'))).run
  await runOnce(base, id)
  await engine.deploy(await signVersion(secondGeneration()))
  const changeover = await signVersion(carrying, 'A', 'B')
  const inFlight = await startRun()
  await driveRun(deps, await deps.store.run(inFlight))
  expect(await deps.store.run(inFlight)).toMatchObject({ status: 'settling' })
  await engine.deploy(changeover)
  await expect(sendCopies(id)).rejects.toMatchObject(MAY_STILL_CHANGE)
  expect(await settleRun(base, inFlight)).toMatchObject({ status: 'settled' })

  const run = await settleRun(base, await startRun())
  expect(run).toMatchObject({ status: 'settled', prepared: { stateVersion: 2 } })
  const evidence = JSON.parse(JSON.stringify(await installation.engine.getEvidence(run.id)))
  expect(JSON.stringify(evidence)).toContain((300_000_000).toString(16).padStart(64, '0'))
  expect(await verifyEvidence(evidence, deps.catalogue)).toMatchObject({ ok: true })
})

test('the state survives another upgrade before the first run, and a node takes over only one state, with consent', async () => {
  const id = await changeOverAtOne()
  await upgradeTo(base, id, counterGraph(base), { ...onOperators, stakePha: 101 })
  expect(await base.installation.engine.hasStateToCarry(id)).toBe(true)
  expect(await base.installation.engine.newestStateVersion(id)).toBe(1)
  await expect(offer(id, 3, 7)).rejects.toThrow('The owner has not signed')
  expect(await offer(id, 2, 7)).toEqual(await offer(id, 2, 7))
  await expect(offer(id, 2, 8)).rejects.toThrow('already taken over another state')
  await expectCount(base, id, 2)
  expect(await base.installation.engine.hasStateToCarry(id)).toBe(false)

  await upgradeTo(base, id, counterGraph(base), carrying)
  await expect(offer(id, 4, 7)).rejects.toThrow('already used state version 1')
  await expectCount(base, id, 3)
})

test('simulated workers have a state to carry, and operators who start afresh have none', async () => {
  const id = await deployGraph(base.installation, counterGraph(base), 4, secondGeneration())
  await expectCount(base, id, 1)
  expect(await base.installation.engine.hasStateToCarry(id)).toBe(true)
  await upgradeTo(base, id, counterGraph(base), onOperators)
  expect(await base.installation.engine.hasStateToCarry(id)).toBe(false)
})

test('a copy does not carry the state while a run of the simulated workers has not been signed yet', async () => {
  const id = await deployGraph(base.installation, counterGraph(base), 4, secondGeneration())
  await expectCount(base, id, 1)
  const run = await pressRun(base.installation, id)
  await vi.waitFor(async () => expect(await observeRun(base, run)).toMatchObject({ status: 'attesting' }), 30_000)
  await upgradeTo(base, id, counterGraph(base), carrying)
  await expect(sendCopies(id)).rejects.toMatchObject(MAY_STILL_CHANGE)
})

test('a copy does not carry the state while the last call of the simulated workers is undelivered', async () => {
  const { installation } = base
  const [graph, target] = [counterGraph(base, true), calling((await placeReceiver(installation, ACCEPTING)).address)]
  const id = await deployGraph(installation, graph, 4, { ...secondGeneration(), ...target })
  await runOnce(base, id)
  await upgradeTo(base, id, graph, { ...secondGeneration(), ...calling((await placeReceiver(installation, revertingWith('No.'))).address) })
  expect(await runOnce(base, id)).toMatchObject({ status: 'failed' })
  await upgradeTo(base, id, graph, { ...carrying, ...target })
  await expect(sendCopies(id)).rejects.toMatchObject(MAY_STILL_CHANGE)
  expect(await installation.engine.hasStateToCarry(id)).toBe(true)
})

test('after a restore, a copy takes the nodes’ newer state instead of carrying the old one', async () => {
  const { engine } = base.installation
  // The nodes’ journals share the test’s database, but a restore must leave them alone.
  const nodes = operators.map(({ address }) => address)
  const database = await openModelDatabase(engine.settings.databaseUrl, nodes)
  onTestFinished(() => database.close())
  const id = await changeOverAtOne()
  const [fromMs, backup] = [base.clock.nowMs(), await database.backUp()]
  await expectCount(base, id, 2)
  const gap = { fromMs, toMs: base.clock.nowMs(), terms: {} }
  await database.restore(backup, gap)
  invalidateCatchUp(base.deps, id)
  await openAccount(base.deps, chainOf(base.deps, CHAIN))
  expect(await engine.newestStateVersion(id)).toBe(1)
  await sendCopy({ ...base.deps, gaps: [gap] }, id, { address: operators[0].address })
  expect([await engine.newestStateVersion(id), await engine.hasStateToCarry(id)]).toEqual([2, false])
})

// This test moves the nodes to another installation, so it comes last.
test('nodes keep the state before their first run, so that a recovery finds it', async () => {
  const id = await changeOverAtOne()
  await vi.waitFor(() => base.installation.node?.finalize().then(() => handOver(base.deps, id, 2)), { timeout: 40_000 })
  await sendCopies(id)
  expect(await base.installation.engine.hasStateToCarry(id)).toBe(false)
  const home = await openHome(base, operators, base.installation.owner)
  onTestFinished(() => home.close())
  await home.recover(id)
  await expectCount(home, id, 2)
})
