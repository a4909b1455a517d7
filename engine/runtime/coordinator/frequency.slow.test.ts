import { afterAll, expect, test } from 'vitest'
import { startLoopback } from '../../adapters/http/loopback.fixture'
import { catalogue, graphOf, type Nodes } from '../../analysis/stress/stress.fixture'
import { compile } from '../../workflow/compile/compile'
import { invalidateReadyTargets } from '../signer-sets/ensure-target'
import { placeReceiver, revertingWith } from '../testing/receivers.fixture'
import { minerOf } from '../testing/saved-chain.fixture'
import { secondGeneration } from '../testing/second-generation.fixture'
import { startWatchers } from '../testing/watchers.fixture'
import { CHAIN, LOGGING, openQueue } from './queue.fixture'
import { OPERATORS, openQueueSuite } from './queue-suite.fixture'

const VALIDITY_MS = 600_000
let rainfall: number | undefined
const source = await startLoopback((_, response) => response.end(JSON.stringify({ rainfall, due: true, time: '2020-01-01T00:00:00Z' })))
const messages: string[] = []
const hook = await startLoopback((request, response) => {
  messages.push(request.url ?? '')
  response.end('{}')
})
const { coordinator, openItems, pass } = await openQueueSuite({ allow: [source.host, hook.host] }, { finalityLag: 150 })
const { installation, deps } = coordinator
const watchers = await startWatchers(deps)
afterAll(() => watchers.stop().then(() => Promise.all([coordinator.close(), source.close(), hook.close()])))

const call: Nodes[string] = ['contract-write', { mode: 'function', signature: 'pay(uint256 value)' }]
const feed: Nodes = { out: ['feed-write', { decimals: 0, description: 'Rainfall' }] }
const BEHIND_ONCE = 'above.true>once.run once.pass>pay.run agree.value>pay.value'

function rainGraph(nodes: Nodes, wires: string) {
  const reading: Nodes = {
    fetch: ['http-fetch', { url: source.origin }],
    rain: ['json-select', { path: '$.rainfall', as: 'decimal' }],
    agree: ['identical'],
    above: ['condition', { operator: 'gt', right: '50' }],
  }
  return graphOf(
    { ...reading, ...nodes },
    `trigger.run>fetch.run fetch.body>rain.json rain.value>agree.value agree.value>above.left ${wires}`,
  )
}

/** Deploys “if rainfall is above 50”, followed by `nodes`. The call `pay` reverts until `fix` is called, unless it `isWorking`. */
async function deploy(nodes: Nodes, wires: string, { isWorking = false, operators = OPERATORS } = {}) {
  const receiver = await placeReceiver(installation, isWorking ? LOGGING : revertingWith('paused'))
  const other = await placeReceiver(installation, LOGGING)
  const targets = {
    ...(nodes.pay && { pay: [{ chain: CHAIN, contract: receiver.address }] }),
    ...(nodes.other && { other: [{ chain: CHAIN, contract: other.address }] }),
    ...(nodes.out && { out: [{ chain: CHAIN, contract: 'feed' }] }),
  }
  const queue = await openQueue(coordinator, rainGraph(nodes, wires), { ...secondGeneration(operators), validityMs: VALIDITY_MS, targets })
  async function step() {
    await queue.step()
    await watchers.kick(CHAIN)
  }
  const after = <Result>(read: () => Promise<Result>) => expect.poll(() => step().then(read), { timeout: 60_000 })
  const newest = async () => (await queue.runs()).at(-1)
  const finalized = new Set<bigint | null>([null])
  /** Makes each mined write final, fast-forwards the engine’s wait for that, and describes the runs that have not ended. */
  async function finalize() {
    const active = (await queue.runs()).filter(({ endedMs }) => endedMs === null)
    const blocks = (await Promise.all(active.map(({ id }) => deps.store.settlements(id)))).flat().map(({ blockNumber }) => blockNumber)
    if (blocks.some((block) => !finalized.has(block))) await installation.node?.finalize()
    for (const block of blocks) finalized.add(block)
    await coordinator.clock.advance(2_000)
    return active.map(({ number, status, reason }) => `${number} ${status} ${reason}`)
  }
  async function start(value: number | undefined) {
    rainfall = value
    await queue.act('run')
  }
  return {
    ...queue,
    after,
    start,
    fix: () => receiver.setCode(LOGGING),
    paid: () => queue.paid(receiver.address),
    paidOther: () => queue.paid(other.address),
    shows: () => queue.rounds().then((rounds) => rounds.map(({ value }) => value)),
    /** Runs the workflow with each value, each time until the next run may start. No block becomes final meanwhile. */
    async rain(...values: (number | undefined)[]) {
      for (const value of values) {
        await start(value)
        await after(newest).toSatisfy((run) => run.letsNextStart || run.endedMs !== null)
      }
    },
    /** Makes blocks final until every run has ended. */
    settle: () => after(finalize).toEqual([]),
    async expire() {
      await pass(VALIDITY_MS + 120_000)
      await installation.node?.finalize()
    },
  }
}

test.each([
  ['nodes', OPERATORS],
  ['simulated workers', []],
])('%s call each time the condition becomes true, before any call is final, and a refused run is not false', async (_, operators) => {
  const job = await deploy({ once: ['once', { rearm: true }], pay: call }, BEHIND_ONCE, { isWorking: true, operators })
  await job.rain(60, 61, undefined, 62, 10, 70, 71)
  expect((await job.runs()).map(({ status }) => status).join(' ')).toBe('settling skipped refused skipped skipped settling skipped')
  await job.settle()
  expect(await job.paid()).toEqual([60, 70])
})

test('a failed call is retried once its contract is fixed, and the feed beside it never waits', async () => {
  const job = await deploy({ ...feed, once: ['once'], pay: call }, `${BEHIND_ONCE} agree.value>out.value`)
  await job.rain(10, 60, 61)
  await job.settle()
  expect([await job.paid(), await job.shows()]).toEqual([[], [10, 60, 61]])
  await job.fix()
  await job.rain(62)
  await job.after(job.paid).toEqual([60])
  await job.rain(10, 63)
  await job.settle()
  expect([await job.paid(), await job.shows(), await openItems(job)]).toEqual([[60], [10, 60, 61, 62, 10, 63], []])
})

test('a call that has expired beside a feed stays an open item until the owner has it signed again', async () => {
  const job = await deploy({ ...feed, once: ['once'], pay: call }, `${BEHIND_ONCE} agree.value>out.value`)
  await job.rain(60)
  await job.settle()
  await job.expire()
  await job.fix()
  await job.rain(61)
  await job.settle()
  const [item] = await openItems(job)
  expect([await job.paid(), item]).toMatchObject([[], { run: 1, kind: 'call', can_retry: true }])
  await job.retry((await job.runs())[0].id, item.slot)
  await job.settle()
  await job.rain(62)
  await job.settle()
  expect([await job.paid(), await job.shows(), await openItems(job)]).toEqual([[60], [60, 61, 62], []])
})

test.each([
  ['alone', {}, ''],
  ['beside a feed', feed, ' agree.value>out.value'],
])('Send again, the engine’s retry and the next run together call once, %s', async (_, nodes, wires) => {
  const job = await deploy({ ...nodes, once: ['once'], pay: call }, `${BEHIND_ONCE}${wires}`)
  await job.rain(60)
  await job.settle()
  await job.fix()
  await job.start(61)
  await installation.engine.resendReports(installation.owner.key, (await job.runs())[0].id)
  await job.settle()
  expect([await job.paid(), (await job.runs())[0].status, await openItems(job)]).toEqual([[60], 'settled', []])
})

test('the next run makes a workflow’s only call once the failed one has expired', async () => {
  const job = await deploy({ once: ['once'], pay: call }, BEHIND_ONCE)
  await job.rain(60)
  await job.expire()
  await job.fix()
  await job.start(61)
  await job.settle()
  await job.rain(62)
  expect([await job.paid(), await openItems(job)]).toEqual([[61], []])
})

test('two calls under one Condition each keep their own frequency, while one of them fails', async () => {
  const job = await deploy(
    { once: ['once'], pay: call, again: ['once', { rearm: true }], other: call },
    `${BEHIND_ONCE} above.true>again.run again.pass>other.run agree.value>other.value`,
  )
  await job.rain(60, 61, 10, 70)
  await job.settle()
  await job.fix()
  await job.after(job.paid).toEqual([60])
  await job.rain(71)
  await job.settle()
  expect([await job.paid(), await job.paidOther(), await openItems(job)]).toEqual([[60], [60, 70], []])
})

const readsChain: Nodes = { balance: ['evm-read', { chain: CHAIN, mode: 'balance', account: `0x${'12'.repeat(20)}`, block: 'latest' }] }

test.each([
  ['does not wait', {}, ''],
  ['waits, because it reads the called chain', readsChain, ' trigger.run>balance.run'],
])('a message is sent once although the call beside it fails, if the next run %s', async (_, nodes, wires) => {
  messages.length = 0
  const job = await deploy(
    { ...nodes, once: ['once'], tell: ['notify', { url: hook.origin, message: 'It rains.' }], pay: call },
    `above.true>once.run once.pass>tell.run above.true>pay.run agree.value>pay.value${wires}`,
    { operators: [] },
  )
  await job.rain(60)
  await job.settle()
  await job.expire()
  await job.fix()
  for (const value of [61, 62]) await job.start(value).then(job.settle)
  expect([messages.length, await job.paid()]).toEqual([1, [61, 62]])
})

const onceMessage: Nodes = { once: ['once'], tell: ['notify', { url: hook.origin, message: 'It rains.' }] }
const ONCE_MESSAGE = 'above.true>once.run once.pass>tell.run'
const keeper: Nodes = {
  due: ['json-select', { path: '$.due', as: 'bool' }],
  agreedDue: ['identical'],
  time: ['json-select', { path: '$.time', as: 'time' }],
  agreedTime: ['identical'],
  keeper: ['perform-once'],
  pay: call,
}
const KEEPER =
  'fetch.body>due.json due.value>agreedDue.value agreedDue.value>keeper.due fetch.body>time.json time.value>agreedTime.value ' +
  'agreedTime.value>keeper.time keeper.pass>pay.run agree.value>pay.value'

test.each([
  ['behind Only once is sent again, as the compiler warns,', onceMessage, ONCE_MESSAGE, 2, ['tell']],
  ['after the delivery is sent once', { tell: onceMessage.tell }, 'pay.delivered>tell.run', 1, []],
])('a message %s if the next run repeats a lost call behind Perform once', async (_, message, wires, sent, warned) => {
  messages.length = 0
  const workflow = [{ ...keeper, ...message }, `${KEEPER} ${wires}`] as const
  const job = await deploy(...workflow, { operators: [] })
  await job.rain(60)
  await job.settle()
  await job.expire()
  await job.fix()
  for (const value of [61, 62]) await job.start(value).then(job.settle)
  expect([messages.length, await job.paid()]).toEqual([sent, [61]])
  const { diagnostics } = compile(rainGraph(...workflow), catalogue)
  expect(diagnostics.flatMap(({ code, node }) => (code === 'message_may_repeat' ? node : []))).toEqual(warned)
})

test('a message behind Only once is sent again if the next run repeats a lost feed write behind Only once', async () => {
  messages.length = 0
  const wires = `${ONCE_MESSAGE} agree.value>final.value final.value>out.value`
  const job = await deploy({ ...onceMessage, ...feed, final: ['once'] }, wires, { operators: [] })
  const address = (await installation.engine.getDeployment(job.id)).targets.out?.[0]?.receiver ?? '0x'
  const miner = minerOf(installation.anvil.url)
  await miner.setCode({ address, bytecode: revertingWith('paused') })
  await job.rain(60)
  await job.settle()
  await job.expire()
  // The next run creates the real feed.
  await miner.setCode({ address, bytecode: '0x' })
  invalidateReadyTargets(deps)
  for (const value of [61, 62]) await job.start(value).then(job.settle)
  expect([messages.length, await job.shows()]).toEqual([2, [61]])
})

test('an upgrade from version 1 to version 2 keeps the state', async () => {
  const byValue = 'above.true>once.run agree.value>once.value once.value>pay.value'
  const job = await deploy({ once: ['once', {}, 1], pay: call }, byValue, { isWorking: true })
  await job.start(60)
  await job.settle()
  await job.upgrade({ ...rainGraph({ once: ['once'], pay: call }, BEHIND_ONCE), name: 'A feed' })
  await job.rain(61)
  expect([await job.paid(), (await job.runs()).at(-1)]).toMatchObject([[60], { version: 2, status: 'skipped' }])
})

test('an upgrade from “only once” to “each time” calls again only after a false condition', async () => {
  const job = await deploy({ once: ['once'], pay: call }, BEHIND_ONCE, { isWorking: true })
  await job.start(60)
  await job.settle()
  await job.upgrade({ ...rainGraph({ once: ['once', { rearm: true }], pay: call }, BEHIND_ONCE), name: 'A feed' })
  await job.rain(61, 10, 70, 71)
  await job.settle()
  expect(await job.paid()).toEqual([60, 70])
})

test('a failed call is made once beside a feed that waits for its own writes', async () => {
  const filtered: Nodes = { ...feed, fresh: ['dedupe'], once: ['once', { rearm: true }], pay: call }
  const job = await deploy(filtered, `${BEHIND_ONCE} agree.value>fresh.value fresh.value>out.value`)
  await job.rain(60, 61, 61)
  await job.settle()
  await job.fix()
  await job.after(job.paid).toEqual([60])
  await job.rain(62, 10, 70, 71)
  await job.settle()
  expect([await job.paid(), await job.shows(), await openItems(job)]).toEqual([[60, 70], [60, 61, 62, 10, 70, 71], []])
})
