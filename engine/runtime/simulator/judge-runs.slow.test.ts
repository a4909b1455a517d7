import { afterAll, beforeAll, expect, test } from 'vitest'
import { bricks } from '../../../bricks'
import { Fault } from '../../../bricks/kit'
import { connect } from '../../adapters/prisma/connect'
import { createStore, type JudgedRun, type RunToJudge, type Store } from '../../adapters/prisma/store'
import { judgeEvidence } from '../../analysis/offences/judge-evidence'
import type { NetworkWork } from '../../interfaces'
import { catalogueOf } from '../../workflow/compile/resolve'
import { deployGraph, feedGraph, type Installation, openInstallation, pressRun, untilEnded } from '../testing/installation.fixture'
import { judgeRuns, type ReplayRun } from './judge-runs'
import { createInlineNetworkPlayer } from './network-player'

const look = (block: number) => ({
  block,
  nowMs: Date.now(),
  monotonicMs: () => 0,
  withinMs: 60_000,
  isOver: () => false,
  log: (_: string) => {},
})
const roster = { seed: '0x01', size: 23_000, state: null }

// Two runs of seven, two of whom lie in each.
let installation: Installation
let store: Store
let runs: `0x${string}`[]
let works: NetworkWork[]
let judged: string[]
let replayRun: ReplayRun
beforeAll(async () => {
  installation = await openInstallation({ faults: { lie: 2 } })
  const { engine, settings, source } = installation
  store = createStore(settings.databaseUrl)
  const figures = { blocks: 0, workers: 1, online: 1, totalV: 1, paid: 0, treasury: 0, slashed: 0 }
  await store.saveNetwork({ ...figures, blockMs: 12_000, atMs: Date.now() })
  await engine.start()
  const deployment = await deployGraph(installation, feedGraph(source.origin), 7)
  runs = []
  for (let run = 0; run < 2; run++) {
    const id = await pressRun(installation, deployment)
    const { run: ended } = await untilEnded(engine, id)
    expect(ended.status, ended.reason).toBe('settled')
    runs.push(id)
  }
  judged = []
  replayRun = async (run) => {
    judged.push(run)
    return judgeEvidence(await engine.getEvidence(run), catalogueOf(bricks))
  }
  works = await judgeRuns(store, replayRun, look(40))
}, 120_000)
afterAll(async () => {
  await store?.close()
  await installation?.close()
})

test('each run is judged once: its liars are named, and everybody’s part is counted', async () => {
  const [work] = works
  expect(works).toHaveLength(1)
  expect(work?.worked).toHaveLength(7)
  expect(work?.offences.map(({ run }) => run).sort()).toEqual([...runs, ...runs].sort())
  expect(judged.sort()).toEqual(runs.toSorted())
  expect(await judgeRuns(store, replayRun, look(45))).toEqual([])
  const offences = await store.offences({ limit: 10 })
  expect(offences).toHaveLength(4)
  for (const { offPercent, node } of offences) {
    expect(node).toBe('agree')
    expect(Math.abs(Number(offPercent))).toBeGreaterThanOrEqual(10)
  }
  const epochs = (await Promise.all((work?.worked ?? []).map((worker) => store.workerEpochs(worker)))).flat()
  expect(epochs.reduce((sum, { runs: count }) => sum + count, 0)).toBe(14)
  expect(epochs.reduce((sum, { wrong }) => sum + wrong, 0)).toBe(4)
  const client = await connect(installation.settings.databaseUrl)
  const { rows } = await client.query(`select status, runs, "values", gas = (select sum(gas_used) from settlement) as all_gas
    from run_tally join write_tally using (deployment_id)`)
  await client.end()
  expect(rows).toEqual([{ status: 'settled', runs: 2, values: 2, all_gas: true }])
})

test('whoever was wrong loses a tenth of its V each time, and a restart before it was written down comes to the same', async () => {
  const network = createInlineNetworkPlayer()
  await network.open({ ...roster, block: 40, works: [] })
  const { slashes, figures } = await network.play(5, works)
  await store.saveSlashes(slashes)
  const lost = await store.offences({ limit: 10 })
  expect(lost.every(({ slashedPha }) => (slashedPha ?? 0) > 100)).toBe(true)
  expect(figures.slashed).toBeGreaterThan(lost.reduce((sum, { slashedPha }) => sum + (slashedPha ?? 0), 0) - 1)

  const again = await createInlineNetworkPlayer().open({ ...roster, block: 45, works: await store.networkWorks() })
  expect(again).toEqual({ figures, slashes })
})

test('a run that cannot be worked out convicts nobody, and holds up no other', async () => {
  const client = await connect(installation.settings.databaseUrl)
  await client.query('delete from offence')
  await client.query('update agreement set judged = false')
  await client.end()
  const [first, second] = runs
  const said: string[] = []
  const failing: ReplayRun = async (run) => {
    if (run !== first) return replayRun(run)
    throw new Fault('no_evidence', 'No worker has run yet.', { remedy: 'Wait.', retry: true })
  }
  const [work] = await judgeRuns(store, failing, { ...look(50), log: (message) => said.push(message) })
  expect(work?.offences.map(({ run }) => run)).toEqual([second, second])
  expect(said).toEqual([`Run ${first} proves no offence: No worker has run yet.`])
  expect(await store.runsToJudge(10)).toEqual([])
})

/** So many runs that are over. */
function queue(count: number) {
  const left: RunToJudge[] = Array.from({ length: count }, (_, n) => ({
    id: `0x${n}`,
    epoch: 1,
    members: [],
    agreement: null,
    refusal: null,
  }))
  const saveJudged = async (judged: readonly JudgedRun[], block: number) => {
    left.splice(0, judged.length)
    return { block, worked: [], offences: [] }
  }
  return { left, store: { ...store, saveJudged, runsToJudge: async (limit: number) => left.slice(0, limit) } }
}

test('one look catches up with however many runs, and goes on no longer than it may', async () => {
  const many = queue(1_234)
  await judgeRuns(many.store, replayRun, look(1))
  expect(many.left).toHaveLength(0)
  const slow = queue(1_234)
  await judgeRuns(slow.store, replayRun, { ...look(1), withinMs: 0 })
  expect(slow.left).toHaveLength(1_233)
  await judgeRuns(slow.store, replayRun, { ...look(1), isOver: () => true })
  expect(slow.left).toHaveLength(1_233)
})
