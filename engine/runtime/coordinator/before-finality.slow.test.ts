// The home chain prunes state as geth does, and none of these tests’ writes becomes final.

import { zeroAddress } from 'viem'
import { afterAll, describe, expect, test, vi } from 'vitest'
import { Fault } from '../../../bricks/kit'
import { openChains } from '../../host/start/open-chains'
import { chainOf } from '../deps'
import { openCoordinator } from '../member/coordinator.fixture'
import { feedGraph, pressRun } from '../testing/installation.fixture'
import { placeReceiver } from '../testing/receivers.fixture'
import { chainKeys, startSavedChain } from '../testing/saved-chain.fixture'
import { secondGeneration } from '../testing/second-generation.fixture'
import { startWatchers } from '../testing/watchers.fixture'
import { CHAIN, deviation, feedWrite, LOGGING, openQueue, pay, rowGraph, sum } from './queue.fixture'
import { OPERATORS } from './queue-suite.fixture'

const OTHER = 'eip155:7331'
const at = await openCoordinator({}, { finalityLag: 600 })
const { installation, deps } = at
const { settings, stateFile, engine } = installation
const { anvil } = await startSavedChain({ stateFile: `${stateFile}.other.json`, chainId: 7331, blockTimeSeconds: 1, mixedMining: true })
const chains = [{ ...settings.chains[0], id: OTHER, chainId: 7331, name: 'Other chain', rpcUrls: [anvil.url] }]
for (const known of [deps.chains, engine.chains]) known.set(OTHER, openChains({ ...settings, chains }, chainKeys.relayer).get(OTHER))
for (const operator of OPERATORS) at.startNode(operator)
const watchers = await startWatchers(deps)
afterAll(() => watchers.stop().then(anvil.stop).then(at.close))

const limit = { id: 'limit', brick: 'jump-limit', version: 1, config: { percent: '20' } }
const down = new Fault('chain_unreachable', 'It is down.', { remedy: 'Start it.', retry: true })

/** Replaces a graph’s Webhook with a manual trigger and a source. */
function polled({ nodes: [, ...nodes], wires, ...graph }) {
  const head = feedGraph(installation.source.origin)
  const rewired = wires.map(({ from, to }) => ({ from: from.node === 'in' ? { ...from, node: 'agree' } : from, to }))
  return { ...graph, nodes: [...head.nodes.slice(0, -1), ...nodes], wires: [...head.wires.slice(0, -1), ...rewired] }
}

async function open(graph, terms) {
  const queue = await openQueue(at, graph, { validityMs: 600_000, ...terms })
  const after = (read) =>
    expect.poll(
      () =>
        queue
          .step()
          .then(() => watchers.kick(CHAIN))
          .then(read),
      { timeout: 60_000 },
    )
  return {
    ...queue,
    after,
    shows: (...values) => after(async () => (await queue.rounds()).map(({ value }) => value)).toEqual(values),
    /** Runs the workflow with a value, until the next run may start. */
    async move(value: number) {
      installation.setPrice(String(value))
      await (graph.nodes[0].brick === 'webhook' ? queue.send(value) : pressRun(installation, queue.id))
      await after(() => queue.runs().then((runs) => runs.at(-1))).toSatisfy(
        ({ letsNextStart, status }) => letsNextStart || status === 'skipped',
      )
    },
  }
}

describe.each([
  ['a polled feed of simulated workers', polled, []],
  ['a pushed feed of four nodes', (graph) => graph, OPERATORS],
])('%s', (_, shape, operators) => {
  test('follows each move once, also while its other chain is down', async () => {
    const feed = await open(shape(rowGraph(limit, deviation, feedWrite)), {
      ...secondGeneration(operators),
      targets: { out: [CHAIN, OTHER].map((chain) => ({ chain, contract: 'feed' })) },
      chains: { [CHAIN]: { controller: zeroAddress }, [OTHER]: { controller: zeroAddress } },
    })
    await feed.move(100)
    await feed.shows(100)
    // While a setup transaction is open on the other chain, every step would wait 8 s for each run.
    const [first] = await feed.runs()
    await feed.after(() => deps.store.settlements(first.id)).toHaveLength(2)
    for (const method of ['call', 'head', 'sign']) vi.spyOn(chainOf(deps, OTHER), method).mockRejectedValue(down)
    for (const value of [90, 91, 75, 10, 76, 65]) await feed.move(value)
    await feed.shows(100, 90, 75, 65)
  })
})

test('a call lets the feed beside it go on, and is made once', async () => {
  const graph = polled(rowGraph(sum, feedWrite))
  graph.nodes.push({ ...graph.nodes[0], ...pay, id: 'pay' })
  graph.wires.push({ from: { node: 'sum', port: 'value' }, to: { node: 'pay', port: 'value' } })
  const { address } = await placeReceiver(installation, LOGGING)
  const targets = { out: [{ chain: CHAIN, contract: 'feed' }], pay: [{ chain: CHAIN, contract: address }] }
  const feed = await open(graph, { ...secondGeneration(OPERATORS), targets })
  for (const value of [1, 2, 3]) await feed.move(value)
  await feed.shows(1, 3, 6)
  await feed.after(() => feed.paid(address)).toEqual([1, 3, 6])
})

test('the next run makes an expired write good', async () => {
  const feed = await open(polled(rowGraph(limit, deviation, feedWrite)), { ...secondGeneration(OPERATORS), validityMs: 60_000 })
  await feed.move(100)
  await feed.shows(100)
  const outage = vi.spyOn(chainOf(deps, CHAIN), 'sign').mockRejectedValue(down)
  await feed.move(90)
  await feed.move(90)
  expect((await feed.runs()).at(-1).reason).toMatch(/did not move.*Compared with the write of run 2, which had not reached/)
  await at.pass(61_000)
  outage.mockRestore()
  await feed.shows(100)
  await feed.move(90)
  await feed.shows(100, 90)
})
