import { setTimeout as sleep } from 'node:timers/promises'
import type { Hex } from 'viem'
import { expect, onTestFinished, test, vi } from 'vitest'
import { startLoopback } from '../../adapters/http/loopback.fixture'
import { connect } from '../../adapters/prisma/connect'
import type { EngineSettings } from '../../start/settings'
import { settledOnChain } from '../chaos/settled-on-chain.fixture'
import { deployGraph, feedGraph, openInstallation, pressRun, untilEnded } from '../testing/installation.fixture'
import { LIGHTWEIGHT, spawnEngine } from '../testing/spawn-engine.fixture'
import { createTemporalServer, startTemporalServer } from '../testing/temporal-server.fixture'
import { defaultTimeouts } from '../world'

const RUNS = 1_000
const DEPLOYMENTS = 5
const MAX_TAKEOVER_MS = 20_000

/** Opens an installation whose engines are processes. A busy machine must not make its members miss their deadlines. */
async function open(change: Partial<EngineSettings>) {
  const timeouts = { ...defaultTimeouts, observeMs: 120_000, attestMs: 120_000 }
  const installation = await openInstallation({ timeouts, requestsPerHost: 100_000, ...change })
  const database = await connect(installation.settings.databaseUrl)
  onTestFinished(() => database.end().then(installation.close))
  return {
    installation,
    count: async (where: string) => Number((await database.query(`select count(*) from run where ${where}`)).rows[0].count),
    async countWorkingEngines() {
      const { rowCount } = await database.query(`select distinct pid from pg_locks join run on status = 'observing'
        and ((classid::bigint << 32) | objid::bigint) = hashtextextended(id, 1) where locktype = 'advisory' and mode = 'ExclusiveLock'`)
      return rowCount ?? 0
    },
    async start(other: Partial<EngineSettings> = {}) {
      const child = await spawnEngine({ ...installation.settings, ...other }, undefined, LIGHTWEIGHT)
      onTestFinished(async () => {
        child.kill('SIGKILL')
        await child.ended
      })
      return child
    },
  }
}

test(`three engines settle ${RUNS} runs exactly once each, through kill −9 and the loss of Temporal’s data`, {
  timeout: 900_000,
}, async () => {
  const temporal = await startTemporalServer()
  onTestFinished(temporal.kill)
  const { installation, count, start } = await open({ temporal: temporal.settings })
  // The first engine is the leader.
  const leader = await start()
  const [second] = await Promise.all([start(), start()])
  const deployments: Hex[] = []
  while (deployments.length < DEPLOYMENTS)
    deployments.push(await deployGraph(installation, feedGraph(installation.source.origin), 1, { validityMs: 3_600_000 }))
  const runs: Hex[] = []
  /** Starts a quarter of the runs, and returns while some of them are waiting and others are in progress. */
  async function startQuarter() {
    const before = runs.length
    const batch = Array.from({ length: RUNS / 4 }, (_, i) => pressRun(installation, deployments[i % DEPLOYMENTS] ?? '0x'))
    runs.push(...(await Promise.all(batch)))
    await vi.waitUntil(async () => (await count(`status <> 'due'`)) > before, { interval: 100, timeout: 300_000 })
  }

  await startQuarter()
  leader.kill('SIGKILL')
  await start()
  await startQuarter()
  await temporal.kill()
  await temporal.start()
  await startQuarter()
  second.kill('SIGKILL')
  await start()
  await startQuarter()
  await vi.waitUntil(async () => (await count('ended_ms is null')) === 0, { interval: 500, timeout: 600_000 })

  expect(await count(`status = 'settled'`)).toBe(RUNS)
  expect(await settledOnChain(installation)).toEqual(new Map(runs.map((run) => [run, 1])))
  for (const type of ['agreement.reached', 'settlement.signed', 'run.ended'])
    expect(await count(`(select count(*) from event where run_id = run.id and type = '${type}') = 1`), type).toBe(RUNS)
})

test('another engine takes over the runs of a killed leader within 20 seconds', async () => {
  const temporal = await startTemporalServer()
  onTestFinished(temporal.kill)
  let respond = () => {}
  const mayRespond = new Promise<void>((resolve) => {
    respond = resolve
  })
  const source = await startLoopback(async (_, response) => {
    await mayRespond
    response.writeHead(200, { 'content-type': 'application/json' }).end('{"price":"1"}')
  })
  onTestFinished(source.close)
  const { installation, count, countWorkingEngines, start } = await open({ temporal: temporal.settings, allow: [source.host] })
  const leader = await start()
  await start()
  const graph = feedGraph(source.origin)
  const nodes = graph.nodes.map((node) => (node.id === 'fetch' ? { ...node, config: { ...node.config, timeoutMs: 30_000 } } : node))
  const deployment = await deployGraph(installation, { ...graph, nodes }, 1, { validityMs: 3_600_000 })
  const runs: Hex[] = []
  while ((await countWorkingEngines()) < 2) {
    runs.push(await pressRun(installation, deployment))
    await sleep(100)
  }

  leader.kill('SIGKILL')
  await leader.ended
  respond()
  await expect.poll(() => count(`status in ('due', 'observing')`), { timeout: MAX_TAKEOVER_MS }).toBe(0)
  for (const run of runs) expect((await untilEnded(installation.engine, run, 120_000)).run.status).toBe('settled')
})

test('health reports an outage and a disagreement, and runs settle once through a switch of the dispatcher', async () => {
  const temporal = await createTemporalServer()
  onTestFinished(temporal.kill)
  const { installation, start } = await open({ temporal: temporal.settings })
  const { engine } = installation
  const dispatcher = async () => (await engine.health()).dispatcher
  const expectProblem = (text: string) =>
    expect.poll(async () => (await dispatcher())?.problem?.problem, { timeout: 60_000 }).toContain(text)
  const settle = async (run: Hex) => expect((await untilEnded(engine, run, 120_000)).run.status).toBe('settled')

  const running = await engine.start()
  expect(await running.dispatcherProblem?.()).toMatchObject({ code: 'temporal_unreachable' })
  await expectProblem('Temporal is not responding.')
  const deployment = await deployGraph(installation, feedGraph(installation.source.origin), 1, { validityMs: 3_600_000 })
  const waiting = await pressRun(installation, deployment)
  await temporal.start()
  await settle(waiting)
  await expect.poll(dispatcher).toEqual({ problem: null })

  const runs = [waiting]
  const pressSeveral = async () => runs.push(...(await Promise.all([1, 2, 3, 4].map(() => pressRun(installation, deployment)))))
  const elsewhere = await start({ temporal: { ...temporal.settings, namespace: 'other' } })
  await expectProblem('they use 2 different Temporal servers or namespaces')
  await pressSeveral()
  elsewhere.kill('SIGTERM')
  expect(await elsewhere.ended).toBe('0')

  await start({ temporal: undefined })
  await expectProblem('1 engine uses Temporal, and 1 engine uses the built-in one')
  expect(await running.dispatcherProblem?.()).toMatchObject({ code: 'dispatcher_mismatch' })
  await pressSeveral()
  await running.stop()
  await expect.poll(dispatcher).toBeUndefined()
  await pressSeveral()
  for (const run of runs) await settle(run)
  expect(await settledOnChain(installation)).toEqual(new Map(runs.map((run) => [run, 1])))
})
