import { afterAll, expect, onTestFinished, test, vi } from 'vitest'
import { startLoopback } from '../../adapters/http/loopback.fixture'
import { pairsGraph } from '../../protocol/agree/pairs.fixture'
import { CHAIN, deviation, feedWrite, openQueue, rowGraph } from '../coordinator/queue.fixture'
import { OPERATORS, openQueueSuite } from '../coordinator/queue-suite.fixture'
import { chainOf } from '../deps'
import { pressRun } from '../testing/installation.fixture'
import { secondGeneration } from '../testing/second-generation.fixture'
import { watchChain } from '../tx-monitor/watch-chain'
import { assessDeployments } from './assess-deployments'

const source = await startLoopback((request, response) =>
  response.writeHead(request.url === '/btc' ? 404 : 200, { 'content-type': 'application/json' }).end('{"price":"150"}'),
)
const { coordinator, watchAlerts, pass } = await openQueueSuite({ allow: [source.host] })
const { deps, installation } = coordinator
const chain = chainOf(deps, CHAIN)
afterAll(() => Promise.all([coordinator.close(), source.close()]))

const healthOf = async (id) => (await assessDeployments(deps, { ids: [id], isEngineUp: true })).get(id)

/** Follows the chain’s transactions, none of which becomes final. */
async function watchWithoutFinality() {
  const final = await chain.final()
  vi.spyOn(chain, 'final').mockResolvedValue(final)
  const watcher = watchChain(deps, chain)
  onTestFinished(() => watcher.stop())
}

test('a feed that a group leaves out is failing as soon as the others are mined', async () => {
  const feeds = await openQueue(coordinator, pairsGraph({ origin: source.origin }), secondGeneration(OPERATORS, { group: true }))
  await watchWithoutFinality()
  await pressRun(installation, feeds.id)
  await expect.poll(() => feeds.step().then(() => healthOf(feeds.id))).toMatchObject({ failingFeeds: [{ node: 'btc-feed' }] })
  expect(await feeds.runs()).toMatchObject([{ status: 'settling' }])
  await feeds.act('pause')
})

test('a transaction that a node accepts and forgets makes its feed late, although the next run finds nothing due', async () => {
  const feed = await openQueue(coordinator, rowGraph(deviation, feedWrite), { ...secondGeneration(OPERATORS), validityMs: 600_000 })
  const scan = await watchAlerts()
  await feed.send(100).then(feed.finish)
  const forget = vi.spyOn(chain, 'broadcast').mockResolvedValue('accepted')
  await feed.send(75).then(feed.drain)
  await feed.send(76).then(feed.drain)
  const runs = await feed.runs()
  expect(runs[2].status, runs.map(({ reason }) => reason).join('\n')).toBe('skipped')
  expect((await healthOf(feed.id)).problem).toBeNull()
  await pass(125_000)
  expect(await healthOf(feed.id)).toMatchObject({ state: 'late', lateFeeds: [{ node: 'out', chain: CHAIN }] })
  expect(await scan()).toEqual([expect.stringMatching(/A value of Pushed is due, but has not reached .* Run 2/)])

  forget.mockRestore()
  deps.sent.clear()
  await watchWithoutFinality()
  await expect.poll(() => feed.step().then(() => healthOf(feed.id))).toMatchObject({ state: 'healthy' })
  expect((await feed.rounds()).map(({ value }) => value)).toEqual([100, 75])
  expect((await scan()).slice(1)).toEqual([expect.stringMatching(/^Recovered/)])
})
