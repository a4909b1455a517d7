import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import os from 'node:os'
import path from 'node:path'
import { afterAll, describe, expect, test, vi } from 'vitest'
import { verifyEvidence } from '../../analysis/dry-run/verify-evidence'
import { command as verify } from '../../cli/commands/verify'
import { agreeOn } from '../../protocol/agree/agree-on'
import { basisOf } from '../../protocol/agree/basis'
import { MAX_QUEUE_LENGTH } from '../../protocol/schedule/queue'
import { tasksOf } from '../member/drive.fixture'
import { type PreparedRun, withVersion } from '../runs/load'
import { revertingWith } from '../testing/receivers.fixture'
import { startDueRun } from '../testing/runs.fixture'
import { secondGeneration } from '../testing/second-generation.fixture'
import { buildEvidence } from '../use-cases/evidence'
import { memberTask } from './member-task'
import { prepare } from './prepare'
import { dedupe, deviation, feedWrite, LOGGING, openQueue, pay, rowGraph, sum } from './queue.fixture'
import { MINUTE_MS, OPERATORS, openQueueSuite } from './queue-suite.fixture'

const { coordinator, query, pass, openItems, openOrders } = await openQueueSuite()
afterAll(() => coordinator.close())

function evidenceOf(run) {
  const { deps } = coordinator
  const instance = async () => ({ rosterSeed: deps.roster.seed, rosterSize: deps.roster.size })
  return buildEvidence({ ...deps, instance }, run)
}

/** Returns what `phat verify` prints for a run’s evidence. */
async function printedByVerify(run) {
  const folder = mkdtempSync(path.join(os.tmpdir(), 'phat-verify-'))
  const file = path.join(folder, 'evidence.json')
  const log = vi.spyOn(console, 'log').mockReturnValue()
  try {
    writeFileSync(file, JSON.stringify(await evidenceOf(run)))
    await verify.run([file])
    return log.mock.calls.join('\n')
  } finally {
    log.mockRestore()
    rmSync(folder, { recursive: true })
  }
}

async function expectVerified(run) {
  const evidence = await evidenceOf(run)
  const { ok, checks } = await verifyEvidence(evidence, coordinator.deps.catalogue)
  expect(ok, checks.at(-1)?.detail).toBe(true)
}

describe.for([
  ['simulated workers', []],
  ['four nodes', OPERATORS],
])('with %s', ([, operators]) => {
  const openFeed = (...bricks) => openQueue(coordinator, rowGraph(...bricks, feedWrite), secondGeneration(operators))

  test('orders that have waited for a day are paid once and in order, before any of them is final', async () => {
    const queue = await openOrders(operators)
    for (const value of [1, 2, 3]) expect(await queue.send(value)).toMatchObject({ repeated: false, skipped: false })
    await queue.send(2, { key: 'another message for order 2' })
    await pass(25 * 60 * MINUTE_MS)
    await expect(queue.send(4, { signedMs: Date.now() - 60 * MINUTE_MS })).rejects.toMatchObject({ code: 'webhook_expired' })
    expect((await queue.drain()).map(({ status }) => status)).toEqual(['settling', 'settling', 'settling', 'skipped'])
    const [first] = await queue.finish()
    expect(await queue.paid()).toEqual([[1, 2, 3]])
    expect(await openItems(queue)).toEqual([])
    await expectVerified(first.id)
  })

  test('a call that expires stays open, holds up no other, and is signed again for its target alone', async () => {
    const queue = await openOrders(operators, { codes: [LOGGING, revertingWith('paused')] })
    const { run } = await queue.send(7)
    await queue.finish()
    await expect(queue.retry(run, 1)).rejects.toMatchObject({ code: 'retry_too_early' })
    await pass(3 * MINUTE_MS)
    await queue.receivers[1].setCode(LOGGING)
    await queue.send(8)
    await queue.finish()
    expect(await queue.paid()).toEqual([[7, 8], [8]])
    expect(await openItems(queue)).toEqual([{ run: 1, kind: 'call', slot: 1, can_retry: true }])

    await expect(queue.retry(run, 0)).rejects.toMatchObject({ code: 'retry_refused' })
    const results = await Promise.allSettled([queue.retry(run, 1), queue.retry(run, 1)])
    expect(results.map(({ status }) => status).sort()).toEqual(['fulfilled', 'rejected'])
    const retry = (await queue.runs()).at(-1)
    const [task] = await tasksOf(coordinator.deps, retry.id)
    const member = operators.length > 0 ? coordinator.deps.nodes : coordinator.members
    const forgeries = [
      [{ payload: '0x01' }, 'payload is not that of the old report'],
      [{ signatures: task.run.input.signatures.slice(0, 2) }, 'Only 2 of 3'],
      [{ report: { ...task.run.input.report, validUntil: '1' } }, 'Only 0 of 3'],
    ]
    for (const [change, message] of forgeries)
      await expect(member.observe({ ...task, run: { ...task.run, input: { ...task.run.input, ...change } } })).rejects.toThrow(message)

    await queue.finish()
    expect(await queue.paid()).toEqual([
      [7, 8],
      [8, 7],
    ])
    expect(await openItems(queue)).toEqual([])
    await expectVerified(retry.id)
    expect(await printedByVerify(retry.id)).toMatch(/^The committee agreed to call \w+ on the contract 0x.*\n.*: 7\n/)
  })

  test('a feed ends on the newest message, and shows the time at which each was sent', async () => {
    const queue = await openFeed()
    const signedMs = coordinator.clock.nowMs() - 20_000
    for (const value of [101, 102, 103]) await queue.send(value, { signedMs })
    await queue.send(100, { signedMs: signedMs - 1 })
    await pass(20 * MINUTE_MS)
    const [first] = await queue.finish()
    const rounds = await queue.rounds()
    expect(rounds.map(({ value }) => value)).toEqual([101, 102, 103])
    for (const { atMs } of rounds) expect(Math.abs(atMs - signedMs)).toBeLessThan(4_000)
    await expectVerified(first.id)
  })

  test('a total includes every message, in whichever order they were signed', async () => {
    const queue = await openFeed(sum)
    for (const age of [3, 1, 4, 2, 5]) await queue.send(10, { key: `m${age}`, signedMs: coordinator.clock.nowMs() - age * 10_000 })
    await queue.finish()
    expect((await queue.rounds()).map(({ value }) => value)).toEqual([10, 20, 30, 40, 50])
  })

  test('Deviation compares a message with the write before it, which is not final yet', async () => {
    const queue = await openFeed(deviation)
    await queue.send(100)
    await queue.finish()
    for (const [at, value] of [110, 111, 100].entries()) await queue.send(value, { key: `later ${at}` })
    await queue.drain()
    await queue.finish()
    expect((await queue.rounds()).map(({ value }) => value)).toEqual([100, 110, 100])
  })
})

test('messages wait through a pause and an upgrade, and then run under the new version', async () => {
  const queue = await openOrders([])
  for (const value of [1, 2]) await queue.send(value)
  await queue.act('pause')
  await queue.step()
  expect(await queue.runs()).toMatchObject([
    { status: 'due', reason: 'The run waits until the deployment is resumed.' },
    { turn: 'waiting' },
  ])
  await queue.upgrade(rowGraph({ ...dedupe, config: { keep: 200 } }, pay))
  await queue.act('resume')
  expect(await queue.finish()).toMatchObject([1, 2].map(() => ({ status: 'settled', version: 2 })))
  expect(await queue.paid()).toEqual([[1, 2]])
})

test('no message starts while too few nodes are connected, so none is lost however long that lasts', async () => {
  const queue = await openOrders(OPERATORS)
  await queue.send(1)
  await queue.finish()
  for (const operator of OPERATORS.slice(2)) coordinator.stopNode(operator)
  for (const value of [2, 3]) await queue.send(value)
  for (const _ of [1, 2]) await pass(15 * MINUTE_MS).then(queue.step)
  expect((await queue.runs())[1].reason).toContain('a quorum of its operators’ nodes responds')
  for (const operator of OPERATORS.slice(2)) coordinator.startNode(operator)
  await queue.finish()
  expect(await queue.paid()).toEqual([[1, 2, 3]])
})

test('a full queue refuses a new message and stores nothing, but still answers a duplicate', async () => {
  const queue = await openOrders([])
  const { run } = await queue.send(1)
  const start = { deployment: queue.id, atMs: coordinator.clock.nowMs(), queue: 'ordered' }
  const fill = (_, at) => startDueRun(coordinator.deps.store, { ...start, triggerKey: `webhook:filler${at}` })
  await Promise.all(Array.from({ length: MAX_QUEUE_LENGTH - 1 }, fill))
  await queue.send(2)
  await expect(queue.send(3)).rejects.toMatchObject({ code: 'queue_full', retry: true })
  expect(await queue.send(1)).toMatchObject({ run, repeated: true })
  expect((await queue.runs()).at(-1).number).toBe(MAX_QUEUE_LENGTH + 1)
})

test('a member refuses an old message whose feed would show it as new', async () => {
  const queue = await openQueue(coordinator, rowGraph(feedWrite), secondGeneration())
  const { run } = await queue.send(1)
  await pass(11 * MINUTE_MS)
  const [task] = await tasksOf(coordinator.deps, run)
  const { startedMs } = task.prepared.queue
  for (const claimed of [{ startedMs }, { startedMs, notAfterMs: startedMs }])
    await expect(coordinator.members.observe({ ...task, prepared: { ...task.prepared, queue: claimed } })).rejects.toThrow('too long ago')
  await expect(coordinator.members.observe(task)).resolves.toHaveProperty('signature')
})

test('a queue that cannot move does not count in the installation’s backlog', async () => {
  const backlog = async () => (await query('select count_backlog(5000) as runs', []))[0].runs
  const before = await backlog()
  const queue = await openOrders([])
  for (const value of [1, 2, 3]) await queue.send(value)
  expect(await backlog()).toBe(before + 3)
  await queue.act('pause').then(queue.step)
  expect(await backlog()).toBe(before + 1)
})

test('the next day’s simulated workers do not sign a message again', async () => {
  const { deps, members } = coordinator
  const queue = await openQueue(coordinator, rowGraph(sum, feedWrite), secondGeneration())
  const [run] = await queue.send(10).then(queue.finish)
  const loaded = await withVersion(deps, { ...run, status: 'due', prepared: null })
  const first = run.prepared.committee.members.map(({ address }) => address)
  // A worker that is drawn again repeats its old observation and is bound by its own signature, so the test needs a day without one.
  let again: PreparedRun
  do {
    await pass(25 * 60 * MINUTE_MS)
    again = await vi.waitUntil(() => pass(3_000).then(() => prepare(deps, loaded)), { timeout: 30_000, interval: 200 })
  } while (again.run.prepared.committee.members.some(({ address }) => first.includes(address)))
  const task = await memberTask(deps, again)
  const { members: workers, ...policy } = task.prepared.committee
  const observed = await Promise.all(workers.map((worker) => members.observe({ ...task, worker })))
  const observations = observed.map(({ body, signature }) => ({ body, signature }))
  const window = { dueMs: run.dueMs, validityMs: loaded.terms.validityMs }
  const { agreement } = agreeOn({ ...loaded, catalogue: deps.catalogue, run: run.id, observations, policy, basis: basisOf(task), window })
  await expect(members.attest({ ...task, worker: workers[0] }, agreement)).rejects.toThrow('Another committee')
})
