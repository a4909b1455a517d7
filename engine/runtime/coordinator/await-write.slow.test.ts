import { afterAll, expect, test, vi } from 'vitest'
import { Fault } from '../../../bricks/kit'
import { verifyEvidence } from '../../analysis/dry-run/verify-evidence'
import { sealEvidence } from '../../protocol/record/evidence'
import { harvestGraph } from '../../workflow/compile/after-write.fixture'
import { CHAIN, VALIDITY_MS } from '../chaos/model/chain.fixture'
import { openLaggingModel } from '../chaos/model/lagging-model.fixture'
import { OPERATORS } from '../chaos/model/open-model.fixture'
import { createOutsider } from '../chaos/model/outsider.fixture'
import { webhookGraph } from '../chaos/webhook-graphs.fixture'
import { secondGeneration } from '../testing/second-generation.fixture'
import { signedMessage, started } from '../testing/webhook.fixture'

const DAY_MS = 86_400_000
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
const tell = (path) => ['http-send', 4, { url: `https://hooks.test/${path}`, contentType: 'text/plain' }]
const graph = harvestGraph(
  {
    start: ['webhook', 2, webhook],
    harvest: ['contract-write', 4, { mode: 'function', signature: 'pay(uint256 id)' }],
    ...{ good: tell('paid'), bad: tell('failed'), reply: ['respond', 1] },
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
  expect(evidence).toMatchObject({ features: ['steps-after-writes'], unsigned: { writes: [{ result: { transaction }, effects }] } })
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
  await setLocked(false)
})

test('an engine that is killed after each of its writes still announces the result, and stores it once', async () => {
  const run = await order()
  await step()
  await step()
  await model.finalize()
  let kills = 0
  while (await step(VALIDITY_MS, 1)) kills++
  await finish()
  expect(kills).toBeGreaterThan(2)
  expect([...new Set(received), await statusOf(run)]).toEqual([`/paid ${await hashOf(run)}`, 'settled'])
  expect((await engine.store.events(run, 0)).filter(({ type }) => type === 'write.decided')).toHaveLength(1)
})

test('a result that stays unknown and a message that is given up become open items, which Send again closes', async () => {
  const run = await order()
  await step()
  await step()
  await model.finalize()
  const down = new Fault('chain_unreachable', 'The node is down.', { remedy: 'Wait.', retry: true })
  const isReachable = vi.spyOn(engine.deps().chains.get(CHAIN), 'call').mockRejectedValue(down)
  await step(VALIDITY_MS)
  expect(await itemsOf(run)).toEqual([])
  await step(DAY_MS + VALIDITY_MS)
  expect([received, await itemsOf(run)]).toMatchObject([[], [{ reason: expect.stringContaining('no final block shows') }]])

  isReachable.mockRestore()
  receiverStatus = 404
  await engine.api().resendEffect(owner.key, run, 'harvest')
  await step()
  expect([await statusOf(run), await itemsOf(run)]).toMatchObject(['partly_settled', [{ reason: expect.stringContaining('404') }]])
  receiverStatus = 200
  await engine.api().resendEffect(owner.key, run, 'good')
  await step()
  expect([received, await statusOf(run), await itemsOf(run)]).toEqual([[`/paid ${await hashOf(run)}`], 'settled', []])
})
