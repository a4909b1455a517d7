import { zeroAddress } from 'viem'
import { expect, onTestFinished, test } from 'vitest'
import { bricks } from '../../../bricks'
import { createStore } from '../../adapters/prisma/store'
import { catalogueOf } from '../../workflow/compile/resolve'
import type { Graph } from '../../workflow/graph/graph'
import { deployGraph, feedGraph, guardedGraph, openInstallation, pressRun } from '../testing/installation.fixture'
import { untilFinal } from '../testing/until-final.fixture'
import { assessDeployments } from './assess-deployments'

/** A feed of a balance in the finalized block. */
function readingGraph(block: string, trigger?: Parameters<typeof feedGraph>[1]): Graph {
  const graph = feedGraph('', trigger)
  const config = { chain: 'eip155:31337', mode: 'balance', account: zeroAddress, retries: 0, block }
  const read = { id: 'select', brick: 'evm-read', version: 3, config, position: { x: 0, y: 0 } }
  return {
    ...graph,
    nodes: [...graph.nodes.filter(({ id }) => id !== 'fetch' && id !== 'select'), read],
    wires: [{ from: { node: 'start', port: 'run' }, to: { node: 'select', port: 'run' } }, ...graph.wires.slice(2)],
  }
}

test('while the only node’s final block has gone back, readers wait and are not healthy, and other feeds are written', async () => {
  // The final block’s state must be readable, so the lag is shorter than what a full node keeps.
  const installation = await openInstallation({}, { finalityLag: 4 })
  const { engine, node, clock, settings, source } = installation
  const store = createStore(settings.databaseUrl, { connections: 1 })
  onTestFinished(() => store.close().then(installation.close))
  if (!node) throw new Error('The installation has no node.')
  await engine.start()
  const reader = await deployGraph(installation, readingGraph('finalized'), 4, { validityMs: 600_000 })
  const writer = await deployGraph(installation, guardedGraph(source.origin), 4)
  const soon = <Value>(read: () => Promise<Value>) => expect.poll(() => clock.advance(3_000).then(read), { timeout: 60_000 })
  const healthOf = async (id: string) => (await assessDeployments({ ...engine, store, clock, catalogue: catalogueOf(bricks) })).get(id)
  expect((await untilFinal(installation, await pressRun(installation, reader))).run.status).toBe('settled')

  node.answers.eth_getBlockByNumber = ([tag], pass) => (tag === 'finalized' ? pass(['0x1', false]) : undefined)
  const written = await pressRun(installation, writer)
  await expect.poll(async () => (await engine.getRun(written)).settlements, { timeout: 60_000 }).toMatchObject([{ status: 'included' }])
  const waiting = await pressRun(installation, reader)
  const message = expect.stringMatching(/RPC node 1 of .* is behind: its finalized block 1 is older than block/)
  await soon(() => healthOf(reader)).toMatchObject({ state: 'failing', problem: { cause: 'node_behind', message } })
  await soon(() => engine.getRun(waiting)).toMatchObject({ run: { status: 'observing', reason: message } })
  expect((await engine.health()).lags).toMatchObject([{ problem: expect.stringContaining(new URL(node.url).host) }])
  expect(await healthOf(writer)).toMatchObject({ state: 'healthy' })

  // This run would later write the value of its due time, so it stops waiting.
  const scheduled = await deployGraph(installation, readingGraph('final-at-time', { brick: 'interval', config: { everyMs: 10_000 } }), 4)
  await soon(() => healthOf(scheduled)).toMatchObject({ lastOutcome: 'failed', lastWriteMs: null })

  delete node.answers.eth_getBlockByNumber
  await soon(store.nodeLags).toEqual([])
  expect((await untilFinal(installation, waiting)).run.status).toBe('settled')
})
