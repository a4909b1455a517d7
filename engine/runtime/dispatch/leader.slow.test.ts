import type { Hex } from 'viem'
import { beforeEach, expect, onTestFinished, test } from 'vitest'
import { connect } from '../../adapters/prisma/connect'
import { createStore, type Store } from '../../adapters/prisma/store'
import { createTestDatabase, type TestDatabase } from '../../adapters/prisma/test-database'
import type { RunTask, TaskQueueStatus } from '../../interfaces'
import { deployMany } from '../testing/deploy-many.fixture'
import { startDueRun } from '../testing/runs.fixture'
import { createManualClock, type TestClock } from '../testing/test-clock.fixture'
import { startLeader } from './leader'
import { findDispatcherProblem } from './problems'
import { createTaskClaims } from './task-claims'

// The database is real. The tests play the task queue, and decide which engine gets which task.
let database: TestDatabase
let store: Store
let clock: TestClock
beforeEach(async () => {
  database = await createTestDatabase()
  store = createStore(database.url)
  clock = createManualClock(Date.now())
  onTestFinished(() => store.close().then(database.drop))
})

let started = 0
async function startRuns(name: string, count: number, stakePha = 100): Promise<Hex[]> {
  const [deployment = '0x'] = await deployMany(database.url, {
    name,
    count: 1,
    trigger: { brick: 'manual', config: {} },
    nextMs: 0,
    stakePha,
  })
  const atMs = clock.nowMs()
  return Promise.all(Array.from({ length: count }, () => startDueRun(store, { deployment, triggerKey: `manual:${started++}`, atMs })))
}

async function openLeader(status: TaskQueueStatus = { id: 'namespace', problem: null }) {
  const added: RunTask[] = []
  const session = store.openDispatchSession((run) => leader.onFinished(run))
  const queue = { status: () => status, add: async (task: RunTask) => void added.push(task) }
  const leader = startLeader({ clock, session, queue, shareOf: async () => ({ stakePha: 100, members: 1 }), log: () => {} })
  onTestFinished(() => leader.stop().then(session.close))
  await session.announce(status)
  await clock.advance(600)
  return { ...leader, session, added, status, runs: () => added.map(({ run }) => run) }
}

function openEngine() {
  const session = store.openDispatchSession(() => {})
  onTestFinished(session.close)
  const allowed: number[] = []
  const tasks = createTaskClaims({ clock, session, allow: (count) => allowed.push(count), wake: () => {} })
  async function start(...runs: Hex[]) {
    for (const run of runs) void tasks.receive(run)
    return (await tasks.take(runs.length, clock.nowMs())).map(({ id }) => id)
  }
  async function finish(run: Hex, change: { wakeMs: number } | { to: 'failed'; endedMs: number } = { to: 'failed', endedMs: 2 }) {
    await store.advance({ run, from: ['due'], atMs: 2, events: [], ...change })
    tasks.leave(run, { deployment: '0x', workerMs: 500 })
    await tasks.close()
  }
  return { ...tasks, start, finish, allowed, die: session.close }
}

/** Lets time pass until the leader has heard of what the engines did. */
const afterPolls = <Value>(read: () => Value) => expect.poll(() => clock.advance(100).then(read), { interval: 5 })

test('a flood stays in the database, keeps its place in the fair queue, and does not hold up another deployment', async () => {
  await startRuns('flood', 300)
  const leader = await openLeader()
  expect(leader.added).toHaveLength(64)
  const client = await connect(database.url)
  expect((await client.query('select from fair_turn where finish > 0').finally(() => client.end())).rowCount).toBe(1)

  const [other] = await startRuns('other', 1)
  await openEngine().start(...leader.runs().slice(0, 2))
  await clock.advance(600)
  expect(leader.runs().slice(64)).toHaveLength(2)
  expect(leader.runs().slice(64)).toContain(other)
})

test('a task that stays untouched is added again under its id, and one in progress is not', async () => {
  const [untouched, inProgress = '0x'] = await startRuns('a', 2)
  const leader = await openLeader()
  await openEngine().start(inProgress)
  await clock.advance(11_000)
  expect(leader.added.slice(2)).toEqual([leader.added.find(({ run }) => run === untouched)])
})

test('a postponed run is handed over when it is due, and one that was woken meanwhile at once, each as a new task', async () => {
  const [postponed = '0x', woken = '0x'] = await startRuns('a', 2)
  const leader = await openLeader()
  const engine = openEngine()
  await engine.start(postponed, woken)
  await engine.finish(postponed, { wakeMs: clock.nowMs() + 300_000 })
  await engine.finish(woken, { wakeMs: 5 })
  await afterPolls(() => leader.runs().slice(2)).toEqual([woken])
  clock.shiftWallClock(300_000)
  await clock.advance(600)
  expect(leader.runs().slice(2)).toEqual([woken, postponed])
  expect(new Set(leader.added.map(({ id }) => id)).size).toBe(4)
})

test('the run of an engine that dies is handed over again, ahead of new runs', async () => {
  const [run = '0x'] = await startRuns('a', 1)
  const leader = await openLeader()
  const engine = openEngine()
  await engine.start(run)
  await store.advance({ run, from: ['due'], to: 'observing', atMs: 2, events: [] })
  await clock.advance(1_100)
  await engine.die()
  await afterPolls(() => leader.added.map(({ isUrgent }) => isUrgent)).toEqual([false, true])
  // The dead engine’s task stays open until its heartbeat times out.
  expect(leader.added[1]?.id).not.toBe(leader.added[0]?.id)
})

test('a task that is delivered twice is worked on once, and one for a run that has ended not at all', async () => {
  const [run = '0x'] = await startRuns('a', 1)
  const [one, other] = [openEngine(), openEngine()]
  expect([await one.start(run), await one.start(run), await other.start(run)]).toEqual([[run], [], []])
  await one.finish(run)
  expect(await other.start(run)).toEqual([])
})

test('engines on different dispatchers never work on the same run, even without a leader', async () => {
  const [onTemporal = '0x', builtIn = '0x'] = await startRuns('a', 2)
  const leader = await openLeader()
  const engine = openEngine()
  expect(await engine.start(onTemporal)).toEqual([onTemporal])
  await leader.stop().then(leader.session.close)

  const claims = await store.join()
  onTestFinished(claims.close)
  expect((await claims.take(16, clock.nowMs())).map(({ id }) => id)).toEqual([builtIn])
  // The former leader’s task is still in the queue.
  expect(await engine.start(builtIn)).toEqual([])
})

test('a new leader does not hand over the runs in progress, including its own', async () => {
  const [own = '0x', others = '0x', waiting] = await startRuns('a', 3)
  const session = store.openDispatchSession(() => {})
  onTestFinished(session.close)
  await session.lock([own], clock.nowMs())
  await openEngine().start(others)
  expect((await session.pick(16, clock.nowMs(), [], [])).map(({ id }) => id)).toEqual([waiting])
  expect(await session.locked([own, others, waiting ?? '0x'])).toEqual(new Set([own, others]))
})

test('an engine asks for as many tasks as it has room for, and gives back those that it cannot start', async () => {
  const [first = '0x', second = '0x', third = '0x'] = await startRuns('a', 3)
  const engine = openEngine()
  void engine.receive(first)
  await engine.take(16, clock.nowMs())
  const unstarted = expect(engine.receive(second)).rejects.toThrow('no room')
  await clock.advance(2_500)
  await engine.take(0, clock.nowMs())
  await unstarted
  engine.drain()
  await expect(engine.receive(third)).rejects.toThrow('no room')
  await engine.take(16, clock.nowMs())
  expect(engine.allowed).toEqual([15, 0, 0, 0])
})

test('a leader that loses Temporal leaves its waiting runs to another, and health says how many engines are affected', async () => {
  const runs = await startRuns('a', 1)
  const [first, second] = [await openLeader(), await openLeader()]
  expect([first.runs(), second.runs()]).toEqual([runs, []])
  expect(findDispatcherProblem(await store.dispatchers())).toBeUndefined()
  Object.assign(first.status, { id: null, problem: 'temporal_unreachable' })
  await afterPolls(second.runs).toEqual(runs)
  expect(findDispatcherProblem(await store.dispatchers())?.problem).toBe('Temporal is not responding. This affects 1 of 2 engines.')
})
