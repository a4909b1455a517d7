import { readdirSync, readFileSync } from 'node:fs'
import { expect, onTestFinished, test } from 'vitest'
import { bricks } from '../../../bricks'
import { rawCidOf } from '../../../bricks/kit/storage/cid'
import { itemIdOf } from '../../../bricks/kit/storage/data-item'
import { FINALITY_LAG } from '../../adapters/evm/full-node.fixture'
import { SAMPLE_NOW_MS } from '../../analysis/dry-run/sample/responses'
import { sampleData } from '../../analysis/dry-run/sample/sample-data'
import { deliveryPolicyOf } from '../../protocol/delivery/policy'
import { answerDemo, DEFAULT_DEMO_SEED, isDemoUrl } from '../../simulator/market'
import { catalogueOf } from '../../workflow/compile/resolve'
import { graphSchema } from '../../workflow/graph/graph'
import { previousRunActive } from '../runs/new-run'
import { tick } from '../scheduler/tick'
import { bundleOf, openInstallation } from '../testing/installation.fixture'
import { ACCEPTING, placeReceiver } from '../testing/receivers.fixture'
import { eventually, openRequests } from '../testing/requests.fixture'
import { testKey } from '../testing/saved-chain.fixture'
import { secondGeneration } from '../testing/second-generation.fixture'
import { senderKey, signedMessage, started } from '../testing/webhook.fixture'
import { CHAIN } from './model/chain.fixture'
import { openLaggingModel } from './model/lagging-model.fixture'

const BLOCK_MS = 12_000
const PROTOCOLS = ['any-api', 'functions', 'vrf']
/** The templates whose next run waits until a write is in a block or final, with the policy’s reason. */
const WAITING = {
  'election-result': ['mined', 'filtered_feed'],
  'sports-result': ['mined', 'filtered_feed'],
  upkeep: ['final', 'perform_once'],
}

const templates = readdirSync('public/templates')
  .map((file) => ({
    slug: file.replace('.json', ''),
    graph: graphSchema.parse(JSON.parse(readFileSync(`public/templates/${file}`, 'utf8'))),
  }))
  .map((template) => ({ ...template, content: bundleOf(template.graph).content }))
  // Steps after a write need a destination, and Safe calls a Safe. Both have models of their own.
  .filter(({ content }) => content.settlements.length > 0 && !content.plan.steps.some(({ after }) => after))
  // This template needs a queue contract, and has a test of its own.
  .filter(({ slug }) => slug !== 'phala-consumer')

const targetsOf = ({ settlements }, receiver) =>
  Object.fromEntries(settlements.map(({ node, feed }) => [node, [{ chain: CHAIN, contract: feed ? 'feed' : receiver }]]))

/** Makes a schedule due at every block. The demo beacon replaces drand, and a Webhook, which is queued too, replaces Polkadot’s events. */
function adapt(node, contract) {
  if (['cron', 'interval', 'manual'].includes(node.brick))
    return { ...node, brick: 'interval', version: 1, config: { everyMs: BLOCK_MS, spreadMs: 0 } }
  if (node.brick === 'random') return { ...node, config: { ...node.config, beacon: 'demo' } }
  // By default, EVM read asks for the final block’s state, which this node has pruned.
  if (node.config.mode === 'balance') return { ...node, config: { ...node.config, finality: 'latest' } }
  if (node.brick === 'evm-read' && node.config.chain === CHAIN) return { ...node, config: { ...node.config, contract } }
  if (node.brick !== 'substrate-event') return node
  const message = { payload: 'fields', fields: { event: 'text', index: 'decimal' }, sample: '{"event":"Confirmed","index":"1"}' }
  return { ...node, brick: 'webhook', version: 2, config: { auth: 'ed25519', publicKey: senderKey, ...message } }
}

/** Responds with sample data, and confirms uploads as a bucket, kubo and an Arweave bundler do. */
async function respond(sent, nowMs) {
  // A draw waits for the beacon’s next round, during which the model’s clock does not advance.
  if (isDemoUrl(sent.url)) return answerDemo(sent, DEFAULT_DEMO_SEED, sent.url.includes('/public/') ? nowMs + BLOCK_MS : SAMPLE_NOW_MS)
  const { pathname, searchParams } = new URL(sent.url)
  const reply = (body) => ({ status: 200, headers: {}, body: JSON.stringify(body), receivedAtMs: SAMPLE_NOW_MS })
  if (sent.method === 'PUT') return reply({})
  if (pathname === '/api/v0/add') return reply({ Hash: `${rawCidOf(Buffer.from(sent.body.split('\r\n').at(-3)))}` })
  if (pathname === '/api/v0/pin/ls') return reply({ Keys: { [searchParams.get('arg')]: {} } })
  if (pathname === '/v1/tx') return reply({ id: itemIdOf(Buffer.from(sent.body, 'base64').subarray(2, 67)) })
  return sampleData.httpOf('').request(sent)
}

test('the policy makes only the listed templates wait for a block or for finality', () => {
  const waits = templates.flatMap(({ slug, content }) =>
    deliveryPolicyOf({ content, terms: { targets: targetsOf(content, `0x${'11'.repeat(20)}`) } }, catalogueOf(bricks))
      .writes.filter(({ nextRunAfter }) => ['mined', 'final'].includes(nextRunAfter))
      .map(({ nextRunAfter, reason }) => [slug, [nextRunAfter, reason]]),
  )
  expect(Object.fromEntries(waits)).toEqual(WAITING)
})

test('every template writes, runs again before that write is final, and settles although its state is pruned', async () => {
  const pace = { startMs: SAMPLE_NOW_MS - 2 * BLOCK_MS, blockTimeMs: BLOCK_MS }
  const model = await openLaggingModel({ ...pace, finalityLag: FINALITY_LAG, sources: { request: (sent) => respond(sent, clock.nowMs()) } })
  onTestFinished(model.close)
  const { clock, chain, engine } = model
  const [payroll, { address: accepting }] = [await chain.placePayroll(), await placeReceiver(model.installation, ACCEPTING)]
  await model.finalize()
  const subjects = []
  for (const { slug, graph, content } of templates.filter(({ slug }) => !PROTOCOLS.some((one) => slug === `${one}-request`))) {
    const owner = engine.createOwner(slug)
    const { secrets = [], hosts, chainsRead } = content.permissions
    for (const name of secrets) await engine.api().putSecret({ owner: owner.key, name, value: testKey(name), hosts })
    const nodes = graph.nodes.map((node) => adapt(node, payroll))
    const terms = {
      ...secondGeneration([], content.settlements.length > 1 ? { group: true } : {}),
      targets: targetsOf(content, slug === 'upkeep' ? payroll : accepting),
    }
    const deployment = await engine.deploy(owner, { ...graph, nodes }, terms)
    const isPushed = nodes.some(({ brick }) => brick === 'webhook')
    subjects.push({ slug, deployment, isPushed, readsChain: chainsRead.includes(CHAIN) })
  }
  // Each transaction gets a block of its own here, so the state at a due time is soon pruned.
  subjects.sort((a, b) => b.readsChain - a.readsChain)
  const runsOf = async ({ deployment }) => (await engine.store.runs({ deployment, limit: 10 })).toReversed()

  for (const index of ['1', '2']) {
    await chain.mine(1)
    await engine.run()
    await tick(engine.deps())
    const message = signedMessage(JSON.stringify({ event: 'Confirmed', index }), clock.nowMs())
    for (const { deployment, isPushed } of subjects) if (isPushed) await started(engine.api().deliver(deployment, message))
    await model.whileMining(async () => {
      await engine.store.advanceQueues(clock.nowMs())
      // All members share this thread, and their chain reads time out in real time, so only a few runs go at once.
      const due = await Promise.all(subjects.map(async (subject) => (await runsOf(subject)).at(-1).id))
      while (due.length > 0) await Promise.all(due.splice(0, 3).map(engine.drive))
    })
  }
  for (const subject of subjects) {
    const [first, second] = await runsOf(subject)
    const about = `${subject.slug}: ${first.reason}; ${second.reason}`
    expect.soft(first.status, about).toBe('settling')
    expect.soft(second.status, about).toBeOneOf(['settling', 'skipped'])
    expect.soft(second.reason === previousRunActive.reason, about).toBe(WAITING[subject.slug]?.[0] === 'final')
  }

  expect(await model.finishRuns()).toEqual([])
  for (const subject of subjects) {
    const [{ status, reason }] = await runsOf(subject)
    expect.soft(status, `${subject.slug}: ${reason}`).toBe('settled')
  }
})

test('the request templates answer a second request before their first answer is final', async () => {
  const installation = await openInstallation({}, { finalityLag: FINALITY_LAG })
  onTestFinished(installation.close)
  await installation.engine.start()
  const all = []
  for (const protocol of PROTOCOLS) all.push(await openRequests(installation, protocol))
  const statuses = async () => (await Promise.all(all.map(({ runs }) => runs()))).flat().map(({ status }) => status)
  const answers = all.map(async ({ ask, calls, runs }) => {
    await ask()
    await ask()
    await expect.poll(calls, eventually).toBe(2)
    expect(await runs()).toMatchObject([{ status: 'settling' }, { status: 'settling' }])
  })
  await Promise.all(answers)
  await installation.node.finalize()
  await expect.poll(statuses, eventually).toEqual(Array(2 * PROTOCOLS.length).fill('settled'))
})
