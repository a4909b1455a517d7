import type { Hex } from 'viem'
import { beforeEach, expect, test } from 'vitest'
import { connect } from '../../adapters/prisma/connect'
import { type Claims, createStore, type Store } from '../../adapters/prisma/store'
import { createTestDatabase, type TestDatabase } from '../../adapters/prisma/test-database'
import { deployMany } from '../testing/deploy-many.fixture'
import { startDueRun } from '../testing/runs.fixture'

// No engine runs here: the tests play engines, and time is what they say that a run took.
const manual = { brick: 'manual', config: {} }

let database: TestDatabase
let store: Store
beforeEach(async () => {
  database = await createTestDatabase()
  store = createStore(database.url)
  return async () => {
    await store.close()
    await database.drop()
  }
})

/** Deployments by name, each with its stake, what a run of it takes, and so many runs that wait. */
async function queue(sorts: Record<string, { stakePha: number; workerMs: number; runs: number }>) {
  const byId = new Map<Hex, { name: string; workerMs: number }>()
  for (const [name, { stakePha, workerMs, runs }] of Object.entries(sorts)) {
    const [id = '0x'] = await deployMany(database.url, { name, count: 1, trigger: manual, nextMs: 0, stakePha })
    byId.set(id, { name, workerMs })
    await add(id, runs)
  }
  return byId
}

let added = 0
async function add(deployment: Hex, count: number) {
  await Promise.all(Array.from({ length: count }, () => startDueRun(store, { deployment, triggerKey: `manual:${added++}` })))
}

type Sorts = Awaited<ReturnType<typeof queue>>

/** Takes runs and is done with them; the names of their deployments in order. */
async function work(claims: Claims, sorts: Sorts, most: number, nowMs = Date.now()): Promise<string[]> {
  const runs = await claims.take(most, nowMs)
  for (const { id, deploymentId } of runs) {
    await store.advance({ run: id, from: ['due'], to: 'failed', endedMs: 2, atMs: 2, events: [] })
    claims.leave(id, { deployment: deploymentId, workerMs: sorts.get(deploymentId)?.workerMs ?? 0 })
  }
  return runs.map(({ deploymentId }) => sorts.get(deploymentId)?.name ?? '')
}

/** Each deployment’s part of the worker time, in percent. */
function shares(names: readonly string[], sorts: Sorts): Record<string, number> {
  const spent = [...sorts.values()].map(({ name, workerMs }) => [name, workerMs * names.filter((one) => one === name).length] as const)
  const all = spent.reduce((sum, [, ms]) => sum + ms, 0)
  return Object.fromEntries(spent.map(([name, ms]) => [name, (100 * ms) / all]))
}

test('stakes of 5 : 3 : 2 get 50 : 30 : 20 of the worker time while all have work waiting, whatever their runs take', async () => {
  const sorts = await queue({
    five: { stakePha: 500, workerMs: 400, runs: 100 },
    three: { stakePha: 300, workerMs: 100, runs: 200 },
    two: { stakePha: 200, workerMs: 1_000, runs: 60 },
  })
  const claims = await store.join()
  const names: string[] = []
  while (names.length < 200) names.push(...(await work(claims, sorts, 4)))
  await claims.close()
  const { five, three, two } = shares(names, sorts)
  expect(five).toBeGreaterThan(47)
  expect(five).toBeLessThan(53)
  expect(three).toBeGreaterThan(27)
  expect(three).toBeLessThan(33)
  expect(two).toBeGreaterThan(17)
  expect(two).toBeLessThan(23)
})

test('before any run was measured, one of four workers counts as four of one', async () => {
  const sorts = await queue({ four: { stakePha: 100, workerMs: 400, runs: 50 }, one: { stakePha: 100, workerMs: 100, runs: 50 } })
  const client = await connect(database.url)
  const act = { act: { terms: { committee: { n: 4 } } } }
  await client.query('update deployment_version set signed_act = $1 where deployment_id = $2', [act, [...sorts.keys()][0]])
  await client.end()
  const claims = await store.join()
  expect(shares(await work(claims, sorts, 40), sorts)).toEqual({ four: 50, one: 50 })
  await claims.close()
})

test('a deployment with hardly any stake starts a run every few minutes, and the others go on sharing by their stake', async () => {
  const sorts = await queue({
    whale: { stakePha: 10_000, workerMs: 100, runs: 120 },
    shark: { stakePha: 5_000, workerMs: 100, runs: 80 },
    minnow: { stakePha: 1, workerMs: 100, runs: 10 },
  })
  const claims = await store.join()
  const fromMs = Date.now()
  const rounds: string[][] = []
  // Half a minute lies between them.
  for (let round = 0; round < 12; round++) rounds.push(await work(claims, sorts, 10, fromMs + round * 30_000))
  await claims.close()
  expect(rounds.flatMap((names, round) => names.flatMap((name) => (name === 'minnow' ? round : [])))).toEqual([0, 5, 10])
  const { whale } = shares(rounds.flat(), sorts)
  expect(whale).toBeGreaterThan(60)
  expect(whale).toBeLessThan(70)
})

test('several engines share the queue, and one that starts again goes on where it stood', async () => {
  const sorts = await queue({ rich: { stakePha: 900, workerMs: 100, runs: 150 }, poor: { stakePha: 100, workerMs: 100, runs: 150 } })
  const names: string[] = []
  for (let round = 0; round < 10; round++) {
    const engines = await Promise.all([store.join(), store.join()])
    names.push(...(await Promise.all(engines.map((claims) => work(claims, sorts, 5)))).flat())
    await Promise.all(engines.map((claims) => claims.close()))
  }
  expect(names).toHaveLength(100)
  expect(names.filter((name) => name === 'poor').length).toBeGreaterThanOrEqual(8)
  expect(names.filter((name) => name === 'poor').length).toBeLessThanOrEqual(13)
})

test('who comes new starts beside the others, and is owed nothing for the time before', async () => {
  const sorts = await queue({ old: { stakePha: 100, workerMs: 100, runs: 100 }, late: { stakePha: 100, workerMs: 100, runs: 0 } })
  const claims = await store.join()
  for (let round = 0; round < 40; round++) await work(claims, sorts, 1)
  const [late = '0x'] = [...sorts].find(([, { name }]) => name === 'late') ?? []
  await add(late, 50)
  const names: string[] = []
  for (let round = 0; round < 20; round++) names.push(...(await work(claims, sorts, 1)))
  await claims.close()
  expect(names.filter((name) => name === 'late').length).toBeGreaterThanOrEqual(9)
  expect(names.filter((name) => name === 'late').length).toBeLessThanOrEqual(11)
})

test('where nothing waits, runs begin in the order in which they came, and nobody is behind for what it had', async () => {
  const sorts = await queue({ poor: { stakePha: 1, workerMs: 100, runs: 3 }, rich: { stakePha: 1_000, workerMs: 100, runs: 3 } })
  const claims = await store.join()
  expect(new Set(await work(claims, sorts, 3))).toEqual(new Set(['rich', 'poor']))
  await work(claims, sorts, 10)
  await work(claims, sorts, 10)
  for (const [id] of sorts) await add(id, 1)
  expect((await store.due(1, 10)).cursors.map(({ startTag }) => startTag)).toEqual([0, 0])
  expect(await work(claims, sorts, 2)).toEqual(['poor', 'rich'])
  await claims.close()
})
