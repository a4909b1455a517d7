import { afterAll, beforeAll, expect, test } from 'vitest'
import type { OwnerWork } from '@/app/_schemas'
import { handlers } from '@/app/_server/api/handlers'
import { createStore, type Store } from '@/engine/adapters/prisma/store'
import { judgeRuns } from '@/engine/runtime/simulator/judge-runs'
import { deployGraph, feedGraph, type Installation, pressRun, untilEnded } from '@/engine/runtime/testing/installation.fixture'
import { ask } from '../test-api'
import { serveInstallation } from '../testing/installed.fixture'

const { getOwnerWork: GET } = handlers

let installation: Installation
let store: Store
beforeAll(async () => {
  installation = await serveInstallation({ isRunning: false })
  store = createStore(installation.settings.databaseUrl)
}, 120_000)
afterAll(async () => {
  await store?.close()
  await installation?.close()
})

test('an owner’s work has the time of its workers though no run ever waited, and runs that failed before any was asked', async () => {
  const { engine, owner, source } = installation
  const work = async () => (await ask<OwnerWork>(GET, { params: { key: owner.key } })).body
  expect(await work()).toMatchObject({ sinceMs: null, deployments: 0, workerMs: 0, writes: [] })

  const deployment = await deployGraph(installation, feedGraph(source.origin), 4)
  const nowMs = Date.now()
  await store.advance({ run: await pressRun(installation, deployment), from: ['due'], to: 'failed', endedMs: nowMs, atMs: nowMs })
  const running = await engine.start()
  const { events } = await untilEnded(engine, await pressRun(installation, deployment), 120_000)
  await running.stop()
  await judgeRuns(store, async () => [], { block: 0, nowMs, monotonicMs: () => 0, withinMs: 60_000, isOver: () => false, log: () => {} })

  const timesOf = (type: string) => events.filter((event) => event.type === type).map(({ at }) => at)
  const workerMs = 4 * (Math.max(...timesOf('attestation.received')) - Math.min(...timesOf('committee.ready')))
  expect(await work()).toMatchObject({ deployments: 1, running: 1, settled: 1, failed: 1, workerMs, writes: [{ values: 1 }] })

  await store.countUsage()
  expect(await store.deleteRuns(10, nowMs + 11 * 86_400_000, 20)).toBe(1)
  expect(await work()).toMatchObject({ settled: 1, failed: 1 })
}, 180_000)
