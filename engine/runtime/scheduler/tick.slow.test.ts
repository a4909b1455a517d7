import { beforeEach, expect, test } from 'vitest'
import { bricks } from '../../../bricks'
import { LOCAL_CHAIN } from '../../../bricks/kit/chains/chain-id'
import { systemClock } from '../../adapters/clock/system-clock'
import { connect } from '../../adapters/prisma/connect'
import { createStore, type Store } from '../../adapters/prisma/store'
import { createTestDatabase, type TestDatabase } from '../../adapters/prisma/test-database'
import type { Chain } from '../../interfaces'
import { catalogueOf } from '../../workflow/compile/resolve'
import { previousRunActive } from '../runs/new-run'
import { deployMany } from '../testing/deploy-many.fixture'
import { bundleOf, feedGraph, guardedGraph, termsOf } from '../testing/installation.fixture'
import { applyTimeZoneRules, repairCursors } from './repair-cursors'
import { tick } from './tick'

// No engine runs here: the tests are its clock, and look at what each tick writes.
const minute = 60_000
const noon = Date.UTC(2026, 5, 1, 12)
const cron = { brick: 'cron', config: {} }

let database: TestDatabase
let store: Store
let nowMs: number
let said: string[]
const deps = (own = store) => ({
  store: own,
  clock: { ...systemClock, nowMs: () => nowMs },
  catalogue: catalogueOf(bricks),
  chains: new Map(),
  log: (line: string) => said.push(line),
})

/** Runs under way, the oldest first. */
const unendedRuns = async () => (await store.runs({ limit: 10_000 })).filter(({ endedMs }) => endedMs === null).reverse()

beforeEach(async () => {
  database = await createTestDatabase()
  store = createStore(database.url)
  nowMs = noon
  said = []
  return async () => {
    await store.close()
    await database.drop()
  }
})

test('500 deployments due in one second are all started at once, in transactions that are short', async () => {
  const ids = await deployMany(database.url, { name: 'burst', count: 500, trigger: cron, nextMs: noon })
  const batchSizes: number[] = []
  const counted: Store = {
    ...store,
    moveCursors(moves, atMs) {
      batchSizes.push(moves.length)
      return store.moveCursors(moves, atMs)
    },
  }
  expect(await tick(deps(counted))).toBe(noon + minute)
  expect(batchSizes).toEqual(Array(20).fill(25))
  const runs = await unendedRuns()
  expect(new Set(runs.map(({ deploymentId }) => deploymentId))).toEqual(new Set(ids))
  expect(runs.map(({ triggerKey }) => triggerKey)).toEqual(ids.map(() => `cron:${noon}`))
})

test('runs that are due together start a few seconds apart, but for an owner who does not want that, and for one that is alone', async () => {
  const crowd = await deployMany(database.url, { name: 'crowd', count: 300, trigger: cron, nextMs: noon })
  const onTheDot = { brick: 'cron', config: { punctual: true } }
  const [punctual = '0x'] = await deployMany(database.url, { name: 'punctual', count: 1, trigger: onTheDot, nextMs: noon })
  const [alone = '0x'] = await deployMany(database.url, { name: 'alone', count: 1, trigger: cron, nextMs: noon + 30_000 })
  const begins = new Map<string, number | undefined>()
  const watched: Store = {
    ...store,
    moveCursors(moves, atMs) {
      for (const { deployment, runs } of moves) begins.set(deployment, runs[0]?.wakeMs)
      return store.moveCursors(moves, atMs)
    },
  }
  await tick(deps(watched))
  const delays = crowd.map((id) => (begins.get(id) ?? noon) - noon)
  expect(Math.min(...delays)).toBeLessThan(500)
  expect(Math.max(...delays)).toBeGreaterThan(10_000)
  expect(Math.max(...delays)).toBeLessThan(21_500)
  expect((await unendedRuns()).every(({ dueMs }) => dueMs === noon)).toBe(true)
  nowMs += 30_000
  await tick(deps(watched))
  expect([punctual, alone].map((id) => [begins.has(id), begins.get(id)])).toEqual([
    [true, undefined],
    [true, undefined],
  ])
})

test('jitter follows the load on a host and on a remote chain', async () => {
  await deployMany(database.url, { name: 'crowd', count: 100, trigger: cron, nextMs: noon })
  const client = await connect(database.url)
  const terms = termsOf(bundleOf(feedGraph('http://127.0.0.1:1', cron)), 7)
  await client.query('update deployment_version set signed_act = $1', [{ act: { terms } }])
  await client.end()
  async function longestDelay(hostRate: number, local: boolean) {
    const starts: number[] = []
    const watched: Store = {
      ...store,
      async moveCursors(moves) {
        starts.push(...moves.map(({ runs }) => runs[0]?.wakeMs ?? noon))
        return []
      },
    }
    await tick({ ...deps(watched), hostRate, chains: new Map([[LOCAL_CHAIN, { settings: { local } } as Chain]]) })
    return Math.max(...starts) - noon
  }
  expect(await longestDelay(100, true)).toBeGreaterThan(14_000)
  expect(await longestDelay(100_000, true)).toBeLessThan(100)
  expect(await longestDelay(100_000, false)).toBeGreaterThan(14_000)
})

test('processes share what is due, and none of it is started twice', async () => {
  await deployMany(database.url, { name: 'shared', count: 200, trigger: cron, nextMs: noon })
  const others = [createStore(database.url), createStore(database.url)]
  await Promise.all([store, ...others].map((own) => tick(deps(own))))
  await Promise.all(others.map((other) => other.close()))
  expect(await unendedRuns()).toHaveLength(200)
  await tick(deps())
  expect(await unendedRuns()).toHaveLength(200)
})

test('a process that dies in the middle leaves the rest to the next', async () => {
  await deployMany(database.url, { name: 'cut', count: 100, trigger: cron, nextMs: noon })
  let left = 2
  const dying: Store = {
    ...store,
    async moveCursors(moves, atMs) {
      if (left-- === 0) throw new Error('killed')
      return store.moveCursors(moves, atMs)
    },
  }
  await expect(tick(deps(dying))).rejects.toThrow('killed')
  expect(await unendedRuns()).toHaveLength(50)
  await tick(deps())
  expect(await unendedRuns()).toHaveLength(100)
})

test('after downtime the owner’s choice holds, and what did not run says why', async () => {
  const deploy = async (missed: string, graph: typeof feedGraph = feedGraph) => {
    const trigger = { brick: 'cron', config: { missed } }
    const [id = '0x'] = await deployMany(database.url, {
      name: `${missed} ${graph.name}`,
      count: 1,
      trigger,
      nextMs: noon - 3 * minute,
      graph,
    })
    return id
  }
  const ids = [await deploy('skip'), await deploy('last'), await deploy('all'), await deploy('all', guardedGraph)]
  nowMs = noon + 40_000
  for (let look = 0; look < 5; look++) await tick(deps())
  const runs = await Promise.all(ids.map((deployment) => store.runs({ deployment, limit: 10 })))
  const three = '3 earlier due times were missed while the engine was down.'
  expect(runs.map((list) => list.map(({ dueMs, status, reason }) => [(dueMs - noon) / minute, status, reason]))).toEqual([
    [[0, 'skipped', `No engine was running when this run was due, and the deployment skips missed runs. ${three}`]],
    [[0, 'due', three]],
    [0, -1, -2, -3].map((at) => [at, 'due', '']),
    // Its runs follow one another, so the others wait.
    [[-3, 'due', '']],
  ])
  const [first] = runs[3] ?? []
  if (!first) throw new Error('Nothing was started.')
  await store.advance({ run: first.id, from: ['due'], to: 'failed', endedMs: nowMs, atMs: nowMs, events: [] })
  await tick(deps())
  expect(await store.runs({ deployment: first.deploymentId, limit: 10 })).toMatchObject([{ dueMs: noon - 2 * minute }, { id: first.id }])
})

test('without downtime no backlog builds up where runs follow one another and take longer than the interval', async () => {
  const trigger = { brick: 'cron', config: { missed: 'all' } }
  const [id = '0x'] = await deployMany(database.url, { name: 'slow', count: 1, trigger, nextMs: noon, graph: guardedGraph })
  for (const at of [0, 1, 2]) {
    nowMs = noon + at * minute
    expect(await tick(deps(), undefined, noon - 1)).toBe(nowMs + minute)
  }
  const runs = await store.runs({ deployment: id, limit: 10 })
  expect(runs.map(({ status, reason }) => [status, reason])).toEqual([
    ['skipped', previousRunActive.reason],
    ['skipped', previousRunActive.reason],
    ['due', ''],
  ])
})

test('thousands that are due and cannot start are looked at again after a second', async () => {
  await deployMany(database.url, { name: 'many', count: 1, trigger: cron, nextMs: noon })
  const due = await store.due(noon, 1)
  const stuck: Store = { ...store, due: async () => ({ ...due, cursors: Array(5_000).fill(due.cursors[0]) }), moveCursors: async () => [] }
  expect(await tick(deps(stuck))).toBe(noon + 1_000)
})

test('500 schedules that stood still for 17 hours are worked out in slices that let others work', async () => {
  const nextMs = noon - 17 * 60 * minute
  await deployMany(database.url, { name: 'night', count: 500, trigger: cron, nextMs })
  const { cursors } = await store.due(noon, 500)
  const idle: Store = { ...store, due: async () => ({ cursors, nextMs: null, underWay: 0 }), moveCursors: async () => [] }
  // The time is read once per schedule, and on this clock each reading takes a millisecond.
  let elapsedMs = 0
  const clock = { ...deps().clock, monotonicMs: () => ++elapsedMs }
  const slicesMs: number[] = []
  const measureSlice = (fromMs: number) => {
    slicesMs.push(elapsedMs - fromMs)
    nextTurn = setImmediate(measureSlice, elapsedMs)
  }
  let nextTurn = setImmediate(measureSlice, 0)
  await tick({ ...deps(idle), clock, runsAtOnce: 0 })
  clearImmediate(nextTurn)
  expect(elapsedMs).toBeGreaterThan(500)
  expect(slicesMs.filter((ms) => ms > 0).length).toBeGreaterThan(20)
  expect(Math.max(...slicesMs)).toBeLessThan(25)
})

test('a clock that was days ahead leaves no schedule there, and what it started is not started again', async () => {
  const [id = '0x'] = await deployMany(database.url, { name: 'ahead', count: 1, trigger: cron, nextMs: noon })
  const days = 3 * 86_400_000
  nowMs = noon + days
  await tick(deps())
  nowMs = noon + 10_000
  expect(await tick(deps())).toBe(noon + days + minute)
  await repairCursors(deps())
  expect(await tick(deps())).toBe(noon + minute)
  expect(said).toEqual([expect.stringMatching(/clock was ahead\. One schedule was blocked by that until 2026-06-04T12:01/)])
  nowMs = noon + minute
  await tick(deps())
  await repairCursors(deps())
  expect(said).toHaveLength(1)
  nowMs = noon + days
  await tick(deps())
  expect((await store.runs({ deployment: id, limit: 10 })).map(({ dueMs }) => dueMs - noon)).toEqual([minute, days])
})

test('where there is no room more stake comes first, a turn that was lost says so, and each gets its turns by its stake', async () => {
  const deploy = async (name: string, stakePha: number) =>
    (await deployMany(database.url, { name, count: 1, trigger: cron, nextMs: noon, stakePha }))[0] ?? '0x'
  const [poor, rich] = [await deploy('poor', 10), await deploy('rich', 30)]
  const narrow = { ...deps(), runsAtOnce: 1 }
  const claims = await store.join()
  const started: string[] = []
  for (let round = 0; round < 8; round++) {
    await tick(narrow, undefined, noon - 1)
    const [run] = await claims.take(10, nowMs)
    if (!run) throw new Error('Nothing was started.')
    started.push(run.deploymentId === rich ? 'rich' : 'poor')
    // It takes until the next due time, and so leaves no room for the other.
    nowMs = noon + (round + 1) * minute
    await store.advance({ run: run.id, from: ['due'], to: 'failed', endedMs: nowMs, atMs: nowMs, events: [] })
    claims.leave(run.id, { deployment: run.deploymentId, workerMs: minute })
  }
  await claims.close()
  expect(started[0]).toBe('rich')
  expect(started.filter((name) => name === 'poor')).toHaveLength(2)
  const runs = (await store.runs({ deployment: poor, limit: 10 })).toReversed()
  expect(runs.filter(({ status }) => status === 'failed')).toHaveLength(2)
  expect(runs[0]?.reason).toMatch(/^The installation was at its concurrency limit/)
  expect((await store.events(runs[0]?.id ?? '0x', 0)).at(-1)?.data).toMatchObject({ code: 'due_crowded', remedy: expect.any(String) })
  expect(said[0]).toMatch(/^Scheduled runs are queued: PHAT_RUNS_AT_ONCE \(1\) /)
})

test('runs that wait for a chain that is away take no room from others', async () => {
  const waits = await deployMany(database.url, { name: 'waits', count: 3, trigger: cron, nextMs: noon })
  await tick(deps())
  for (const run of await unendedRuns())
    await store.advance({ run: run.id, from: ['due'], to: 'settling', wakeMs: null, atMs: nowMs, events: [] })
  const [other] = await deployMany(database.url, { name: 'other', count: 1, trigger: cron, nextMs: noon + 1 })
  nowMs += 1
  await tick({ ...deps(), runsAtOnce: 1 })
  expect((await unendedRuns()).map(({ deploymentId }) => deploymentId).sort()).toEqual([...waits, other].sort())
})

test('a schedule that cannot be followed is named and holds up no other', async () => {
  const interval = { brick: 'interval', config: {} }
  const [broken] = await deployMany(database.url, { name: 'broken', count: 1, trigger: interval, nextMs: noon - 1 })
  await deployMany(database.url, { name: 'whole', count: 3, trigger: cron, nextMs: noon })
  const failing = bricks.map((brick) => {
    if (brick.id !== 'interval' || !brick.trigger) return brick
    const next = () => {
      throw new Error('no such time zone')
    }
    return { ...brick, trigger: { ...brick.trigger, next } }
  })
  await tick({ ...deps(), catalogue: catalogueOf(failing) })
  expect(await unendedRuns()).toHaveLength(3)
  expect(said).toEqual([`The schedule of ${broken} cannot be read: no such time zone`])
})

test('a due time that was stored under other time zone rules runs once, at the time of today’s rules', async () => {
  const trigger = { brick: 'cron', config: { expression: '0 12 * * *', timeZone: 'America/Asuncion' } }
  const dueMs = noon + 180 * minute
  for (const shift of [-60, 0, 60]) await deployMany(database.url, { name: `${shift}`, count: 1, trigger, nextMs: dueMs + shift * minute })
  await applyTimeZoneRules(deps())
  for (nowMs of [dueMs - 60 * minute, dueMs, dueMs + 60 * minute]) await tick(deps())
  expect((await store.runs({ limit: 10 })).map((run) => run.dueMs)).toEqual([dueMs, dueMs, dueMs])
})
