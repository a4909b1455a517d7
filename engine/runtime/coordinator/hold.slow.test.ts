import { afterAll, expect, test } from 'vitest'
import { assessDeployments } from '../health/assess-deployments'
import { revertingWith } from '../testing/receivers.fixture'
import { secondGeneration } from '../testing/second-generation.fixture'
import { deviation, feedWrite, LOGGING, openQueue, pay, rowGraph } from './queue.fixture'
import { OPERATORS, openQueueSuite } from './queue-suite.fixture'

const { coordinator, openItems, openOrders, watchAlerts } = await openQueueSuite()
afterAll(() => coordinator.close())

const limit = (config = {}) => ({ id: 'limit', brick: 'jump-limit', version: 1, config: { percent: '10', ...config } })

test('nodes hold a jump until the owner has signed its acceptance, and the owner is alerted once', async () => {
  const graphWith = (config?: object) => rowGraph(limit(config), deviation, feedWrite)
  const queue = await openQueue(coordinator, graphWith(), secondGeneration(OPERATORS))
  const scan = await watchAlerts()
  let sent = 0
  const send = (value: number) => queue.send(value, { key: `message ${++sent}` }).then(queue.finish)
  const health = async () => (await assessDeployments(coordinator.deps, { ids: [queue.id], isEngineUp: true })).get(queue.id)

  await send(400)
  await send(40)
  expect(await health()).toMatchObject({ state: 'failing', problem: { cause: 'value_held' }, heldValues: [{ value: '40' }] })
  expect(await scan()).toEqual([expect.stringContaining('The value 40 is too far from the last written value, 400.')])

  await queue.upgrade(graphWith({ percent: '20' }))
  await send(41)
  expect(await scan()).toHaveLength(1)

  await queue.upgrade(graphWith((await health())?.heldValues?.[0]?.acceptance))
  expect(await health()).toMatchObject({ state: 'failing', heldValues: [{ isAccepted: true }] })
  await send(42)
  expect((await queue.rounds()).map(({ value }) => value)).toEqual([400, 42])
  expect((await health())?.state).toBe('healthy')
  expect((await scan()).slice(1)).toEqual([expect.stringMatching(/^Recovered: .*\n“Pushed” is no longer held\./)])
})

test('a call that reverts does not move the reference, and a later call does not supersede it', async () => {
  const queue = await openOrders([], { graph: rowGraph(limit(), pay) })
  await queue.send(100).then(queue.finish)
  await queue.receivers[0]?.setCode(revertingWith('paused'))
  await queue.send(108).then(queue.finish)
  await queue.receivers[0]?.setCode(LOGGING)
  await queue.send(116)
  await queue.send(101).then(queue.finish)
  expect(await queue.paid()).toEqual([[100, 101]])
  expect(await openItems(queue)).toMatchObject([{ run: 2, kind: 'call', can_retry: true }])
})

test.each([
  ['alone', [limit(), pay]],
  ['before a Deviation', [limit(), deviation, pay]],
])('a call that reaches one of two targets moves the reference of a limit %s', async (_, bricks) => {
  const queue = await openOrders([], { graph: rowGraph(...bricks), codes: [LOGGING, revertingWith('paused')] })
  for (const value of [100, 108, 40_000]) await queue.send(value).then(queue.finish)
  expect(await queue.paid()).toEqual([[100, 108], []])
  expect((await openItems(queue)).at(-1)).toMatchObject({ run: 2, slot: 1, can_retry: true })
})
