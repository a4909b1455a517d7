import { afterAll, expect, onTestFinished, test, vi } from 'vitest'
import { startLoopback } from '../../adapters/http/loopback.fixture'
import { verifyEvidence } from '../../analysis/dry-run/verify-evidence'
import { pairsGraph } from '../../protocol/agree/pairs.fixture'
import { assessDeployments } from '../health/assess-deployments'
import { bundleOf, pressRun, termsOf } from '../testing/installation.fixture'
import { secondGeneration } from '../testing/second-generation.fixture'
import { openQueue, rowGraph } from './queue.fixture'
import { OPERATORS, openQueueSuite } from './queue-suite.fixture'

/** The response body of each pair’s source. Without one, the source responds with 404. */
const bodies: Record<string, (() => string) | undefined> = {}
const source = await startLoopback((request, response) => {
  const body = bodies[request.url?.slice(1) ?? '']?.()
  response.writeHead(body ? 200 : 404, { 'content-type': 'application/json' }).end(body ?? '{}')
})
const { coordinator, openItems, watchAlerts } = await openQueueSuite({ allow: [source.host] })
const { deps, installation } = coordinator
afterAll(() => Promise.all([coordinator.close(), source.close()]))

const price = (value: number) => () => `{"price":"${value}"}`
const { origin } = source
const healthOf = async (id) => (await assessDeployments(deps, { ids: [id], isEngineUp: true })).get(id)

async function deploy(graph, chain = {}) {
  const queue = await openQueue(coordinator, graph, secondGeneration(OPERATORS, chain))
  async function run(start = () => pressRun(installation, queue.id)) {
    await start()
    const { id, status, reason } = (await queue.finish()).at(-1)
    const evidence = await installation.engine.getEvidence(id)
    expect(await verifyEvidence(evidence, deps.catalogue)).toMatchObject({ ok: true })
    // The next run reads the feeds at a block that is not later than its start.
    await coordinator.deps.clock.sleep(1_100)
    return { status, reason, written: evidence.reports.map(({ node }) => node), stateVersion: evidence.state.version }
  }
  return { ...queue, run }
}

test('a pair that fails and then disagrees holds up no other, and is named until it recovers', async () => {
  const feeds = await deploy(pairsGraph({ origin }))
  const scan = await watchAlerts({ failures: 2 })
  Object.assign(bodies, { btc: undefined, eth: price(3_000), sol: price(150) })
  expect(await feeds.run()).toMatchObject({
    status: 'partly_settled',
    reason: expect.stringMatching(/BTC\/USD got no value\. btc-fetch: .*404.*\(4 of 4 workers\)/),
    written: ['eth-feed', 'sol-feed'],
  })
  const { failingFeeds } = await healthOf(feeds.id)
  expect(failingFeeds).toEqual([{ node: 'btc-feed', description: 'BTC/USD', sinceMs: expect.any(Number) }])
  expect(await scan()).toEqual([])

  let count = 0
  bodies.btc = () => price(60_000 * ++count)()
  const disagreement = expect.stringMatching(/BTC\/USD got no value\. 1 of 4 workers are within/)
  expect(await feeds.run()).toEqual({ status: 'failed', reason: disagreement, written: [], stateVersion: 1 })
  expect(await scan()).toEqual([expect.stringMatching(/^Alert: .*\nBTC\/USD is not being updated\. .* 1 of 4 workers/)])

  Object.assign(bodies, { btc: () => '\u0000', eth: price(3_300) })
  const notText = expect.stringContaining('NUL')
  expect(await feeds.run()).toEqual({ status: 'partly_settled', reason: notText, written: ['eth-feed'], stateVersion: 2 })
  const problem = { cause: 'feeds_failing', message: 'BTC/USD is not being updated.', sinceMs: failingFeeds[0].sinceMs }
  expect(await healthOf(feeds.id)).toMatchObject({ state: 'failing', lastOutcome: 'failed', problem, failingFeeds })
  expect(await scan()).toHaveLength(1)

  bodies.btc = price(60_000)
  expect(await feeds.run()).toMatchObject({ status: 'settled', written: ['btc-feed'] })
  expect(await healthOf(feeds.id)).toMatchObject({ state: 'healthy', lastOutcome: 'succeeded' })
  expect((await scan()).slice(1)).toEqual([expect.stringMatching(/^Recovered: .*\nBTC\/USD is no longer failing\.$/)])
  await feeds.act('close')
}, 120_000)

test('the coordinator waits for a slow node only if it could complete a value', async () => {
  const feeds = await deploy(pairsGraph({ origin }))
  const { observe } = deps.nodes
  let answer = {}
  const hold = () => {
    answer = {}
    answer.promise = new Promise((resolve) => Object.assign(answer, { resolve }))
  }
  const slow = vi.spyOn(deps.nodes, 'observe').mockImplementation(async (task) => {
    if (task.worker.address === OPERATORS[3].address) await answer.promise
    return observe(task)
  })
  onTestFinished(() => slow.mockRestore())

  // One of the three quick nodes gets no price. The slow one responds well after the grace period.
  hold()
  let count = 0
  Object.assign(bodies, { eth: price(3_000), sol: price(150) })
  bodies.btc = () => {
    if (++count === 3) setTimeout(answer.resolve, 3_500)
    return count === 1 ? '' : price(60_000)()
  }
  expect(await feeds.run()).toMatchObject({ status: 'settled', written: ['btc-feed', 'eth-feed', 'sol-feed'] })

  // The slow node never responds, so a wait for it would outlast `finish`.
  hold()
  Object.assign(bodies, { btc: undefined, eth: price(3_300) })
  expect(await feeds.run()).toMatchObject({ status: 'partly_settled', written: ['eth-feed'] })

  expect(await healthOf(feeds.id)).toMatchObject({ failingFeeds: [{ node: 'btc-feed' }] })
  const withoutBtc = { ...pairsGraph({ origin, pairs: ['eth', 'sol'] }), name: 'A feed' }
  await feeds.upgrade(withoutBtc, { targets: termsOf(bundleOf(withoutBtc), 4).targets })
  expect(await healthOf(feeds.id)).toMatchObject({ state: 'healthy' })
}, 120_000)

test('a message that loses a value becomes an open item, whether or not its group writes another feed', async () => {
  const { nodes, ...graph } = pairsGraph({ origin })
  const webhook = { ...rowGraph().nodes[0], id: 'trigger' }
  const feeds = await deploy({ ...graph, nodes: [webhook, ...nodes.slice(1)] }, { group: true })
  Object.assign(bodies, { btc: undefined, eth: price(3_000), sol: price(150) })
  expect(await feeds.run(() => feeds.send(1))).toMatchObject({ status: 'partly_settled' })
  expect(await feeds.run(() => feeds.send(2))).toMatchObject({ status: 'failed' })
  expect(await openItems(feeds)).toMatchObject([1, 2].map((run) => ({ run, kind: 'trigger' })))
  expect(await healthOf(feeds.id)).toMatchObject({ problem: { cause: 'feeds_failing' } })
}, 120_000)
