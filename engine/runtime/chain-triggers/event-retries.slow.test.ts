import pg from 'pg'
import { afterAll, beforeAll, expect, onTestFinished, test, vi } from 'vitest'
import { TRANSFERS } from '../../../bricks/substrate-event/transfer.fixture'
import { withChainReads } from '../../adapters/evm'
import { refuse } from '../../adapters/evm/public-node.fixture'
import { verifyEvidence } from '../../analysis/dry-run/verify-evidence'
import { phatFeedAbi, sampleReceiverAbi } from '../../contracts/abi.gen'
import { readerOf } from '../../protocol/chain-watch/reader'
import { chainOverHttp } from '../../protocol/observe/chain-reads'
import { driveRun } from '../coordinator/drive'
import { memberTask } from '../coordinator/member-task'
import { observe } from '../coordinator/observe'
import { openCoordinator, type TestCoordinator } from '../member/coordinator.fixture'
import { receiverOf } from '../member/counter.fixture'
import { drawnRun, observeRun, settleRun } from '../member/drive.fixture'
import { bundleOf, termsOf } from '../testing/installation.fixture'
import { secondGeneration, testOperators } from '../testing/second-generation.fixture'
import { createCachedChainReader } from './cached-chain-reader'
import { createChainPoller } from './poll-chain'
import { searchPrunedGaps } from './search-gaps'
import { prunedFault, SUBSTRATE_CHAIN, simulateSubstrate } from './simulated-substrate.fixture'
import { createRunStarter } from './start-runs'
import { createEventProofKeeper } from './store-event-proofs'
import { openEmitter, PRICE_SET, wokenGraph } from './watched.fixture'

const operators = testOperators('North', 'East', 'South', 'West')
const SLOW = { timeout: 180_000 }
let at: TestCoordinator
let database: pg.Pool
let substrate: ReturnType<typeof simulateSubstrate>
const API = 'https://api.test/count'
const UP = { status: 200, body: '{"count":7}' }
const DOWN = { status: 503, body: '' }
let apiReply = UP
beforeAll(async () => {
  async function request({ url, body }) {
    return url === API
      ? { ...apiReply, headers: {}, receivedAtMs: at.clock.nowMs() }
      : { status: 200, body: JSON.stringify({ result: await substrate.request(JSON.parse(body)) }) }
  }
  at = await openCoordinator({}, { finalityLag: 2, sources: { request } })
  database = new pg.Pool({ connectionString: at.installation.settings.databaseUrl })
  for (const operator of operators) at.startNode(operator)
}, 180_000)
afterAll(() => database.end().then(at.close))

async function pass(ms: number) {
  await at.pass(ms)
  at.installation.clock.shiftWallClock(ms)
  await at.installation.node.finalize()
}

const brick = (id, name, version, config = {}) => ({ id, brick: name, version, config, position: { x: 0, y: 0 } })
const wire = (from, port, to, input = 'value') => ({ from: { node: from, port }, to: { node: to, port: input } })

async function deploy(graph, reader, committee = [], contract = 'feed') {
  const { deps, clock } = at
  const { engine, owner } = at.installation
  const bundle = bundleOf(graph)
  const sign = ({ act }, more = {}) => owner.sign({ ...act, expiryMs: clock.nowMs() + 600_000, ...more })
  const terms = { ...termsOf(bundle, 4), ...secondGeneration(committee), targets: { write: [{ chain: deps.homeChain, contract }] } }
  const { deployment: id } = await engine.deploy({
    signed: sign(owner.deploy(terms, graph.name)),
    bundleText: bundle.text,
    name: graph.name,
  })
  const text = { version: 2, name: graph.name, address: owner.key }
  const act = (action, more = {}) => engine.act(sign(owner.act('run', id), { action, text, ...more }))
  onTestFinished(() => act('close'))
  async function poll() {
    const poller = createChainPoller(deps, createCachedChainReader(reader))
    while ((await poller.pollOnce(new Set())).isBehind);
  }
  async function next() {
    await poll()
    await createRunStarter(deps, () => reader, reader.chain)()
    return (await database.query(`select id from run where deployment_id = $1 and status = 'due'`, [id])).rows[0]?.id
  }
  await pass(5_000)
  await poll()
  return {
    id,
    act,
    async upgrade(change = {}) {
      const signed = sign(owner.upgrade(id, { ...terms, ...change }, graph.name))
      await engine.deploy({ signed, bundleText: bundle.text, name: graph.name })
    },
    poll,
    next,
    async parkNext() {
      const run = await next()
      await vi.waitFor(async () => {
        await driveRun(deps, await deps.store.run(run))
        const stored = await deps.store.run(run)
        await at.installation.node.finalize()
        expect(stored.waitsFor, stored.reason).toBe('owner')
      }, 30_000)
      return run
    },
    retry: async (run) => (await act('retry', { run, slot: -1 })).run,
    items: async () =>
      (await database.query('select * from open_item where deployment_id = $1 and closed_ms is null order by run_number', [id])).rows,
  }
}

/** Makes a graph write the count that the API returns. */
function addApi(graph) {
  graph.nodes.push(
    brick('api', 'http-fetch', 6, { url: API, retries: 0 }),
    brick('count', 'json-select', 6, { path: '$.count', as: 'decimal' }),
    brick('agree', 'identical', 1),
  )
  graph.wires = [
    wire('start', 'run', 'api', 'run'),
    wire('api', 'body', 'count', 'json'),
    wire('count', 'value', 'agree'),
    wire('agree', 'value', 'write'),
  ]
  return graph
}

/** Deploys a workflow that reads the price in each event’s block, and writes it. */
async function deployReader({ committee = [], to = 'contract', through = [], trigger = null, readsApi = false } = {}) {
  const { anvil, settings, node } = at.installation
  const chain = settings.homeChain
  const [{ emit, miner, receiver }, target] = [await openEmitter(anvil.url), await openEmitter(anvil.url)]
  const read = { chain, mode: 'call', contract: receiver, function: 'price() returns (uint256)' }
  const graph = trigger
    ? wokenGraph('chain-threshold', { ...read, ...trigger }, to)
    : wokenGraph('chain-event', { chain, contract: receiver, event: PRICE_SET }, to)
  if (readsApi) addApi(graph)
  else if (!trigger) {
    graph.nodes.push(brick('read', 'evm-read', 3, read), brick('agree', 'median', 1), ...through)
    const row = ['read', 'agree', ...through.map(({ id }) => id), 'write']
    graph.wires = [wire('start', 'run', 'read', 'run'), ...row.slice(1).map((id, index) => wire(row[index], 'value', id))]
  }
  const reader = readerOf(chainOverHttp(withChainReads({}, { nodes: settings.chains, clock: at.clock })), chain)
  const deployment = await deploy(graph, reader, committee, to === 'feed' ? to : target.receiver)
  async function emitEach(...prices) {
    for (const price of prices) await emit(price).then(() => pass(2_000))
  }
  return {
    ...deployment,
    miner,
    emit: emitEach,
    async prune() {
      await deployment.poll()
      const oldest = await miner.getBlockNumber()
      const pruned = refuse('state not available: historical state 0x01')
      node.answers.eth_call = ([call, block], forward) =>
        call.to.toLowerCase() === receiver.toLowerCase() && block.blockHash
          ? miner.getBlock({ blockHash: block.blockHash }).then(({ number }) => (number < oldest ? pruned() : forward([call, block])))
          : undefined
    },
    addArchive: () => delete node.answers.eth_call,
    async written() {
      const source =
        to === 'feed'
          ? { address: await receiverOf(at, deployment.id), abi: phatFeedAbi, eventName: 'AnswerUpdated' }
          : { address: target.receiver, abi: sampleReceiverAbi, eventName: 'PriceSet' }
      return (await miner.getContractEvents({ ...source, fromBlock: 0n })).map(({ args }) => Number(args.current ?? args.price))
    },
  }
}

test.each([
  ['simulated workers', []],
  ['operators', operators],
])('with %s, a pruned event blocks no other, and its retry makes its call once', SLOW, async (_, committee) => {
  const { engine } = at.installation
  const orders = await deployReader({ committee })
  await orders.emit(1)
  await orders.prune()
  const first = await orders.parkNext()
  await orders.emit(2)
  await settleRun(at, await orders.next())
  if (committee.length === 0) await expect(orders.retry(first)).rejects.toThrow('still lack the state')
  else
    expect(await settleRun(at, await orders.retry(first))).toMatchObject({
      status: 'refused',
      reason: expect.stringContaining('archive node'),
    })

  await orders.act('pause')
  await pass(8 * 3_600_000)
  await orders.act('resume', { catchUp: true })
  const items = await orders.items()
  expect(items).toMatchObject([{ can_retry: true, remedy: expect.stringContaining('archive node') }])
  orders.addArchive()
  const retry = await orders.retry(items[0].run_id)
  expect(await settleRun(at, retry)).toMatchObject({ status: 'settled' })
  await expect(orders.retry(items[0].run_id)).rejects.toMatchObject({ code: 'retry_refused' })
  expect([await orders.written(), await orders.items(), (await at.deps.store.run(first)).status]).toEqual([[2, 1], [], 'cancelled'])
  const { checks } = await verifyEvidence(JSON.parse(JSON.stringify(await engine.getEvidence(retry))), at.deps.catalogue)
  expect(checks.filter(({ ok }) => !ok)).toEqual([])
})

test('an old event sets no feed back, and overwrites no state', SLOW, async () => {
  const feed = await deployReader({ to: 'feed', through: [brick('new', 'dedupe', 2)] })
  await feed.emit(1, 2)
  await feed.prune()
  const parked = [await feed.parkNext(), await feed.parkNext()]
  feed.addArchive()
  for (const run of parked.toReversed()) await settleRun(at, await feed.retry(run))
  expect(await feed.written()).toEqual([2])

  const delayed = await deployReader({ through: [brick('before', 'previous', 1)] })
  await delayed.emit(1, 2, 3)
  await delayed.prune()
  const [first, second, third] = [await delayed.parkNext(), await delayed.parkNext(), await delayed.parkNext()]
  delayed.addArchive()
  for (const run of [second, third]) await settleRun(at, await delayed.retry(run))
  await expect(delayed.retry(first)).rejects.toThrow('would overwrite the newer state')
  await at.deps.store.expireEventRetries(at.clock.nowMs() + 1, at.clock.nowMs())
  expect([await delayed.items(), await at.deps.store.run(first)]).toMatchObject([[{ can_retry: false }], { status: 'cancelled' }])
})

test('a threshold crossing that members cannot verify is retried too', SLOW, async () => {
  const alarm = await deployReader({ trigger: { decimals: 0, when: 'above', line: '10', rearm: '5', everyBlocks: 1 } })
  await alarm.emit(20)
  await alarm.prune()
  const run = await alarm.parkNext()
  await expect(alarm.retry(run)).rejects.toThrow('still lack the state')
  alarm.addArchive()
  await settleRun(at, await alarm.retry(run))
  expect(await alarm.written()).toEqual([20])
})

test('queued Substrate events outlast their state, and those of a pruned gap are found with an archive node', SLOW, async () => {
  substrate = simulateSubstrate(at.clock)
  const { chain, reader } = substrate
  const base = wokenGraph('new-block', {})
  const start = brick('start', 'substrate-event', 1, { chain: SUBSTRATE_CHAIN, ...TRANSFERS })
  const payouts = await deploy({ ...base, nodes: [start, base.nodes[1]], wires: [wire('start', 'amount', 'write')] }, reader)
  const client = { settings: {}, eventProof: async (block) => [block] }
  const keepProofs = createEventProofKeeper({ ...at.deps, substrateChains: new Map([[SUBSTRATE_CHAIN, client]]) }, SUBSTRATE_CHAIN)
  chain.refuse = (_, block) => (block < chain.head() - 256 ? prunedFault() : undefined)
  chain.transfer(chain.head() + 1, 1, 2)
  await pass(5_000)
  await payouts.poll()
  await keepProofs()
  chain.transfer(chain.head() + 100, 3)
  await pass(2_400_000)
  for (const _ of [1, 2]) {
    const run = await payouts.next()
    await keepProofs()
    expect(await settleRun(at, run)).toMatchObject({ status: 'settled' })
  }
  await keepProofs()
  expect((await database.query('select from event_proof')).rowCount).toBe(0)

  const search = () => searchPrunedGaps(at.deps, () => reader, SUBSTRATE_CHAIN).then(payouts.items)
  expect(await search()).toMatchObject([{ can_retry: false, remedy: expect.stringContaining('archive node') }])
  chain.refuse = () => undefined
  const items = await search()
  expect(items).toMatchObject([{ can_retry: true }])
  expect(await settleRun(at, await payouts.retry(items[0].run_id))).toMatchObject({ status: 'settled' })
})

const COMMITTEES = [
  ['simulated workers', []],
  ['operators', operators],
]

/** Deploys a workflow that reads the API, and starts the run of one event while the API gives `reply`. */
async function startEvent(committee, reply) {
  const orders = await deployReader({ committee, readsApi: true })
  await orders.emit(1)
  apiReply = reply
  onTestFinished(() => {
    apiReply = UP
  })
  return { ...orders, first: await orders.next() }
}

/** Drives a run whose coordinator gets only the signatures of the first `heard` nodes, although `signing` nodes sign. */
function settleWithFewSignatures(run, { signing, heard }) {
  async function attest(task, agreement) {
    const place = operators.findIndex(({ address }) => address === task.worker.address)
    const signatures = place < signing ? await at.deps.nodes.attest(task, agreement) : []
    return place < heard ? signatures : []
  }
  return settleRun({ ...at, deps: { ...at.deps, nodes: { ...at.deps.nodes, attest } } }, run)
}

test.each(COMMITTEES)('with %s, an event that met a 503 twice is answered once by five retries at once', SLOW, async (_, committee) => {
  const orders = await startEvent(committee, DOWN)
  expect(await settleRun(at, orders.first)).toMatchObject({ status: 'refused' })
  const second = await orders.retry(orders.first)
  expect(await settleRun(at, second)).toMatchObject({ status: 'refused' })
  expect(await orders.items()).toMatchObject([{ run_id: second, can_retry: true }])

  apiReply = UP
  const results = await Promise.allSettled(Array.from({ length: 5 }, () => orders.retry(second)))
  const started = results.flatMap(({ value }) => value ?? [])
  expect(started).toHaveLength(1)
  await settleRun(at, started[0])
  await orders.act('pause')
  await orders.act('resume', { catchUp: true })
  expect([await orders.next(), await orders.written(), await orders.items()]).toEqual([undefined, [7], []])
})

test('a Substrate event that met a 503 is retried', SLOW, async () => {
  substrate = simulateSubstrate(at.clock)
  const base = wokenGraph('new-block', {})
  const start = brick('start', 'substrate-event', 1, { chain: SUBSTRATE_CHAIN, ...TRANSFERS })
  const payouts = await deploy(addApi({ ...base, nodes: [start, base.nodes[1]] }), substrate.reader)
  substrate.chain.transfer(substrate.chain.head() + 1, 1)
  await pass(5_000)
  apiReply = DOWN
  const first = await settleRun(at, await payouts.next())
  apiReply = UP
  expect([first.status, (await settleRun(at, await payouts.retry(first.id))).status]).toEqual(['refused', 'settled'])
})

test.each(COMMITTEES)('with %s, an event whose failure was signed without a report is retried', SLOW, async (_, committee) => {
  const orders = await startEvent(committee, { status: 200, body: '{"count":-1}' })
  expect(await settleRun(at, orders.first)).toMatchObject({ status: 'failed' })
  expect(await at.deps.store.attestations(orders.first)).not.toEqual([])
  apiReply = UP
  await settleRun(at, await orders.retry(orders.first))
  expect([await orders.written(), await orders.items()]).toEqual([[7], []])
})

test('events that expired in the queue, or after their agreement, while the engine was down are retried', SLOW, async () => {
  const orders = await startEvent(operators, UP)
  await orders.emit(2)
  await orders.poll()
  await vi.waitFor(async () => expect(await observeRun(at, orders.first)).toMatchObject({ status: 'attesting' }), 30_000)
  await pass(8 * 3_600_000)
  await settleRun(at, orders.first)
  await orders.next()
  const items = (await orders.items()).filter(({ can_retry }) => can_retry)
  expect(items.map(({ cause }) => cause)).toEqual(['run_interrupted', 'sighting_too_old'])
  for (const { run_id } of items) await settleRun(at, await orders.retry(run_id))
  expect(await orders.written()).toEqual([7, 7])
})

test('an event whose run an admin’s pause has cancelled after its agreement is retried', SLOW, async () => {
  const orders = await startEvent(operators, UP)
  let paused: Promise<unknown> | undefined
  function attest() {
    paused ??= at.installation.engine.applyAdminOrder(orders.id, { action: 'pause', reason: 'Maintenance.' })
    return paused.then(() => [])
  }
  const deps = { ...at.deps, nodes: { ...at.deps.nodes, attest } }
  expect(await settleRun({ ...at, deps }, orders.first)).toMatchObject({ status: 'cancelled' })
  await at.installation.engine.applyAdminOrder(orders.id, { action: 'resume', catchUp: true })
  expect(await orders.items()).toMatchObject([{ run_id: orders.first, can_retry: true }])
  await settleRun(at, await orders.retry(orders.first))
  expect([await orders.next(), await orders.written(), await orders.items()]).toEqual([undefined, [7], []])
})

test('an event whose observations never arrived is observed again by its retry', SLOW, async () => {
  const orders = await startEvent(operators, UP)
  async function observeUnheard(task) {
    await at.deps.nodes.observe(task)
    throw new Error('The connection was reset.')
  }
  const deps = { ...at.deps, nodes: { ...at.deps.nodes, observe: observeUnheard } }
  expect(await settleRun({ ...at, deps }, orders.first)).toMatchObject({ status: 'refused' })
  await settleRun(at, await orders.retry(orders.first))
  expect([await orders.written(), await orders.items()]).toEqual([[7], []])
})

test('an event that some nodes are known to have signed offers no retry', SLOW, async () => {
  const orders = await startEvent(operators, UP)
  await settleWithFewSignatures(orders.first, { signing: 2, heard: 2 })
  expect(await orders.items()).toMatchObject([{ can_retry: false, remedy: expect.stringContaining('a worker has signed') }])
  await expect(orders.retry(orders.first)).rejects.toMatchObject({ code: 'retry_refused' })
})

test('nodes whose signatures were lost refuse a second answer, and no other committee is asked', SLOW, async () => {
  const orders = await startEvent(operators, UP)
  await settleWithFewSignatures(orders.first, { signing: 4, heard: 0 })
  const retry = await settleRun(at, await orders.retry(orders.first))
  expect(retry).toMatchObject({ status: 'failed', reason: expect.stringContaining('already signed the same event') })
  await orders.upgrade({ committee: secondGeneration(operators.slice(0, 1)).committee })
  await expect(orders.retry(retry.id)).rejects.toThrow('The committee has changed')
  expect([await orders.written(), await orders.items()]).toMatchObject([[], [{ run_id: retry.id }]])
})

test('an event that an upgrade has queued again gets no second run after its retry', SLOW, async () => {
  const orders = await startEvent([], DOWN)
  const { deps } = at
  const loaded = await drawnRun(deps, orders.first)
  const task = await memberTask(deps, loaded)
  await orders.upgrade()
  await observe(deps, loaded, task)
  apiReply = UP
  await settleRun(at, await orders.retry(orders.first))
  expect([await orders.next(), await orders.written()]).toEqual([undefined, [7]])
})

test('an event that a reorg has moved and run again is not retried', SLOW, async () => {
  const orders = await deployReader({ readsApi: true })
  const snapshot = await orders.miner.snapshot()
  await orders.emit(1)
  apiReply = DOWN
  const first = await settleRun(at, await orders.next())
  apiReply = UP
  await orders.miner.revert({ id: snapshot })
  await pass(30_000)
  await orders.emit(1)
  await settleRun(at, await orders.next())
  await expect(orders.retry(first.id)).rejects.toThrow('Run 2 has already handled this event')
  expect(await orders.written()).toEqual([7])
})
