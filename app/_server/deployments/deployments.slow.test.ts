import { randomBytes } from 'node:crypto'
import { createTestClient, http } from 'viem'
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest'
import type {
  ChainInfo,
  Deployment,
  DeploymentStatistics,
  DeploymentSummary,
  DryRunResponse,
  Health,
  OwnerAccount,
  Problem,
  Quote,
  RouteReply,
  Run,
  RunSummary,
  routes,
  Workflow,
  WorkflowSummary,
} from '@/app/_schemas'
import { handlers } from '@/app/_server/api/handlers'
import { bricks } from '@/bricks'
import type { Hex } from '@/bricks/kit'
import { createStore } from '@/engine/adapters/prisma/store'
import { verifyEvidence } from '@/engine/analysis/dry-run/verify-evidence'
import { catalogueOf, type DeploymentTerms, type Graph, type OwnerAct } from '@/engine/core'
import {
  deployGraph,
  feedGraph,
  guardedGraph,
  type Installation,
  pressRun,
  untilEnded,
} from '@/engine/runtime/testing/installation.fixture'
import { MAX_SAMPLE_GAP_MS } from '@/engine/server'
import { Prisma } from '@/prisma/client/client'
import { database } from '../database'
import { ask } from '../test-api'
import { serveInstallation, type TestKey, testKey } from '../testing/installed.fixture'
import { readStream } from '../testing/read-stream.fixture'

const {
  listChains: chains,
  closeDeployment: closeIt,
  pauseDeployment: pause,
  resumeDeployment: resume,
  getDeployment,
  runDeployment: runNow,
  getDeploymentStatistics: getStatistics,
  getFeedValues: feedValues,
  upgradeDeployment: upgrade,
  deploy,
  listDeployments: list,
  dryRun,
  getHealth: health,
  listOffences: offences,
  getNetwork: network,
  getNetworkWorker: networkWorker,
  getOwner: owner,
  quote,
  runEvents: events,
  runEvidence: evidence,
  getRun,
  listRuns: runs,
  getTemplate: template,
  saveWorkflow,
  createWorkflow,
  listWorkflows,
} = handlers

type DeploymentPage = RouteReply<typeof routes.listDeployments>
type FeedValues = RouteReply<typeof routes.getFeedValues>

const CHAIN = 'eip155:31337'
const COMMITTEE = { n: 4, minConfidence: 5 }

let installation: Installation
let alice: TestKey
let bob: TestKey
let graph: Graph

beforeAll(async () => {
  installation = await serveInstallation({ rosterSize: 23_000 })
  ;[alice, bob] = await Promise.all([testKey('//Alice'), testKey('//Bob')])
  graph = feedGraph(installation.source.origin)
})
afterAll(() => installation.close())

const quoteFor = async (key: TestKey, more: object = {}) =>
  (
    await ask<Quote>(quote, {
      method: 'POST',
      body: { graph, targets: { write: [{ chain: CHAIN, contract: 'feed' }] }, committee: COMMITTEE, owner: key.owner, ...more },
    })
  ).body
const termsFrom = ({ bundleId }: Quote): DeploymentTerms => ({
  bundleId,
  targets: { write: [{ chain: CHAIN, contract: 'feed' }] },
  committee: COMMITTEE,
  stakePha: 1000,
  validityMs: 120_000,
})

type Part<T> = T extends OwnerAct ? Omit<T, 'instance' | 'owner' | 'nonce' | 'expiryMs'> : never

/** The owner’s next act, signed. */
async function signed(key: TestKey, part: Part<OwnerAct>, change: Partial<Pick<OwnerAct, 'nonce' | 'expiryMs' | 'instance'>> = {}) {
  const { nextNonce } = (await ask<OwnerAccount>(owner, { params: { key: key.address } })).body
  const { instance } = (await ask<Health>(health)).body
  return key.sign({ ...part, instance: instance ?? '', owner: key.owner, nonce: nextNonce, expiryMs: Date.now() + 600_000, ...change })
}

async function deployed(key: TestKey, drawn = graph, writes = ['write']): Promise<Hex> {
  const targets: DeploymentTerms['targets'] = Object.fromEntries(writes.map((step) => [step, [{ chain: CHAIN, contract: 'feed' }]]))
  const terms = { ...termsFrom(await quoteFor(key, { graph: drawn, targets })), targets }
  const { body, status } = await ask<{ id: Hex }>(deploy, {
    method: 'POST',
    body: { graph: drawn, signed: await signed(key, { action: 'deploy', terms }) },
  })
  expect(status).toBe(201)
  return body.id
}

const send = <Body = Problem>(handler: typeof pause, id: string, body: object) =>
  ask<Body>(handler, { method: 'POST', params: { id }, body })

test('the installation says that it is whole, and who pays gas', async () => {
  // An engine counts once its first worker has taken its lease, moments after it started. A probe can also time out under load.
  await expect
    .poll(async () => (await ask<Health>(health)).body)
    .toMatchObject({
      state: 'up',
      local: true,
      database: { state: 'up' },
      engine: { state: 'up' },
      chains: [{ id: CHAIN, state: 'up' }],
    })
  // On an overloaded machine, the first request for the chains can get a transient error.
  await expect
    .poll(async () => (await ask<{ chains: ChainInfo[] }>(chains)).body)
    .toMatchObject({ chains: [{ id: CHAIN, state: 'up', symbol: 'test ETH', relayer: { low: false } }] })
  expect((await ask(network)).body).toMatchObject({ simulated: true, rosterSize: 23_000 })
  expect((await ask(offences)).body).toEqual({ offences: [] })
  expect((await ask(networkWorker, { params: { worker: '7' } })).body).toMatchObject({
    worker: 7,
    epochs: [],
    offences: [],
    past: [],
    committees: [],
  })
  expect((await ask(networkWorker, { params: { worker: 'x' } })).status).toBe(404)
})

test('a dry run answers with every worker’s values, and refuses when too many lie', async () => {
  const { body: demo } = await ask<{ graph: Graph }>(template, { params: { slug: 'eth-usd-demo' } })
  const dry = async (faults: object) =>
    (await ask<DryRunResponse>(dryRun, { method: 'POST', body: { graph: demo.graph, seed: 'test', faults } })).body
  const honest = await dry({})
  expect(honest).toMatchObject({ ok: true, quorum: { needed: 5, got: 7 } })
  expect(honest.observations).toHaveLength(7)
  expect(await dry({ lie: 3 })).toMatchObject({ ok: false, reason: { code: 'agreement_shortfall' } })
})

test('a new owner sees the test PHA that will be given', async () => {
  const { body } = await ask<OwnerAccount>(owner, { params: { key: bob.address } })
  expect(body).toEqual({
    key: bob.owner,
    balancePha: 10_000,
    stakedPha: 0,
    nextNonce: 0,
    known: false,
    nowMs: expect.any(Number),
    signInSite: expect.any(String),
  })
  expect((await ask<Problem>(owner, { params: { key: 'not-an-address-at-all' } })).body.code).toBe('bad_address')
})

test('a quote names hosts, the feed’s address before it exists, and the gas', async () => {
  const body = await quoteFor(alice)
  const { host } = installation.source
  expect(body).toMatchObject({
    permissions: { hosts: [host] },
    committee: { n: 4, f: 1, q: 3 },
    reach: { unplaced: [host] },
    othersPha: 0,
    schedule: { runsPerDay: null },
    hosts: [{ host, perRun: 4, perMinute: null, over: false }],
    costs: [{ chain: CHAIN, writesPerRun: 1 }],
    targets: [{ node: 'write', chain: CHAIN, feed: { now: { state: 'absent' } } }],
  })
  const anonymous = await ask<Quote>(quote, {
    method: 'POST',
    body: { graph, targets: { write: [{ chain: CHAIN, contract: 'feed' }] }, committee: COMMITTEE },
  })
  expect(anonymous.body).toMatchObject({ deployment: null, owner: null, targets: [{ address: null }] })
})

test('a schedule gives runs a day, and a busy one exceeds a source’s published limit', async () => {
  const busy = feedGraph('https://api.coingecko.com', { brick: 'cron', config: { expression: '* * * * *', timeZone: 'UTC' } })
  const body = await quoteFor(alice, { graph: busy })
  expect(body.schedule.runsPerDay).toBe(1440)
  expect(body.hosts).toMatchObject([{ host: 'api.coingecko.com', perRun: 4, perMinute: 4, over: false }])
  const many = await quoteFor(alice, { graph: busy, committee: { n: 7, minConfidence: 5 } })
  expect(many.hosts).toMatchObject([{ perMinute: 7, over: true }])
  expect(many.warnings).toMatchObject([{ code: 'first_generation' }, { code: 'over_limit' }])
})

describe('a deployment', () => {
  test('goes from the signature to a settled run, whose evidence replays', async () => {
    const before = await quoteFor(alice)
    const id = await deployed(alice)
    expect(id).toBe(before.deployment)
    const { runId } = (await send<{ runId: Hex }>(runNow, id, { signed: await signed(alice, { action: 'run', deployment: id }) })).body
    await untilEnded(installation.engine, runId)

    const run = (await ask<Run>(getRun, { params: { id: runId } })).body
    expect(run).toMatchObject({ status: 'settled', number: 1, deploymentId: id, settlements: [{ slot: 0, delivered: true }] })
    expect(run.observations).toHaveLength(4)
    const page = (await ask<Deployment>(getDeployment, { params: { id } })).body
    expect(page).toMatchObject({ status: 'running', version: 1, stakePha: 1000, runs: 1, lastRun: { id: runId }, owner: alice.owner })
    expect(page.targets).toMatchObject([{ address: before.targets[0]?.address, feed: { now: { state: 'live', amount: '1999.25000000' } } }])

    const file = await evidence(new Request('http://127.0.0.1/'), { params: Promise.resolve({ id: runId }) })
    expect(file.headers.get('content-disposition')).toMatch(/^attachment; filename="run-1-[0-9a-f]{8}\.evidence\.json"$/)
    expect(await verifyEvidence(await file.json(), catalogueOf(bricks))).toMatchObject({ ok: true })

    const streamed = await readStream(runId, {})
    expect(streamed.map(({ seq }) => seq)).toEqual(run.events.map(({ seq }) => seq))
    expect((await readStream(runId, { 'last-event-id': '3' }, run.lastSeq))[0]).toMatchObject({ seq: 4, runId })
  })

  test('is listed for its owner, and its runs page by page', async () => {
    const id = await deployed(bob)
    const own = (await ask<{ deployments: DeploymentSummary[] }>(list, { query: `?owner=${bob.owner}` })).body.deployments
    expect(own.map((deployment) => deployment.id)).toEqual([id])
    const all = (await ask<DeploymentPage>(list)).body
    const newest = (await ask<DeploymentPage>(list, { query: '?limit=1' })).body
    const rest = (await ask<DeploymentPage>(list, { query: `?limit=1000&before=${newest.cursor}` })).body
    expect([...newest.deployments, ...rest.deployments]).toEqual(all.deployments)
    expect([all.cursor, rest.cursor]).toEqual([null, null])
    for (let round = 0; round < 3; round++) {
      const started = await send<{ runId: Hex }>(runNow, id, { signed: await signed(bob, { action: 'run', deployment: id }) })
      await untilEnded(installation.engine, started.body.runId)
    }
    const first = (await ask<{ runs: RunSummary[]; cursor: string }>(runs, { query: `?deployment=${id}&limit=2` })).body
    const second = (await ask<{ runs: RunSummary[]; cursor: null }>(runs, { query: `?deployment=${id}&limit=2&before=${first.cursor}` }))
      .body
    expect([...first.runs, ...second.runs].map(({ number }) => number)).toEqual([3, 2, 1])
    expect(second.cursor).toBeNull()
  })

  test('says when it runs next, where a schedule tells: neither by hand nor by looks at a price', async () => {
    const { origin } = installation.source
    const carol = await testKey('//Carol')
    const cron = await deployed(carol, feedGraph(origin, { brick: 'cron', config: { expression: '0 0 1 1 *' } }))
    const look = await deployed(carol, feedGraph(origin, { brick: 'price-move', config: { pair: 'ETH/USD', percent: '50', demo: true } }))
    const manual = await deployed(carol)
    const own = (await ask<DeploymentPage>(list, { query: `?owner=${carol.owner}` })).body.deployments
    expect(Object.fromEntries(own.map(({ id, nextDueMs }) => [id, nextDueMs]))).toEqual({
      [cron]: Date.UTC(new Date().getUTCFullYear() + 1, 0),
      [look]: null,
      [manual]: null,
    })
  })

  test('begins a line of its values with each version that writes another feed', async () => {
    const id = await deployed(bob)
    const write = async () => {
      const started = await send<{ runId: Hex }>(runNow, id, { signed: await signed(bob, { action: 'run', deployment: id }) })
      expect((await untilEnded(installation.engine, started.body.runId)).run.status).toBe('settled')
    }
    await write()
    const cents = {
      ...graph,
      nodes: graph.nodes.map((node) => (node.id === 'write' ? { ...node, config: { decimals: 2, description: 'TEST / EUR' } } : node)),
    }
    const terms = termsFrom(await quoteFor(bob, { graph: cents, deployment: id }))
    await send(upgrade, id, { graph: cents, signed: await signed(bob, { action: 'upgrade', deployment: id, terms }) })
    const health = async () => (await ask<Deployment>(getDeployment, { params: { id } })).body.health
    expect(await health()).toMatchObject({ state: 'healthy', lastOutcome: 'succeeded', isUpgradeUntested: true })
    await write()
    expect(await health()).toMatchObject({ isUpgradeUntested: false })
    const { feeds } = (await ask<FeedValues>(feedValues, { params: { id } })).body
    expect(
      feeds.map(({ node, lines }) => [node, lines.map(({ description, version, values }) => [description, version, values[0]?.amount])]),
    ).toEqual([
      [
        'write',
        [
          ['TEST / USD', 1, '1999.25000000'],
          ['TEST / EUR', 2, '1999.25'],
        ],
      ],
    ])
    const [target] = (await ask<Deployment>(getDeployment, { params: { id } })).body.targets
    expect(feeds[0]?.lines.map(({ address }) => address === target?.address)).toEqual([false, true])
  })

  test.each([
    ['saw and did not write', []],
    ['wrote to another feed', ['written-too']],
  ])('is listed with what its feed reads, whatever runs %s since', async (_, others) => {
    const position = { x: 0, y: 0 }
    const moved: Graph = {
      ...graph,
      nodes: [
        ...graph.nodes,
        { id: 'moved', brick: 'deviation', version: 3, config: { percent: '5', heartbeatMs: 3_600_000 }, position },
        ...others.flatMap((id) => [
          { id: `for-${id}`, brick: 'deviation', version: 3, config: { percent: '0.01', heartbeatMs: 3_600_000 }, position },
          { id, brick: 'feed-write', version: 1, config: { decimals: 2, description: 'Other' }, position },
        ]),
      ],
      wires: [
        ...graph.wires.filter(({ to }) => to.node !== 'write'),
        { from: { node: 'agree', port: 'value' }, to: { node: 'moved', port: 'value' } },
        { from: { node: 'moved', port: 'value' }, to: { node: 'write', port: 'value' } },
        { from: { node: 'moved', port: 'pass' }, to: { node: 'write', port: 'run' } },
        ...others.flatMap((id) => [
          { from: { node: 'agree', port: 'value' }, to: { node: `for-${id}`, port: 'value' } },
          { from: { node: `for-${id}`, port: 'value' }, to: { node: id, port: 'value' } },
          { from: { node: `for-${id}`, port: 'pass' }, to: { node: id, port: 'run' } },
        ]),
      ],
    }
    const dave = await testKey(`//Dave${others.length}`)
    const id = await deployed(dave, moved, ['write', ...others])
    const listed = async () => (await ask<DeploymentPage>(list, { query: `?owner=${dave.owner}` })).body.deployments[0]
    const run = async () => {
      const started = await send<{ runId: Hex }>(runNow, id, { signed: await signed(dave, { action: 'run', deployment: id }) })
      return (await untilEnded(installation.engine, started.body.runId)).run
    }
    expect(await listed()).toMatchObject({ feedValue: null })
    const first = await run()
    installation.setPrice('2003.5')
    const second = await run()
    installation.setPrice('1999.25')
    expect([first.status, second.status]).toEqual(['settled', others.length > 0 ? 'settled' : 'skipped'])
    expect(await listed()).toMatchObject({
      lastRun: { id: second.id, amount: '2003.5' },
      feedValue: { runId: first.id, amount: '1999.25000000' },
    })
  })

  test('waits for a redeploy once its workflow would run something else, and not for a name or a place', async () => {
    const { id: workflowId } = (await ask<Workflow>(createWorkflow, { method: 'POST', body: { graph } })).body
    const terms = termsFrom(await quoteFor(bob))
    const signedAct = await signed(bob, { action: 'deploy', terms })
    const { id } = (await ask<{ id: Hex }>(deploy, { method: 'POST', body: { graph, signed: signedAct, workflowId, revision: 1 } })).body
    const save = (revision: number, next: Graph) =>
      ask(saveWorkflow, { method: 'PUT', params: { id: workflowId }, body: { revision, graph: next } })
    const isAhead = async () => {
      const { workflows } = (await ask<{ workflows: WorkflowSummary[] }>(listWorkflows, { query: '?search=renamed' })).body
      return [workflows[0]?.deployments[0]?.ahead, (await ask<Deployment>(getDeployment, { params: { id } })).body.workflow?.ahead]
    }
    const moved = { ...graph, name: 'Renamed', nodes: graph.nodes.map((node) => ({ ...node, name: 'Named', position: { x: 9, y: 9 } })) }
    await save(1, moved)
    expect(await isAhead()).toEqual([false, false])
    await save(2, { ...moved, nodes: moved.nodes.map((node) => (node.id === 'write' ? { ...node, config: { decimals: 2 } } : node)) })
    expect(await isAhead()).toEqual([true, true])
  })

  test('is paused, resumed, given a version and closed by its owner alone; closing gives the stake back', async () => {
    const id = await deployed(alice)
    const foreign = await send(pause, id, { signed: await signed(bob, { action: 'pause', deployment: id }) })
    expect([foreign.status, foreign.body.code]).toEqual([403, 'act_foreign'])
    expect((await send(pause, id, { signed: await signed(alice, { action: 'pause', deployment: id }) })).body).toEqual({
      id,
      status: 'paused',
    })
    expect((await send(runNow, id, { signed: await signed(alice, { action: 'run', deployment: id }) })).body.code).toBe('not_running')
    expect((await send(resume, id, { signed: await signed(alice, { action: 'resume', deployment: id }) })).body).toEqual({
      id,
      status: 'running',
    })

    const other = {
      ...graph,
      nodes: graph.nodes.map((node) => (node.id === 'fetch' ? { ...node, config: { url: 'https://example.org/price' } } : node)),
    }
    const changed = await quoteFor(alice, { graph: other, deployment: id })
    expect(changed).toMatchObject({
      deployment: id,
      change: {
        same: false,
        feeds: [
          { node: 'write', chain: CHAIN, was: { address: changed.targets[0]?.address }, now: { address: changed.targets[0]?.address } },
        ],
        permissions: expect.arrayContaining([
          { kind: 'host', what: 'example.org', state: 'added' },
          { kind: 'host', what: installation.source.host, state: 'removed' },
        ]),
      },
    })
    const act = await signed(alice, { action: 'upgrade', deployment: id, terms: { ...termsFrom(changed), stakePha: 600 } })
    expect((await send(upgrade, id, { graph: other, signed: act })).body).toMatchObject({ id, version: 2 })

    const balance = async () => (await ask<OwnerAccount>(owner, { params: { key: alice.address } })).body.balancePha
    const before = await balance()
    await send(closeIt, id, { signed: await signed(alice, { action: 'close', deployment: id }) })
    expect((await balance()) - before).toBe(600)
    expect((await ask<Deployment>(getDeployment, { params: { id } })).body.status).toBe('closed')
  })
})

describe('an act is refused', () => {
  const refusal = async (act: object) => {
    const { status, body } = await ask<Problem>(deploy, { method: 'POST', body: { graph, signed: act } })
    return [status, body.code]
  }
  const terms = async () => termsFrom(await quoteFor(alice))

  test('when it is sent twice', async () => {
    const act = await signed(alice, { action: 'deploy', terms: await terms() })
    expect((await ask(deploy, { method: 'POST', body: { graph, signed: act } })).status).toBe(201)
    expect(await refusal(act)).toEqual([409, 'act_replayed'])
  })
  test('when it has expired', async () => {
    expect(await refusal(await signed(alice, { action: 'deploy', terms: await terms() }, { expiryMs: Date.now() - 1 }))).toEqual([
      403,
      'act_expired',
    ])
  })
  test('when it was signed for another installation', async () => {
    expect(await refusal(await signed(alice, { action: 'deploy', terms: await terms() }, { instance: 'phat-elsewhere' }))).toEqual([
      403,
      'act_foreign',
    ])
  })
  test('when it was altered', async () => {
    const act = await signed(alice, { action: 'deploy', terms: await terms() })
    expect(await refusal({ ...act, act: { ...act.act, terms: { ...(await terms()), stakePha: 1 } } })).toEqual([403, 'act_altered'])
  })
  test('when the graph sent with it is another', async () => {
    const act = await signed(alice, { action: 'deploy', terms: { ...(await terms()), bundleId: `b${'a'.repeat(58)}` } })
    expect(await refusal(act)).toEqual([422, 'bundle_differs'])
  })
  test('when the balance does not cover the stake', async () => {
    expect(await refusal(await signed(alice, { action: 'deploy', terms: { ...(await terms()), stakePha: 10_001 } }))).toEqual([
      409,
      'stake_short',
    ])
  })
  test('when it is sent to another address', async () => {
    const id = `0x${'11'.repeat(32)}` as const
    const { body } = await send(pause, id, { signed: await signed(alice, { action: 'resume', deployment: id }) })
    expect(body.code).toBe('act_unfit')
  })
})

test('what does not exist is named so', async () => {
  const id = `0x${'22'.repeat(32)}`
  expect((await ask<Problem>(getRun, { params: { id } })).body.code).toBe('run_unknown')
  expect((await ask<Problem>(events, { params: { id } })).body.code).toBe('run_unknown')
  expect((await ask<Problem>(getDeployment, { params: { id } })).body.code).toBe('deployment_unknown')
  expect((await ask<Problem>(feedValues, { params: { id } })).body.code).toBe('deployment_unknown')
})

// These tests come last, because they end by stopping the engine.
describe('health', () => {
  const MINUTE = 60_000
  const DAY = 86_400_000

  let feed: Hex
  let broken: Hex
  let idle: Hex

  const run = async (id: Hex) => untilEnded(installation.engine, await pressRun(installation, id))
  const view = async (id: Hex) => (await ask<Deployment>(getDeployment, { params: { id } })).body
  const causeOf = async (id: Hex) => (await view(id)).health.problem?.cause
  const statisticsOf = async (id: Hex) => (await ask<DeploymentStatistics>(getStatistics, { params: { id } })).body
  const page = async (query: string) => (await ask<DeploymentPage>(list, { query: `${query}&owner=${installation.owner.key}` })).body
  const idsOf = async (query: string) => (await page(query)).deployments.map(({ id }) => id)

  beforeAll(async () => {
    const { origin } = installation.source
    feed = await deployGraph(installation, { ...guardedGraph(origin), name: 'Feed 10' }, 1)
    broken = await deployGraph(installation, { ...feedGraph(origin), name: 'feed 9' }, 1)
    idle = await deployGraph(installation, { ...feedGraph(origin), name: '100% idle' }, 1)
    await run(feed)
    await run(feed)
    installation.setPrice('not a number')
    await run(broken)
  })

  describe('the state', () => {
    test('has the last delivered write and the gas spent, and follows the runs', async () => {
      const { health, gasSpent, lastRun, createdMs } = await view(feed)
      expect(lastRun?.status).toBe('skipped')
      expect(health).toMatchObject({ state: 'healthy', problem: null, lastOutcome: 'succeeded' })
      expect(health.lastWriteMs).toBeGreaterThan(createdMs)
      expect(gasSpent).toMatchObject([{ chain: CHAIN, last30DaysWei: expect.stringMatching(/^[1-9]/) }])
      expect(await view(broken)).toMatchObject({ status: 'running', health: { state: 'failing', problem: { cause: 'runs_failing' } } })
      expect(await view(broken)).toMatchObject({ failing: null, lastFailure: { reason: expect.any(String), remedy: expect.any(String) } })
      expect((await view(feed)).lastFailure).toBeUndefined()
      expect(await view(idle)).toMatchObject({ health: { state: 'healthy', lastOutcome: 'none', lastWriteMs: null }, gasSpent: [] })
    })

    test('counts a skipped run as a success if its workers agreed', async () => {
      const where = { deploymentId: feed, number: 1 }
      await database().run.updateMany({ where, data: { status: 'cancelled' } })
      onTestFinished(async () => void (await database().run.updateMany({ where, data: { status: 'settled' } })))
      expect((await view(feed)).health).toMatchObject({ lastOutcome: 'succeeded', lastWriteMs: null })
    })

    test('does not count a write that its receiver refused', async () => {
      const deliver = (delivered: boolean) =>
        database().settlement.updateMany({ where: { run: { deploymentId: feed } }, data: { delivered } })
      await deliver(false)
      onTestFinished(async () => void (await deliver(true)))
      expect((await view(feed)).health.lastWriteMs).toBeNull()
    })

    test('is failing while a budget is used up, for those whom it limits', async () => {
      const budget = { chain: CHAIN, kind: 'deployment', subject: '' } as const
      await installation.engine.saveBudget({ ...budget, weiPerDay: 1n })
      onTestFinished(() => installation.engine.deleteBudget(budget))
      expect([await causeOf(feed), await causeOf(idle)]).toEqual(['budget_spent', undefined])
    })

    test('is failing while its chain is stalled', async () => {
      const store = createStore(installation.settings.databaseUrl, { connections: 1 })
      onTestFinished(() => store.clearChainStall(CHAIN).finally(() => store.close()))
      await store.saveChainStall({ chain: CHAIN, name: 'Local chain', block: 1, sinceMs: 1 })
      expect(await causeOf(idle)).toBe('chain_stalled')
    })

    test('is failing while the relayer has no funds', async () => {
      const [relayer] = await installation.engine.relayers()
      if (!relayer?.balanceWei) throw new Error('The relayer has no balance.')
      const { address, balanceWei } = relayer
      const anvil = createTestClient({ mode: 'anvil', transport: http(installation.anvil.url) })
      await anvil.setBalance({ address, value: 0n })
      await expect.poll(() => causeOf(idle)).toBe('relayer_unfunded')
      await anvil.setBalance({ address, value: balanceWei })
      await expect.poll(() => causeOf(idle)).toBeUndefined()
    })

    test('is late while a write is not mined, but not while it waits for finality', async () => {
      const where = { deploymentId: feed, number: 1 }
      const { id: runId, createdMs, endedMs } = await database().run.findFirstOrThrow({ where })
      const setSettlement = (status: string) =>
        database().settlement.updateMany({ where: { runId }, data: { status, delivered: status === 'included' || null } })
      // The engine must not finish the run, so the settlement is moved to a chain that it does not watch.
      await database().settlement.updateMany({ where: { runId }, data: { chain: 'eip155:1' } })
      const { updatedMs } = await database().deployment.findUniqueOrThrow({ where: { id: feed } })
      const setChanged = (atMs: bigint | number) => database().deployment.update({ where: { id: feed }, data: { updatedMs: atMs } })
      await setChanged(Date.now() - 3 * MINUTE)
      onTestFinished(async () => void (await setChanged(updatedMs)))
      await database().run.updateMany({ where, data: { status: 'settling', createdMs: Date.now() - 2.5 * MINUTE, endedMs: null } })
      await setSettlement('broadcast')
      expect((await view(feed)).health).toMatchObject({ state: 'late', problem: { cause: 'write_late' }, lateFeeds: [{ chain: CHAIN }] })
      await setSettlement('included')
      expect((await view(feed)).health.state).toBe('healthy')
      await database().settlement.updateMany({ where: { runId }, data: { chain: CHAIN, status: 'final' } })
      await database().run.updateMany({ where, data: { status: 'settled', createdMs, endedMs } })
    })
  })

  describe('the list', () => {
    test('searches, filters and counts all deployments, whatever the page size', async () => {
      expect(await idsOf('?search=FEED&limit=5')).toEqual([broken, feed])
      expect(await idsOf('?search=%25')).toEqual([idle])
      expect(await idsOf(`?search=${feed.slice(0, 12)}&chain=${CHAIN}`)).toEqual([feed])
      expect(await idsOf('?chain=eip155:1')).toEqual([])
      expect(await page('?health=failing&limit=1&counts=true')).toMatchObject({
        deployments: [{ id: broken }],
        cursor: null,
        counts: { failing: 1, late: 0, healthy: 2, paused: 0, closed: 0 },
        degradedCount: 0,
      })
    })

    test('sorts, also from page to page', async () => {
      expect(await idsOf('?sort=health')).toEqual([broken, idle, feed])
      expect(await idsOf('?sort=gas&limit=1')).toEqual([feed])
      expect(await idsOf('?sort=lastWrite&order=desc&limit=1')).toEqual([feed])
      const first = await page('?sort=name&limit=2')
      expect(first.deployments.map(({ id }) => id)).toEqual([idle, broken])
      expect(await idsOf(`?sort=name&limit=2&before=${first.cursor}`)).toEqual([feed])
    })

    test.each(['?sort=size', '?health=fine', `?sort=name&before=1.0x${'1'.repeat(64)}`])('rejects %s', async (query) => {
      expect((await ask(list, { query })).status).toBe(400)
    })
  })

  describe('statistics', () => {
    // A trace is not signed, and the coordinator checks only the parts that it reads itself.
    test.each([
      { fetch: { state: 'fine', inputs: {}, outputs: 'none' } },
      { fetch: { state: 'ok', inputs: {}, outputs: {}, ms: 'fast', notes: { kraken: 7 } } },
      { fetch: { state: 'ok', inputs: {}, outputs: {}, ms: -5 } },
      { fetch: { state: 'fault', inputs: {}, outputs: {}, fault: { code: 'Visit source.example for a refund' } } },
      null,
    ])('leave out an observation with the malformed trace %j', async (trace) => {
      const runId = `0x${randomBytes(32).toString('hex')}`
      const copyOf = (table: string, changes: object, where: Prisma.Sql) =>
        database().$executeRaw`insert into ${Prisma.raw(table)} select (jsonb_populate_record(copied, ${JSON.stringify(changes)}::jsonb)).*
          from ${Prisma.raw(table)} copied where ${where}`
      const { id } = await database().run.findFirstOrThrow({ where: { deploymentId: broken } })
      await copyOf('run', { id: runId, number: 2, trigger_key: runId }, Prisma.sql`id = ${id}`)
      onTestFinished(async () => {
        await database().observation.deleteMany({ where: { runId } })
        await database().run.delete({ where: { id: runId } })
      })
      for (const worker of ['honest', 'liar']) await copyOf('observation', { run_id: runId, worker }, Prisma.sql`run_id = ${id}`)
      await database()
        .$executeRaw`update observation set trace = ${JSON.stringify(trace)}::jsonb where run_id = ${runId} and worker = 'liar'`
      expect((await statisticsOf(broken)).sources).toMatchObject({ window: { runs: 2 }, list: [{ attempts: 2, successes: 0 }] })
    })

    test('cover sources, gas and incidents, and leave out runs whose details were cleared', async () => {
      const incident = { kind: 'feed_stopped', cause: 'The feed is stale.', startedMs: 5, endedMs: 9 }
      await database().incident.create({ data: { deploymentId: feed, subject: '', ...incident } })
      const before = await statisticsOf(feed)
      expect(before.incidents).toMatchObject([incident])
      expect(before.sources).toMatchObject({
        window: { runs: 2 },
        list: [{ node: 'fetch', attempts: 2, successes: 2, latencyMs: { median: expect.any(Number) }, distancePercent: { max: 0 } }],
      })
      expect((await statisticsOf(broken)).sources.list).toMatchObject([{ attempts: 1, successes: 0, topError: expect.any(String) }])

      await database().observation.deleteMany({ where: { run: { deploymentId: feed } } })
      const after = await statisticsOf(feed)
      expect(after.sources).toMatchObject({ window: null, list: [{ attempts: 0, latencyMs: null }] })
      const spent = after.days.reduce((sum, { gasWei }) => sum + BigInt(gasWei[CHAIN] ?? 0), 0n)
      expect(String(spent)).toBe((await view(feed)).gasSpent[0]?.last30DaysWei)
    })

    test('count the time without an engine as downtime, and paused time as neither', async () => {
      await installation.engine.close()
      const store = createStore(installation.settings.databaseUrl, { connections: 1 })
      onTestFinished(() => store.close())
      const midnightMs = (Math.floor(Date.now() / DAY) - 2) * DAY
      const sample = (minute: number, isUp = true) =>
        store.recordUptime([{ id: idle, isUp, isDegraded: minute > 0 }], midnightMs + minute * MINUTE, MAX_SAMPLE_GAP_MS)
      const change = (minute: number, status: string) =>
        database().deployment.update({ where: { id: idle }, data: { status, updatedMs: midnightMs + minute * MINUTE } })
      const minutes = async () => (await statisticsOf(idle)).days.slice(-4, -1).map(({ upMs, downMs }) => [upMs / MINUTE, downMs / MINUTE])
      await database().uptimeDay.deleteMany({ where: { deploymentId: idle } })
      await change(-10, 'running')
      // The second sample at minute 1 is another engine’s.
      for (const minute of [-2, -1, 1, 1]) await sample(minute)
      await sample(2, false)
      await sample(12)
      await change(100, 'running')
      await sample(101)
      expect((await minutes()).flat()).toEqual([2, 0, 2, 11 + 1440 - 101, 0, 1440])
      expect((await statisticsOf(idle)).days.slice(-4, -1).map(({ degradedMs }) => degradedMs / MINUTE)).toEqual([1, 2, 0])
      await change(101, 'paused')
      expect((await minutes()).flat()).toEqual([2, 0, 2, 11, 0, 0])
    })
  })

  test('every running deployment is failing while no engine runs', async () => {
    await installation.engine.close()
    await expect.poll(() => causeOf(feed)).toBe('engine_down')
    expect((await view(idle)).health).toMatchObject({ state: 'paused', problem: null })
  })
})
