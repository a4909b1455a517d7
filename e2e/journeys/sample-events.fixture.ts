import { randomUUID } from 'node:crypto'
import { expect, type Page } from '@playwright/test'
import { graphSchema } from '../../engine/graph/graph'
import { bundleOf, createOwner, termsOf } from '../../engine/runtime/testing/installation.fixture'

/** Deploys by the API, as an owner of its own, a feed of what a trigger on the sample token sees. */
export async function deployOnToken({ request }: Page, brick: string, config: object) {
  async function post(address: string, data: object) {
    const reply = await request.post(`/api/v1/${address}`, { data })
    await expect(reply).toBeOK()
    return reply.json()
  }
  const { chains } = await (await request.get('/api/v1/chains')).json()
  const { id: chain, samples } = chains.find(({ id }: { id: string }) => id === 'eip155:31337')
  const graph = graphSchema.parse({
    format: 'phat.graph/1',
    name: 'Sample token watch',
    nodes: [
      { id: 'seen', brick, version: 1, config: { chain, contract: samples[0].address, decimals: 18, ...config }, position: { x: 0, y: 0 } },
      { id: 'write', brick: 'feed-write', version: 1, config: { description: 'SAMPLE' }, position: { x: 344, y: 0 } },
    ],
    wires: [{ from: { node: 'seen', port: 'value' }, to: { node: 'write', port: 'value' } }],
    meta: {},
  })
  const terms = termsOf(bundleOf(graph), 4)
  const { instance } = await post('quotes', { graph, targets: terms.targets, committee: terms.committee })
  const owner = createOwner(instance, randomUUID())
  const { id } = await post('deployments', { graph, signed: owner.deploy(terms) })
  return { id: String(id), act: (action: 'pause' | 'close') => post(`deployments/${id}/${action}`, { signed: owner.act(action, id) }) }
}
