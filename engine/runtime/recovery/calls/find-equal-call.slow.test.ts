import { afterAll, expect, onTestFinished, test } from 'vitest'
import { CHAIN, LOGGING, openQueue, pay, rowGraph } from '../../coordinator/queue.fixture'
import { openQueueSuite } from '../../coordinator/queue-suite.fixture'
import { chainOf } from '../../deps'
import { REPEAT_WINDOW_MS } from '../../fence/judge-call'
import { scanCalls } from '../../fence/scan-loop'
import { observeRun, tasksOf } from '../../member/drive.fixture'
import { openAccount } from '../../relayer/open-account'
import { createOwner } from '../../testing/installation.fixture'
import { placeReceiver } from '../../testing/receivers.fixture'
import { minerOf } from '../../testing/saved-chain.fixture'
import { secondGeneration, testOperators } from '../../testing/second-generation.fixture'
import { openHome, type TestBackup, type TestHome } from '../../use-cases/recovery/installations.fixture'
import { findEqualCalls, loadComparedCalls } from './find-equal-call'
import { reconcileCalls } from './recall-loop'

const operators = testOperators('North', 'East', 'South', 'West')
const owner = createOwner('equal calls', 'owner of orders')
const { coordinator: base, query } = await openQueueSuite(undefined, { finalityLag: 3 })
afterAll(() => base.close())

const REVERTING = '0x5f5ffd'

// The messages have no id, so one that is signed again starts another run.
const graph = rowGraph(pay)
delete graph.nodes[0].config.idAt
delete graph.nodes[0].config.repeats

const poll = (home: TestHome) => Promise.all(operators.map((one) => home.reconnect(one)))

async function open(backup?: TestBackup) {
  await base.pass(2_000)
  const home = await openHome(base, operators, owner, backup)
  onTestFinished(() => home.close())
  await poll(home)
  await openAccount(home.deps, chainOf(home.deps, CHAIN))
  await scanCalls(home.deps)
  return home
}

/** Has the nodes sign a run, and loses their signatures. */
async function signWithoutSending(home: TestHome, run) {
  await observeRun(home, run)
  const agreement = await home.deps.store.agreement(run)
  for (const task of await tasksOf(home.deps, run)) await home.deps.nodes.attest(task, agreement)
}

function declareUnpaid({ installation: { engine, owner: here } }: TestHome, id, run) {
  const text = { version: 2, name: graph.name, address: owner.key }
  return engine.act(here.sign({ ...here.act('run', id).act, action: 'retry', text, run, slot: 0, unpaid: true }))
}

test.each(['restored', 'original'])(
  'after two restores, the repeat of a message that the %s installation paid needs a declaration',
  async (payer) => {
    const original = await open()
    const { address: receiver } = await placeReceiver(base.installation, LOGGING)
    const terms = { ...secondGeneration(operators), targets: { out: [{ chain: CHAIN, contract: receiver }] } }
    const queue = await openQueue(original, graph, terms)
    await queue.send(1).then(queue.finish)
    const older = await original.backUp()
    await signWithoutSending(original, (await queue.send(2)).run)
    const newer = await original.backUp()

    const first = await open(older)
    const repeating = await openQueue(first, graph, {}, queue.id)
    const { run: repeat } = await repeating.send(2)
    await signWithoutSending(first, repeat)
    if (payer === 'original') await queue.finish()

    const second = await open(newer)
    const restored = await openQueue(second, graph, {}, queue.id)
    await restored.finish()
    const [{ content }] = await base.nodeJournal.kept(queue.id, operators[0].address, 'call', 1)
    expect(content.report.run).toBe(repeat)
    const call = { runId: repeat, chain: CHAIN, receiver: content.report.receiver, payload: content.payload, timeMs: content.run.dueMs }
    const equalTimesMs = await findEqualCalls(second.deps, queue.id, [call])
    expect(equalTimesMs.get(call), 'the database’s own run shows the equal call').toBeGreaterThan(older.atMs - 1)
    await base.pass(200_000)
    await base.installation.node.finalize()
    await poll(second)
    await reconcileCalls(second.deps)
    expect(await queue.paid(receiver)).toEqual([1, 2])
    expect(await second.deps.store.itemState(repeat, 0)).toMatchObject({ canRetry: true, closedAs: null })

    const refusal = await restored.retry(repeat, 0).catch((error) => error)
    await restored.finish()
    expect(await queue.paid(receiver)).toEqual([1, 2])
    expect(refusal).toMatchObject({ code: 'retry_refused', message: expect.stringContaining('an equal call') })

    await declareUnpaid(second, queue.id, repeat).then(restored.finish)
    expect(await queue.paid(receiver)).toEqual([1, 2, 2])
  },
)

/** Sends a message whose call reverts, and returns its run. */
async function sendReverting(queue, address) {
  const miner = minerOf(base.installation.anvil.url)
  await miner.setCode({ address, bytecode: REVERTING })
  const { run } = await queue.send(2, { key: 'own' })
  await queue.finish()
  await miner.setCode({ address, bytecode: LOGGING })
  return run
}

/** Lets a failed run’s report expire in a final block, so that the engine no longer watches for its delivery. */
async function expire(home: TestHome, queue, run) {
  await base.pass(400_000)
  await base.installation.node.finalize()
  await poll(home)
  await expect.poll(async () => (await queue.step().then(() => home.deps.store.run(run))).wakeMs, { timeout: 30_000 }).toBeNull()
}

/** Returns a restored installation with an open item for each of `count` equal calls. The first is the database’s own if `hasOwnRun`. */
async function restoreWithEqualItems(count: number, { hasOwnRun = false } = {}) {
  const original = await open()
  const { address: receiver } = await placeReceiver(base.installation, LOGGING)
  const queue = await openQueue(original, graph, {
    ...secondGeneration(operators),
    targets: { out: [{ chain: CHAIN, contract: receiver }] },
  })
  await queue.send(1).then(queue.finish)
  const runs = hasOwnRun ? [await sendReverting(queue, receiver)] : []
  const backup = await original.backUp()
  while (runs.length < count) {
    const { run } = await queue.send(2, { key: `lost ${runs.length}` })
    await signWithoutSending(original, run)
    runs.push(run)
  }

  await base.pass(200_000)
  await base.installation.node.finalize()
  const home = await open(backup)
  const restored = await openQueue(home, graph, {}, queue.id)
  await restored.finish()
  await reconcileCalls(home.deps)
  for (const run of runs) expect(await home.deps.store.itemState(run, 0)).toMatchObject({ canRetry: true, closedAs: null })
  return { home, restored, receiver, runs, paid: () => queue.paid(receiver) }
}

test('of five equal calls that are retried at once, one is signed again', async () => {
  const { restored, runs, paid } = await restoreWithEqualItems(5)
  const results = await Promise.allSettled(runs.map((run) => restored.retry(run, 0)))
  await restored.finish()
  expect(await paid()).toEqual([1, 2])
  expect(results.flatMap(({ reason }) => reason?.message ?? [])).toEqual(Array(4).fill(expect.stringContaining('an equal call')))
})

test('the database’s own call needs a declaration once an equal recovered call has been signed again', async () => {
  const { home, restored, runs, paid } = await restoreWithEqualItems(2, { hasOwnRun: true })
  const [own, recovered] = runs
  await expire(home, restored, own)
  await restored.retry(recovered, 0).then(restored.finish)
  const refusal = await restored.retry(own, 0).catch((error) => error)
  await restored.finish()
  expect(await paid()).toEqual([1, 2])
  expect(refusal).toMatchObject({ code: 'retry_refused', message: expect.stringContaining('an equal call') })

  await declareUnpaid(home, restored.id, own).then(restored.finish)
  expect(await paid()).toEqual([1, 2, 2])
})

test('a recovered call needs a declaration while the report of an equal call that reverted can still be delivered', async () => {
  const { home, restored, receiver, runs } = await restoreWithEqualItems(1)
  const recovered = { run: runs[0], slot: 0 }
  const findWarning = async () => (await home.installation.engine.chooseRetry(restored.id, recovered)).warning?.reason
  const reverted = await sendReverting(restored, receiver)
  expect(await findWarning()).toContain('an equal call')
  await expire(home, restored, reverted)
  expect(await findWarning()).toBeUndefined()
})

test('a failed call from more than seven days after a recovered one was closed is new work', async () => {
  const { home, restored, receiver, runs } = await restoreWithEqualItems(1)
  await restored.retry(runs[0], 0).then(restored.finish)
  const later = { run: await sendReverting(restored, receiver), slot: 0 }
  const { dueMs } = await home.deps.store.run(later.run)
  async function isComparedIfClosed(earlierMs) {
    await query('update open_item set closed_ms = $2 where run_id = $1', [runs[0], dueMs - earlierMs], home)
    return (await loadComparedCalls(home.deps, restored.id, [later])).has(later)
  }
  expect([await isComparedIfClosed(REPEAT_WINDOW_MS), await isComparedIfClosed(REPEAT_WINDOW_MS + 1)]).toEqual([true, false])
})
