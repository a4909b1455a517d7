import { createWalletClient, http } from 'viem'
import { privateKeyToAccount } from 'viem/accounts'
import { afterAll, beforeEach, expect, test, vi } from 'vitest'
import { Fault } from '../../../bricks/kit'
import { verifyEvidence } from '../../analysis/dry-run/verify-evidence'
import { encodeSettle } from '../../protocol/settle/encode'
import { chainOf } from '../deps'
import { scanCalls } from '../fence/scan-loop'
import { drawnRun } from '../member/drive.fixture'
import { outcomeOf } from '../runs/outcome'
import { feedGraph } from '../testing/installation.fixture'
import { placeReceiver, revertingWith } from '../testing/receivers.fixture'
import { chainKeys } from '../testing/saved-chain.fixture'
import { secondGeneration } from '../testing/second-generation.fixture'
import { openHome } from '../use-cases/recovery/installations.fixture'
import { CHAIN, deviation, feedWrite, LOGGING, openQueue, pay, rowGraph, sum } from './queue.fixture'
import { MINUTE_MS, OPERATORS, openQueueSuite } from './queue-suite.fixture'

const { coordinator, pass, query, openItems, openOrders } = await openQueueSuite()
const { installation, deps, clock } = coordinator
afterAll(() => coordinator.close())
// `openHome` connects the nodes to another installation.
beforeEach(() => {
  for (const operator of OPERATORS) coordinator.startNode(operator)
})

async function expire() {
  for (const _ of ['expired', 'safe', 'final']) await pass(5 * MINUTE_MS)
}

/** Sends 7, whose first call expires, and returns a function that moves this call to the second slot. */
async function loseCall(graph, home = coordinator) {
  const queue = await openOrders(OPERATORS, { home, codes: [revertingWith('paused'), LOGGING], graph })
  const [{ id: run }] = await queue.send(7).then(queue.finish)
  await expire().then(queue.step)
  await queue.receivers[0].setCode(LOGGING)
  const out = queue.receivers.map(({ address }) => ({ chain: CHAIN, contract: address })).reverse()
  return { ...queue, run, reorder: () => queue.upgrade(graph, { targets: { out } }) }
}

test('an upgrade that moves a call hides its newer value neither from the installation nor from the nodes', async () => {
  const graph = rowGraph(deviation, pay)
  const queue = await openOrders(OPERATORS, { codes: [LOGGING, revertingWith('paused')], graph })
  const [{ id }] = await queue.send(7).then(queue.finish)
  await expire()
  await queue.receivers[1].setCode(LOGGING)
  await queue.upgrade(graph, { targets: { out: [{ chain: CHAIN, contract: queue.receivers[1].address }] } })
  const [, newer] = await queue.send(20).then(queue.finish)
  await expect(queue.retry(id, 1)).rejects.toThrow('with a newer value')

  await query('delete from attestation where run_id = $1 and slot >= 0', [newer.id])
  const runs = await queue.retry(id, 1).then(queue.finish)
  expect(runs.at(-1)).toMatchObject({ status: 'failed', reason: expect.stringContaining('with a newer value') })
  expect(await queue.paid()).toEqual([[7], [20]])
})

test('an outdated value is not signed again once retention has deleted the newer run', async () => {
  const graph = rowGraph(deviation, pay)
  const queue = await openOrders([], { codes: [LOGGING, revertingWith('paused')], graph })
  const [{ id }] = await queue.send(7).then(queue.finish)
  await expire()
  await queue.receivers[1].setCode(LOGGING)
  const callOnly = (at) => queue.upgrade(graph, { targets: { out: [{ chain: CHAIN, contract: queue.receivers[at].address }] } })
  await callOnly(1)
  const [, newer] = await queue.send(20).then(queue.finish)
  await callOnly(0)
  await queue.send(40).then(queue.finish)
  await callOnly(1)
  await query('delete from state where run_id = $1', [newer.id])
  await query('update agreement set judged = true where run_id = $1', [newer.id])
  await query('update run set created_ms = 1, ended_ms = 1 where id = $1', [newer.id])
  await deps.store.countUsage()
  expect(await deps.store.deleteRuns(30, clock.nowMs(), 10)).toBe(1)
  await expect(queue.retry(id, 1)).rejects.toThrow('may have signed a newer value')
})

test('after a restore, an item closes if a lost version has paid it in another slot', async () => {
  const first = await openHome(coordinator, OPERATORS, installation.owner)
  const queue = await loseCall(rowGraph(pay), first)
  const backup = await first.backUp()
  await queue.reorder()
  await queue.retry(queue.run, 0).then(queue.finish)
  await expire().then(first.close)

  const restored = await openHome(coordinator, OPERATORS, installation.owner, backup)
  const again = await openQueue(restored, rowGraph(pay), {}, queue.id)
  await scanCalls(restored.deps).then(again.finish)
  expect([await queue.paid(), await openItems(again, restored)]).toEqual([[[7], [7]], []])
  await restored.close()
})

test('after a restore, neither a delayed nor a repeated message puts an old value back', async () => {
  const graph = rowGraph(feedWrite)
  const first = await openHome(coordinator, OPERATORS, installation.owner)
  const queue = await openQueue(first, graph, secondGeneration(OPERATORS))
  await queue.send(1, { signedMs: clock.nowMs() - MINUTE_MS }).then(queue.finish)
  const backup = await first.backUp()
  const { run } = await queue.send(2)
  const signedMs = clock.nowMs()
  await queue.send(4, { signedMs }).then(queue.finish).then(first.close)
  // Simulated workers lose their journal with the database.
  const tables = await query("select table_name from information_schema.columns where table_schema = 'workers' and column_name = 'run'", [])
  for (const { table_name } of tables) await query(`delete from workers.${table_name} where run = $1`, [run])

  const restored = await openHome(coordinator, OPERATORS, installation.owner, backup)
  const again = await openQueue(restored, graph, {}, queue.id)
  await again.send(3, { signedMs: signedMs - 1 })
  await again.finish()
  await pass(10 * MINUTE_MS)
  await again.send(2)
  await again.send(5)
  expect((await again.finish()).map(({ status }) => status)).toEqual(Array(4).fill('settled'))
  expect((await again.rounds()).map(({ value }) => value)).toEqual([1, 2, 4, 5])
  await restored.close()
})

/** Sends 1. Three members sign it, of whom the engine hears `heard`, and an outsider delivers its first report after the run has failed. */
async function deliverFailedRun(queue, members, heard) {
  const { attest } = members
  const signatures = []
  let asked = 0
  const spy = vi.spyOn(members, 'attest').mockImplementation(async (task, agreement) => {
    const place = asked++
    const signed = place < 3 ? await attest(task, agreement) : []
    signatures.push(...signed.filter(({ slot }) => slot === 0).map(({ worker, signature }) => ({ signer: worker, signature })))
    if (place < heard) return signed
    // The run would ask a silent node again until its report has expired, so these members withhold their signatures with a refusal.
    throw new Fault('task_refused', 'The member does not sign.', { remedy: '' })
  })
  const failed = (await queue.send(1).then(queue.finish)).at(-1)
  expect(failed.status).toBe('failed')
  spy.mockRestore()
  const [{ report, payload, anchor }] = (await outcomeOf(deps, await drawnRun(deps, failed.id))).reports
  const signers = failed.prepared.committee.members.map(({ address }) => address)
  const outsider = createWalletClient({ account: privateKeyToAccount(chainKeys.deployer), transport: http(installation.anvil.url) })
  await outsider.sendTransaction({ to: anchor, data: encodeSettle({ report, payload, signers, signatures }), chain: null })
  // The transaction must be mined before the report expires.
  await expect.poll(async () => (await pass(0).then(queue.paid))[0]).toContain(101)
  await expire()
  return failed.id
}

test.each([
  ['operators', OPERATORS, 2],
  ['simulated workers', [], 0],
])('%s continue from a failed run that an outsider has delivered', async (_, operators, heard) => {
  const queue = await openOrders(operators, { graph: rowGraph(sum, pay) })
  await queue.send(100).then(queue.finish)
  const failed = await deliverFailedRun(queue, operators.length > 0 ? deps.nodes : deps.workers, heard)
  await queue.send(10).then(queue.finish)
  expect((await queue.finish()).map(({ status }) => status)).toEqual(['settled', 'settled', 'settled'])
  expect([await queue.paid(), await openItems(queue)]).toEqual([[[100, 101, 111]], []])
  const evidence = JSON.parse(JSON.stringify(await installation.engine.getEvidence(failed)))
  expect(await verifyEvidence(evidence, deps.catalogue)).toMatchObject({ ok: true })
})

test('the call of such a run that nobody has delivered stays an open item', async () => {
  const queue = await openOrders(OPERATORS, { codes: [LOGGING, LOGGING], graph: rowGraph(sum, pay) })
  await queue.send(100).then(queue.finish)
  await deliverFailedRun(queue, deps.nodes, 2).then(queue.finish)
  expect(await openItems(queue)).toEqual([{ run: 2, kind: 'call', slot: 1, can_retry: false }])
  await queue.send(10).then(queue.finish)
  expect(await queue.paid()).toEqual([
    [100, 101, 111],
    [100, 111],
  ])
})

/** Deploys a workflow with a feed and a call, lets the call of 7 expire, and queues its retry. */
async function retryBesideFeed() {
  const receiver = await placeReceiver(installation, revertingWith('paused'))
  const base = feedGraph(installation.source.origin)
  const wire = (from, port, to, into) => ({ from: { node: from, port }, to: { node: to, port: into } })
  const gated = ['write', 'out'].flatMap((to) => [wire('gate', 'value', to, 'value'), wire('gate', 'pass', to, 'run')])
  const nodes = [...base.nodes, ...[deviation, pay].map((node) => ({ ...node, position: { x: 0, y: 0 } }))]
  const graph = { ...base, nodes, wires: [...base.wires.slice(0, 3), wire('agree', 'value', 'gate', 'value'), ...gated] }
  const targets = { out: [{ chain: CHAIN, contract: receiver.address }], write: [{ chain: CHAIN, contract: 'feed' }] }
  const queue = await openQueue(coordinator, graph, { ...secondGeneration(), targets })
  function run(price) {
    installation.setPrice(price)
    return queue.act('run')
  }
  const [{ id }] = await run('7').then(queue.finish)
  await expire().then(queue.step)
  await receiver.setCode(LOGGING)
  const retry = await queue.retry(id, (await openItems(queue))[0].slot)
  return { queue, receiver, run, retry }
}

async function crashWhileObserving(queue) {
  const { advance } = deps.store
  const observing = vi.spyOn(deps.workers, 'observe').mockReturnValue(new Promise(() => {}))
  const crashing = vi.spyOn(deps.store, 'advance').mockImplementation(async (change) => {
    const result = await advance(change)
    if (change.to === 'observing') throw new Error('killed')
    return result
  })
  await expect(queue.step()).rejects.toThrow('killed')
  for (const spy of [observing, crashing]) spy.mockRestore()
}

test('an admin’s pause cancels a retry beside a feed, and leaves an open item', async () => {
  const { queue, receiver, retry } = await retryBesideFeed()
  await crashWhileObserving(queue)
  await installation.engine.applyAdminOrder(queue.id, { action: 'pause', reason: 'Maintenance' })
  expect((await queue.finish()).at(-1)).toMatchObject({ id: retry.run, status: 'cancelled' })
  expect([await queue.paid(receiver.address), await openItems(queue)]).toMatchObject([[], [{ run: 2 }]])
})

test('a retry beside a feed continues after a crash while its members observe', async () => {
  const { queue, receiver, retry } = await retryBesideFeed()
  await crashWhileObserving(queue)
  expect(await deps.store.run(retry.run)).toMatchObject({ status: 'observing', letsNextStart: true })
  expect(await deps.store.deploymentActivity([queue.id])).toMatchObject([{ openRuns: [{ runId: retry.run }] }])
  await queue.finish()
  expect([await queue.paid(receiver.address), await openItems(queue)]).toEqual([[7], []])
})

test('a retry that cannot be sent holds up no feed, and is not sent after a newer value', async () => {
  const { queue, receiver, run, retry } = await retryBesideFeed()
  const chain = chainOf(deps, CHAIN)
  const { simulate } = chain
  const failing = vi.spyOn(chain, 'simulate').mockImplementation(async (call, ...rest) => {
    if (!call.data.includes(retry.run.slice(2))) return simulate(call, ...rest)
    throw new Fault('chain_unreachable', 'No response.', { remedy: '', retry: true })
  })
  await queue.step()
  await run('20').then(queue.step)
  failing.mockRestore()
  expect((await queue.finish()).map(({ status }) => status)).toEqual(['partly_settled', 'failed', 'settled'])
  expect(await queue.paid(receiver.address)).toEqual([20])
})
