import pg from 'pg'
import { type Hex, toHex } from 'viem'
import { afterAll, beforeAll, expect, onTestFinished, test, vi } from 'vitest'
import { withChainReads } from '../../../adapters/evm'
import { resultSchemas } from '../../../adapters/nodes/result-schemas'
import { nodeTaskSchema } from '../../../adapters/nodes/task-schemas'
import type { RecallResult } from '../../../interfaces'
import { readerOf } from '../../../protocol/chain-watch/reader'
import { deploymentIdOf } from '../../../protocol/deploy/deployment-id'
import { chainOverHttp } from '../../../protocol/observe/chain-reads'
import { runIdOf } from '../../../protocol/observe/witness'
import { deriveSealingKeyPair } from '../../../protocol/sealing/hpke'
import { sealValues } from '../../../protocol/sealing/seal-values'
import { createCachedChainReader } from '../../chain-triggers/cached-chain-reader'
import { createChainPoller } from '../../chain-triggers/poll-chain'
import { createRunStarter } from '../../chain-triggers/start-runs'
import { openEmitter, PRICE_SET, wokenGraph } from '../../chain-triggers/watched.fixture'
import { CHAIN, dedupe, LOGGING, openQueue, pay, rowGraph } from '../../coordinator/queue.fixture'
import { assessDeployments } from '../../health/assess-deployments'
import { openCoordinator, type TestCoordinator } from '../../member/coordinator.fixture'
import { latestOf, receiverOf } from '../../member/counter.fixture'
import { observeRun, tasksOf } from '../../member/drive.fixture'
import { keepOutage } from '../../member/recovery/contact'
import { reconcileCalls } from '../../recovery/calls/recall-loop'
import { closeNonceGap, openAccount } from '../../relayer/open-account'
import { endRun } from '../../runs/finish'
import { bundleOf, createOwner, feedGraph, termsOf } from '../../testing/installation.fixture'
import { placeReceiver } from '../../testing/receivers.fixture'
import { minerOf } from '../../testing/saved-chain.fixture'
import { secondGeneration, testOperators } from '../../testing/second-generation.fixture'
import { watchNonces } from '../../tx-monitor/pending-transactions'
import { openHome, type TestBackup, type TestHome } from './installations.fixture'

const operators = testOperators('North', 'East', 'South', 'West')
const onOperators = secondGeneration(operators)
const owner = createOwner('recovery', 'owner of orders')
const graph = rowGraph(dedupe, pay)
let base: TestCoordinator
beforeAll(async () => {
  base = await openCoordinator(undefined, { finalityLag: 150 })
})
afterAll(() => base.close())

async function open(backup?: TestBackup): Promise<TestHome> {
  const home = await openHome(base, operators, owner, backup)
  onTestFinished(() => home.close())
  await poll(home)
  return home
}
const poll = (home: TestHome) => Promise.all(operators.map((one) => home.reconnect(one)))

/** Does what an engine does before it sends transactions. */
async function startRelayer(home: TestHome) {
  const chain = home.deps.chains.get(CHAIN)
  await openAccount(home.deps, chain)
  await closeNonceGap(home.deps, chain)
  const { store } = home.deps
  const pending = { nonces: await store.openNonces(CHAIN, chain.relayer.toLowerCase()), settlements: await store.openSettlements(CHAIN) }
  await watchNonces(home.deps, chain, await chain.head(), pending)
  await poll(home)
}

async function itemsOf({ installation }: TestHome) {
  const client = new pg.Pool({ connectionString: installation.engine.settings.databaseUrl })
  const lostWork = "select * from open_item where closed_ms is null and key is distinct from 'settings_lost' order by reason"
  return (await client.query(lostWork).finally(() => client.end())).rows
}
const callsOf = async (home: TestHome) => (await itemsOf(home)).filter(({ kind }) => kind === 'call')
const openOrders = async (home: TestHome) => (await callsOf(home)).map(({ reason }) => Number(/\((\d+)\)/.exec(reason)[1]))

const copy = (value) => JSON.parse(JSON.stringify(value))
const overWire = (method, task) => nodeTaskSchema.parse(copy({ id: '1', method, args: [task] })).args[0]

function changeAnswers(home: TestHome, address: Hex, change: (result: RecallResult) => RecallResult) {
  const node = home.connected.get(address)
  const { recall } = node
  node.recall = async (task) => resultSchemas.recall.parse(copy(change(await recall(overWire('recall', task)))))
}

/** Deploys Webhook → Dedupe → Contract write, and pays order 1. */
async function openOrderQueue() {
  const first = await open()
  const { address: receiver } = await placeReceiver(base.installation, LOGGING)
  const queue = await openQueue(first, graph, { ...onOperators, targets: { out: [{ chain: CHAIN, contract: receiver }] } })
  await startRelayer(first)
  await queue.send(1)
  await queue.drain()
  await expect.poll(() => queue.paid(receiver)).toEqual([1])
  return { first, queue, receiver }
}

// This comes first, because reverting a snapshot leaves the chain’s time behind the clock.
test('the chain events of an outage of two hours are backfilled', async () => {
  const first = await open()
  const { anvil, node, settings } = base.installation
  const { emit, receiver } = await openEmitter(anvil.url)
  const events = wokenGraph('chain-event', { chain: CHAIN, contract: receiver, event: PRICE_SET })
  const { id } = await openQueue(first, events, onOperators)
  const reader = readerOf(chainOverHttp(withChainReads({}, { nodes: settings.chains, clock: base.clock })), CHAIN)
  async function runUntil(home: TestHome, value: number) {
    await node.finalize()
    const queue = await openQueue(home, events, {}, id)
    await vi.waitFor(async () => {
      await base.pass(1_000)
      await startRelayer(home)
      await createChainPoller(home.deps, createCachedChainReader(reader)).pollOnce(new Set())
      await createRunStarter(home.deps, () => reader, CHAIN)()
      await queue.step()
      // A recovery also adds a run for the item about its lost settings.
      const waiting = (await queue.runs()).filter(({ turn, reason }) => turn !== 'passed' && !reason.includes('neither alert channels'))
      expect(waiting.map(({ status, reason }) => `${status}: ${reason}`).join()).toBe('')
      expect(await latestOf(home, await receiverOf(home, id))).toEqual({ round: value, value: value / 1e8 })
    }, 40_000)
  }
  await base.pass(5_000)
  await emit(1)
  await runUntil(first, 1)
  await emit(2, 3)
  await base.pass(7_200_000)
  const next = await open()
  await next.recover(id)
  await runUntil(next, 3)
  expect(await itemsOf(next)).toEqual([])
})

test.each([
  { way: 'transfer', fault: 'offline', signers: 1 },
  { way: 'transfer', fault: 'lying', signers: 3 },
  { way: 'restore', fault: 'offline', signers: 3 },
])(
  'after a $way with one node $fault, each order is paid once, also one that $signers nodes had signed',
  async ({ way, fault, signers }) => {
    const { first, queue, receiver } = await openOrderQueue()
    const { anvil, node } = base.installation
    const miner = minerOf(anvil.url)
    await queue.send(2)
    const backup = way === 'restore' ? await first.backUp() : undefined
    await queue.drain()
    await expect.poll(() => queue.paid(receiver)).toEqual([1, 2])
    const snapshot = await miner.snapshot()
    // Order 3 has only a quorum’s signatures, of which the faulty node has one. Order 4 is in flight, and order 5 is queued.
    first.connected.delete(operators[3].address)
    await queue.send(3)
    await queue.drain()
    await expect.poll(() => queue.paid(receiver)).toEqual([1, 2, 3])
    const [{ run: inFlight }] = [await queue.send(4), await queue.send(5)]
    await base.pass(6_000)
    first.connected.set(operators[3].address, base.startNode(operators[3], { instance: first.instance }))
    await observeRun(first, inFlight)
    const agreement = await first.deps.store.agreement(inFlight)
    for (const task of (await tasksOf(first.deps, inFlight)).slice(0, signers)) await first.deps.nodes.attest(task, agreement)

    const next = await open(backup)
    if (fault === 'offline') next.connected.delete(operators[2].address)
    else
      changeAnswers(next, operators[2].address, ({ deployments, callPage, next: after }) => ({
        next: after,
        deployments: deployments.map((one) => ({ ...one, watermarkMs: base.clock.nowMs() })),
        ...(callPage && {
          callPage: { ...callPage, stateWriters: [], calls: callPage.calls.map((call) => ({ ...call, payload: '0x66' })) },
        }),
      }))
    if (!backup) await next.recover(queue.id)
    await reconcileCalls(next.deps)
    expect(await openOrders(next)).toEqual([4])
    expect((await assessDeployments(next.deps)).get(queue.id)).toMatchObject({ state: 'failing', openItems: { count: 2 } })
    expect((await itemsOf(next))[0].reason).toContain(`at or after ${new Date((await first.deps.store.run(inFlight)).dueMs).toISOString()}`)
    const resumed = await openQueue(next, graph, {}, queue.id)
    await expect(resumed.retry(inFlight, 0)).rejects.toMatchObject({ code: 'retry_too_early' })

    // A reorg undoes order 3, and the reports expire.
    await miner.revert({ id: snapshot })
    await base.pass(200_000)
    await node.finalize()
    await startRelayer(next)
    await resumed.drain()
    await reconcileCalls(next.deps)
    expect(await openOrders(next)).toEqual([3, 4])
    for (const order of [3, 4, 5]) await resumed.send(order, { key: `${order} again` })
    for (const { run_id, slot } of await callsOf(next)) await resumed.retry(run_id, slot)
    await resumed.drain()
    await expect.poll(() => queue.paid(receiver)).toEqual([1, 2, 5, 3, 4])
    expect(await itemsOf(next)).toMatchObject([{ key: 'messages_lost' }])

    // A second loss does not offer the calls that were signed again.
    const last = await open()
    await last.recover(queue.id)
    await reconcileCalls(last.deps)
    expect(await itemsOf(last)).toMatchObject([{ key: 'messages_lost' }])
  },
)

test('a message that had failed is named, and does not make senders repeat the paid ones after it', async () => {
  const { first, queue } = await openOrderQueue()
  for (const node of first.connected.values()) {
    const { observe } = node
    node.observe = (task) => observe(overWire('observe', task))
  }
  const failed = await first.deps.store.run((await queue.send(2)).run)
  await endRun(first.deps, failed, 'failed', { reason: 'A source was down.' })
  const paid = await first.deps.store.run((await queue.send(3)).run)
  await queue.drain()
  await base.pass(6_000)
  await queue.send(4)
  await queue.drain()
  const next = await open()
  for (const { address } of operators) changeAnswers(next, address, (result) => result)
  expect((await next.list()).deployments.find(({ id }) => id === queue.id).repeatFromMs).toBeGreaterThan(paid.dueMs)
  await next.recover(queue.id)
  await reconcileCalls(next.deps)
  const { reason } = (await itemsOf(next)).find(({ key }) => key === 'messages_lost')
  expect(reason).toContain(`accepted at ${new Date(failed.dueMs).toISOString()} had already failed`)
})

test('an item says so while too few nodes answer, and if they have kept no calls', async () => {
  const { queue } = await openOrderQueue()
  const next = await open()
  for (const { address } of operators)
    changeAnswers(next, address, ({ deployments }) => ({ deployments: deployments.map(({ watermarkMs: _, ...one }) => one), next: null }))
  const { repeatFromMs } = (await next.list()).deployments.find(({ id }) => id === queue.id)
  expect(repeatFromMs).toBeLessThan((await queue.runs())[0].dueMs)
  await next.recover(queue.id)
  const nodes = [...next.connected]
  next.connected.clear()
  await reconcileCalls(next.deps)
  expect(await itemsOf(next)).toMatchObject([{ reason: expect.stringContaining('not known yet') }, { key: 'messages_lost' }])
  for (const [address, node] of nodes) next.connected.set(address, node)
  await reconcileCalls(next.deps)
  expect(await itemsOf(next)).toMatchObject([{ reason: expect.stringContaining('A node keeps the last') }, { key: 'messages_lost' }])
})

test('hundreds of calls come back, and none can be signed again that the state does not count', async () => {
  const { queue } = await openOrderQueue()
  const { nodeJournal, clock, deps } = base
  const [{ content }] = await nodeJournal.kept(queue.id, operators[0].address, 'call', 1)
  for (let at = 0; at < 220; at++) {
    const triggerKey = `order ${at}`
    const call = { ...content, run: { ...content.run, triggerKey }, report: { ...content.report, run: runIdOf(queue.id, triggerKey) } }
    for (const { address } of operators.slice(2))
      await nodeJournal.keep(queue.id, address, 'call', { rank: [1, at], content: call }, clock.nowMs())
  }
  await deps.store.pruneRecoveryRecords(16, 1_000)
  expect(await deps.store.pruneKeptCalls(211, 1_000)).toBe(20)
  const next = await open()
  await next.recover(queue.id)
  await reconcileCalls(next.deps)
  expect((await callsOf(next)).map(({ can_retry }) => can_retry)).toEqual(Array(210).fill(false))
})

test('a node countersigns only an expired call that it knows, or that more operators have signed than may lie', async () => {
  const { first, queue } = await openOrderQueue()
  const [{ deployment, signedAct, newestAct, worker }] = await tasksOf(first.deps, (await queue.runs())[0].id)
  const [{ content }] = await base.nodeJournal.kept(queue.id, worker.address, 'call', 1)
  const ask = async (change = {}) => {
    const countersign = { ...content, report: { ...content.report, ...change } }
    return (await first.deps.nodes.recall(overWire('recall', { deployment, signedAct, newestAct, worker, countersign }))).countersignature
  }
  expect(await ask()).toBeNull()
  await base.pass(200_000)
  await base.installation.node.finalize()
  expect(await ask()).toBe(content.signatures[0])
  expect(await ask({ run: toHex(1, { size: 32 }) })).toBeNull()
})

test('seals come back, and a deployment is offered as paused if its nodes stopped before its installation did', async () => {
  const first = await open()
  const bundle = bundleOf(feedGraph(base.installation.source.origin))
  const sealed = [{ name: 'KEY', hosts: ['api.example.com'], hash: toHex(0, { size: 32 }) }]
  const { act } = first.installation.owner.deploy({ ...termsOf(bundle, 4), ...onOperators, sealed })
  const id = deploymentIdOf(act)
  const keys = operators.map(async ({ address, key }) => ({ address, sealingKey: (await deriveSealingKeyPair(key)).publicKey }))
  const { ciphertexts, ...seals } = await sealValues(
    new Map([['KEY', 'a secret value']]),
    { deployment: id, terms: act.terms },
    await Promise.all(keys),
  )
  const signedAct = owner.sign({ ...act, terms: { ...act.terms, ...seals } })
  const deployment = { id, owner: owner.key, nonce: act.nonce, founders: act.founders }
  const task = { deployment, signedAct, newestAct: signedAct, bundleText: bundle.text }
  for (const { address } of operators) await first.deps.nodes.recall({ ...task, worker: { address } })
  const next = await open()
  const offer = async () => (await next.list()).deployments.find((one) => one.id === id)
  expect(await offer()).toMatchObject({ status: 'running', lostSeals: ['KEY'] })
  await first.deps.nodes.recall({ ...task, ciphertexts, worker: { address: operators[0].address } })

  const restarted = { instance: next.instance, startedMs: base.clock.nowMs() + 1 }
  for (const operator of operators) next.connected.set(operator.address, base.startNode(operator, restarted))
  expect(await offer()).toMatchObject({ status: 'paused', isStatusUnknown: true })
  for (const signer of operators.slice(2)) await keepOutage(0, { journal: base.nodeJournal, clock: base.clock, node: { signer } })
  expect(await offer()).toMatchObject({ status: 'running' })
  await next.recover(id)
  expect(await next.deps.store.ciphertexts(id, seals.sealed)).toEqual(ciphertexts)
})
