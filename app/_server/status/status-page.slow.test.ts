import type { Hex } from 'viem'
import { afterAll, beforeAll, beforeEach, describe, expect, onTestFinished, test, vi } from 'vitest'
import { verifyStatus } from '@/app/_features/status/verify/verify-status'
import { type PublicStatus, publicStatusSchema } from '@/app/_schemas'
import { openSnapshot } from '@/engine/adapters/prisma/queries/snapshot'
import { createStore } from '@/engine/adapters/prisma/store'
import type { Graph } from '@/engine/core'
import { bundleOf, deployGraph, feedGraph, pressRun, termsOf, untilEnded } from '@/engine/runtime/testing/installation.fixture'
import { senderKey } from '@/engine/runtime/testing/webhook.fixture'
import { database } from '../database'
import { member, requireToken, root, serveTeam, signInAsOwner, Visitor } from '../team/team.fixture'
import { refusingDatabase } from '../testing/refusing-database.fixture'

const stranger = new Visitor()
let team: Awaited<ReturnType<typeof serveTeam>>
let ada: Visitor
let plain: Hex

const withConfig = (graph: Graph, id: string, config: Graph['nodes'][number]['config']): Graph => ({
  ...graph,
  nodes: graph.nodes.map((node) => (node.id === id ? { ...node, config: { ...node.config, ...config } } : node)),
})

async function run(deployment: Hex): Promise<Hex> {
  const id = await pressRun(team, deployment)
  await untilEnded(team.engine, id)
  return id
}

/** Publishes a page under a new slug, so that nothing of it is cached. */
async function publish(id: Hex, evidenceVersion: number | null = null) {
  await ada.does('revokeStatusPage', { params: { id } })
  const { page } = await ada.does('publishStatusPage', { params: { id }, body: { evidenceVersion } })
  return { params: { slug: String(page.slug) } }
}
type Page = Awaited<ReturnType<typeof publish>>

const read = async (page: Page): Promise<PublicStatus> => publicStatusSchema.parse(await stranger.does('getPublicStatus', page))
const evidenceOf = ({ params }: Page, run: string) => ({ params: { ...params, run } })
const verify = async (page: Page) => verifyStatus(await read(page), (run) => stranger.does('statusEvidence', evidenceOf(page, run)))
const badgeOf = async (page: Page) => /<title>.*: (.*)<\/title>/.exec(await (await stranger.send('statusBadge', page)).text())?.[1]

beforeAll(async () => {
  team = await serveTeam()
  ada = await member('Ada', 'editor')
  await signInAsOwner(ada, team, { owner: team.owner.key, address: team.owner.key, signText: team.owner.signText })
  team.setPrice('1234.5')
  plain = await deployGraph(team, feedGraph(team.source.origin), 4)
  await run(plain)
}, 90_000)
beforeEach(requireToken)
afterAll(() => team.close())

test('a page shows the value on the chain, and a visitor verifies its signatures without evidence', async () => {
  const page = await publish(plain)
  const status = await read(page)
  expect(status).toMatchObject({
    name: 'A feed',
    state: 'on_demand',
    committee: { kind: 'simulated', n: 4, q: 3 },
    feeds: [{ description: 'TEST / USD', value: { amount: '1234.50000000' }, heartbeatMs: null, proof: { runNumber: 1 } }],
    evidence: { state: 'withheld', reason: 'not_published' },
  })
  expect(await verify(page)).toMatchObject({ verdict: 'signed', replay: undefined })
  expect(await stranger.tries('statusEvidence', evidenceOf(page, status.feeds[0]?.proof?.report.run ?? ''))).toBe('evidence_private')
})

test('published evidence replays, covers only its version, and is withdrawn at once', async () => {
  const id = await deployGraph(team, feedGraph(team.source.origin), 4)
  const first = await run(id)
  const page = await publish(id, 1)
  expect(await verify(page)).toMatchObject({ verdict: 'replayed', replay: { ok: true } })
  const foreign = (await read(await publish(plain))).feeds[0]?.proof?.report.run ?? ''
  expect(await stranger.tries('statusEvidence', evidenceOf(page, foreign))).toBe('evidence_private')
  expect((await ada.does('publishStatusPage', { params: { id }, body: {} })).page.slug).toBe(page.params.slug)
  expect(await stranger.tries('statusEvidence', evidenceOf(page, first))).toBe('evidence_private')

  const later = await publish(id, 1)
  const bundle = bundleOf(withConfig(feedGraph(team.source.origin), 'fetch', { url: `${team.source.origin}/price?key=typed` }))
  await team.engine.deploy({ signed: team.owner.upgrade(id, termsOf(bundle, 4)), bundleText: bundle.text, name: 'A feed' })
  const second = await run(id)
  expect((await read(later)).evidence).toEqual({ state: 'withheld', reason: 'not_published' })
  expect(await stranger.tries('statusEvidence', evidenceOf(later, second))).toBe('evidence_private')
  expect(await ada.tries('publishStatusPage', { params: { id }, body: { evidenceVersion: 1 } })).toBe('evidence_private')
})

test('a feed that an upgrade stops writing is named until a version writes it again, unless it was never created', async () => {
  const graph = feedGraph(team.source.origin)
  const id = await deployGraph(team, graph, 4)
  await run(id)
  async function upgradeTo(decimals: number) {
    const bundle = bundleOf(withConfig(graph, 'write', { decimals }))
    await team.engine.deploy({ signed: team.owner.upgrade(id, termsOf(bundle, 4)), bundleText: bundle.text, name: 'A feed' })
    return ada.does('getDeployment', { params: { id } })
  }
  const [first] = (await ada.does('getDeployment', { params: { id } })).targets
  await upgradeTo(4)
  const { targets, abandonedFeeds } = await upgradeTo(2)
  expect(abandonedFeeds).toMatchObject([
    { address: first?.address, sinceVersion: 2, replacement: { address: targets[0]?.address, decimals: 2 } },
  ])
  expect(await read(await publish(id))).toMatchObject({ abandonedFeeds, feeds: [{ address: targets[0]?.address }] })
  expect((await upgradeTo(8)).abandonedFeeds).toBeUndefined()
})

test('nothing from behind a secret reaches the JSON, the badge or the verification', async () => {
  await ada.does('putSecret', { params: { name: 'CANARY_NAME' }, body: { value: 'canary-value-4f9a7c21', hosts: [team.source.host] } })
  const config = { url: `${team.source.origin}/price?canary-url`, headers: { 'x-canary-header': '{secret:CANARY_NAME}' } }
  const id = await deployGraph(team, withConfig(feedGraph(team.source.origin), 'fetch', config), 4)
  const runId = await run(id)
  const db = database()
  const quoted = `canary response from ${team.anvil.url}`
  await db.run.update({ where: { id: runId }, data: { reason: quoted, input: { quoted } } })
  await db.observation.updateMany({ where: { runId }, data: { trace: { quoted }, exchanges: [{ quoted }] } })
  const streak = { deploymentId: id, runs: 3, lastRunId: runId }
  await db.failing.create({ data: { ...streak, code: 'canary_code', reason: quoted, remedy: quoted, sinceMs: 1 } })
  const incident = { deploymentId: id, kind: 'canary_code', cause: quoted, subject: quoted }
  await db.incident.createMany({
    data: [
      { ...incident, ...streak, startedMs: 1, endedMs: 2 },
      { ...incident, startedMs: 3, endedMs: 4 },
    ],
  })

  expect(await ada.tries('publishStatusPage', { params: { id }, body: { evidenceVersion: 1 } })).toBe('evidence_private')
  const page = await publish(id)
  // Even a row that allows evidence must not release it.
  await db.statusPage.update({ where: { deploymentId: id }, data: { evidenceVersion: 1 } })
  const verification = await verify(page)
  const texts = [JSON.stringify(verification)]
  for (const name of ['getPublicStatus', 'statusBadge', 'statusEvidence'] as const)
    texts.push(await (await stranger.send(name, evidenceOf(page, runId))).text())
  for (const hidden of ['canary', '127.0.0.1', team.owner.key.slice(2)]) expect(texts.join().toLowerCase()).not.toContain(hidden)
  expect(verification).toMatchObject({ verdict: 'signed', notChecked: expect.arrayContaining([expect.stringContaining('uses a secret')]) })
  expect(await read(page)).toMatchObject({
    state: 'failing',
    problem: 'The last 3 runs did not succeed.',
    incidents: [{ kind: 'other' }, { kind: 'runs_failed', failedRuns: 3 }],
  })
})

test('evidence that names an RPC node is withheld', async () => {
  const id = await deployGraph(team, feedGraph(team.source.origin), 4)
  const runId = await run(id)
  await database().run.update({ where: { id: runId }, data: { input: { fault: `${team.anvil.url} timed out` } } })
  const response = await stranger.send('statusEvidence', evidenceOf(await publish(id, 1), runId))
  expect(await response.json()).toMatchObject({ code: 'evidence_private', detail: expect.stringContaining('names an RPC node') })
})

test('responses are public, equal for every caller, readable from other origins, and revalidated by ETag', async () => {
  const page = await publish(plain)
  for (const name of ['getPublicStatus', 'statusBadge'] as const) {
    const [anonymous, signedIn] = await Promise.all([stranger.send(name, page), ada.send(name, page)])
    const headers = Object.fromEntries(anonymous.headers)
    expect(headers).toMatchObject({ 'cache-control': 'public, max-age=10, must-revalidate', 'access-control-allow-origin': '*' })
    expect(headers).not.toHaveProperty('set-cookie')
    expect([Object.fromEntries(signedIn.headers), await signedIn.text()]).toEqual([headers, await anonymous.text()])
    const again = await stranger.send(name, { ...page, headers: { 'if-none-match': `"other", W/${headers.etag}` } })
    expect([again.status, again.headers.get('etag')]).toEqual([304, headers.etag])
  }
})

test('an outage gives an error that is not cached and names no host', async () => {
  const page = await publish(plain)
  vi.stubEnv('DATABASE_URL', await refusingDatabase('57P03'))
  const response = await stranger.send('statusBadge', page)
  expect([response.status, response.headers.get('cache-control')]).toEqual([503, 'no-store'])
  expect(await response.json()).toMatchObject({ code: 'status_unavailable', detail: 'The status cannot be determined at the moment.' })
  expect(await stranger.visits(`/status/${page.params.slug}`)).toBe('ok')
})

test('a backup’s snapshot has the page', async () => {
  const { params } = await publish(plain)
  const snapshot = await openSnapshot(team.settings.databaseUrl, 'prisma/migrations')
  onTestFinished(() => snapshot.close())
  let rows = ''
  for (const { name, text } of snapshot.tables()) for await (const chunk of text) if (name.includes('status_page')) rows += chunk
  expect(rows).toContain(params.slug)
})

test('a deployment that writes no feed, or that an admin has stopped, is refused', async () => {
  const graph = feedGraph(team.source.origin)
  const noFeed = await deployGraph(team, graph, 4, { targets: { write: [{ chain: 'eip155:31337', contract: `0x${'12'.repeat(20)}` }] } })
  expect(await ada.does('getStatusPage', { params: { id: noFeed } })).toEqual({ page: null, hasFeed: false, privateReason: null })
  expect(await ada.tries('publishStatusPage', { params: { id: noFeed }, body: {} })).toBe('status_page_no_feed')
  const params = { id: await deployGraph(team, graph, 4) }
  await root.does('pauseAsOperator', { params, body: { reason: 'Abuse' } })
  expect(await ada.tries('publishStatusPage', { params, body: {} })).toBe('operator_stopped')
})

test('the evidence of a workflow that receives messages cannot be published', async () => {
  const webhook = { brick: 'webhook', config: { auth: 'ed25519', publicKey: senderKey } }
  const params = { id: await deployGraph(team, feedGraph(team.source.origin, webhook), 4) }
  expect(await ada.does('getStatusPage', { params })).toMatchObject({ privateReason: 'receives_messages' })
  expect(await ada.tries('publishStatusPage', { params, body: { evidenceVersion: 1 } })).toBe('evidence_private')
})

describe('a feed', () => {
  const daily = { brick: 'interval', config: { everyMs: 86_400_000 } }

  test('on a schedule is healthy until it is paused or closed', async () => {
    const id = await deployGraph(team, feedGraph(team.source.origin, daily), 4)
    const stateNow = async () => {
      const page = await publish(id)
      return [(await read(page)).state, await badgeOf(page)]
    }
    await run(id)
    expect(await stateNow()).toEqual(['healthy', 'Healthy'])

    expect((await read(await publish(id))).feeds).toMatchObject([{ heartbeatMs: 86_400_000, deviation: null }])
    await team.engine.act(team.owner.act('pause', id))
    expect(await stateNow()).toEqual(['paused', 'Paused'])
    await team.engine.act(team.owner.act('close', id))
    expect(await stateNow()).toEqual(['closed', 'Closed'])
  })

  test('that was never written has no value and nothing to verify', async () => {
    const page = await publish(await deployGraph(team, feedGraph(team.source.origin), 4))
    expect(await read(page)).toMatchObject({ state: 'unwritten', feeds: [{ value: null, isRead: true, proof: null }] })
    expect((await verify(page)).verdict).toBe('incomplete')
  })

  test('is failing while no engine runs', async () => {
    const page = await publish(plain)
    await (await team.engine.start()).stop()
    expect(await read(page)).toMatchObject({ state: 'failing', problem: 'No engine is running, so no run starts.' })
  })

  test('has an incident and downtime during an engine outage and after it, unless it is paused', async () => {
    const [id, paused] = [
      await deployGraph(team, feedGraph(team.source.origin), 4),
      await deployGraph(team, feedGraph(team.source.origin), 4),
    ]
    await team.engine.act(team.owner.act('pause', paused))
    const startedMs = Date.now() - 60_000
    await database().deployment.updateMany({ where: { id: { in: [id, paused] } }, data: { updatedMs: 1 } })
    await database().engineHeartbeat.updateMany({ data: { seenMs: startedMs } })
    const outageOf = async (deployment: Hex) => {
      const { incidents, days } = await read(await publish(deployment))
      return { incidents, isDown: days.reduce((sum, { downMs }) => sum + downMs, 0) >= 60_000 }
    }
    const incident = { kind: 'other', component: 'engine', startedMs, failedRuns: null }
    expect(await outageOf(id)).toEqual({ incidents: [{ ...incident, endedMs: null }], isDown: true })
    expect(await outageOf(paused)).toEqual({ incidents: [], isDown: false })
    const store = createStore(team.settings.databaseUrl, { connections: 1 })
    await store.recordHeartbeat(() => false).finally(store.close)
    expect(await outageOf(id)).toEqual({ incidents: [{ ...incident, endedMs: expect.any(Number) }], isDown: true })
    expect(await outageOf(paused)).toEqual({ incidents: [], isDown: false })
  })
})
