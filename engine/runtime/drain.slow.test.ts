import { afterEach, expect, test } from 'vitest'
import { createStore } from '../adapters/prisma/store'
import { openEngine } from '../server'
import { startEngineInProcess } from './testing/in-process-workers.fixture'
import { deployGraph, feedGraph, HELD_MS, type Installation, openInstallation, pressRun, untilEnded } from './testing/installation.fixture'
import { openTestEngine } from './testing/test-engine.fixture'

let installation: Installation | undefined

afterEach(async () => {
  await installation?.close()
  installation = undefined
})

test('an engine that is told to stop sends what is under way, leaves what comes later to the next, and none is done twice', async () => {
  installation = await openInstallation({ faults: { lag: 4 }, lagMs: HELD_MS })
  const { engine, settings, source } = installation
  const store = createStore(settings.databaseUrl)
  const web = openEngine(settings)
  const pressing = { ...installation, engine: web }
  await engine.start()
  const deployment = await deployGraph(installation, feedGraph(source.origin), 4)
  const first = await pressRun(installation, deployment)
  await expect.poll(() => source.asked.length, { timeout: 30_000 }).toBeGreaterThan(0)

  const stopped = engine.close()
  const second = await pressRun(pressing, deployment)
  await installation.clock.wakeSleepers(HELD_MS, 4)
  await stopped
  expect(await store.settlements(first)).toHaveLength(1)
  expect(await store.run(second)).toMatchObject({ status: 'due', prepared: null })

  const next = openTestEngine({ ...settings, faults: {} }, { run: startEngineInProcess })
  await next.start()
  for (const run of [first, second]) {
    const { run: ended, settlements } = await untilEnded(next, run)
    expect([ended.status, settlements.length]).toEqual(['settled', 1])
  }
  expect(source.asked).toHaveLength(8)
  await Promise.all([next.close(), web.close(), store.close()])
}, 120_000)
