import pg from 'pg'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { verifyEvidence } from '../../analysis/dry-run/verify-evidence'
import { QUEUES_FEATURE } from '../../protocol/deploy/node-features'
import { MAX_QUEUE_LENGTH } from '../../protocol/schedule/queue'
import { chainOf } from '../deps'
import { openCoordinator, type TestCoordinator } from '../member/coordinator.fixture'
import { tasksOf } from '../member/drive.fixture'
import { openAccount } from '../relayer/open-account'
import { newRun } from '../runs/new-run'
import { placeReceiver, revertingWith } from '../testing/receivers.fixture'
import { secondGeneration, testOperators } from '../testing/second-generation.fixture'
import { buildEvidence } from '../use-cases/evidence'
import { openHome } from '../use-cases/recovery/installations.fixture'
import { CHAIN, dedupe, feedWrite, LOGGING, openQueue, pay, rowGraph } from './queue.fixture'

const OPERATORS = testOperators('North', 'East', 'South', 'West')
const MINUTE_MS = 60_000

let coordinator: TestCoordinator
beforeAll(async () => {
  coordinator = await openCoordinator()
  await openAccount(coordinator.deps, chainOf(coordinator.deps, CHAIN))
  for (const operator of OPERATORS) coordinator.startNode(operator)
})
afterAll(() => coordinator.close())

async function pass(ms) {
  await coordinator.pass(ms)
  coordinator.installation.clock.shiftWallClock(ms)
}

async function query(text, values, { installation } = coordinator) {
  const client = new pg.Client(installation.engine.settings.databaseUrl)
  await client.connect()
  return (await client.query(text, values).finally(() => client.end())).rows
}

const openItems = ({ id }, home = coordinator) =>
  query(
    'select run_number as run, kind, slot, can_retry from open_item where deployment_id = $1 and closed_ms is null order by 1, 3',
    [id],
    home,
  )

async function openOrders(operators, codes = [LOGGING], home = coordinator) {
  const receivers = await Promise.all(codes.map((code) => placeReceiver(coordinator.installation, code)))
  const targets = { out: receivers.map(({ address }) => ({ chain: CHAIN, contract: address })) }
  const queue = await openQueue(home, rowGraph(dedupe, pay), { ...secondGeneration(operators), targets })
  return { ...queue, receivers, paid: () => Promise.all(receivers.map(({ address }) => queue.paid(address))) }
}

/** Verifies a run’s evidence, and returns its format. */
async function verifiedFormat(run) {
  const { deps } = coordinator
  const instance = async () => ({ rosterSeed: deps.roster.seed, rosterSize: deps.roster.size })
  const evidence = await buildEvidence({ ...deps, instance }, run)
  const { ok, checks } = await verifyEvidence(evidence, deps.catalogue)
  expect(ok, checks.at(-1)?.detail).toBe(true)
  return evidence.format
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
    // Simulated workers are drawn for each day.
    expect(await verifiedFormat(first.id)).toBe(operators.length > 0 ? 'phat.evidence/3' : 'phat.evidence/5')
  })

  test('a call that expires stays open, holds up no other, and is signed again for its target alone', async () => {
    const queue = await openOrders(operators, [LOGGING, revertingWith('paused')])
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
    expect(await verifiedFormat(retry.id)).toBe('phat.evidence/5')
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
    expect(await verifiedFormat(first.id)).toBe('phat.evidence/5')
  })

  test('a total includes every message, in whichever order they were signed', async () => {
    const queue = await openFeed({ id: 'sum', brick: 'counter', version: 1, config: { count: 'sum' } })
    for (const age of [3, 1, 4, 2, 5]) await queue.send(10, { key: `m${age}`, signedMs: coordinator.clock.nowMs() - age * 10_000 })
    await queue.finish()
    expect((await queue.rounds()).map(({ value }) => value)).toEqual([10, 20, 30, 40, 50])
  })

  test('Deviation compares a message with the write before it, which is not final yet', async () => {
    const queue = await openFeed({ id: 'gate', brick: 'deviation', version: 2, config: { percent: '5' } })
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

test('nodes of an earlier release get none of the new fields, and still pay every order', async () => {
  const queue = await openOrders(OPERATORS)
  const setAbout = (change) => query(`update operator set about = about || $1`, [{ features: change }])
  await setAbout([])
  for (const value of [1, 2]) await queue.send(value)
  const runs = await queue.finish()
  await setAbout([QUEUES_FEATURE])
  expect(runs.map(({ prepared }) => prepared.queue)).toEqual([undefined, undefined])
  expect(await queue.paid()).toEqual([[1, 2]])
})

test('events that a pause drops are an open item', async () => {
  const queue = await openOrders([])
  const input = { kind: 'event', block: { number: 12 } }
  await query(`insert into sighting values ($1, 'event:a', 'a', '{12,0}', $2, 0)`, [queue.id, input])
  await queue.act('pause')
  await queue.act('resume')
  expect(await queue.runs()).toMatchObject([{ reason: expect.stringContaining('A queued event of blocks 12 to 12') }])
  expect(await openItems(queue)).toEqual([{ run: 1, kind: 'trigger', slot: -1, can_retry: false }])
})

test('a message that fails is an open item, which a later write supersedes only if the workflow writes nothing but one feed', async () => {
  const bound = { id: 'bound', brick: 'bound', version: 1, config: { min: '0', max: '10' } }
  const { address } = await placeReceiver(coordinator.installation, LOGGING)
  const feed = await openQueue(coordinator, rowGraph(bound, feedWrite), secondGeneration())
  const calls = await openQueue(coordinator, rowGraph(bound, pay), { targets: { out: [{ chain: CHAIN, contract: address }] } })
  const item = { run: 1, kind: 'trigger', slot: -1, can_retry: false }
  for (const [queue, left] of [
    [feed, []],
    [calls, [item]],
  ]) {
    await queue.send(11).then(queue.finish)
    expect(await openItems(queue)).toEqual([item])
    await queue.send(5).then(queue.finish)
    expect(await openItems(queue)).toEqual(left)
  }
})

test('a full queue refuses a new message and stores nothing, but still answers a duplicate', async () => {
  const queue = await openOrders([])
  const { run } = await queue.send(1)
  const atMs = coordinator.clock.nowMs()
  const start = { deployment: queue.id, version: 1, input: null, dueMs: atMs, atMs, queue: 'ordered' }
  const fill = (_, at) => coordinator.deps.store.startRun(newRun({ ...start, triggerKey: `webhook:filler${at}` }))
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

test('after a restore, a repeated order is skipped as handled, and the state that came from the nodes is an open item', async () => {
  const { owner } = coordinator.installation
  const first = await openHome(coordinator, OPERATORS, owner)
  const queue = await openOrders(OPERATORS, [LOGGING], first)
  await queue.send(1).then(queue.finish)
  const backup = await first.backUp()
  await queue.send(2).then(queue.finish)
  await first.close()

  const restored = await openHome(coordinator, OPERATORS, owner, backup)
  const again = await openQueue(restored, rowGraph(dedupe, pay), {}, queue.id)
  const { run } = await again.send(2)
  await again.send(3)
  const runs = await again.finish()
  expect(runs.find(({ id }) => id === run)).toMatchObject({ status: 'skipped', reason: expect.stringContaining('have already handled') })
  expect(await queue.paid()).toEqual([[1, 2, 3]])
  const items = await openItems(again, restored)
  expect(items.map((item) => runs[item.run - 1].reason)).toEqual([expect.stringContaining('state came from its nodes')])
  await restored.close()
})
