import { createWalletClient, http } from 'viem'
import { privateKeyToAccount } from 'viem/accounts'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { bricks } from '../../../bricks'
import { openSql } from '../../adapters/prisma/sql'
import { verifyEvidence } from '../../analysis/dry-run/verify-evidence'
import { foldRun } from '../../protocol/record/run-view'
import { encodeSettle } from '../../protocol/settle/encode'
import { catalogueOf } from '../../workflow/compile/resolve'
import { driveRun } from '../coordinator/drive'
import { startingState } from '../coordinator/starting-state'
import { loadVersion } from '../runs/load'
import { outcomeOf } from '../runs/outcome'
import { stateProof } from '../signer-sets/state-proof'
import { deployGraph, pressRun, readerOf } from '../testing/installation.fixture'
import { ACCEPTING, placeReceiver, revertingWith } from '../testing/receivers.fixture'
import { chainKeys, minerOf } from '../testing/saved-chain.fixture'
import { secondGeneration, testOperators } from '../testing/second-generation.fixture'
import { openCoordinator, type TestCoordinator } from './coordinator.fixture'
import { calling, counterGraph, latestOf, receiverOf, runFromState, runOnce, upgradeTo } from './counter.fixture'
import { drawnRun, observeRun, settleRun, tasksOf } from './drive.fixture'

const operators = testOperators('North', 'East', 'South', 'West')
let coordinator: TestCoordinator
beforeAll(async () => {
  coordinator = await openCoordinator()
  for (const operator of operators) coordinator.startNode(operator)
})
afterAll(() => coordinator.close())

const nextRunOf = async (id, version) => ({ ...(await loadVersion(coordinator.deps, id, version)), run: { version, kind: 'schedule' } })

test.each([
  ['simulated workers of the first generation', {}],
  ['simulated workers of the second generation', secondGeneration()],
  ['operators', secondGeneration(operators)],
])('%s refuse every older state, also after a restart and an upgrade', async (_, terms) => {
  const graph = counterGraph(coordinator)
  const id = await deployGraph(coordinator.installation, graph, 4, terms)
  for (let run = 0; run < 3; run++) expect(await runOnce(coordinator, id)).toMatchObject({ status: 'settled' })
  Object.assign(coordinator.deps.workers, coordinator.restart())
  for (const operator of operators) coordinator.startNode(operator)
  await upgradeTo(coordinator, id, graph, { ...terms, stakePha: 101 })
  for (const version of [2, 1, 0])
    expect(await runFromState(coordinator, id, version)).toMatchObject({
      status: 'refused',
      reason: expect.stringContaining(version === 2 ? 'whose report was delivered' : 'The state is older'),
    })
  expect(await runOnce(coordinator, id)).toMatchObject({ status: 'settled' })
  expect(await latestOf(coordinator, await receiverOf(coordinator, id))).toEqual({ round: 4, value: 4 })
})

test('the state of a failed run is adopted once a stranger’s delivery of its call is final', async () => {
  const { installation, deps } = coordinator
  const receiver = await placeReceiver(installation, revertingWith('locked'))
  const id = await deployGraph(installation, counterGraph(coordinator, true), 4, calling(receiver.address))
  const failed = await runOnce(coordinator, id)
  expect(failed).toMatchObject({ status: 'failed', reason: expect.stringMatching(/locked.* Later runs wait until the call is delivered/) })

  await receiver.setCode(ACCEPTING)
  const loaded = await drawnRun(deps, failed.id)
  const [{ report, payload, anchor }] = (await outcomeOf(deps, loaded)).reports
  const signatures = (await deps.store.attestations(failed.id)).flatMap(({ slot, worker, signature }) =>
    slot === 0 ? [{ signer: worker, signature }] : [],
  )
  const signers = loaded.run.prepared.committee.members.map(({ address }) => address)
  const stranger = createWalletClient({ account: privateKeyToAccount(chainKeys.deployer), transport: http(installation.anvil.url) })
  const hash = await stranger.sendTransaction({ to: anchor, data: encodeSettle({ report, payload, signers, signatures }), chain: null })
  await minerOf(installation.anvil.url).mine({ blocks: 1, interval: 0 })
  expect(await runOnce(coordinator, id)).toMatchObject({ status: 'settled', prepared: { stateVersion: 1 } })

  await driveRun(deps, await deps.store.run(failed.id))
  expect(await settleRun(coordinator, failed.id)).toMatchObject({ status: 'settled', reason: expect.stringContaining(hash) })
  const evidence = JSON.parse(JSON.stringify(await installation.engine.getEvidence(failed.id)))
  expect(evidence.settlements).toMatchObject([{ status: 'final', txHash: hash }])
  expect(await verifyEvidence(evidence, catalogueOf(bricks))).toMatchObject({ ok: true })
  expect(foldRun(await deps.store.events(failed.id, 0))).toMatchObject({ status: { kind: 'ended', end: 'settled' }, failedDeliveries: [] })
})

test.each([
  ['simulated workers', {}],
  ['operators', secondGeneration(operators)],
])('%s do not continue from a partly settled run while its other call can be delivered', async (_, terms) => {
  const { installation, deps } = coordinator
  const receivers = [await placeReceiver(installation, ACCEPTING), await placeReceiver(installation, revertingWith('locked'))]
  const targets = { write: receivers.map(({ address }) => ({ chain: 'eip155:31337', contract: address })) }
  const id = await deployGraph(installation, counterGraph(coordinator, true), 4, { ...terms, targets })
  expect(await runOnce(coordinator, id)).toMatchObject({ status: 'partly_settled' })
  await expect(startingState(deps, await nextRunOf(id, 1), 'current')).rejects.toMatchObject({ code: 'state_reserved' })
  const impatient = { ...deps, store: { ...deps.store, lastUndeliveredRun: async () => null } }
  const [task] = await tasksOf(impatient, await pressRun(installation, id))
  await expect((terms.committee ? deps.nodes : deps.workers).observe(task)).rejects.toMatchObject({ code: 'state_reserved' })
})

test('a failed run whose brick has been removed does not block the version that replaces it', async () => {
  const { installation, deps } = coordinator
  const receiver = await placeReceiver(installation, revertingWith('locked'))
  const id = await deployGraph(installation, counterGraph(coordinator, true), 4, calling(receiver.address))
  await runOnce(coordinator, id)
  await upgradeTo(coordinator, id, counterGraph(coordinator))
  const catalogue = catalogueOf(bricks.filter((brick) => brick.id !== 'median'))
  expect(await startingState({ ...deps, catalogue }, await nextRunOf(id, 2), 'current')).toEqual({ stateVersion: 0 })
})

test('the owner’s stateFrom lets the state of operators go back once', async () => {
  const graph = counterGraph(coordinator)
  const terms = secondGeneration(operators)
  const id = await deployGraph(coordinator.installation, graph, 4, terms)
  const feed = await receiverOf(coordinator, id)
  for (let run = 0; run < 2; run++) await runOnce(coordinator, id)
  await expect(upgradeTo(coordinator, id, graph, { ...terms, stateFrom: 1 })).rejects.toMatchObject({ code: 'act_unfit' })
  await upgradeTo(coordinator, id, graph, { ...terms, stateFrom: 0 })
  for (let run = 0; run < 2; run++) await runOnce(coordinator, id)
  expect(await latestOf(coordinator, feed)).toEqual({ round: 4, value: 2 })
  // The coordinator can neither reset the state again nor return to the history that the owner abandoned.
  for (const version of [0, 2]) expect(await runFromState(coordinator, id, version)).toMatchObject({ status: 'refused' })
  expect(await runOnce(coordinator, id)).toMatchObject({ status: 'settled' })
  expect(await latestOf(coordinator, feed)).toEqual({ round: 5, value: 3 })
})

/** Deletes the states after `version`, as restoring an older backup does. */
async function loseStatesAfter(id: string, version: number) {
  const sql = openSql(coordinator.installation.settings.databaseUrl, 1)
  await sql.ask('lose_states', 'delete from state where deployment_id = $1 and version > $2', [id, version]).finally(sql.close)
}

test('after a restore, operators continue from the backup’s state once the owner signs its version', async () => {
  const graph = counterGraph(coordinator)
  const terms = secondGeneration(operators)
  const id = await deployGraph(coordinator.installation, graph, 4, terms)
  for (let run = 0; run < 3; run++) await runOnce(coordinator, id)
  await loseStatesAfter(id, 1)
  expect(await runOnce(coordinator, id)).toMatchObject({ status: 'refused', reason: expect.stringContaining('The state is older') })
  await upgradeTo(coordinator, id, graph, { ...terms, stateFrom: 1 })
  for (let run = 0; run < 2; run++) expect(await runOnce(coordinator, id)).toMatchObject({ status: 'settled' })
  expect(await latestOf(coordinator, await receiverOf(coordinator, id))).toEqual({ round: 5, value: 3 })
  expect(await runFromState(coordinator, id, 1)).toMatchObject({ status: 'refused' })
})

test('a reset whose runs all failed does not block the next version', async () => {
  const graph = counterGraph(coordinator)
  const terms = secondGeneration(operators)
  const id = await deployGraph(coordinator.installation, graph, 4, terms)
  await runOnce(coordinator, id)
  await upgradeTo(coordinator, id, graph, { ...terms, stateFrom: 0 })
  coordinator.installation.setPrice('no price')
  expect(await runOnce(coordinator, id)).toMatchObject({ status: 'refused' })
  await upgradeTo(coordinator, id, counterGraph(coordinator), terms)
  expect(await runOnce(coordinator, id)).toMatchObject({ status: 'settled', prepared: { stateVersion: 1 } })
})

test('a node that has used one state refuses another of the same version', async () => {
  const { installation, deps } = coordinator
  const id = await deployGraph(installation, counterGraph(coordinator), 4, secondGeneration(operators))
  // The coordinator has a quorum sign a run that it never settles, and keeps the resulting state.
  installation.setPrice('5')
  const hidden = await pressRun(installation, id)
  const tasks = await tasksOf(deps, hidden)
  await observeRun(coordinator, hidden)
  const agreement = await deps.store.agreement(hidden)
  const attestations = (await Promise.all(tasks.map((task) => deps.nodes.attest(task, agreement)))).flat()
  const { state: values } = await outcomeOf(deps, await drawnRun(deps, hidden))
  await installation.engine.cancelRun(installation.owner.key, hidden)
  installation.setPrice('1')
  expect(await runOnce(coordinator, id)).toMatchObject({ status: 'settled' })

  const [task] = await tasksOf(deps, await pressRun(installation, id))
  await deps.nodes.observe(task)
  const { proof } = await stateProof(deps, id, { stateVersion: 1 })
  const state = { version: 1, values, run: hidden, proof: { ...proof, run: hidden, attestations } }
  await expect(deps.nodes.observe({ ...task, state })).rejects.toThrow('another state of version 1')
})

test('a run of operators that waits for a reverted call starts from its state after Send again', async () => {
  const { installation, deps } = coordinator
  const receiver = await placeReceiver(installation, revertingWith('locked'))
  const id = await deployGraph(installation, counterGraph(coordinator, true), 4, {
    ...secondGeneration(operators),
    ...calling(receiver.address),
  })
  const first = await runOnce(coordinator, id)
  const second = await pressRun(installation, id)
  await receiver.setCode(ACCEPTING)
  await installation.engine.resendReports(installation.owner.key, first.id)
  await driveRun(deps, await deps.store.run(second))
  expect(await deps.store.run(second)).toMatchObject({ status: 'due', reason: expect.stringContaining(first.id) })
  expect(await settleRun(coordinator, first.id)).toMatchObject({ status: 'settled' })
  expect(await settleRun(coordinator, second)).toMatchObject({
    status: 'settled',
    prepared: { stateVersion: 1 },
    reason: expect.not.stringContaining('waits'),
  })
})

// This test moves the clock, so it comes last.
test('operators sign no second call from a state until the first has expired undelivered', async () => {
  const { installation, deps } = coordinator
  const receiver = await placeReceiver(installation, revertingWith('locked'))
  const terms = { ...secondGeneration(operators), ...calling(receiver.address) }
  const id = await deployGraph(installation, counterGraph(coordinator, true), 4, terms)
  const first = await runOnce(coordinator, id)
  expect(first.status).toBe('failed')
  await receiver.setCode(ACCEPTING)

  const second = await pressRun(installation, id)
  const impatient = { ...deps, store: { ...deps.store, lastUndeliveredRun: async () => null } }
  await expect(deps.nodes.observe((await tasksOf(impatient, second))[0])).rejects.toMatchObject({ code: 'state_reserved' })
  await driveRun(deps, await deps.store.run(second))
  expect(await deps.store.run(second)).toMatchObject({ status: 'due', reason: expect.stringContaining(first.id) })

  // The chain stops making empty blocks, so only the relayer’s own transfer can show the expiry.
  const miner = minerOf(installation.anvil.url)
  await miner.setIntervalMining({ interval: 0 })
  await miner.setAutomine(true)
  await miner.increaseTime({ seconds: 140 })
  coordinator.clock.shiftWallClock(140_000)
  await driveRun(deps, await deps.store.run(second))
  await expect.poll(async () => Number((await readerOf(installation).getBlock()).timestamp) * 1000).toBeGreaterThan(first.endedMs + 120_000)
  expect(await settleRun(coordinator, second)).toMatchObject({ status: 'settled', prepared: { stateVersion: 0 } })
})
