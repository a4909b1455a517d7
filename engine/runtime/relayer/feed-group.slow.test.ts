import { createWalletClient, encodeFunctionData, type Hex, http, parseEther, parseGwei } from 'viem'
import { afterAll, beforeAll, expect, test, vi } from 'vitest'
import { bricks } from '../../../bricks'
import { verifyEvidence } from '../../analysis/dry-run/verify-evidence'
import { feedAbi, feedGroupAbi } from '../../contracts/abi.gen'
import { ANCHOR_ADDRESS } from '../../contracts/addresses.gen'
import { sealEvidence } from '../../protocol/record/evidence'
import { encodeSettle } from '../../protocol/settle/encode'
import { gasLimitFor, LEAST_GAS_MARGIN } from '../../protocol/settle/gas'
import { groupMaxGasPriceWei } from '../../protocol/settle/write-cost'
import { catalogueOf } from '../../workflow/compile/resolve'
import { CHAIN, deviation, feedWrite, openQueue, rowGraph } from '../coordinator/queue.fixture'
import { OPERATORS, openQueueSuite } from '../coordinator/queue-suite.fixture'
import { chainOf } from '../deps'
import { drawnRun } from '../member/drive.fixture'
import { outcomeOf } from '../runs/outcome'
import { bundleOf, readerOf, termsOf } from '../testing/installation.fixture'
import { minerOf } from '../testing/saved-chain.fixture'
import { secondGeneration } from '../testing/second-generation.fixture'
import { signedMessage, started } from '../testing/webhook.fixture'

vi.setConfig({ testTimeout: 240_000, hookTimeout: 120_000 })

const CONTROLLER = `0x${'c0'.repeat(20)}` as const
const STRANGER = `0x${'5e'.repeat(20)}` as const
const TWO_DAYS_MS = 2 * 86_400_000
const catalogue = catalogueOf(bricks)
let suite: Awaited<ReturnType<typeof openQueueSuite>>

beforeAll(async () => {
  suite = await openQueueSuite()
  const miner = minerOf(suite.coordinator.installation.anvil.url)
  for (const address of [CONTROLLER, STRANGER]) {
    await miner.impersonateAccount({ address })
    await miner.setBalance({ address, value: parseEther('1') })
  }
})
afterAll(() => suite.coordinator.close())

async function sendFrom(account: Hex, to: Hex, data: Hex) {
  const { installation } = suite.coordinator
  const hash = await createWalletClient({ account, transport: http(installation.anvil.url) }).sendTransaction({ to, data, chain: null })
  expect((await readerOf(installation).waitForTransactionReceipt({ hash, pollingInterval: 20 })).status).toBe('success')
}
const control = (to: Hex, functionName: string, ...args: unknown[]) =>
  sendFrom(CONTROLLER, to, encodeFunctionData({ abi: feedGroupAbi, functionName, args }))

/** A Webhook with a Deviation and a feed for each of `fields`. The feeds `extra` all show the first field. */
function graphOf(fields: string[], extra = 0) {
  const graph = rowGraph()
  const sample = JSON.stringify({ id: 'a', ...Object.fromEntries(fields.map((field) => [field, '1'])) })
  Object.assign(graph.nodes[0].config, { sample, fields: Object.fromEntries(fields.map((field) => [field, 'decimal'])) })
  const wire = (node, port, to, into) => graph.wires.push({ from: { node, port }, to: { node: to, port: into } })
  for (const [id, field] of [...fields.map((one) => [one, one]), ...Array.from({ length: extra }, (_, at) => [`x${at}`, fields[0]])]) {
    graph.nodes.push(
      ...[
        { ...deviation, id: `gate-${id}` },
        { ...feedWrite, id },
      ].map((node) => ({ ...node, position: { x: 0, y: 0 } })),
    )
    wire('in', field, `gate-${id}`, 'value')
    wire(`gate-${id}`, 'value', id, 'value')
    wire(`gate-${id}`, 'pass', id, 'run')
  }
  return graph
}

/** Deploys a group on four nodes. */
async function openGroup(graph = graphOf(['a', 'b', 'c']), terms = {}) {
  const { coordinator } = suite
  const { engine } = coordinator.installation
  const queue = await openQueue(coordinator, graph, { ...secondGeneration(OPERATORS, { controller: CONTROLLER, group: true }), ...terms })
  const targets = async () => (await engine.getDeployment(queue.id)).targets
  const feeds = Object.fromEntries(Object.entries(await targets()).map(([node, [target]]) => [node, target.receiver]))
  let messages = 0
  return {
    queue,
    feeds,
    targets,
    group: (await targets()).a[0].group,
    async write(values: Record<string, number>) {
      // Members compare with the feeds as of a block that is a moment old.
      await suite.pass(3_000)
      const body = { id: String(messages++), ...Object.fromEntries(Object.entries(values).map(([field, value]) => [field, String(value)])) }
      await started(engine.deliver(queue.id, signedMessage(JSON.stringify(body), coordinator.clock.nowMs())))
      const run = (await queue.finish()).at(-1)
      const ended = (await coordinator.deps.store.events(run.id, 0)).findLast(({ type }) => type === 'run.ended').data
      return { id: run.id, ...ended, settlements: await coordinator.deps.store.settlements(run.id) }
    },
    answers: async (nodes = ['a', 'b', 'c']) => Promise.all(nodes.map((node) => answerOf(feeds[node]))),
    openFeeds: async () => (await suite.openItems(queue)).map(({ kind, slot }) => `${kind} ${slot / 256}`),
  }
}

const answerOf = async (address: Hex) =>
  Number(await readerOf(suite.coordinator.installation).readContract({ address, abi: feedAbi, functionName: 'latestAnswer' }))
const evidenceOf = async (run: Hex) => JSON.parse(JSON.stringify(await suite.coordinator.installation.engine.getEvidence(run)))
const failedChecks = async (evidence) => (await verifyEvidence(evidence, catalogue)).checks.filter(({ ok }) => !ok)

/** Submits the newest run’s signed report from a stranger’s account. */
async function submitNewest(queue, signed) {
  const { deps } = suite.coordinator
  const { id } = (await queue.runs()).at(-1)
  const [{ slot, report, payload }] = (await outcomeOf(deps, await drawnRun(deps, id))).reports
  const signatures = signed
    .filter((one) => one.run === id && one.slot === slot)
    .map(({ worker, signature }) => ({ signer: worker, signature }))
  const signers = OPERATORS.map(({ address }) => address)
  await sendFrom(STRANGER, ANCHOR_ADDRESS, encodeSettle({ report, payload, signers, signatures }))
}

test('four nodes write the due feeds with one report, whose evidence verifies, and a new feed changes no other address', async () => {
  const { queue, group, feeds, targets, write, answers } = await openGroup()
  expect(await write({ a: 10, b: -20, c: 30 })).toMatchObject({ end: 'settled', settlements: [{ slot: 0, receiver: group }] })
  expect(await answers()).toEqual([10, -20, 30])

  const second = await write({ a: 10, b: -20, c: 60 })
  expect(second).toMatchObject({ end: 'settled', settlements: [{ slot: 0, report: { deliveryGas: 66_000 } }] })
  expect(await answers()).toEqual([10, -20, 60])
  const evidence = await evidenceOf(second.id)
  expect([evidence.format, await failedChecks(evidence)]).toEqual(['phat.evidence/8', []])
  evidence.targets.a[0].group = STRANGER
  expect(JSON.stringify(await failedChecks(sealEvidence(evidence)))).toContain('targets.a.0.group')

  const next = graphOf(['a', 'aa', 'b', 'c'])
  await queue.upgrade(next, { targets: termsOf(bundleOf(next), 4).targets })
  expect(await write({ a: 10, aa: 5, b: 40, c: 60 })).toMatchObject({ end: 'settled', settlements: [{ receiver: group }] })
  const now = await targets()
  expect(['a', 'b', 'c'].map((node) => now[node][0].receiver)).toEqual(Object.values(feeds))
  expect([...(await answers()), await answerOf(now.aa[0].receiver)]).toEqual([10, 40, 60, 5])
})

test('nothing is sent to a frozen group, and each lost value stays open until its own feed is written', async () => {
  const { group, write, answers, openFeeds } = await openGroup()
  await write({ a: 10, b: 20, c: 30 })
  await control(group, 'setFrozen', true)
  const frozen = await write({ a: 10, b: 40, c: 60 })
  expect(frozen).toMatchObject({ end: 'failed', code: 'group_frozen', remedy: expect.not.stringContaining('Send again'), settlements: [] })
  expect([await answers(), await openFeeds()]).toEqual([
    [10, 20, 30],
    ['feed 1', 'feed 2'],
  ])

  await control(group, 'setFrozen', false)
  expect(await write({ a: 10, b: 80, c: 30 })).toMatchObject({ end: 'settled' })
  expect([await answers(), await openFeeds()]).toEqual([[10, 80, 30], ['feed 2']])
})

test('a group of 20 fits Polygon’s fee cap at its peak fee as quoted', async () => {
  const { deps } = suite.coordinator
  const { write } = await openGroup(graphOf(['a'], 19), { validityMs: 600_000 })
  await write({ a: 7 })
  const simulate = vi.spyOn(chainOf(deps, CHAIN), 'simulate')
  const run = await write({ a: 14 })
  expect(run).toMatchObject({ end: 'settled', settlements: [{ report: { deliveryGas: 750_000 } }] })
  expect(await failedChecks(await evidenceOf(run.id))).toEqual([])
  const maxPriceWei = parseEther('1') / gasLimitFor((await simulate.mock.results.at(-1).value).gas, LEAST_GAS_MARGIN)
  expect(maxPriceWei).toBeGreaterThan(parseGwei('1030'))
  expect(Number(groupMaxGasPriceWei('eip155:137', { n: 4, feeds: 20 })) / Number(maxPriceWei)).toBeCloseTo(1, 1)
})

test('a group of 100 feeds settles in one transaction', async () => {
  const { write, answers, feeds } = await openGroup(graphOf(['a'], 99), { validityMs: 600_000 })
  const run = await write({ a: 7 })
  expect(run).toMatchObject({ end: 'settled', settlements: [{ delivered: true }] })
  expect(await answers(Object.keys(feeds))).toEqual(Array(100).fill(7))
  expect(await failedChecks(await evidenceOf(run.id))).toEqual([])
})

test('a feed that was moved away stops no other, whoever submits the report, and an existing feed joins by a move', async () => {
  const { coordinator } = suite
  const old = await openQueue(coordinator, rowGraph(feedWrite), secondGeneration(OPERATORS, { controller: CONTROLLER }))
  await old.send(1)
  await old.finish()
  const existing = (await coordinator.installation.engine.getDeployment(old.id)).targets.out[0].receiver
  const own = [{ chain: CHAIN, contract: 'feed' }]
  const targets = { a: own, b: own, c: [{ chain: CHAIN, contract: existing, feed: true }] }
  const { group, feeds, write, answers, openFeeds } = await openGroup(undefined, { targets })

  await control(existing, 'proposeMove', group, CONTROLLER)
  expect(await write({ a: 10, b: 20, c: 30 })).toMatchObject({ end: 'partly_settled', code: 'feed_move_pending' })
  await control(feeds.b, 'proposeMove', STRANGER, CONTROLLER)
  await suite.pass(TWO_DAYS_MS)
  for (const feed of [existing, feeds.b]) await control(feed, 'move')

  const rejected = {
    end: 'partly_settled',
    code: 'feed_moved',
    settlements: [{ unwritten: [{ feed: feeds.b, failure: { code: 'feed_moved' } }] }],
  }
  expect(await write({ a: 20, b: 40, c: 60 })).toMatchObject({ ...rejected, reason: expect.stringContaining('1 of 3 writes') })
  expect([await answers(), await openFeeds()]).toEqual([[20, 20, 60], ['feed 1']])
  expect((await old.rounds()).map(({ value }) => value)).toEqual([1, 60])

  const chain = chainOf(coordinator.deps, CHAIN)
  const { sign } = chain
  const frontRun = vi.spyOn(chain, 'sign').mockImplementation(async (call, nonce) => {
    if (call.to === ANCHOR_ADDRESS) await sendFrom(STRANGER, call.to, call.data)
    return sign(call, nonce)
  })
  expect(await write({ a: 40, b: 80, c: 120 })).toMatchObject(rejected)
  frontRun.mockRestore()
  expect(await answers()).toEqual([40, 20, 120])

  expect(await write({ a: 40, b: 160, c: 120 })).toMatchObject({ end: 'failed', code: 'feed_moved', settlements: [] })
})

test('a feed that is missing when someone else submits the report is not taken for written, even if the engine sends nothing', async () => {
  const { coordinator } = suite
  const { queue, write, openFeeds } = await openGroup(graphOf(['a']))
  await write({ a: 1 })
  const chain = chainOf(coordinator.deps, CHAIN)
  const { simulate } = chain
  for (const [at, isSent] of [true, false].entries()) {
    const fields = ['a', 'b', 'c'].slice(0, at + 2)
    await queue.upgrade(graphOf(fields), { targets: termsOf(bundleOf(graphOf(fields)), 4).targets })
    const attest = vi.spyOn(coordinator.deps.nodes, 'attest')
    // The stranger submits the report just before the engine creates the new feed.
    vi.spyOn(chain, 'simulate').mockImplementation(async (call) => {
      if (call.to !== ANCHOR_ADDRESS) await submitNewest(queue, (await Promise.all(attest.mock.results.map(({ value }) => value))).flat())
      return isSent || call.to !== ANCHOR_ADDRESS ? simulate(call) : { ok: false, reason: 'Down', data: '0x' }
    })
    const run = await write(Object.fromEntries(fields.map((field) => [field, 10 * (at + 1)])))
    expect(run).toMatchObject({ end: 'partly_settled', code: 'feed_not_written', settlements: { length: Number(isSent) } })
    expect(await openFeeds()).toEqual([`feed ${at + 1}`])
    vi.restoreAllMocks()
  }
})
