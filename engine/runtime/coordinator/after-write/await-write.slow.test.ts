import { afterAll, expect, test, vi } from 'vitest'
import { Fault } from '../../../../bricks/kit'
import { DAY_MS } from '../../../../bricks/kit/time/day'
import { verifyEvidence } from '../../../analysis/dry-run/verify-evidence'
import { sealEvidence } from '../../../protocol/record/evidence'
import { harvestGraph } from '../../../workflow/compile/after-write.fixture'
import { CHAIN, VALIDITY_MS } from '../../chaos/model/chain.fixture'
import { openLaggingModel } from '../../chaos/model/lagging-model.fixture'
import { OPERATORS } from '../../chaos/model/open-model.fixture'
import { createOutsider } from '../../chaos/model/outsider.fixture'
import { webhookGraph } from '../../chaos/webhook-graphs.fixture'
import { secondGeneration } from '../../testing/second-generation.fixture'
import { signedMessage, started } from '../../testing/webhook.fixture'

const HOUR_MS = DAY_MS / 24

/** What the receiver of the messages has accepted, as `path body`. */
const received = []
let receiverStatus = 200
async function request({ url, body }) {
  if (receiverStatus === 200) received.push(`${new URL(url).pathname} ${body}`)
  return { status: receiverStatus, headers: {}, body: '', receivedAtMs: clock.nowMs() }
}
const model = await openLaggingModel({
  startMs: Date.parse('2027-03-12T01:00Z'),
  blockTimeMs: 2_000,
  finalityLag: 150,
  sources: { request },
})
afterAll(model.close)
const { clock, chain, engine } = model
const outsider = createOutsider(engine, chain)

const [{ config: webhook }] = webhookGraph({ webhook: 'start', write: 'pay' }).nodes
const tell = (path, method = 'POST') => ['http-send', 4, { method, url: `https://hooks.test/${path}`, contentType: 'text/plain' }]
const graph = harvestGraph(
  {
    start: ['webhook', 2, webhook],
    harvest: ['contract-write', 4, { mode: 'function', signature: 'pay(uint256 id)' }],
    good: tell('paid', 'PUT'),
    bad: tell('failed'),
    reply: ['respond', 1],
  },
  'start.id>harvest.id harvest.transaction>good.body harvest.reason>bad.body harvest.transaction>reply.body',
)
const payroll = await chain.placePayroll()
const owner = engine.createOwner('payer')
const terms = { ...secondGeneration(OPERATORS), targets: { harvest: [{ chain: CHAIN, contract: payroll }] } }
const subject = { payroll, deployment: await engine.deploy(owner, graph, terms) }

let orders = 0
async function order() {
  received.length = 0
  return (await started(engine.api().deliver(subject.deployment, signedMessage(`{"id":"${++orders}"}`, clock.nowMs())))).run
}
/** Mines a block, and lets the engine work. With `crashAfterWrites`, it is killed meanwhile. */
async function step(skippedMs = 0, crashAfterWrites = undefined) {
  await chain.mine(1, skippedMs)
  return engine.run(Number.POSITIVE_INFINITY, crashAfterWrites)
}
async function setLocked(isLocked) {
  await outsider.setLocked(subject, isLocked)
  await chain.mine(1)
}
function cutOffChain() {
  const down = new Fault('chain_unreachable', 'The node is down.', { remedy: 'Wait.', retry: true })
  return vi.spyOn(engine.deps().chains.get(CHAIN), 'call').mockRejectedValue(down)
}
/** The chain goes on for two days while no engine works. */
async function stayDown() {
  await chain.mine(1, 2 * DAY_MS)
  await model.finalize()
}
const finish = async () => expect(await model.finishRuns()).toEqual([])
const hashOf = async (run) => (await engine.store.settlements(run))[0].txHash
const statusOf = async (run) => (await engine.store.run(run)).status
const itemsOf = async (run) => (await engine.database.openItems(subject.deployment)).filter((item) => item.run === run)

const first = await order()
await model.whileMining(() => engine.register(first))
await engine.run(Number.POSITIVE_INFINITY)
await step()
await finish()

test('a success is announced only once it is final, also after a reorg, and evidence says that nobody signed it', async () => {
  const run = await order()
  await step()
  await step()
  expect(await chain.paidIds(payroll)).toContain(orders)
  expect(await engine.api().awaitedWriteOf(run)).toEqual({ state: 'mined', transaction: await hashOf(run) })
  await chain.reorg(1)
  expect(await chain.paidIds(payroll)).not.toContain(orders)
  for (let block = 0; block < 4; block++) await step(5_000)
  expect(await chain.paidIds(payroll)).toContain(orders)
  expect([received, await engine.api().answerOf(run)]).toEqual([[], null])

  await finish()
  const transaction = await hashOf(run)
  expect([received, await statusOf(run)]).toEqual([[`/paid ${transaction}`], 'settled'])
  expect(await engine.api().answerOf(run)).toMatchObject({ status: 200, body: transaction })

  const evidence = await engine.api().getEvidence(run)
  const effects = ['good', 'reply'].map((node) => ({ node, status: 'done' }))
  expect(evidence).toMatchObject({ unsigned: { writes: [{ result: { transaction }, effects }] } })
  const { catalogue } = engine.deps()
  const { ok, checks } = await verifyEvidence(evidence, catalogue)
  expect([ok, checks.at(-2)]).toMatchObject([
    true,
    { title: expect.stringContaining('did not sign'), detail: expect.stringContaining(transaction) },
  ])
  const { unsigned: _, ...withoutResult } = evidence
  expect((await verifyEvidence(sealEvidence(withoutResult), catalogue)).checks.at(-1)).toMatchObject({ id: 'unsigned', ok: false })
})

test('a call that reverts and then succeeds on redelivery fires only “delivered”', async () => {
  const run = await order()
  await step()
  await outsider.play(subject, { kind: 'settleWhileLocked', report: 0, isBeforeRelayer: true })
  await step()
  expect(await chain.paidIds(payroll)).not.toContain(orders)
  for (let block = 0; block < 3; block++) await step(5_000)
  await finish()
  expect([received, await statusOf(run)]).toEqual([[`/paid ${await hashOf(run)}`], 'settled'])
})

test('an outsider’s delivery of a failed run fires only “delivered”, with the outsider’s transaction', async () => {
  await setLocked(true)
  const run = await order()
  await step()
  expect([await statusOf(run), received]).toEqual(['failed', []])
  expect(await engine.api().awaitedWriteOf(run)).toEqual({ state: 'reverting', reason: expect.stringContaining('locked') })
  await setLocked(false)
  await outsider.play(subject, { kind: 'settle', report: 0, isBeforeRelayer: true })
  await chain.mine(1)
  const [transaction] = (await chain.reader.getBlock()).transactions
  await finish()
  expect([received, await statusOf(run), await itemsOf(run)]).toEqual([[`/paid ${transaction}`], 'settled', []])
})

test('a failure is announced only once the expiry is final, however much later that is', async () => {
  await setLocked(true)
  const run = await order()
  await step()
  await step(2 * VALIDITY_MS)
  await step(DAY_MS - 5 * VALIDITY_MS)
  expect(received).toEqual([])
  await model.finalize()
  // The engine is down until the run is too old for any other message.
  await step(DAY_MS)
  await finish()
  expect(received).toEqual([expect.stringMatching(/^\/failed .*locked/)])
  expect(await engine.api().awaitedWriteOf(run)).toEqual({ state: 'failed', reason: expect.stringContaining('locked') })
  expect([await statusOf(run), await itemsOf(run)]).toMatchObject(['failed', [{ canRetry: true }]])
})

test('a call that is signed again announces nothing, and its evidence verifies', async () => {
  received.length = 0
  await setLocked(false)
  const [item] = await engine.database.openItems(subject.deployment)
  const text = { version: 2, name: 'A feed', address: owner.key }
  const signer = { instance: engine.instance, owner: owner.key, nonce: owner.nextNonce(), text }
  const act = { action: 'retry', ...signer, deployment: subject.deployment, run: item.run, slot: item.slot }
  const { run } = await engine.api().act(engine.sign(owner, { act }))
  await step()
  await step()
  await finish()
  expect([received, await statusOf(run)]).toEqual([[], 'settled'])
  const { checks } = await verifyEvidence(await engine.api().getEvidence(run), engine.deps().catalogue)
  expect(checks.filter(({ ok }) => !ok)).toEqual([])
})

test('a PUT waits for that of an older run whose write becomes final at the same time', async () => {
  const older = await order()
  await step()
  const newer = await order()
  await step()
  await step()
  await chain.mine(1, VALIDITY_MS)
  await model.finalize()
  await engine.monitor()
  await engine.drive(newer)
  expect([received, await engine.api().awaitedWriteOf(newer)]).toMatchObject([[], { state: 'delivered' }])
  await finish()
  expect(received).toEqual([`/paid ${await hashOf(older)}`, `/paid ${await hashOf(newer)}`])
})

test('a PUT does not replace that of a newer run, and opens an item instead', async () => {
  await setLocked(true)
  const older = await order()
  await step()
  await setLocked(false)
  await outsider.play(subject, { kind: 'settle', report: 0, isBeforeRelayer: true })
  const newer = await order()
  await step()
  await step()
  await chain.mine(1, VALIDITY_MS)
  await model.finalize()
  await engine.monitor()
  await engine.drive(newer)
  await finish()
  expect(received).toEqual([`/paid ${await hashOf(newer)}`])
  expect(await itemsOf(older)).toMatchObject([{ reason: expect.stringContaining('writes newer data') }])
})

test('an engine that is killed after each of its writes still announces the result, and stores it once', async () => {
  const run = await order()
  await step()
  await step()
  await model.finalize()
  let kills = 0
  while (await step(VALIDITY_MS, 1)) kills++
  await finish()
  expect(kills).toBeGreaterThan(1)
  expect([...new Set(received), await statusOf(run)]).toEqual([`/paid ${await hashOf(run)}`, 'settled'])
  expect((await engine.store.events(run, 0)).filter(({ type }) => type === 'write.decided')).toHaveLength(1)
})

test('after downtime, a mined call is announced once, although its run is claimed before the monitor has asked the chain', async () => {
  const run = await order()
  await step()
  await step()
  await stayDown()
  await engine.drive(run)
  expect([await statusOf(run), await itemsOf(run)]).toEqual(['settling', []])
  await finish()
  expect([received, await statusOf(run), await itemsOf(run)]).toEqual([[`/paid ${await hashOf(run)}`], 'settled', []])
})

test('after downtime, a failed call that an outsider has delivered is found, although the RPC node returns later than the engine', async () => {
  const silent = harvestGraph(
    { start: ['webhook', 2, webhook], harvest: ['contract-write', 4, { mode: 'function', signature: 'pay(uint256 id)' }] },
    'start.id>harvest.id',
  )
  const deployment = await engine.deploy(engine.createOwner('silent'), silent, terms)
  const send = async () => (await started(engine.api().deliver(deployment, signedMessage(`{"id":"${++orders}"}`, clock.nowMs())))).run
  const opening = await send()
  await model.whileMining(() => engine.register(opening))
  await step()
  await step()
  await finish()

  await setLocked(true)
  const run = await send()
  await step()
  expect(await statusOf(run)).toBe('failed')
  await setLocked(false)
  await outsider.play({ deployment, payroll }, { kind: 'settle', report: 0, isBeforeRelayer: true })
  await chain.mine(1)
  expect(await chain.paidIds(payroll)).toContain(orders)
  await stayDown()
  const isReachable = cutOffChain()
  await step()
  isReachable.mockRestore()
  await step(HOUR_MS / 4)
  await finish()
  expect([await statusOf(run), await engine.database.openItems(deployment)]).toEqual(['settled', []])
})

test('a result that stays unknown and a message that is given up become open items, which Send again closes', async () => {
  const run = await order()
  await step()
  await step()
  await model.finalize()
  const isReachable = cutOffChain()
  await step(VALIDITY_MS)
  expect(await itemsOf(run)).toEqual([])
  // The day counts only while the engine keeps asking.
  await step(DAY_MS + VALIDITY_MS)
  for (let hour = 0; hour < 24; hour++) {
    expect([await statusOf(run), await itemsOf(run)]).toEqual(['settling', []])
    await step(HOUR_MS - VALIDITY_MS)
  }
  await step(HOUR_MS - VALIDITY_MS)
  expect([received, await itemsOf(run)]).toMatchObject([[], [{ reason: expect.stringContaining('no final block shows') }]])
  expect(await engine.api().awaitedWriteOf(run)).toMatchObject({ state: 'unknown' })

  isReachable.mockRestore()
  receiverStatus = 404
  await engine.api().resendEffect(owner.key, run, 'harvest')
  expect(await engine.store.run(run)).toMatchObject({ status: 'settling', waitsFor: 'write_result' })
  await step()
  expect([await statusOf(run), await itemsOf(run)]).toMatchObject(['partly_settled', [{ reason: expect.stringContaining('404') }]])
  await engine.api().dismissOpenItems(owner.key, subject.deployment, { runId: run, slot: (await itemsOf(run))[0].slot })
  expect(await itemsOf(run)).toEqual([])
  await engine.api().resendEffect(owner.key, run, 'good')
  expect(await engine.store.run(run)).toMatchObject({ status: 'settling', waitsFor: 'effect_attempt' })
  await step()
  expect(await itemsOf(run)).toMatchObject([{ reason: expect.stringContaining('404') }])
  receiverStatus = 200
  await engine.api().resendEffect(owner.key, run, 'good')
  await step()
  expect([received, await statusOf(run), await itemsOf(run)]).toEqual([[`/paid ${await hashOf(run)}`], 'settled', []])
})

test('a call whose slot a lost report has used with other values announces a failure, and is made once it is declared unpaid', async () => {
  const ordering = harvestGraph(
    {
      start: ['webhook', 2, { ...webhook, fields: { id: 'decimal', order: 'decimal' }, sample: '{"id":"1","order":"1"}' }],
      dedupe: ['dedupe', 2],
      harvest: ['contract-write', 4, { mode: 'function', signature: 'pay(uint256 id)' }],
      good: tell('paid'),
      bad: tell('failed'),
    },
    'start.order>dedupe.value dedupe.value>harvest.id harvest.transaction>good.body harvest.reason>bad.body',
  )
  const payer = engine.createOwner('copied')
  const deployment = await engine.deploy(payer, ordering, { ...secondGeneration([]), targets: terms.targets })
  const send = async (id, order) =>
    (await started(engine.api().deliver(deployment, signedMessage(JSON.stringify({ id, order }), clock.nowMs())))).run
  const settle = () =>
    step()
      .then(() => step())
      .then(finish)
  const paid = async () => (await chain.paidIds(payroll)).filter((id) => id > 100)
  const opening = await send('1', '101')
  await model.whileMining(() => engine.register(opening))
  await settle()

  await engine.backUp()
  await setLocked(true)
  await send('2', '102')
  await step()
  const [lost] = await outsider.collect({ deployment })
  await engine.restore()
  await engine.forgetRestores()
  await setLocked(false)
  const run = await send('2', '103')
  received.length = 0
  await step()
  await chain.send(lost.anchor, lost.settle, true)
  await settle()
  const items = () => engine.database.openItems(deployment)
  // The other call is also unknown to the database, so it holds the deployment’s calls.
  const fence = (await items()).find(({ key }) => key === 'fence')
  await engine.api().dismissOpenItems(payer.key, deployment, { runId: fence.run, slot: fence.slot, resume: true })
  expect([await paid(), await statusOf(run), await items()]).toMatchObject([[101, 102], 'failed', [{ run, canRetry: true }]])
  expect(received).toEqual([expect.stringMatching(/^\/failed .*other values/)])
  const verify = async (id) => verifyEvidence(await engine.api().getEvidence(id), engine.deps().catalogue)
  expect(await verify(run)).toMatchObject({ ok: true })
  expect(JSON.stringify(await verify(run))).toContain('A call in this file was not made.')

  // The state counts the order, so the item is the only way to pay it.
  const repeated = await send('3', '103')
  await step()
  expect(await statusOf(repeated)).toBe('skipped')
  const common = { action: 'retry', instance: engine.instance, owner: payer.key, text: { version: 2, name: 'A feed', address: payer.key } }
  const retry = (more) =>
    engine.api().act(engine.sign(payer, { act: { ...common, nonce: payer.nextNonce(), deployment, run, slot: 0, ...more } }))
  await expect(retry()).rejects.toMatchObject({ code: 'retry_refused', remedy: expect.stringContaining('--unpaid') })
  const again = await retry({ unpaid: true })
  await settle()
  await expect(retry({ unpaid: true })).rejects.toMatchObject({ code: 'retry_refused' })
  expect([await paid(), await items(), await verify(again.run)]).toMatchObject([[101, 102, 103], [], { ok: true }])
  expect((await engine.api().getEvidence(again.run)).run.act?.act).toHaveProperty('unpaid')
})

test('neither a step that fails after the write nor a repeat of a lost run with other values announces anything, and each opens an item', async () => {
  const dividing = harvestGraph(
    {
      start: ['webhook', 2, { ...webhook, fields: { id: 'decimal', amount: 'decimal' }, sample: '{"id":"1","amount":"1"}' }],
      harvest: ['contract-write', 4, { mode: 'function', signature: 'pay(uint256 id)' }],
      divide: ['formula', 2, { expression: '100 / a', inputs: { a: 'decimal' } }],
      good: tell('paid'),
    },
    'start.amount>harvest.id start.amount>divide.a harvest.delivered>divide.run divide.result>good.body',
  )
  // Simulated workers forget in a restore what they have signed since the backup.
  const deployment = await engine.deploy(engine.createOwner('simulated'), dividing, { ...secondGeneration([]), targets: terms.targets })
  async function pay(id, amount) {
    received.length = 0
    const { run } = await started(engine.api().deliver(deployment, signedMessage(JSON.stringify({ id, amount }), clock.nowMs())))
    if (id === '1') await model.whileMining(() => engine.register(run))
    await step()
    await step()
    await finish()
    return (await engine.database.openItems(deployment)).flatMap((item) => (item.run === run ? item.reason : []))
  }
  expect([await pay('1', '0'), received]).toEqual([[expect.stringContaining('divide: ')], []])

  await engine.backUp()
  expect([await pay('2', '20'), received]).toEqual([[], ['/paid 5']])
  const onNodes = await order()
  await step()
  await step()
  await engine.restore()
  expect([await pay('2', '50'), received]).toEqual([[expect.stringContaining('with other values')], []])
  // Nodes do not sign a message twice, and the original was lost before its write was final.
  orders--
  expect(await order()).toBe(onNodes)
  await step()
  expect([await itemsOf(onNodes), received]).toMatchObject([[{ reason: expect.stringContaining('may not have run') }], []])
  expect(await engine.api().awaitedWriteOf(onNodes)).toMatchObject({ state: 'unknown' })
})
