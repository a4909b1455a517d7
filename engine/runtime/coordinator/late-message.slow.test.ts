import { afterAll, describe, expect, test } from 'vitest'
import { verifyEvidence } from '../../analysis/dry-run/verify-evidence'
import { placeReceiver } from '../testing/receivers.fixture'
import { secondGeneration } from '../testing/second-generation.fixture'
import { CHAIN, dedupe, deviation, feedWrite, LOGGING, openQueue, pay, rowGraph } from './queue.fixture'
import { OPERATORS, openQueueSuite } from './queue-suite.fixture'

const { coordinator, openItems } = await openQueueSuite()
afterAll(() => coordinator.close())

const orders = (values: number[]): number[][] =>
  values.length < 2 ? [values] : values.flatMap((first) => orders(values.filter((one) => one !== first)).map((rest) => [first, ...rest]))

/** Returns a function that sends one of `values`, which were signed a second apart in this order, whenever they arrive. */
function senderOf(queue, values: number[]) {
  const firstMs = coordinator.clock.nowMs() - 30_000
  return (value: number) => queue.send(value, { signedMs: firstMs + values.indexOf(value) * 1_000 })
}
const valuesOf = async (queue) => (await queue.rounds()).map(({ value }) => value)

/** Adds a write that takes every message, without a gate. */
function withUngated(graph, node) {
  const wire = { from: { node: 'in', port: 'value' }, to: { node: node.id, port: 'value' } }
  return { ...graph, nodes: [...graph.nodes, { ...node, position: { x: 0, y: 0 } }], wires: [...graph.wires, wire] }
}

describe.for([
  ['simulated workers', []],
  ['four nodes', OPERATORS],
])('with %s', ([, operators]) => {
  test.each(orders([100, 120, 101]))(
    'no message is written after a newer one was judged, if %i, %i and %i arrive before any write is final',
    async (...arrivals) => {
      const sent = [100, 120, 101]
      const queue = await openQueue(coordinator, rowGraph(deviation, feedWrite), secondGeneration(operators))
      const send = senderOf(queue, sent)
      for (const value of arrivals) await send(value)
      await queue.drain()
      await queue.finish()
      const inTime = arrivals.filter((value, at) => arrivals.slice(0, at).every((before) => sent.indexOf(before) < sent.indexOf(value)))
      // Deviation filters 101 out only while the feed holds 100.
      expect(await valuesOf(queue)).toEqual(inTime.filter((value, at) => value !== 101 || inTime[at - 1] !== 100))
      expect(await openItems(queue)).toEqual([])
    },
  )

  test('a late message is not signed, and the next one is written from the same state', async () => {
    const queue = await openQueue(coordinator, rowGraph(dedupe, deviation, feedWrite), secondGeneration(operators))
    const send = senderOf(queue, [100, 120, 101, 130])
    await send(100)
    await send(101).then(queue.finish)
    const { run: late } = await send(120)
    await send(130)
    const runs = await queue.finish()
    expect(runs[2]).toMatchObject({ status: 'cancelled', reason: expect.stringContaining('arrived after a newer one') })
    expect([await valuesOf(queue), await openItems(queue), await coordinator.deps.store.attestations(late)]).toEqual([[100, 130], [], []])
    const evidence = JSON.parse(JSON.stringify(await coordinator.installation.engine.getEvidence(late)))
    expect(await verifyEvidence(evidence, coordinator.deps.catalogue)).toMatchObject({ ok: true })
  })
})

test('a late message is not written by a version that no longer has the gate', async () => {
  const queue = await openQueue(coordinator, rowGraph(deviation, feedWrite), secondGeneration())
  const send = senderOf(queue, [100, 120, 101])
  for (const value of [100, 101]) await send(value)
  await queue.finish()
  await queue.upgrade(rowGraph(feedWrite))
  await send(120).then(queue.finish)
  expect(await valuesOf(queue)).toEqual([100])
})

test('an upgrade does not change what becomes of a late message in a workflow without a gate', async () => {
  const queue = await openQueue(coordinator, rowGraph(feedWrite), secondGeneration())
  await queue.upgrade(rowGraph(feedWrite))
  const send = senderOf(queue, [100, 120])
  for (const value of [120, 100]) await send(value)
  expect(await queue.finish()).toMatchObject([
    { status: 'settled', version: 2 },
    { status: 'settled', reason: expect.stringContaining('ignored this value') },
  ])
})

test('a message that was filtered out while the clock was ahead does not make later ones late', async () => {
  const queue = await openQueue(coordinator, rowGraph(deviation, feedWrite), secondGeneration())
  const sentMs = coordinator.clock.nowMs() + 86_400_000
  await coordinator.deps.store.saveFeedMessages(queue.id, [{ node: feedWrite.id, sentMs, isFiltered: true }])
  await queue.send(100).then(queue.finish)
  expect(await valuesOf(queue)).toEqual([100])
})

test('a late message is no open item if one feed has filtered the newer one out and another has taken it', async () => {
  const graph = withUngated(rowGraph(deviation, feedWrite), { ...feedWrite, id: 'every' })
  const queue = await openQueue(coordinator, graph, secondGeneration())
  const send = senderOf(queue, [100, 120, 101])
  for (const value of [100, 101, 120]) await send(value)
  await queue.finish()
  expect([await valuesOf(queue), await openItems(queue)]).toEqual([[100], []])
})

test('a late message with a call is an open item if it would set the feed back, and is paid if the feed ignores it', async () => {
  const { address } = await placeReceiver(coordinator.installation, LOGGING)
  const targets = { out: [{ chain: CHAIN, contract: 'feed' }], call: [{ chain: CHAIN, contract: address }] }
  const graph = withUngated(rowGraph(dedupe, deviation, feedWrite), { ...pay, id: 'call' })
  const queue = await openQueue(coordinator, graph, { ...secondGeneration(), targets })
  const send = senderOf(queue, [100, 120, 101, 140, 160])
  for (const value of [100, 101, 120]) await send(value)
  await queue.finish()
  // Nobody has signed the late message’s call, so later runs must not wait for it to expire.
  expect(await coordinator.deps.store.lastUndeliveredRun(queue.id, null)).toBeNull()
  for (const value of [160, 140]) await send(value)
  await queue.finish()
  expect(await valuesOf(queue)).toEqual([100, 160])
  expect(await queue.paid(address)).toEqual([100, 101, 160, 140])
  expect(await openItems(queue)).toEqual([{ run: 3, kind: 'trigger', slot: -1, can_retry: false }])
})
