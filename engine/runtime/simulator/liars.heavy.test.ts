import type { Hex } from 'viem'
import { afterAll, beforeAll, expect, test, vi } from 'vitest'
import { bricks } from '../../../bricks'
import { createStore, type Store } from '../../adapters/prisma/store'
import { openVault } from '../../adapters/vault'
import { verifyOffence } from '../../analysis/offences/verify-offence'
import { phatFeedAbi } from '../../contracts/abi.gen'
import type { OffenceRecord } from '../../interfaces'
import { epochOf } from '../../protocol/schedule/due'
import { type FaultParts, faultAt } from '../../simulator/worker-faults'
import { catalogueOf } from '../../workflow/compile/resolve'
import { defaultTimeouts } from '../deps'
import { drawFault } from '../member/fault-injection'
import { drawForEpoch } from '../signer-sets/draw'
import {
  deployGraph,
  feedGraph,
  type Installation,
  openInstallation,
  pressRun,
  readerOf,
  untilEnded,
} from '../testing/installation.fixture'

const honest = 1999.25
const [n, f, q] = [13, 4, 9]

let installation: Installation
let store: Store
/** Thirty deployments, each with the committee that it draws. */
const committees = new Map<Hex, number[]>()

beforeAll(async () => {
  // Blocks are short, so that the network soon hears of strikes. Nobody is silent, so that waiting for all costs no time.
  installation = await openInstallation({ networkBlockMs: 50, timeouts: { ...defaultTimeouts, observeMs: 60_000, graceMs: 60_000 } })
  const { engine, settings, source } = installation
  store = createStore(settings.databaseUrl, { connections: 2 })
  await engine.start()
  const seal = await vi.waitFor(
    async () => {
      const sealed = await store.epoch(epochOf(Date.now()))
      if (sealed) return sealed
      throw new Error('Nobody can be drawn yet.')
    },
    { timeout: 60_000, interval: 200 },
  )
  // The simulated network starts 20 seconds after the engine.
  await installation.clock.advance(20_000)
  const { rosterSeed: seed, rosterSize: size } = await engine.instance()
  const graph = feedGraph(source.origin)
  // Sixty-five members fetch together, and on a busy machine they must not time out.
  for (const { brick, config } of graph.nodes) if (brick === 'http-fetch') config.timeoutMs = 30_000
  for (let i = 0; i < 30; i++) {
    const id = await deployGraph(installation, graph, n)
    const { drawn } = drawForEpoch({ store, roster: { seed, size } }, seal, { n, minConfidence: 5 }, id)
    committees.set(
      id,
      drawn.map(({ index }) => index),
    )
  }
}, 240_000)
afterAll(async () => {
  await store?.close()
  await installation?.close()
})

/** Dials faults in, by the first seed that gives the committees as many bad members as the test is about. Gives the bad members of each. */
async function dial(parts: FaultParts, fits: (counts: number[]) => boolean): Promise<Map<Hex, number[]>> {
  const vault = openVault(installation.settings.phatDir)
  for (let n = 1; ; n++) {
    const seed = `journey ${n}`
    const isBad = (index: number) => faultAt(parts, drawFault(vault.worker(index), seed)) !== undefined
    const bad = new Map([...committees].map(([id, members]) => [id, members.filter(isBad)]))
    if (!fits([...bad.values()].map(({ length }) => length))) continue
    await installation.engine.saveWorkerFaults({ parts, seed, owner: null })
    return bad
  }
}

/** Runs deployments once; gives each one’s run as it ended. */
async function runAll(ids = [...committees.keys()]) {
  const ended = new Map<Hex, Awaited<ReturnType<typeof untilEnded>>>()
  // Few at a time, for a machine that is busy.
  while (ids.length > 0) {
    const some = ids.splice(0, 5)
    const runs = await Promise.all(some.map((id) => pressRun(installation, id)))
    for (const [at, id] of some.entries()) ended.set(id, await untilEnded(installation.engine, runs[at] as Hex, 120_000))
  }
  return ended
}

async function answerOf(deployment: Hex): Promise<number> {
  const feed = (await installation.engine.getDeployment(deployment)).targets.write?.[0]?.receiver ?? '0x'
  const [, answer] = await readerOf(installation).readContract({ address: feed, abi: phatFeedAbi, functionName: 'latestRoundData' })
  return Number(answer) / 1e8
}

/** Who was struck in these runs, once the network has taken what that costs. */
const strikesIn = (runs: Iterable<{ run: { id: Hex } }>, expected: number): Promise<OffenceRecord[]> => {
  const ids = new Set([...runs].map(({ run }) => run.id))
  return vi.waitFor(
    async () => {
      await installation.clock.advance(1_000)
      const found = (await store.offences({ limit: 1_000 })).filter(({ run }) => ids.has(run))
      if (found.length >= expected && found.every(({ slashedPha }) => slashedPha !== null)) return found
      throw new Error(`${found.length} of ${expected} strikes so far.`)
    },
    { timeout: 120_000, interval: 100 },
  )
}
const sorted = (pairs: Iterable<string>) => [...pairs].sort()
const countOf = (bad: Map<Hex, number[]>) => [...bad.values()].reduce((sum, { length }) => sum + length, 0)

test('with 5 % liars thirty committees settle what the honest saw, and every liar pays', { timeout: 400_000 }, async () => {
  const liars = await dial({ lie: 5 }, (counts) => counts.filter((count) => count > 0).length >= 10 && Math.max(...counts) <= f)
  const ended = await runAll()
  for (const [id, { run }] of ended) {
    expect(run.status, run.reason).toBe('settled')
    expect(await answerOf(id)).toBe(honest)
  }
  const strikes = await strikesIn(ended.values(), countOf(liars))
  const lied = [...liars].flatMap(([id, indexes]) => indexes.map((index) => `${ended.get(id)?.run.id} ${index}`))
  expect(sorted(strikes.map(({ run, worker }) => `${run} ${worker}`))).toEqual(sorted(lied))
  const lost = strikes.reduce((sum, { slashedPha }) => sum + (slashedPha ?? 0), 0)
  expect(lost).toBeGreaterThan(0)
  await expect.poll(async () => (await installation.engine.network())?.slashed, { timeout: 60_000 }).toBeGreaterThanOrEqual(lost)
  for (const strike of strikes) {
    expect(strike.slashedPha).toBeGreaterThan(0)
    const record = await installation.engine.networkWorker(strike.worker)
    expect(record.offences).toContainEqual(strike)
    expect(record.epochs[0]?.wrong).toBeGreaterThan(0)
  }
})

test('with 20 % that collude the bad draws are refused, nothing wrong settles, and the liars pay all the same', {
  timeout: 400_000,
}, async () => {
  const isBad = (count: number) => count > f
  const liars = await dial({ collude: 20 }, (counts) => counts.filter(isBad).length >= 3 && Math.max(...counts) < q)
  // So that a feed shows whether this run wrote to it.
  const risen = 2003.5
  installation.setPrice(String(risen))
  const ended = await runAll()
  for (const [id, { run, events }] of ended) {
    const count = liars.get(id)?.length ?? 0
    expect(run.status, `${count} of ${n} lied. ${run.reason}`).toBe(isBad(count) ? 'refused' : 'settled')
    expect(await answerOf(id)).toBe(isBad(count) ? honest : risen)
    if (!isBad(count)) continue
    expect(events.find(({ type }) => type === 'agreement.refused')?.data).toMatchObject({ code: 'agreement_shortfall', need: q })
    expect(run.reason).not.toBe('')
  }
  const strikes = await strikesIn(ended.values(), countOf(liars))
  const lied = [...liars].flatMap(([id, indexes]) => indexes.map((index) => `${ended.get(id)?.run.id} ${index}`))
  expect(sorted(strikes.map(({ run, worker }) => `${run} ${worker}`))).toEqual(sorted(lied))

  const [refused] = [...ended].filter(([, { run }]) => run.status === 'refused')
  const strike = strikes.find(({ run }) => run === refused?.[1].run.id)
  if (!refused || !strike) throw new Error('Nobody was struck in a refused run.')
  const proof = JSON.parse(JSON.stringify(await installation.engine.offenceProof(strike.run, strike.worker, 3)))
  expect(await verifyOffence(proof, catalogueOf(bricks))).toMatchObject({ ok: true, upheld: true })

  // Once the dial is back, the same committee settles at once.
  await installation.engine.saveWorkerFaults({ parts: {}, seed: '1', owner: null })
  const [again] = (await runAll([refused[0]])).values()
  expect(again?.run.status, again?.run.reason).toBe('settled')
})
