import { afterAll, beforeAll, expect, test, vi } from 'vitest'
import { about, openTransport, taskFor } from './transport.fixture'

let transport: Awaited<ReturnType<typeof openTransport>>
beforeAll(async () => {
  transport = await openTransport()
})
afterAll(() => transport.close())

test('a node that cannot recover gets no recall, and gets it once it polls as a newer version', async () => {
  const signer = await transport.addOperator()
  const handle = vi.fn(async () => ({ result: { deployments: [], next: null } }))
  const nodes = transport.openNodes()
  const { task } = taskFor(signer)
  const { stop } = await transport.connect(signer, handle)
  await expect(nodes.recall(task)).rejects.toMatchObject({ code: 'node_task_invalid', remedy: expect.stringContaining('must upgrade') })
  expect(handle).not.toHaveBeenCalled()
  await stop()
  const recalled = nodes.recall(task)
  await transport.connect(signer, handle, { about: () => ({ ...about, features: ['call-only-chains'] }) })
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
