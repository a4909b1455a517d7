import { readFileSync } from 'node:fs'
import { type Address, createTestClient, type Hex, http, publicActions, walletActions, zeroAddress } from 'viem'
import { afterAll, beforeAll, expect, test, vi } from 'vitest'
import { type MoveCall, moveCall, proposeMoveCall } from '@/app/_features/deployments/feed/move-calls'
import type { Deployment, Problem, Quote, RouteReply, routes } from '@/app/_schemas'
import { handlers } from '@/app/_server/api/handlers'
import { type DeploymentTerms, deployedName, deploymentIdOf, type Graph, graphSchema } from '@/engine/core'
import { bundleOf, feedGraph, type Installation, untilEnded } from '@/engine/runtime/testing/installation.fixture'
import { secondGeneration, testOperators } from '@/engine/runtime/testing/second-generation.fixture'
import { database } from '../database'
import { installation as served } from '../installation'
import { ask } from '../test-api'
import { serveInstallation, type TestKey, testKey } from '../testing/installed.fixture'

const { getDeployment, getFeedValues: getValues, upgradeDeployment: upgrade, deploy, listDeployments: list, quote: postQuote } = handlers

const CHAIN = 'eip155:31337'
const CONTROLLER = `0x${'c0'.repeat(20)}` as const
const FIRST = { targets: { write: [{ chain: CHAIN, contract: 'feed' }] }, committee: { n: 4, minConfidence: 5 } }
const MOVABLE = secondGeneration([], { controller: CONTROLLER })
const operators = testOperators('A', 'B', 'C', 'D')

let installation: Installation
let alice: TestKey
let graph: Graph

beforeAll(async () => {
  installation = await serveInstallation()
  alice = await testKey('//Alice')
  graph = feedGraph(installation.source.origin)
  const about = {
    program: '1.0.0',
    bricks: Object.fromEntries(graph.nodes.map(({ brick, version }) => [brick, [version]])),
    secrets: [],
    owners: [alice.owner],
  }
  await database().operator.createMany({
    data: operators.map(({ name, address }, at) => ({
      name,
      address,
      source: 'added',
      createdMs: 1,
      seenMs: 1,
      about: { ...about, chains: at === 0 ? [] : [CHAIN] },
    })),
  })
})
afterAll(() => installation.close())

const quote = async <Reply = Quote>(more: object = {}) =>
  (await ask<Reply>(postQuote, { method: 'POST', body: { graph, ...FIRST, owner: alice.owner, ...more } })).body
const read = async (id: Hex) => (await ask<Deployment>(getDeployment, { params: { id } })).body
const codesOf = ({ warnings }: Quote) => warnings.map(({ code }) => code)

function commonOf({ instance, owner }: Quote, version: 2 | 3) {
  const text = { version, name: deployedName(graph), address: alice.address }
  return { text, instance, owner: alice.owner, nonce: owner?.nextNonce ?? 0, expiryMs: Date.now() + 600_000 }
}

/** Signs second-generation terms as they are quoted, for a new deployment or for a new version of `id`. */
async function sign(more: Partial<DeploymentTerms>, id?: Hex) {
  const quoted = await quote({ ...more, deployment: id })
  const common = { ...commonOf(quoted, 3), terms: { ...FIRST, ...more, bundleId: quoted.bundleId, stakePha: 10, validityMs: 120_000 } }
  const signed = alice.sign(
    id ? { action: 'upgrade', deployment: id, ...common } : { action: 'deploy', founders: quoted.founders ?? [], ...common },
  )
  const { body } = await ask<RouteReply<typeof routes.deploy>>(id ? upgrade : deploy, {
    method: 'POST',
    params: id ? { id } : {},
    body: { graph, signed },
  })
  expect(body).toMatchObject({ id: quoted.deployment })
  expect(body.warnings ?? []).toEqual(quoted.warnings.filter(({ chain }) => chain))
  return { id: body.id, quoted, feed: quoted.targets[0]?.address ?? zeroAddress, forwarder: quoted.targets[0]?.forwarder ?? zeroAddress }
}

async function runOnce(deployment: Hex) {
  const { run } = await installation.engine.act(alice.sign({ action: 'run', deployment, ...commonOf(await quote(), 2) }))
  await untilEnded(installation.engine, run ?? '0x')
}

test('a request without the new fields is quoted for the first generation', async () => {
  const quoted = await quote()
  expect(quoted).toMatchObject({ generation: 1, founders: null, operators: [], stateVersion: null, costs: [{ gasPerWrite: 114_460 }] })
  expect(quoted.deployment).toBe(deploymentIdOf({ instance: quoted.instance, owner: alice.owner, nonce: quoted.owner?.nextNonce ?? 0 }))
  expect(codesOf(quoted)).toEqual(['first_generation'])
  expect(JSON.stringify({ ...quoted, warnings: [] })).not.toMatch(/history|control|isInherited/)
  expect((await quote<Problem>({ committee: { n: 0, minConfidence: 5 } })).detail).toContain('committee.n')
  expect((await quote<Problem>({ committee: { n: 4 } })).detail).toContain('minConfidence')
})

test('operators are their own founders, and each is checked against the workflow', async () => {
  const quoted = await quote(secondGeneration(operators.slice(0, 3)))
  expect(quoted).toMatchObject({
    generation: 2,
    founders: operators.slice(0, 3).map(({ address }) => address),
    committee: { n: 3, eligible: 2 },
  })
  expect(quoted.operators.map(({ isNamed, lacks }) => [isNamed, lacks])).toEqual([
    [true, [`an RPC URL for ${CHAIN}`]],
    [true, []],
    [true, []],
    [false, []],
  ])
  expect(codesOf(quoted)).toEqual(expect.arrayContaining(['operator_not_ready', 'few_operators']))
  expect((await quote({ ...secondGeneration(operators), owner: undefined })).committee.eligible).toBe(3)
})

test('terms that could not be deployed are rejected', async () => {
  const inherited = { targets: { write: [{ chain: CHAIN, contract: CONTROLLER, feed: true }] } }
  const requests = [{ committee: secondGeneration(operators).committee }, inherited, { chains: {} }, { ...MOVABLE, ...inherited }]
  const codes = await Promise.all(requests.map(async (request) => (await quote<Problem>(request)).code))
  expect(codes).toEqual(['act_unfit', 'act_unfit', 'act_unfit', 'target_no_feed'])
})

test('a schedule is compared with each node’s request limit', async () => {
  const { address } = operators[1]
  const { about } = await database().operator.findUniqueOrThrow({ where: { address } })
  const limitTo = (requestsPerDay: number) =>
    database().operator.update({
      where: { address },
      data: { about: { ...Object(about), bricks: { ...Object(about).bricks, interval: [1] }, requestsPerDay } },
    })
  const nodes = graph.nodes.map((node, at) => (at === 0 ? { ...node, brick: 'interval', version: 1, config: { everyMs: 15_000 } } : node))
  const lacks = async () => (await quote({ graph: { ...graph, nodes }, ...secondGeneration([operators[1]]) })).operators[0]?.lacks
  await limitTo(20)
  expect(await lacks()).toEqual(['a requestsPerDay of at least 5760 for this owner’s schedules (it has 20)'])
  await limitTo(5_760)
  expect(await lacks()).toEqual([])
})

test('a deployment writes the quoted feed, and an upgrade warns where its address changes', async () => {
  const { id, feed, forwarder, quoted } = await sign(secondGeneration())
  expect(codesOf(quoted)).toEqual(['short_history'])
  const [cost] = quoted.costs
  expect(cost?.history?.last16.gasPerWrite).toBe(cost?.gasPerWrite)
  expect(cost?.history?.full.gasPerWrite).toBeGreaterThan(cost?.gasPerWrite ?? 0)
  await runOnce(id)
  expect(await read(id)).toMatchObject({
    generation: 2,
    operators: null,
    handovers: [],
    targets: [{ address: feed, forwarder, feed: { now: { state: 'live' }, control: { controller: null } } }],
  })
  const values = await ask<RouteReply<typeof routes.getFeedValues>>(getValues, { params: { id } })
  expect(values.body.feeds).toMatchObject([{ lines: [{ address: feed, values: [{}] }] }])

  const next = (more: object) => quote({ deployment: id, ...more })
  expect(await next(secondGeneration())).toMatchObject({
    founders: null,
    stateVersion: 0,
    change: { feeds: [{ was: { address: feed }, now: { address: feed } }] },
  })
  for (const changed of [MOVABLE, secondGeneration([], { keepsAll: true })]) expect(codesOf(await next(changed))).toContain('feed_left')
  expect(await next({})).toMatchObject({ code: 'act_unfit' })

  const changeover = await sign(secondGeneration(operators), id)
  expect(changeover.feed).toBe(feed)
  expect(codesOf(changeover.quoted)).toContain('changeover_final')
  expect(await read(id)).toMatchObject({
    policy: { n: 4, minConfidence: 5 },
    operators: operators.map(({ name }) => ({ name, isKnown: true, isOnline: false, seenMs: 1 })),
    handovers: [{ chain: CHAIN, state: 'pending' }],
  })
  expect(await next(secondGeneration())).toMatchObject({ code: 'act_unfit' })
})

test('a paused deployment warns if it no longer fits its nodes’ request limits, and can still be resumed', async () => {
  const { address } = operators[1]
  const { about } = await database().operator.findUniqueOrThrow({ where: { address } })
  const limitTo = (requestsPerDay: number) =>
    database().operator.update({
      where: { address },
      data: { about: { ...Object(about), bricks: { ...Object(about).bricks, interval: [1] }, requestsPerDay } },
    })
  await limitTo(2)
  const manual = graph
  graph = { ...graph, nodes: graph.nodes.with(0, { ...graph.nodes[0], brick: 'interval', version: 1, config: { everyMs: 43_200_000 } }) }
  const { id } = await sign(secondGeneration([operators[1]]))
  graph = manual
  const act = async (action: 'pause' | 'resume' | 'close') =>
    installation.engine.act(alice.sign({ action, deployment: id, ...commonOf(await quote(), 2) }))
  const warning = async () => (await read(id)).runtimeWarnings?.find(({ code }) => code === 'node_request_limit')?.message
  await act('pause')
  expect(await warning()).toBeUndefined()
  await limitTo(1)
  expect(await warning()).toContain('has a requestsPerDay of 1, and this owner’s schedules may need 2.')
  await act('resume')
  expect((await read(id)).status).toBe('running')
  await act('close')
})

// This test moves the chain’s clock, so it comes last.
test('a feed is taken over with the dialog’s transactions, and only its writer looks healthy', async () => {
  const old = await sign(MOVABLE)
  await runOnce(old.id)
  const heir = await sign({ ...secondGeneration(), targets: { write: [{ chain: CHAIN, contract: old.feed, feed: true }] } })
  expect(codesOf(heir.quoted)).toContain('feed_not_moved')
  const causes = async () => {
    const { deployments } = (await ask<RouteReply<typeof routes.listDeployments>>(list)).body
    return [old, heir].map(({ id }) => deployments.find((one) => one.id === id)?.health.problem?.cause === 'feed_not_moved')
  }
  const controlOf = async () => (await read(heir.id)).targets[0]?.feed?.control
  expect(await causes()).toEqual([false, true])

  const client = createTestClient({ mode: 'anvil', transport: http(installation.anvil.url), pollingInterval: 50 })
    .extend(publicActions)
    .extend(walletActions)
  await client.impersonateAccount({ address: CONTROLLER })
  await client.setBalance({ address: CONTROLLER, value: 10n ** 18n })
  async function send(account: Address, { to, data }: MoveCall) {
    const hash = await client.sendTransaction({ account, to, data, chain: null })
    await client.mine({ blocks: 1 })
    await client.waitForTransactionReceipt({ hash })
  }
  const feed = { address: old.feed, chain: CHAIN, rpcUrl: null }
  await send(CONTROLLER, proposeMoveCall(feed, heir.forwarder, zeroAddress))
  expect(await controlOf()).toMatchObject({
    writer: old.forwarder,
    pendingMove: { writer: heir.forwarder, controller: null, state: 'waiting' },
  })
  await client.increaseTime({ seconds: 2 * 86_400 + 60 })
  await client.mine({ blocks: 1 })
  expect(await controlOf()).toMatchObject({ pendingMove: { state: 'ready' } })
  await send(CONTROLLER, moveCall(feed))
  expect(await controlOf()).toMatchObject({ writer: heir.forwarder, controller: null, pendingMove: null })
  expect(await causes()).toEqual([true, false])
})

test('200 feeds in a group are quoted with a few reads of the chain, and can be signed', async () => {
  const template = graphSchema.parse(JSON.parse(readFileSync('public/templates/price-feeds-demo.json', 'utf8')))
  const $rows = Array.from({ length: 200 }, (_, at) => ({ pair: `COIN${at}/USD` }))
  const nodes = template.nodes.map((node) =>
    node.id === 'feeds' ? { ...node, config: { ...node.config, $rows } } : { ...node, config: { expression: '0 0 29 2 *' } },
  )
  const table = { ...template, name: graph.name, nodes }
  const targets = Object.fromEntries(bundleOf(table).content.settlements.map(({ node }) => [node, FIRST.targets.write]))
  const terms = { ...FIRST, targets, chains: { [CHAIN]: { controller: CONTROLLER, group: true as const } } }
  const chain = served().chains.get(CHAIN)
  const reads = chain && vi.spyOn(chain, 'call')
  const quoted = await quote({ ...terms, graph: table })
  expect(reads?.mock.calls.length).toBeLessThan(10)
  expect(quoted.costs).toMatchObject([{ writesPerRun: 200, group: { feeds: 200 }, grouping: { transactions: 2 } }])
  expect(new Set(quoted.targets.map(({ address }) => address)).size).toBe(200)
  expect(codesOf(quoted)).toEqual(['short_history'])
  const signed = alice.sign({
    action: 'deploy',
    founders: quoted.founders ?? [],
    ...commonOf(quoted, 3),
    terms: { ...terms, bundleId: quoted.bundleId, stakePha: 10, validityMs: 120_000 },
  })
  expect((await ask(deploy, { method: 'POST', body: { graph: table, signed } })).body).toMatchObject({ id: quoted.deployment })
})
