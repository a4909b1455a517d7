import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest'
import { Fault } from '../../bricks/kit'
import { withChainReads } from '../adapters/evm'
import { startLoopback } from '../adapters/http/loopback.fixture'
import { connect } from '../adapters/prisma/connect'
import { startRelay } from '../adapters/prisma/relay.fixture'
import { createStore } from '../adapters/prisma/store'
import { readerOf } from '../protocol/chain-watch/reader'
import { chainOverHttp } from '../protocol/observe/chain-reads'
import { createCachedChainReader } from './chain-triggers/cached-chain-reader'
import { createChainPoller } from './chain-triggers/poll-chain'
import { openEmitter, wokenGraph } from './chain-triggers/watched.fixture'
import { askMembers } from './coordinator/ask-members'
import { driveRun } from './coordinator/drive'
import { prepare } from './coordinator/prepare'
import { feedWrite, openQueue, rowGraph } from './coordinator/queue.fixture'
import type { RuntimeDeps } from './deps'
import { openCoordinator, type TestCoordinator } from './member/coordinator.fixture'
import { drawnRun } from './member/drive.fixture'
import { openAccount } from './relayer/open-account'
import { loadVersion } from './runs/load'
import { deployGraph } from './testing/installation.fixture'
import { secondGeneration, testOperators } from './testing/second-generation.fixture'

let at: TestCoordinator
let relay: Awaited<ReturnType<typeof startRelay>>
let deps: RuntimeDeps
beforeAll(async () => {
  at = await openCoordinator()
  relay = await startRelay(at.installation.settings.databaseUrl)
  deps = { ...at.deps, store: createStore(relay.url, { connections: 2 }) }
})
afterAll(async () => {
  await deps.store.close()
  relay.close()
  await at.close()
})

test.each([
  ['Prisma', 'instance', () => deps.store.instance()],
  ['a prepared statement', 'enclave_claims', () => deps.store.enclaveClaims([], 0)],
])('a request to a member is repeated if %s loses its connection during it', async (_, text, read) => {
  relay.onNext(text, 'lost reply')
  const responses = askMembers(testOperators('North'), at.clock, read)
  onTestFinished(responses.stop)
  await responses.changed(10_000)
  expect(responses.transientErrors.map(({ fault }) => fault.code)).toEqual(['database_down'])
  await expect.poll(() => responses.answers).toHaveLength(1)
})

test('a message is not sent again because its success could not be stored', { timeout: 60_000 }, async () => {
  let received = 0
  const hook = await startLoopback((_, response) => {
    if (++received === 1) relay.onNext('effect.done', 'lost query')
    response.end('taken')
  })
  onTestFinished(() => hook.close())
  const notify = { id: 'tell', brick: 'notify', version: 1, config: { url: `${hook.origin}/hook`, message: 'It is {{value}}.' } }
  at.installation.settings.allow.push(hook.host)
  const run = await (await openQueue(at, rowGraph(notify), { targets: {} })).send(1)
  await drawnRun(deps, run.run)
  const drive = async () => driveRun(deps, await deps.store.run(run.run))
  await expect(drive().catch(Fault.from)).resolves.toMatchObject({ code: 'database_down' })
  await drive()
  expect([received, (await deps.store.run(run.run)).status]).toEqual([1, 'settled'])
})

test('a run on nodes is left as it is if the database is lost while it is prepared', { timeout: 60_000 }, async () => {
  const operators = testOperators('North', 'East', 'South', 'West')
  for (const operator of operators) at.startNode(operator)
  await openAccount(deps, deps.chains.get(deps.homeChain))
  const queue = await openQueue(at, rowGraph(feedWrite), secondGeneration(operators))
  const run = await deps.store.run((await queue.send(1)).run)
  const loaded = { run, ...(await loadVersion(deps, run.deploymentId, run.version)) }
  relay.onNext('neighbour_times', 'lost reply')
  await expect(prepare(deps, loaded).catch(Fault.from)).resolves.toMatchObject({ code: 'database_down' })
  expect(await deps.store.run(run.id)).toMatchObject({ status: 'due', reason: run.reason })
})

test('a threshold fires once although the reply to its commit is lost', async () => {
  const { anvil, settings } = at.installation
  const { emit, receiver } = await openEmitter(anvil.url)
  const read = { chain: deps.homeChain, mode: 'call', contract: receiver, function: 'price() returns (uint256)', decimals: 0 }
  const graph = wokenGraph('chain-threshold', { ...read, when: 'below', line: '10', rearm: '15', everyBlocks: 1 })
  const id = await deployGraph(at.installation, graph, 4)
  const http = withChainReads({}, { nodes: settings.chains, clock: at.clock })
  const reader = createCachedChainReader(readerOf(chainOverHttp(http), deps.homeChain))
  const poller = createChainPoller(deps, reader)
  await emit(5)
  relay.onNext('keep_sighted', 'lost reply')
  await expect(poller.pollOnce(new Set())).rejects.toThrow()

  await at.pass(3_600_000)
  at.installation.clock.shiftWallClock(3_600_000)
  reader.renew()
  await poller.pollOnce(new Set())
  const direct = await connect(settings.databaseUrl)
  onTestFinished(() => direct.end())
  expect((await direct.query('select name from sighting where deployment_id = $1', [id])).rows).toHaveLength(1)
})
