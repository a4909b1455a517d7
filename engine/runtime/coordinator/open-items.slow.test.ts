import { afterAll, expect, test } from 'vitest'
import { scanCalls } from '../fence/scan-loop'
import { placeReceiver, revertingWith } from '../testing/receivers.fixture'
import { secondGeneration } from '../testing/second-generation.fixture'
import { openHome } from '../use-cases/recovery/installations.fixture'
import { CHAIN, dedupe, deviation, feedWrite, LOGGING, openQueue, pay, rowGraph, sum } from './queue.fixture'
import { MINUTE_MS, OPERATORS, openQueueSuite } from './queue-suite.fixture'

const { coordinator, pass, openItems, openOrders } = await openQueueSuite()
afterAll(() => coordinator.close())

const bound = { id: 'bound', brick: 'bound', version: 1, config: { min: '0', max: '10' } }
const triggerItem = (run) => ({ run, kind: 'trigger', slot: -1, can_retry: false })

/** Adds bricks to a graph, and wires that are written as `node.port > node.port`. */
function extend(graph, nodes, wires) {
  const end = (text) => ({ node: text.split('.')[0], port: text.split('.')[1] })
  const added = wires.map((wire) => wire.split(' > ').map(end)).map(([from, to]) => ({ from, to }))
  return {
    ...graph,
    nodes: [...graph.nodes, ...nodes.map((node) => ({ ...node, position: { x: 0, y: 0 } }))],
    wires: [...graph.wires, ...added],
  }
}

/** Lets all reports expire, and makes a later block final. */
async function expire() {
  for (const _ of ['expired', 'safe', 'final']) await pass(5 * MINUTE_MS)
}

/** Sends 7, whose call reverts until it has expired, and lets the receiver accept later calls. */
async function afterExpiredCall(graph) {
  const queue = await openOrders([], { codes: [revertingWith('paused')], graph })
  const [{ id: run }] = await queue.send(7).then(queue.finish)
  await expire()
  await queue.receivers[0].setCode(LOGGING)
  return { ...queue, run }
}

test('behind Deviation, a later call supersedes an undelivered one, which can then no longer be signed again', async () => {
  const queue = await afterExpiredCall(rowGraph(deviation, pay))
  await queue.send(20)
  await queue.retry(queue.run, 0)
  expect((await queue.finish()).at(-1).reason).toContain('A later run has signed this call')
  expect(await queue.paid()).toEqual([[20]])
  expect(await openItems(queue)).toEqual([])
})

test('behind Deviation, a later call also supersedes a call that was signed again', async () => {
  const queue = await afterExpiredCall(rowGraph(deviation, pay))
  await queue.receivers[0].setCode(revertingWith('paused'))
  await queue.retry(queue.run, 0).then(queue.finish)
  expect(await openItems(queue)).toMatchObject([{ run: 2, kind: 'call' }])
  await queue.receivers[0].setCode(LOGGING)
  await queue.send(20).then(queue.finish)
  expect([await queue.paid(), await openItems(queue)]).toEqual([[[20]], []])
})

test('an order that is signed again under a version with Deviation is not superseded by its calls', async () => {
  const queue = await afterExpiredCall(rowGraph(pay))
  await queue.receivers[0].setCode(revertingWith('paused'))
  await queue.upgrade(rowGraph(deviation, pay))
  await queue.retry(queue.run, 0).then(queue.finish)
  await queue.receivers[0].setCode(LOGGING)
  await queue.send(20).then(queue.finish)
  expect(await openItems(queue)).toMatchObject([{ run: 2, kind: 'call' }])
})

test('a retry that reverts is a new item, also in a workflow whose feed is dated by its messages', async () => {
  const graph = extend(rowGraph(pay), [{ ...feedWrite, id: 'feed' }], ['in.value > feed.value'])
  const { address } = await placeReceiver(coordinator.installation, revertingWith('paused'))
  const targets = { out: [{ chain: CHAIN, contract: address }], feed: [{ chain: CHAIN, contract: 'feed' }] }
  const queue = await openQueue(coordinator, graph, { ...secondGeneration(), targets })
  const [{ id }] = await queue.send(7).then(queue.finish)
  const [{ slot }] = await openItems(queue)
  await expire()
  await queue.retry(id, slot).then(queue.finish)
  expect(await openItems(queue)).toEqual([{ run: 2, kind: 'call', slot, can_retry: true }])
})

test('the retry of an older call does not supersede a newer call', async () => {
  const queue = await afterExpiredCall(rowGraph(pay))
  await queue.receivers[0].setCode(revertingWith('paused'))
  await queue.upgrade(rowGraph(deviation, pay))
  const runs = await queue.send(20).then(queue.finish)
  await expire()
  await queue.receivers[0].setCode(LOGGING)
  for (const { id } of runs) await queue.retry(id, 0)
  await queue.finish()
  expect(await queue.paid()).toEqual([[7, 20]])
})

test('another order supersedes no unpaid one, even if it leaves the same state', async () => {
  // A read of the newest block makes the workflow store its state only after a delivery.
  const read = { id: 'read', brick: 'evm-read', version: 3, config: { chain: CHAIN, mode: 'block', block: 'latest' } }
  const others = [read, { id: 'agree', brick: 'identical', version: 1, config: {} }, { ...sum, config: {} }]
  const queue = await afterExpiredCall(extend(rowGraph(pay), others, ['in.run > read.run', 'read.block > agree.value', 'in.run > sum.run']))
  await queue.send(8).then(queue.finish)
  expect(await queue.paid()).toEqual([[8]])
  expect(await openItems(queue)).toEqual([{ run: 1, kind: 'call', slot: 0, can_retry: false }])
})

test('a late message is an open item if one feed must ignore it and another must count it', async () => {
  const graph = extend(rowGraph(feedWrite), [sum, { ...feedWrite, id: 'total' }], ['in.value > sum.value', 'sum.value > total.value'])
  const queue = await openQueue(coordinator, graph, secondGeneration())
  await queue.send(110)
  await queue.send(101, { signedMs: coordinator.clock.nowMs() - MINUTE_MS })
  await queue.finish()
  expect(await queue.rounds()).toMatchObject([{ value: 110 }])
  expect(await openItems(queue)).toEqual([triggerItem(2)])
})

test('a late message does not supersede the open item of a newer one', async () => {
  const queue = await openQueue(coordinator, rowGraph(bound, feedWrite), secondGeneration())
  await queue.send(11)
  await queue.send(5, { signedMs: coordinator.clock.nowMs() - MINUTE_MS })
  await queue.finish()
  expect(await openItems(queue)).toEqual([triggerItem(1)])
})

test('messages that wait when their deployment is closed are open items', async () => {
  const queue = await openOrders([])
  for (const value of [1, 2]) await queue.send(value)
  await queue.act('close').then(queue.drain)
  expect(await openItems(queue)).toEqual([1, 2].map(triggerItem))
})

test('a message that fails is an open item, which a later write supersedes only if the workflow writes nothing but one feed', async () => {
  const { address } = await placeReceiver(coordinator.installation, LOGGING)
  const feed = await openQueue(coordinator, rowGraph(bound, feedWrite), secondGeneration())
  const calls = await openQueue(coordinator, rowGraph(bound, pay), { targets: { out: [{ chain: CHAIN, contract: address }] } })
  const item = triggerItem(1)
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

test('after a restore, a repeated order is skipped as handled', async () => {
  const { owner } = coordinator.installation
  const first = await openHome(coordinator, OPERATORS, owner)
  const queue = await openOrders(OPERATORS, { home: first })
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
  expect(await openItems(again, restored)).toEqual([])
  await restored.close()
})

test('an order that was queued in a backup and paid since is skipped as handled, also if its observations have expired', async () => {
  const { owner } = coordinator.installation
  const first = await openHome(coordinator, OPERATORS, owner)
  const queue = await openOrders(OPERATORS, { home: first, graph: rowGraph(pay) })
  await queue.send(1)
  const backup = await first.backUp()
  await queue.finish().then(first.close)
  await pass(30 * MINUTE_MS)

  const restored = await openHome(coordinator, OPERATORS, owner, backup)
  const again = await openQueue(restored, rowGraph(pay), {}, queue.id)
  expect(await again.finish()).toMatchObject([{ status: 'skipped', reason: expect.stringContaining('have already handled') }])
  expect([await queue.paid(), await openItems(again, restored)]).toEqual([[[1]], []])
  await restored.close()
})

test('an item that was open in a backup closes by itself if its call was signed again and delivered since', async () => {
  const { owner } = coordinator.installation
  const first = await openHome(coordinator, OPERATORS, owner)
  const queue = await openOrders(OPERATORS, { home: first, codes: [revertingWith('paused')], graph: rowGraph(pay) })
  await queue.send(1)
  await queue.send(2)
  const [{ id }] = await queue.finish()
  await expire()
  await queue.receivers[0].setCode(LOGGING)
  await queue.step()
  expect((await queue.runs()).map(({ wakeMs }) => wakeMs)).toEqual([null, null])
  const backup = await first.backUp()
  await queue.retry(id, 0).then(queue.finish)
  await expire().then(first.close)

  const restored = await openHome(coordinator, OPERATORS, owner, backup)
  const again = await openQueue(restored, rowGraph(pay), {}, queue.id)
  // The engine starts without the chain, as it does when the chain’s RPC URL is wrong, and gets it later.
  const chains = new Map()
  const starting = { ...restored.deps, chains }
  await scanCalls(starting)
  await again.step()
  expect((await again.runs()).map(({ wakeMs }) => wakeMs)).toEqual([null, null])
  for (const [id, chain] of restored.deps.chains) chains.set(id, chain)
  await scanCalls(starting)
  const [retried] = await again.finish()
  expect([retried.status, await queue.paid()]).toEqual(['failed', [[1]]])
  expect(await openItems(again, restored)).toEqual([{ run: 2, kind: 'call', slot: 0, can_retry: true }])
  expect((await again.runs()).map(({ wakeMs }) => wakeMs)).toEqual([null, null])
  await restored.close()
})

test('a second retry is delivered although the first one is pruned while it waits', async () => {
  const queue = await afterExpiredCall(rowGraph(pay))
  await queue.receivers[0].setCode(revertingWith('paused'))
  const [, first] = await queue.retry(queue.run, 0).then(queue.finish)
  await expire()
  await queue.finish()
  await queue.receivers[0].setCode(LOGGING)
  await queue.retry(first.id, 0)
  const { store } = coordinator.deps
  await store.pruneRuns({ days: 7, runs: null }, coordinator.clock.nowMs() + 30 * 24 * 60 * MINUTE_MS, 1_000)
  expect(await store.run(first.id)).toMatchObject({ input: null })
  await queue.finish()
  expect([await queue.paid(), await openItems(queue)]).toEqual([[[7]], []])
})

test('behind Deviation, a call of an earlier version is not signed again after a newer call has been pruned', async () => {
  const queue = await afterExpiredCall(rowGraph(deviation, pay))
  await queue.upgrade(rowGraph({ ...deviation, config: { percent: '6' } }, pay))
  for (const key of ['written', 'second', 'third', 'fourth']) await queue.send(20, { key })
  const [, newer] = await queue.finish()
  const { store } = coordinator.deps
  await store.pruneRuns({ days: 7, runs: null }, coordinator.clock.nowMs() + 30 * 24 * 60 * MINUTE_MS, 1_000)
  expect(await store.run(newer.id)).toMatchObject({ input: null })
  await expect(queue.retry(queue.run, 0)).rejects.toThrow('A later run has signed this call')
})
