import { afterAll, beforeAll, expect, test, vi } from 'vitest'
import { about, openTransport, taskFor } from './transport.fixture'

let transport: Awaited<ReturnType<typeof openTransport>>
beforeAll(async () => {
  transport = await openTransport()
})
afterAll(() => transport.close())

test('a node that cannot recover gets no recall, and gets it once it polls as a newer version', async () => {
  const signer = await transport.addOperator()
  const nodes = transport.openNodes()
  const { task } = taskFor(signer)
  // These polls do not wait, so none of the older version is still open when the second recall is stored.
  const received: { id: string; method: string }[] = []
  const poll = async (change?: object) => received.push(...(await transport.poll(signer, change)).tasks)
  await poll()
  const refused = vi.fn()
  nodes.recall(task).catch(refused)
  await expect.poll(() => poll().then(() => refused.mock.calls), { interval: 200 }).toHaveLength(1)
  expect(refused.mock.calls[0][0]).toMatchObject({ code: 'node_task_invalid', remedy: expect.stringContaining('must upgrade') })
  expect(received).toEqual([])

  const recalled = nodes.recall(task)
  const upgraded = { about: { ...about, features: ['call-only-chains'] } }
  await expect.poll(() => poll(upgraded), { interval: 200 }).toBe(1)
  await transport.send(signer, 'answer', { id: received[0].id, result: { deployments: [], next: null } })
  expect(await recalled).toEqual({ deployments: [], next: null })
})

test('an operator’s revision rises when its node connects or describes itself differently, and not with other polls', async () => {
  const signer = await transport.addOperator()
  const revisionAfter = async (poll: object) => {
    await transport.poll(signer, poll)
    return (await transport.store.connectedNodes(0)).find(({ address }) => address === signer.address)?.revision
  }
  const full = { limit: 0 }
  const revisions = []
  for (const poll of [{}, full, {}, { ...full, about: { ...about, owners: [] } }]) revisions.push(await revisionAfter(poll))
  expect(revisions).toEqual([1, 1, 2, 3])
})
