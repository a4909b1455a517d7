import { expect, onTestFinished, test } from 'vitest'
import { startSlowSource } from '../../adapters/http/slow-source.fixture'
import { deployGraph, feedGraph, openInstallation, pressRun, untilEnded } from '../../runtime/testing/installation.fixture'

/**
 * The rate is so low that it limits the runs even on a slow machine. A request may wait as long as its timeout, so the rate limiter holds
 * 448 requests, or 112 runs. That is more than the 96 runs that an engine can claim before their requests show the overload, and far fewer
 * than an engine that ignored the overload would start.
 */
const REQUESTS_PER_SECOND = 14
const FETCH = { timeoutMs: 30_000, retries: 0 }
const RUNS = 250

test('runs that would ask a slow source far more often than is allowed wait their turn, and none blames the source', {
  timeout: 240_000,
}, async () => {
  const source = await startSlowSource('{"price":"1999.25"}', 1_000)
  const installation = await openInstallation({ allow: [source.host], requestsPerHost: REQUESTS_PER_SECOND })
  onTestFinished(async () => void (await Promise.all([installation.close(), source.close()])))
  const { engine } = installation
  await engine.start()
  const graph = feedGraph(source.origin)
  const nodes = graph.nodes.map((node) => (node.id === 'fetch' ? { ...node, config: { ...node.config, ...FETCH } } : node))
  // No report may expire while its run waits in the queue.
  const deployment = await deployGraph(installation, { ...graph, nodes }, 4, { validityMs: 600_000 })
  await untilEnded(engine, await pressRun(installation, deployment))
  for (const id of await Promise.all(Array.from({ length: RUNS }, () => pressRun(installation, deployment)))) {
    const { run } = await untilEnded(engine, id, 180_000)
    expect(run.status, run.reason).toBe('settled')
  }
})
