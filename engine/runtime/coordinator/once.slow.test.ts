import { afterAll, expect, test } from 'vitest'
import { startLoopback } from '../../adapters/http/loopback.fixture'
import { verifyEvidence } from '../../analysis/dry-run/verify-evidence'
import { catalogue, graphOf, type Nodes } from '../../analysis/stress/stress.fixture'
import { invalidateReadyTargets } from '../signer-sets/ensure-target'
import { deployGraph, openInstallation, pressRun, untilEnded } from '../testing/installation.fixture'
import { revertingWith } from '../testing/receivers.fixture'
import { minerOf } from '../testing/saved-chain.fixture'
import { secondGeneration } from '../testing/second-generation.fixture'
import { feedWrite, LOGGING, openQueue, pay, rowGraph } from './queue.fixture'
import { OPERATORS, openQueueSuite } from './queue-suite.fixture'

const { coordinator, openItems, openOrders, pass } = await openQueueSuite()
let match: { status: string; home: number | null } = { status: 'SCHEDULED', home: null }
const source = await startLoopback((_, response) => response.end(JSON.stringify(match)))
let hookStatus = 503
const hook = await startLoopback((_, response) => response.writeHead(hookStatus).end('{}'))
const installation = await openInstallation({ allow: [source.host, hook.host] })
await installation.engine.start()
afterAll(() => Promise.all([coordinator.close(), installation.close(), source.close(), hook.close()]))

const once = { id: 'once', brick: 'once', version: 2, config: {} }
const when = { '$.status': 'FINISHED' }
const fetching: Nodes = { fetch: ['http-fetch', { url: source.origin }], write: ['feed-write', { decimals: 0 }] }

/** Deploys a graph. The returned function runs it against a state of the match, and verifies the run’s evidence. */
async function deploy(nodes: Nodes, wires: string) {
  const { engine } = installation
  const deployment = await deployGraph(installation, graphOf({ ...fetching, ...nodes }, `trigger.run>fetch.run ${wires}`), 4)
  return async (status: string, home: number | null) => {
    match = { status, home }
    const { run } = await untilEnded(engine, await pressRun(installation, deployment))
    if (run.status !== 'failed')
      expect(await verifyEvidence(JSON.parse(JSON.stringify(await engine.getEvidence(run.id))), catalogue)).toMatchObject({ ok: true })
    return `${run.status}: ${run.reason}`
  }
}

test('a final score is written once, and not while it is null or a later brick blocks it', async () => {
  const play = await deploy(
    {
      score: ['json-select', { confirmed: { value: { path: '$.home', as: 'decimal' }, when } }],
      agree: ['identical'],
      present: ['when-present', { reason: 'Not finished.' }],
      once: ['once'],
      sane: ['condition', { operator: 'lt', right: '30' }],
    },
    'fetch.body>score.json score.value>agree.value agree.value>present.value present.value>once.value once.value>sane.left ' +
      'once.value>write.value sane.true>write.run',
  )
  expect(await play('SCHEDULED', null)).toBe('skipped: Not finished.')
  expect(await play('FINISHED', 99)).toMatch(/^skipped: .*99/)
  expect(await play('FINISHED', 0)).toMatch(/^settled/)
  expect(await play('FINISHED', 1)).toMatch(/^skipped: this has already been done once/)
})

test('a Median may lack its value until the condition is met, but not afterwards', async () => {
  const play = await deploy(
    {
      score: ['json-select', { confirmed: { value: { path: '$.home', as: 'decimal' } } }],
      status: ['json-select', { confirmed: { value: { path: '$.status', as: 'text' }, when } }],
      median: ['median'],
      same: ['identical'],
      gate: ['when-present', { waitFor: 'condition', reason: 'Not finished.' }],
    },
    'fetch.body>score.json fetch.body>status.json score.value>median.value status.value>same.value median.value>gate.value ' +
      'same.value>gate.condition gate.value>write.value',
  )
  expect(await play('SCHEDULED', null)).toBe('skipped: Not finished. score: The field “home” has no value (4 of 4 workers).')
  expect(await play('FINISHED', null)).toMatch(/^refused: .*has no value/)
  expect(await play('FINISHED', 2)).toMatch(/^settled/)
})

test('a call that reverts does not count, and a call that reaches one of two targets leaves an open item', async () => {
  const graph = rowGraph(once, pay)
  const queue = await openOrders([], { graph, codes: [revertingWith('paused'), revertingWith('paused')] })
  await queue.send(2).then(queue.finish)
  await pass(600_000)
  await queue.receivers[0]?.setCode(LOGGING)
  await queue.send(2, { key: 'again' }).then(queue.finish)
  await pass(600_000)
  await queue.send(3).then(queue.finish)
  expect(await queue.paid()).toEqual([[2], []])
  expect(await openItems(queue)).toMatchObject([
    { run: 1, slot: 1, can_retry: false },
    { run: 2, slot: 1, can_retry: true },
  ])
})

/** Starts a run in which the score 0 reaches `nodes` through Only once. */
async function startOnce(nodes: Nodes, wires: string) {
  match = { status: 'FINISHED', home: 0 }
  const reading: Nodes = { fetch: ['http-fetch', { url: source.origin }], score: ['json-select', { path: '$.home', as: 'decimal' }] }
  const graph = graphOf(
    { ...reading, agree: ['identical'], once: ['once'], ...nodes },
    `trigger.run>fetch.run fetch.body>score.json score.value>agree.value agree.value>once.value ${wires}`,
  )
  const deployment = await deployGraph(installation, graph, 4)
  const countItems = async () => (await installation.engine.deploymentHealth([deployment])).get(deployment)?.openItems?.count ?? 0
  return { deployment, run: await pressRun(installation, deployment), countItems }
}

test('a message that is refused at once is left to the next run, and one that is given up after a retry is an open item', async () => {
  const { engine, clock } = installation
  hookStatus = 400
  const { deployment, run, countItems } = await startOnce(
    { tell: ['notify', { url: hook.origin, message: '{{value}}' }] },
    'once.value>tell.value',
  )
  expect((await untilEnded(engine, run)).run.status).toBe('failed')
  expect(await countItems()).toBe(0)

  hookStatus = 503
  const next = await pressRun(installation, deployment)
  await expect.poll(async () => (await engine.getRun(next)).run.retryingSinceMs, { timeout: 30_000 }).not.toBeNull()
  hookStatus = 400
  const statusLater = async () => {
    await clock.advance(2_000)
    return (await engine.getRun(next)).run.status
  }
  await expect.poll(statusLater, { timeout: 30_000 }).toBe('failed')
  expect(await countItems()).toBe(1)

  await engine.dismissOpenItems(installation.owner.key, deployment, { openedUntilMs: Number.MAX_SAFE_INTEGER, total: 1 })
  expect(await countItems()).toBe(0)
  await engine.resendEffect(installation.owner.key, next, 'tell')
  await expect.poll(statusLater, { timeout: 30_000 }).toBe('failed')
  expect(await countItems()).toBe(1)
})

test('a write that a failed brick has blocked is an open item if another one was delivered', async () => {
  const { run, countItems } = await startOnce(
    { first: ['feed-write'], inverse: ['formula', { expression: '1 / value' }], second: ['feed-write'] },
    'once.value>first.value once.value>inverse.value inverse.result>second.value',
  )
  expect((await untilEnded(installation.engine, run)).run.status).toBe('partly_settled')
  expect(await countItems()).toBe(1)
})

test('nodes sign the next value once a failed feed write has expired, and none after that', async () => {
  const queue = await openQueue(coordinator, rowGraph(once, feedWrite), secondGeneration(OPERATORS))
  const { engine, anvil } = coordinator.installation
  const address = (await engine.getDeployment(queue.id)).targets.out?.[0]?.receiver ?? '0x'
  await minerOf(anvil.url).setCode({ address, bytecode: revertingWith('paused') })
  await queue.send(1)
  const reasonAfterStep = () => queue.step().then(async () => (await queue.runs())[0]?.reason)
  await expect.poll(reasonAfterStep, { timeout: 30_000 }).toContain('reverted: “paused”')
  await pass(600_000)
  await queue.finish()
  // The next run creates the real feed.
  await minerOf(anvil.url).setCode({ address, bytecode: '0x' })
  invalidateReadyTargets(coordinator.deps)
  for (const value of [2, 3]) await queue.send(value).then(queue.finish)
  expect((await queue.runs()).map(({ status }) => status)).toEqual(['failed', 'settled', 'skipped'])
  expect((await queue.rounds()).map(({ value }) => value)).toEqual([2])
})
