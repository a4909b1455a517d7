import type { Hex } from 'viem'
import { afterAll, beforeAll, describe, expect, test, vi } from 'vitest'
import { Fault, type Value } from '../../../bricks/kit'
import { judgeEvidence } from '../../analysis/offences/judge-evidence'
import type { MemberTask } from '../../interfaces'
import { runIdOf } from '../../protocol/observe/witness'
import { MIN_DELETE_DAYS } from '../../protocol/record/min-delete-days'
import { deliveryKey, epochOf, scheduledKey, triggerOf } from '../../protocol/schedule/due'
import { bundleOf, deployGraph, feedGraph, pressRun } from '../testing/installation.fixture'
import { startDueRun } from '../testing/runs.fixture'
import { foreignMessage, messageGraph, signedMessage, started } from '../testing/webhook.fixture'
import { openCoordinator, type TestCoordinator } from './coordinator.fixture'
import { observeRun, settleRun, tasksOf } from './drive.fixture'

// The tests are the coordinator: they make up triggers, and the members are the real worker code.
let coordinator: TestCoordinator
beforeAll(async () => {
  coordinator = await openCoordinator()
})
afterAll(() => coordinator.close())

async function startRun(deployment: Hex, triggerKey: string, input: Value, dueMs: number): Promise<MemberTask[]> {
  const { deps } = coordinator
  return tasksOf(deps, await startDueRun(deps.store, { deployment, triggerKey, input, dueMs, atMs: deps.clock.nowMs() }))
}

/** A task as a coordinator could make it up, its ids in order. */
const claiming = (task: MemberTask, run: Partial<MemberTask['run']>): MemberTask => {
  const next = { ...task.run, ...run }
  return { ...task, run: { ...next, id: runIdOf(task.deployment.id, next.triggerKey), epoch: epochOf(next.dueMs) } }
}
const observe = (task: MemberTask) => coordinator.members.observe(task)
/** Observes a task `lateMs` after it was due. */
async function observeLate(task: MemberTask, lateMs: number) {
  const now = vi.spyOn(coordinator.clock, 'nowMs').mockReturnValue(task.run.dueMs + lateMs)
  try {
    return await observe(task)
  } finally {
    now.mockRestore()
  }
}
const first = ([task]: MemberTask[]): MemberTask => {
  if (!task) throw new Error('The run has no member.')
  return task
}

describe('a message that the coordinator offers', () => {
  let deployment: Hex
  let tasks: MemberTask[]
  beforeAll(async () => {
    const { installation } = coordinator
    deployment = await deployGraph(installation, messageGraph(), 4)
    tasks = await tasksOf(coordinator.deps, (await started(installation.engine.deliver(deployment, signedMessage('{"price":"5"}')))).run)
  })

  test('is observed by every member when its sender signed it', async () => {
    const observed = await Promise.all(tasks.map(observe))
    expect(new Set(observed.map(({ body }) => body.inputHash)).size).toBe(1)
  })
  const input = ({ headers, body }: ReturnType<typeof signedMessage>) => ({
    body,
    timestamp: headers['x-timestamp'] ?? '',
    signature: headers['x-signature'] ?? '',
  })
  const anyKey = deliveryKey('webhook', `0x${'12'.repeat(32)}`)
  const forgeries: [string, (task: MemberTask) => Partial<MemberTask['run']>, RegExp][] = [
    ['with another price', ({ run }) => ({ input: { ...Object(run.input), body: '{"price":"6"}' } }), /signature does not match/],
    ['with another time', ({ run }) => ({ input: { ...Object(run.input), timestamp: String(run.dueMs + 1) } }), /signature does not match/],
    ['signed by somebody else', () => ({ input: input(foreignMessage('{"price":"6"}')), triggerKey: anyKey }), /signature does not match/],
    ['under another name, to start a second run', () => ({ triggerKey: anyKey }), /not named after its message/],
    ['as if it had come much later', ({ run }) => ({ dueMs: run.dueMs - 301_000 }), /too far from the time at which it arrived/],
    ['as no message', () => ({ input: { scheduledAtMs: 1 } }), /carries no message/],
    ['in the future', ({ run }) => ({ dueMs: run.dueMs + 60_000 }), /due in the future/],
  ]
  test.each(forgeries)('is refused by every member %s', async (_, forge, reason) => {
    for (const task of tasks) await expect(observe(claiming(task, forge(task)))).rejects.toThrow(reason)
  })
  test('is refused when it was held back for longer than ten minutes', async () => {
    await expect(observeLate(first(tasks), 660_000)).rejects.toThrow(/too long ago/)
  })
})

describe('an interval with a spread', () => {
  const config = { everyMs: 60_000, spreadMs: 60_000 }
  const graph = () => feedGraph(coordinator.installation.source.origin, { brick: 'interval', config })

  test('is due at one time for every member, which is not that of another deployment, and no member takes another time', async () => {
    const { installation, deps } = coordinator
    const beforeMs = deps.clock.nowMs()
    const ids = [await deployGraph(installation, graph(), 4), await deployGraph(installation, graph(), 4)]
    const [one = '0x', two = '0x'] = ids
    const content = bundleOf(graph()).content
    const nextOf = (id: Hex, afterMs: number) => triggerOf(content, deps.catalogue, id)?.next(afterMs) ?? 0
    const dueOf = (id: Hex) => nextOf(id, deps.clock.nowMs() - 60_000)
    expect(dueOf(one) % 60_000).not.toBe(dueOf(two) % 60_000)
    // The clock runs, so the due time may have passed during the deployment.
    expect([nextOf(one, beforeMs), dueOf(one) + 60_000]).toContain((await deps.store.deployment(one))?.nextMs)

    const dueMs = dueOf(one)
    const tasks = await startRun(one, scheduledKey('interval', dueMs), { scheduledAtMs: dueMs }, dueMs)
    expect(await Promise.all(tasks.map((task) => observe(task).then(({ body }) => body.run)))).toEqual(tasks.map(({ run }) => run.id))
    const other = dueOf(two)
    const elsewhere = { dueMs: other, input: { scheduledAtMs: other }, triggerKey: scheduledKey('interval', other) }
    for (const task of tasks) await expect(observe(claiming(task, elsewhere))).rejects.toThrow(/schedule has no such time/)
  })
})

test('no member takes a due time of long ago: the coordinator may not choose among the committees of all epochs', async () => {
  const { installation, deps } = coordinator
  const config = { everyMs: 60_000, spreadMs: 0 }
  const graph = feedGraph(installation.source.origin, { brick: 'interval', config })
  const deployment = await deployGraph(installation, graph, 4)
  const at = (agoMs: number) => {
    const dueMs = Math.floor((deps.clock.nowMs() - agoMs) / 60_000) * 60_000
    return { dueMs, input: { scheduledAtMs: dueMs }, triggerKey: scheduledKey('interval', dueMs) }
  }
  const now = at(0)
  const task = first(await startRun(deployment, now.triggerKey, now.input, now.dueMs))
  await expect(observe(task)).resolves.toBeDefined()
  await expect(observe(claiming(task, at(8 * 86_400_000)))).rejects.toThrow(/too long ago/)
})

test('no simulated member takes a manual run that is old enough for retention to have deleted its journal rows', async () => {
  const { installation, deps } = coordinator
  const deployment = await deployGraph(installation, feedGraph(installation.source.origin), 4)
  const task = first(await tasksOf(deps, await pressRun(installation, deployment)))
  await expect(observeLate(task, 7 * 86_400_000)).resolves.toBeDefined()
  await expect(observeLate(task, (MIN_DELETE_DAYS - 1) * 86_400_000)).rejects.toThrow(/requested more than/)
})

test('a wake-up is taken at any time of its grid within ten minutes, and at no other', async () => {
  const { installation, deps } = coordinator
  const config = { source: 'url', url: `${installation.source.origin}/price`, everyMs: 5000 }
  const graph = feedGraph(installation.source.origin, { brick: 'price-move', config })
  const deployment = await deployGraph(installation, graph, 4)
  const trigger = triggerOf(bundleOf(graph).content, deps.catalogue, deployment)
  const at = (agoMs: number) => {
    const dueMs = trigger?.next(deps.clock.nowMs() - agoMs) ?? 0
    return { dueMs, input: { wokenAtMs: dueMs }, triggerKey: scheduledKey('price-move', dueMs) }
  }
  const now = at(6000)
  const task = first(await startRun(deployment, now.triggerKey, now.input, now.dueMs))
  await expect(observe(task)).resolves.toMatchObject({ body: { run: task.run.id } })
  await expect(observeLate(task, 300_000)).resolves.toBeDefined()
  await expect(observeLate(task, 700_000)).rejects.toThrow(/too long ago/)
  const off = { dueMs: now.dueMs + 1, input: { wokenAtMs: now.dueMs + 1 }, triggerKey: scheduledKey('price-move', now.dueMs + 1) }
  await expect(observe(claiming(task, off))).rejects.toThrow(/schedule has no such time/)
})

// These tests move the clock for good, so they come last.
describe('a message that two of four members observed before an outage', () => {
  async function halfObserved(): Promise<Hex> {
    const { installation, deps, clock } = coordinator
    const deployment = await deployGraph(installation, messageGraph(), 4, { validityMs: 60_000 })
    const dueMs = clock.nowMs()
    const { headers, body } = signedMessage('{"price":"5"}', dueMs)
    const input = { body, timestamp: headers['x-timestamp'] ?? '', signature: headers['x-signature'] ?? '' }
    const message = triggerOf(bundleOf(messageGraph()).content, deps.catalogue, deployment)?.delivery?.verify(input, dueMs) ?? ''
    const tasks = await startRun(deployment, deliveryKey('webhook', message), input, dueMs)
    await Promise.all(tasks.slice(0, 2).map(observe))
    return first(tasks).run.id
  }

  test('waits while the members’ database is down, then settles with all four observations and without a strike', async () => {
    const { installation, deps, clock } = coordinator
    const run = await halfObserved()
    const down = new Fault('database_down', 'The database is not responding.', { remedy: '', retry: true })
    const failing = vi.spyOn(deps.workers, 'observe').mockRejectedValue(down)
    const postponed = observeRun(coordinator, run)
    await expect.poll(() => failing.mock.calls.length).toBeGreaterThanOrEqual(4)
    await clock.advance(deps.timeouts.observeMs)
    expect(await postponed).toMatchObject({ status: 'observing', reason: 'The database is not responding (4 of 4 workers).' })
    failing.mockRestore()

    await coordinator.pass(40_000)
    expect(await settleRun(coordinator, run)).toMatchObject({ status: 'settled', reason: expect.stringMatching(/up to 4\d\ss apart/) })
    const evidence = await installation.engine.getEvidence(run)
    expect(evidence.agreement?.members).toHaveLength(4)
    expect(await judgeEvidence(evidence, deps.catalogue)).toEqual([])
  })

  test('fails with the outage as its reason if that outlasts the report’s validity', async () => {
    const run = await halfObserved()
    await coordinator.pass(70_000)
    expect(await observeRun(coordinator, run)).toMatchObject({ status: 'failed', reason: expect.stringContaining('observations expired') })
  })
})
