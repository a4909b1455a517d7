import { setTimeout as sleep } from 'node:timers/promises'
import type { Hex } from 'viem'
import { expect, onTestFinished, test } from 'vitest'
import { startLoopback } from '../../adapters/http/loopback.fixture'
import { settledOnChain } from '../chaos/settled-on-chain.fixture'
import { deployGraph, feedGraph, pressRun, untilEnded } from '../testing/installation.fixture'
import { createTemporalServer, startTemporalServer } from '../testing/temporal-server.fixture'
import { expectEachRunSettlesOnce, openEngines } from './temporal-engines.fixture'

const MAX_TAKEOVER_MS = 20_000

test('three engines settle 100 runs exactly once each, through kill −9 and the loss of Temporal’s data', () =>
  expectEachRunSettlesOnce(100))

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
  const { installation, count, countWorkingEngines, start } = await openEngines({ temporal: temporal.settings, allow: [source.host] })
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
  const { installation, start } = await openEngines({ temporal: temporal.settings })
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
