import type { Hex } from 'viem'
import { expect, onTestFinished, test } from 'vitest'
import { startLoopback } from '../../adapters/http/loopback.fixture'
import { connect } from '../../adapters/prisma/connect'
import { deployGraph, feedGraph, openInstallation, pressRun, untilEnded } from '../../runtime/testing/installation.fixture'
import { LIGHTWEIGHT, spawnEngine } from '../../runtime/testing/spawn-engine.fixture'

const REQUESTS_PER_SECOND = 4
const BURST = 2 * REQUESTS_PER_SECOND
/** An engine whose requests wait for a host works on this many runs, and leaves further ones to the other engines. */
const RUNS_PER_ENGINE = 16
const MIN_RUNS = 3 * RUNS_PER_ENGINE
const MAX_RUNS = 12 * RUNS_PER_ENGINE
const FETCH = { timeoutMs: 30_000, retries: 0 }
/** On a busy machine, a request may arrive this long after its turn, and so fall into a later period. */
const MAX_DELAY_MS = 2_000

test('three engines together keep to one host’s limit', async () => {
  const arrivedMs: number[] = []
  const source = await startLoopback((_, response) => {
    arrivedMs.push(performance.now())
    response.writeHead(200, { 'content-type': 'application/json' }).end('{"price":"1999.25"}')
  })
  const installation = await openInstallation({ allow: [source.host], requestsPerHost: REQUESTS_PER_SECOND })
  onTestFinished(async () => void (await Promise.all([installation.close(), source.close()])))
  const database = await connect(installation.settings.databaseUrl)
  onTestFinished(() => database.end())
  // One engine with worker threads shows that they reach the database through the main thread. The others start faster without.
  const engines = await Promise.all([{}, LIGHTWEIGHT, LIGHTWEIGHT].map((env) => spawnEngine(installation.settings, undefined, env)))
  onTestFinished(async () => {
    for (const { kill } of engines) kill('SIGKILL')
    await Promise.all(engines.map(({ ended }) => ended))
  })
  const graph = feedGraph(source.origin)
  const nodes = graph.nodes.map((node) => (node.id === 'fetch' ? { ...node, config: { ...node.config, ...FETCH } } : node))
  const deployment = await deployGraph(installation, { ...graph, nodes }, 1, { validityMs: 600_000 })
  await untilEnded(installation.engine, await pressRun(installation, deployment), 90_000)

  // A fast engine may claim the first runs alone, so the test keeps enough runs waiting until all three have sent requests.
  const runs: Hex[] = []
  const senders = new Set<string>()
  while (runs.length < MIN_RUNS || (senders.size < engines.length && runs.length < MAX_RUNS)) {
    runs.push(...(await Promise.all(Array.from({ length: RUNS_PER_ENGINE }, () => pressRun(installation, deployment)))))
    await expect.poll(() => arrivedMs.length, { timeout: 90_000 }).toBeGreaterThan(runs.length - 2 * RUNS_PER_ENGINE)
    const { rows } = await database.query('select jsonb_object_keys(leases) as holder from host_limit')
    for (const { holder } of rows) senders.add(holder)
  }
  for (const id of runs) {
    const { run } = await untilEnded(installation.engine, id, 120_000)
    expect(run.status, run.reason).toBe('settled')
  }

  expect(senders.size, 'engines that sent requests').toBe(engines.length)
  // A very slow machine never reaches the rate, so the arrival times alone would not show that the engines share one limit.
  expect((await database.query('select slot from host_limit')).rows, 'stored limits').toHaveLength(1)
  expect(arrivedMs.length).toBeGreaterThan(runs.length)
  const allowed = (periodMs: number) => BURST + (REQUESTS_PER_SECOND * (periodMs + MAX_DELAY_MS)) / 1000
  const excess = arrivedMs.flatMap((fromMs, from) => arrivedMs.slice(from).map((toMs, more) => more + 1 - allowed(toMs - fromMs)))
  expect(Math.max(...excess)).toBeLessThanOrEqual(0)
})
