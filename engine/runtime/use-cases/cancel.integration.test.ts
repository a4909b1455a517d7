import { afterAll, beforeAll, expect, test } from 'vitest'
import {
  deployGraph,
  guardedGraph,
  HELD_MS,
  type Installation,
  openInstallation,
  pressRun,
  untilEnded,
} from '../testing/installation.fixture'

let installation: Installation

beforeAll(async () => {
  installation = await openInstallation({ faults: { lag: 4 }, lagMs: HELD_MS })
  await installation.engine.start()
}, 60_000)
afterAll(() => installation.close())

test('a run that is cancelled while its members look writes nothing, and the next one need not wait for it', async () => {
  const { engine, owner, source } = installation
  const deployment = await deployGraph(installation, guardedGraph(source.origin), 4)
  const run = await pressRun(installation, deployment)
  await expect.poll(() => source.asked.length, { timeout: 30_000 }).toBeGreaterThan(0)
  await expect(pressRun(installation, deployment)).rejects.toMatchObject({ code: 'run_under_way' })
  await engine.cancelRun(owner.key, run)
  const next = await pressRun(installation, deployment)
  // The members of both runs respond now.
  await installation.clock.wakeSleepers(HELD_MS, 8)
  expect((await untilEnded(engine, next)).run.status).toBe('settled')
  const cancelled = await engine.getRun(run)
  expect(cancelled).toMatchObject({ run: { status: 'cancelled' }, settlements: [] })
  expect(cancelled.events.at(-1)).toMatchObject({ type: 'run.ended', data: { end: 'cancelled' } })
}, 90_000)
