import { expect, onTestFinished, test } from 'vitest'
import { startLoopback } from '../adapters/http/loopback.fixture'
import { connect } from '../adapters/prisma/connect'
import { deployGraph, feedGraph, openInstallation, pressRun, untilEnded } from '../runtime/testing/installation.fixture'
import { spawnEngine } from '../runtime/testing/spawn-engine.fixture'

const REQUESTS_PER_SECOND = 4
const BURST = 2 * REQUESTS_PER_SECOND
/** More than the 16 runs that an engine claims at once, so that the first engine leaves some to the others. */
const RUNS = 48
const FETCH = { timeoutMs: 30_000, retries: 0 }
/** On a busy machine, a request may arrive this long after its turn, and so fall into a later period. */
const MAX_DELAY_MS = 2_000

test('three engines together keep to one host’s limit', { timeout: 180_000 }, async () => {
  const arrivedMs: number[] = []
  const source = await startLoopback((_, response) => {
    arrivedMs.push(performance.now())
    response.writeHead(200, { 'content-type': 'application/json' }).end('{"price":"1999.25"}')
  })
  const installation = await openInstallation({ allow: [source.host], requestsPerHost: REQUESTS_PER_SECOND })
  onTestFinished(async () => void (await Promise.all([installation.close(), source.close()])))
  const engines = await Promise.all([1, 2, 3].map(() => spawnEngine(installation.settings)))
  onTestFinished(async () => {
    for (const { kill } of engines) kill('SIGKILL')
    await Promise.all(engines.map(({ ended }) => ended))
  })
  const graph = feedGraph(source.origin)
  const nodes = graph.nodes.map((node) => (node.id === 'fetch' ? { ...node, config: { ...node.config, ...FETCH } } : node))
  const deployment = await deployGraph(installation, { ...graph, nodes }, 1, { validityMs: 600_000 })
  await untilEnded(installation.engine, await pressRun(installation, deployment), 90_000)
  for (const id of await Promise.all(Array.from({ length: RUNS }, () => pressRun(installation, deployment)))) {
    const { run } = await untilEnded(installation.engine, id, 120_000)
    expect(run.status, run.reason).toBe('settled')
  }

  const database = await connect(installation.settings.databaseUrl)
  const { rows } = await database.query('select jsonb_object_keys(leases) from host_limit').finally(() => database.end())
  expect(rows.length, 'engines that sent requests').toBeGreaterThan(1)
  expect(arrivedMs.length).toBeGreaterThan(RUNS)
  const allowed = (periodMs: number) => BURST + (REQUESTS_PER_SECOND * (periodMs + MAX_DELAY_MS)) / 1000
  const excess = arrivedMs.flatMap((fromMs, from) => arrivedMs.slice(from).map((toMs, more) => more + 1 - allowed(toMs - fromMs)))
  expect(Math.max(...excess)).toBeLessThanOrEqual(0)
})
