import { afterEach, beforeEach, expect, test } from 'vitest'
import { DAY_MS } from '../../../bricks/kit/time/day'
import { pruneJournal } from '../maintenance/retention'
import { openCoordinator, type TestCoordinator } from './coordinator.fixture'
import { deployMinutely, minuteOf, prepareRun, tasksOf } from './drive.fixture'

let coordinator: TestCoordinator
beforeEach(async () => {
  coordinator = await openCoordinator()
})
afterEach(() => coordinator.close())

test('a member answers a repeated request with its first observation, also after a restart, and refuses it once that is pruned', async () => {
  const { installation, deps, members } = coordinator
  const [task] = await tasksOf(deps, await prepareRun(coordinator, await deployMinutely(coordinator, 4)))
  if (!task) throw new Error('The run has no member.')
  const first = { ...(await members.observe(task)), clockMs: expect.any(Number) }
  installation.setPrice('2050.5')
  expect(await members.observe(task)).toEqual(first)
  expect(await coordinator.restart().observe(task)).toEqual(first)
  const atMs = deps.clock.nowMs()
  await deps.store.advance({ run: task.run.id, from: ['due', 'observing'], to: 'failed', atMs, endedMs: atMs })
  await pruneJournal(deps.store, atMs + 1.5 * DAY_MS)
  await expect(coordinator.restart().observe(task)).rejects.toThrow('observed the run long ago, and does not observe a run twice')
})

test('a member refuses a paused deployment, and refuses older acts once it has seen the pause', async () => {
  const { installation, deps, members } = coordinator
  const { engine, owner } = installation
  const deployment = await deployMinutely(coordinator, 4)
  // One run throughout: a paused deployment starts none in a new minute.
  const dueMs = minuteOf(coordinator)
  const before = await tasksOf(deps, await prepareRun(coordinator, deployment, dueMs))
  await engine.act(owner.act('pause', deployment))
  const [paused] = await tasksOf(deps, await prepareRun(coordinator, deployment, dueMs))
  const [hidden] = before
  if (!paused || !hidden) throw new Error('The run has no member.')
  await expect(members.observe(paused)).rejects.toThrow(/owner has paused this deployment/)
  // What it was shown once it knows, whatever it is shown next.
  await expect(members.observe(hidden)).rejects.toThrow(/signed a newer action/)
  await expect(coordinator.restart().observe(hidden)).rejects.toThrow(/signed a newer action/)
  // Nobody showed the others.
  await expect(members.observe(before[1] ?? hidden)).resolves.toMatchObject({ worker: before[1]?.worker.address })

  await engine.act(owner.act('resume', deployment))
  const [resumed] = await tasksOf(deps, await prepareRun(coordinator, deployment, dueMs))
  await expect(members.observe(resumed ?? hidden)).resolves.toMatchObject({ worker: hidden.worker.address })
})

test('two processes that act as one worker share the newest act that either has seen', async () => {
  const { installation, deps } = coordinator
  const deployment = await deployMinutely(coordinator, 4)
  const dueMs = minuteOf(coordinator)
  const [before] = await tasksOf(deps, await prepareRun(coordinator, deployment, dueMs))
  const [one, other] = [coordinator.restart(), coordinator.restart()]
  if (!before) throw new Error('The run has no member.')
  // The other has looked before, and remembers the acts of that time.
  await other.observe(before)
  await installation.engine.act(installation.owner.act('pause', deployment))
  const [paused] = await tasksOf(deps, await prepareRun(coordinator, deployment, dueMs))
  await expect(one.observe(paused ?? before)).rejects.toThrow(/owner has paused/)
  await expect(other.observe(before)).rejects.toThrow(/signed a newer action/)
})
