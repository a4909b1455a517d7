import { encodeAbiParameters, type Hex, parseAbiParameters } from 'viem'
import { afterAll, beforeAll, expect, test, vi } from 'vitest'
import { bricks } from '../../../bricks'
import { verifyEvidence } from '../../analysis/dry-run/verify-evidence'
import { judgeEvidence } from '../../analysis/offences/judge-evidence'
import { hashOf } from '../../protocol/observe/witness'
import { type Evidence, sealEvidence } from '../../protocol/record/evidence'
import { DELIVERY_SELECTORS } from '../../protocol/settle/delivery-event'
import { catalogueOf } from '../../workflow/compile/resolve'
import { chainOf } from '../deps'
import { openCoordinator, type TestCoordinator } from '../member/coordinator.fixture'
import { counterGraph, receiverOf, runOnce, upgradeTo } from '../member/counter.fixture'
import { settleRun } from '../member/drive.fixture'
import { judgeRuns } from '../simulator/judge-runs'
import { deployGraph, feedGraph, pressRun } from '../testing/installation.fixture'
import { secondGeneration, testOperators } from '../testing/second-generation.fixture'
import { collectEvidence } from './evidence'

const catalogue = catalogueOf(bricks)
const four = testOperators('North', 'East', 'South', 'West')
const feedTerms = { controller: `0x${'c0'.repeat(20)}`, keepsAll: true } as const
let coordinator: TestCoordinator
beforeAll(async () => {
  coordinator = await openCoordinator()
})
afterAll(() => coordinator.close())

/** Settles one run, and verifies its evidence as a download holds it. */
async function settleAndVerify(deployment: Hex) {
  const run = await runOnce(coordinator, deployment)
  expect(run.status, run.reason).toBe('settled')
  const evidence: Evidence = JSON.parse(JSON.stringify(await coordinator.installation.engine.getEvidence(run.id)))
  const { checks, signers } = await verifyEvidence(evidence, catalogue)
  expect(checks.filter(({ ok }) => !ok)).toEqual([])
  return { evidence, signers }
}

/** Judges all runs that have ended, and returns the workers that the simulated network rewards for them. */
async function judgeAll(): Promise<number[]> {
  const { deps, installation } = coordinator
  const replay = async (run: Hex) => judgeEvidence(await installation.engine.getEvidence(run), catalogue)
  const options = { block: 1, nowMs: Date.now(), monotonicMs: () => 0, withinMs: 60_000, isOver: () => false, log: () => {} }
  const works = await judgeRuns(deps.store, replay, options)
  expect(await deps.store.runsToJudge(1)).toEqual([])
  return works.flatMap(({ worked }) => worked)
}

test('a deployment of each generation settles side by side, and both verify and are judged', async () => {
  const { installation } = coordinator
  const graph = feedGraph(installation.source.origin)
  const ids = [
    await deployGraph(installation, graph, 4),
    await deployGraph(installation, graph, 4, secondGeneration([], feedTerms)),
  ] as const
  const first = await settleAndVerify(ids[0])
  const second = await settleAndVerify(ids[1])
  expect(first.evidence.base).toBe('phat.evidence/2')
  expect(Object.keys(first.evidence.committee)).toEqual(['epoch', 'randomness', 'rosterSeed', 'rosterSize', 'policy', 'members', 'draw'])
  expect(second.evidence).toMatchObject({
    format: 'phat.evidence/8',
    base: 'phat.evidence/3',
    deployment: { founders: await coordinator.deps.store.registrars() },
    committee: { kind: 'drawn' },
  })
  const workers = [first, second].flatMap(({ evidence: { committee } }) => ('policy' in committee ? committee.members : []))
  expect(new Set(await judgeAll())).toEqual(new Set(workers.map(({ index }) => index)))
  expect((await judgeEvidence(second.evidence, catalogue)).filter(({ level }) => level > 2)).toEqual([])

  // Alone, one gatekeeper would be a majority of those that the file lists.
  const { committee } = second.evidence
  if ('policy' in committee) committee.draw?.gatekeepers.splice(1)
  const { checks } = await verifyEvidence(sealEvidence(second.evidence), catalogue)
  expect(checks.at(-1)?.detail).toContain('1 of the founders signed this roster and randomness; 2 are needed')
})

test('a run of operators verifies after a changeover, names who is missing, and leaves no record in the simulated network', async () => {
  for (const operator of four) coordinator.startNode(operator)
  const graph = counterGraph(coordinator)
  const id = await deployGraph(coordinator.installation, graph, 4, secondGeneration())
  await settleAndVerify(id)
  await judgeAll()
  await upgradeTo(coordinator, id, graph, secondGeneration(four))
  const { evidence } = await settleAndVerify(id)
  expect(evidence.committee).toEqual({ kind: 'operators', members: four.map(({ name, address }) => ({ name, address })) })

  for (const operator of four.slice(0, 1)) coordinator.stopNode(operator)
  const { signers } = await settleAndVerify(id)
  expect(signers?.operators.map(({ state }) => state)).toEqual(['missing', 'signed', 'signed', 'signed'])

  for (const operator of four.slice(1, 2)) coordinator.stopNode(operator)
  const refused = await runOnce(coordinator, id)
  const verified = await verifyEvidence(await coordinator.installation.engine.getEvidence(refused.id), catalogue)
  expect(verified.signers?.operators.map(({ state }) => state)).toEqual(['missing', 'missing', 'observed', 'observed'])

  expect(await judgeAll()).toEqual([])
  expect(await coordinator.deps.store.workRecords([-1, -2, -3, -4])).toEqual([])
})

test('a run that had written its feed before a restore verifies, and says that its report was not sent', async () => {
  const { deps, installation } = coordinator
  const id = await deployGraph(installation, feedGraph(installation.source.origin), 4, secondGeneration())
  const run = await pressRun(installation, id)
  const chain = chainOf(deps, deps.homeChain)
  const hash = hashOf('test', 'earlier transaction')
  const data = encodeAbiParameters(parseAbiParameters('uint32, address, bool'), [0, await receiverOf(coordinator, id), true])
  const logs = async () => [{ topics: [...DELIVERY_SELECTORS.slice(0, 1), id, run], data, hash }]
  const gaps = [{ fromMs: 0, toMs: deps.clock.nowMs(), terms: {} }]
  const restored = { ...deps, gaps, chains: new Map([[deps.homeChain, { ...chain, logs }]]) }
  expect((await settleRun({ deps: restored }, run)).status).toBe('settled')

  const evidence = await installation.engine.getEvidence(run)
  const { checks, signers } = await verifyEvidence(evidence, catalogue)
  expect(checks.filter(({ ok }) => !ok)).toEqual([])
  expect(evidence.settlements).toMatchObject([{ slot: 0, status: 'written_before_restore', txHash: hash }])
  expect(signers?.limits.at(-1)).toContain('A report of this file was not sent')
  await judgeAll()
})

test('a run that is refused before it has a committee has no evidence, and waiting does not help', async () => {
  const id = await deployGraph(coordinator.installation, counterGraph(coordinator), 1, secondGeneration(testOperators('Absent')))
  const run = await runOnce(coordinator, id)
  expect(run.status).toBe('refused')
  await expect(coordinator.installation.engine.getEvidence(run.id)).rejects.toMatchObject({ code: 'no_evidence', retry: false })
  expect(await judgeAll()).toEqual([])
})

test('a run that is pruned while its evidence is read yields no partial evidence', async () => {
  const { deps, installation } = coordinator
  const { id } = await runOnce(coordinator, await deployGraph(installation, feedGraph(installation.source.origin), 4))
  const prunedMs = Date.now() + 31 * 86_400_000
  const { recordings } = deps.store
  vi.spyOn(deps.store, 'recordings').mockImplementationOnce(async (...args) => {
    while (await deps.store.pruneRuns({ days: 30, runs: null }, prunedMs, 20));
    return recordings(...args)
  })
  const instance = async () => (await deps.store.instance()) ?? expect.unreachable()
  await expect(collectEvidence({ ...deps, instance }, id)).rejects.toMatchObject({ code: 'details_cleared' })
})
