import { afterAll, beforeAll, beforeEach, describe, expect, onTestFinished, test, vi } from 'vitest'
import { type OperationName, operations } from '@/app/_schemas'
import { connect } from '@/engine/adapters/prisma/connect'
import type { Graph } from '@/engine/core'
import { secretCopyMessage, signInMessage } from '@/engine/core'
import { bundleOf, feedGraph, termsOf, untilEnded } from '@/engine/runtime/testing/installation.fixture'
import { database } from '../database'
import { readStoredGraph } from '../stored-graph'
import { member, proofBy, requireToken, root, serveTeam, signInAsOwner, Visitor } from '../team/team.fixture'
import { type TestKey, testKey } from '../testing/installed.fixture'
import { refusingDatabase } from '../testing/refusing-database.fixture'
import { workflowToShow } from '../workflows/workflows'
import { redactReply } from './redact'

type Made = Record<'workflow' | 'deployment' | 'run', string>
let team: Awaited<ReturnType<typeof serveTeam>>
let key: TestKey
let ada: Visitor
let ed: Visitor
let vic: Visitor
let open: Made
let hidden: Made
let keyed: Made

async function signed(rest: object) {
  const { nextNonce: nonce } = await root.does('getOwner', { params: { key: key.owner } })
  return key.sign({
    instance: (await team.engine.instance()).id,
    owner: key.owner,
    nonce,
    expiryMs: Date.now() + 600_000,
    ...rest,
  } as never)
}
const toDeploy = async (graph: Graph) => ({ graph, signed: await signed({ action: 'deploy', terms: termsOf(bundleOf(graph), 4) }) })

/** A workflow of Ada’s, deployed and run once. */
async function make(graph: Graph): Promise<Made> {
  const { id: workflow } = await ada.does('createWorkflow', { body: { graph } })
  const { id } = await ada.does('deploy', { body: { ...(await toDeploy(graph)), workflowId: workflow, revision: 1 } })
  const { runId } = await ada.does('runDeployment', { params: { id }, body: { signed: await signed({ action: 'run', deployment: id }) } })
  await untilEnded(team.engine, runId)
  return { workflow, deployment: id, run: runId }
}

beforeAll(async () => {
  team = await serveTeam()
  key = await testKey('//Ada')
  ;[ada, ed, vic] = [await member('Ada', 'editor'), await member('Ed', 'editor'), await member('Vic', 'viewer')]
  const plain = feedGraph(team.source.origin)
  const signIn = { instance: (await team.engine.instance()).id, owner: key.owner, expiryMs: Date.now() + 3_600_000 }
  await ada.does('openOwnerSession', { body: { signIn, signature: key.signText(signInMessage(signIn)) } })
  await ada.does('putSecret', { params: { name: 'FEED_KEY' }, body: { value: 'sk-4f9a7c21d8', hosts: [team.source.host] } })
  const copy = { ...signIn, receiver: key.owner, names: ['FEED_KEY'], expiryMs: Date.now() + 600_000 }
  await ada.does('copySecrets', { body: { copy, signature: key.signText(secretCopyMessage(copy)) } })
  const headers = { 'x-key': '{secret:FEED_KEY}' }
  open = await make(plain)
  hidden = await make({ ...plain, name: 'Merger plans', meta: { ...plain.meta, tags: ['Merger'] } })
  keyed = await make({
    ...plain,
    nodes: plain.nodes.map((node) => (node.id === 'fetch' ? { ...node, config: { ...node.config, headers } } : node)),
  })
  await give(hidden, { others: 'none' })
}, 180_000)
beforeEach(requireToken)
afterAll(() => team.close())

const give = ({ workflow }: Made, body: object) => ada.does('changeWorkflowRoles', { params: { id: workflow }, body })
const names = (Object.keys(operations) as OperationName[]).filter(
  (name) =>
    !['sendMessage', 'getProposal', 'getProposalStatements', 'approveProposal', 'getApproverKey', 'confirmApproverKey'].includes(name) &&
    !/^(session|status\/|nodes\/)/.test(operations[name].path),
)
const reading = names.filter((name) => operations[name].method === 'GET')
const changing = names.filter((name) => !reading.includes(name))

/** An operation’s address, where it is about what was made. */
function about(name: OperationName, { workflow, deployment, run }: Made) {
  const { path } = operations[name]
  const id = path.includes('deployments/') ? deployment : path.startsWith('runs') ? run : workflow
  return { params: { id, run, n: '1', worker: '1', step: 'store', item: 'sources', chain: 'eip155:31337', key: key.owner } }
}

/** Those of some operations that are not refused with a code. */
async function passed(visitor: Visitor, among: OperationName[], made: Made, code = 'role_missing') {
  const through: OperationName[] = []
  for (const name of among) if ((await visitor.tries(name, about(name, made))) !== code) through.push(name)
  return through.sort()
}

const ownAccount = (name: OperationName) => /^(account|passes|owner-session)/.test(operations[name].path)

test('a stranger is refused by every operation', async () => expect(await passed(new Visitor(), names, open, 'token_missing')).toEqual([]))

test('a viewer reads, and changes nothing but what is the viewer’s own; the log has each try', async () => {
  const others = changing.filter((name) => !ownAccount(name))
  expect(await passed(vic, others, open)).toEqual([
    'compile',
    'deleteNoticePlace',
    'deletePublishingStore',
    'deleteSecret',
    'revokeStatusPage',
  ])
  expect(await vic.does('getWorkflow', about('getWorkflow', open))).toMatchObject({ role: 'viewer', revision: 1 })
  expect(await vic.tries('runEvidence', about('getRun', open))).toBe('ok')
  await vic.tries('deleteWorkflow', about('deleteWorkflow', open))
  const { entries } = await root.does('listAudit', { query: { member: vic.id, search: 'DELETE workflow' } })
  expect(entries[0]).toMatchObject({ who: 'Vic', refusal: 'role_missing', subject: `workflow:${open.workflow}` })
})

test('an editor changes workflows, and nothing of the installation', async () => {
  const { id, graph } = await ed.does('getWorkflow', about('getWorkflow', open))
  await ed.does('saveWorkflow', { params: { id }, body: { revision: 1, graph: { ...graph, name: 'Renamed' } } })
  expect((await root.does('listAudit', { query: { member: ed.id } })).entries[0]).toMatchObject({ action: 'saveWorkflow', name: 'Renamed' })
  const settings = changing.filter((name) => /^(chain|members|invitations|retention|network|operators)|roles$/.test(operations[name].path))
  const forAdmins = [...settings, ...names.filter((name) => /^(audit|operator\/|model|invitations\/nodes)/.test(operations[name].path))]
  // The samples take calls from anybody, and whoever draws a trigger has to try it.
  expect(await passed(ed, forAdmins, open)).toEqual(['changeSampleConsumer', 'emitSampleEvent', 'sendSampleRequest', 'sendSampleTransfer'])
})

test('the log says who signed, never a secret’s value, and comes in pages', async () => {
  const { entries } = await root.does('listAudit', { query: { member: ada.id } })
  expect(entries).toContainEqual(
    expect.objectContaining({ action: 'deploy', subject: `deployment:${open.deployment}`, detail: `signed by ${key.owner}` }),
  )
  expect(entries).toContainEqual(expect.objectContaining({ action: 'putSecret', name: 'FEED_KEY', detail: `of ${key.owner}` }))
  expect(entries).toContainEqual(expect.objectContaining({ action: 'copySecrets', detail: `none from ${key.owner} to ${key.owner}` }))
  const first = await root.does('listAudit', { query: { member: ada.id, limit: 3 } })
  expect((await root.does('listAudit', { query: { member: ada.id, before: first.cursor } })).entries).toEqual(entries.slice(3))
})

test('an action is rolled back if its audit entry cannot be stored', async () => {
  const db = database()
  const act = async (action: string) => ({
    params: { id: open.deployment },
    body: { signed: await signed({ action, deployment: open.deployment }) },
  })
  const state = () =>
    Promise.all([db.workflow.count(), db.pass.count(), db.run.count(), db.ownerAct.count(), db.secret.count(), db.gasBudget.count()])
  const before = await state()
  vi.spyOn(console, 'error').mockReturnValue()
  await db.$executeRaw`alter table audit_entry add constraint refuse check (false) not valid`
  onTestFinished(async () => void (await db.$executeRaw`alter table audit_entry drop constraint refuse`))
  const outcomes = [
    await ada.tries('createWorkflow', { body: {} }),
    await ada.tries('makeToken', { body: { name: 'Lost' } }),
    await ada.tries('runDeployment', await act('run')),
    await ada.tries('pauseDeployment', await act('pause')),
    await ada.tries('deleteSecret', { params: { name: 'FEED_KEY' } }),
    await root.tries('saveBudget', { params: { chain: 'eip155:31337' }, body: { kind: 'all', of: null, weiPerDay: '0' } }),
  ]
  expect([new Set(outcomes), await state()]).toEqual([new Set(['internal']), before])
})

test('saving an alert channel while it is being removed does not deadlock', async () => {
  const input = { params: { of: 'all' }, body: { channel: 'webhook', url: `${team.source.origin}/alerts` } }
  await ada.does('putNoticePlace', input)
  const blocker = await connect(team.settings.databaseUrl)
  onTestFinished(() => blocker.end())
  await blocker.query('begin; select from alert_setting for update')
  const waiting = `select from pg_stat_activity where datname = current_database() and wait_event_type = 'Lock'`
  const untilWaiting = (count: number) =>
    vi.waitUntil(async () => (await database().$executeRawUnsafe(waiting)) >= count, { timeout: 30_000 })
  const removed = ada.tries('deleteNoticePlace', { params: input.params })
  await untilWaiting(1)
  const saved = ada.tries('putNoticePlace', input)
  await untilWaiting(2)
  await blocker.query('rollback')
  expect([await removed, await saved]).toEqual(['ok', 'ok'])
  await ada.does('deleteNoticePlace', { params: input.params })
})

test('the reply to an unencrypted alert channel has a warning', async () => {
  const params = { of: 'all' }
  const mail = { channel: 'email', server: new URL(team.source.origin).host, from: 'a@b.invalid', to: ['c@b.invalid'] }
  const warningOf = async (security: string) => (await ada.does('putNoticePlace', { params, body: { ...mail, security } })).warning
  expect([await warningOf('none'), await warningOf('tls')]).toEqual([expect.stringContaining('Anyone on the network path'), undefined])
  await ada.does('deleteNoticePlace', { params })
})

test('NUL and lone surrogates are refused with the name of their field', async () => {
  const graph = feedGraph(team.source.origin)
  const params = { id: open.workflow, n: '1' }
  for (const bad of ['a\0', 'a\ud83d']) {
    const tagged = { ...graph, meta: { ...graph.meta, tags: [bad] } }
    for (const [name, body, path] of [
      ['createWorkflow', { name: bad }, 'name'],
      ['saveWorkflow', { revision: 1, graph: tagged }, 'graph.meta.tags.0'],
      ['shareGraph', { graph: tagged }, 'graph.meta.tags.0'],
      ['labelRevision', { label: bad }, 'label'],
    ] as const)
      expect(await (await root.send(name, { params, body })).json()).toMatchObject({ status: 400, errors: [{ path }] })
  }
  expect(await root.tries('listWorkflows', { query: { search: '\0' } })).toBe('bad_request')
  for (const field of ['search', 'chain', 'before'])
    expect(await root.tries('listDeployments', { query: { [field]: 'a\0' } }), field).toBe('bad_request')
  for (const [name, params, body] of [
    ['resendEffect', { id: open.run, step: 'a\0' }, undefined],
    ['retryChainSetup', { chain: 'eip155:1\0' }, undefined],
    ['putAlertThreshold', { of: 'all\0' }, { failures: 1 }],
    ['putAlertThreshold', { of: 'all' }, { failures: 1, 'a\ud83d': 1 }],
    ['putNoticePlace', { of: 'all' }, { channel: 'email', to: ['a\ud83d'] }],
    ['pauseAsOperator', { id: open.deployment }, { reason: 'a\ud83d' }],
  ] as const)
    expect(await root.tries(name, { params, body }), name).toBe('bad_request')
})

describe('a database that is unavailable gives 503 with Retry-After', () => {
  async function expectOutage(visitor: Visitor, name: OperationName, body?: object) {
    const response = await visitor.send(name, { ...about(name, open), body })
    expect([name, response.status, response.headers.get('retry-after')]).toEqual([name, 503, '2'])
    expect(await response.json()).toMatchObject({ code: 'database_down', detail: expect.not.stringContaining('127.0.0.1') })
  }

  test.each([
    ['starting, stopping or recovering', '57P03'],
    ['out of connections', '53300'],
    ['dropping connections', null],
  ])('while it is %s', async (_, sqlState) => {
    vi.stubEnv('DATABASE_URL', await refusingDatabase(sqlState))
    for (const name of ['listWorkflows', 'getDeployment', 'runEvents', 'runEvidence', 'pinRun'] as const) await expectOutage(root, name)
    await expectOutage(new Visitor(), 'sendMessage', {})
    await expectOutage(ada, 'listBricks')
    expect(await ada.visits('/api/v1/runs')).toBe(503)
  })

  test('if it ends the connection in the middle of an action, which is then not stored', async () => {
    const blocker = await connect(team.settings.databaseUrl)
    onTestFinished(() => blocker.end())
    await blocker.query('begin; lock table audit_entry')
    const refused = expectOutage(root, 'createWorkflow', { name: 'Interrupted' })
    const terminate = `select pg_terminate_backend(pid) from pg_locks where relation = 'audit_entry'::regclass and not granted
      and database = (select oid from pg_database where datname = current_database())`
    await vi.waitUntil(async () => (await blocker.query(terminate)).rowCount, { timeout: 30_000 })
    await refused
    expect(await database().workflow.count({ where: { name: 'Interrupted' } })).toBe(0)
  })

  test('while it is read-only, for writes alone', async () => {
    const run = { signed: await signed({ action: 'run', deployment: open.deployment }) }
    vi.stubEnv('DATABASE_URL', `${team.settings.databaseUrl}?options=-c%20default_transaction_read_only%3Don`)
    await expectOutage(root, 'createWorkflow', {})
    await expectOutage(root, 'runDeployment', run)
    expect(await root.tries('getRun', about('getRun', open))).toBe('ok')
  })
})

describe('a workflow without access for others', () => {
  test('is refused at every address, and named in no answer', async () => {
    const its = names.filter((name) => /^(workflows|deployments|runs)\/|\{run\}/.test(operations[name].path))
    expect(await passed(ed, its, hidden)).toEqual([])
    expect(await ed.tries('listRuns', { query: { deployment: hidden.deployment } })).toBe('role_missing')
    for (const name of reading) expect(await (await ed.send(name, about(name, hidden))).text(), name).not.toContain('Merger')
    expect(await workflowToShow(hidden.workflow, { headers: new Headers(ed.headers) })).toBeUndefined()
    expect(await workflowToShow(hidden.workflow, { headers: new Headers(ada.headers) })).toMatchObject({ name: 'Merger plans' })
  })

  test('is not reached through a body either', async () => {
    const graph = feedGraph(team.source.origin)
    expect(await ed.tries('deploy', { body: { ...(await toDeploy(graph)), workflowId: hidden.workflow } })).toBe('role_missing')
    const { targets, committee } = termsOf(bundleOf(graph), 4)
    expect(await ed.tries('quote', { body: { graph, targets, committee, deployment: hidden.deployment } })).toBe('role_missing')
    expect(await ed.tries('makeLink', { body: { subject: `run:${hidden.run}` } })).toBe('role_missing')
  })

  test('is edited by a viewer who is named for it, and nothing else is', async () => {
    const named = await member('Nia', 'viewer')
    await give(hidden, { members: [{ id: named.id, role: 'editor' }] })
    expect([await named.tries('pinRun', about('pinRun', hidden)), await named.tries('pinRun', about('pinRun', open))]).toEqual([
      'ok',
      'role_missing',
    ])
    expect(await named.tries('deploy', { body: await toDeploy(feedGraph(team.source.origin)) })).toBe('role_missing')
  })
})

describe('replies behind a secret', () => {
  const withReplies: OperationName[] = [
    'checkDocumentContent',
    'checkDocumentWrites',
    'listAgreedValues',
    'listRunPublications',
    'offenceProof',
    'rehearseUpgrade',
    'runEvents',
    'runEvidence',
  ]

  test('are in no answer to another editor', async () => {
    const db = database()
    const quoted = 'balance of Mrs Smith'
    await db.run.update({ where: { id: keyed.run }, data: { reason: `select: ${quoted}` } })
    await db.observation.updateMany({ where: { runId: keyed.run }, data: { trace: { quoted } } })
    await db.$executeRaw`update event set data = data || jsonb_build_object('reason', ${quoted}::text) where run_id = ${keyed.run} and type = 'run.ended'`
    await db.failing.create({
      data: { deploymentId: keyed.deployment, runs: 9, code: 'x', reason: quoted, remedy: quoted, sinceMs: 1, lastRunId: keyed.run },
    })
    const item = { runId: keyed.run, slot: -1, deploymentId: keyed.deployment, runNumber: 1, kind: 'trigger', openedMs: 1 }
    await db.openItem.create({ data: { ...item, reason: quoted, remedy: quoted } })
    const row = { deploymentId: keyed.deployment, chain: 'eip155:31337', safe: '0x01', job: '0x02', key: '0x03', variant: '' }
    const texts = { id: quoted, round: quoted, description: quoted, reason: quoted, remedy: quoted }
    await db.payment.create({ data: { ...row, ...texts, state: 'held', isPolled: true, reportedBy: {}, createdMs: 1 } })
    expect(await (await ada.send('downloadStatement', about('downloadStatement', keyed))).text()).toContain(quoted)
    const queued = { id: `0x${'9e'.repeat(32)}`, number: 0, deploymentId: keyed.deployment, version: 1, triggerKey: 'queued', input: {} }
    await db.run.create({ data: { ...queued, dueMs: 1, createdMs: 1, epoch: 0, status: 'due', turn: 'active', reason: quoted } })
    expect(await ada.does('getDeployment', about('getDeployment', keyed))).toMatchObject({ firstQueuedRun: { reason: quoted } })
    expect(await ada.does('listOpenItems', about('listOpenItems', keyed))).toMatchObject({ items: [{ reason: quoted }] })
    const revert = { kind: 'error', reason: quoted, data: '0x' }
    const failure = { slot: 1, chain: 'eip155:31337', receiver: '0x01', sent: false, code: 'delivery_reverted' }
    const { lastSeq: seq } = await db.run.update({ where: { id: keyed.run }, data: { lastSeq: { increment: 1 } } })
    const data = { ...failure, message: quoted, remedy: quoted, revert }
    await db.event.create({ data: { runId: keyed.run, seq, atMs: 1, type: 'settlement.failed', data } })
    const reasons = { reason: `select: ${quoted}`, titledReason: `JSON select: ${quoted}` }
    expect(await ada.does('getRun', about('getRun', keyed))).toMatchObject({ ...reasons, failedDeliveries: [data] })
    expect((await ada.does('listRuns', { query: { deployment: keyed.deployment } })).runs).toContainEqual(expect.objectContaining(reasons))
    expect(await passed(ed, withReplies, keyed, 'replies_withheld')).toEqual([])
    for (const name of reading) expect(await (await ed.send(name, about(name, keyed))).text(), name).not.toContain(quoted)
    expect(await ed.does('getRun', about('getRun', keyed))).toMatchObject({
      withheld: true,
      input: null,
      status: 'settled',
      agreement: null,
      settlements: [{ slot: 0 }],
      failedDeliveries: [failure],
    })
    await db.run.delete({ where: { id: queued.id } })
  })

  test('are rehearsed for the owner, but not for another editor', async () => {
    const { graph } = await ada.does('getWorkflow', about('getWorkflow', keyed))
    const input = { params: { id: keyed.deployment }, body: { graph } }
    expect(await ada.does('rehearseUpgrade', input)).toMatchObject({ counts: { total: 1, same: 1 } })
    expect(await ed.tries('rehearseUpgrade', input)).toBe('replies_withheld')
  })

  test('cannot be derived from a source’s distance to the agreed value', async () => {
    const source = { node: 'fetch', name: 'a', symbol: null, attempts: 1, successes: 1, topError: null, latencyMs: null }
    const reply = { incidents: [], sources: { list: [{ ...source, distancePercent: { median: 2, max: 2 } }] } }
    const seen = await redactReply('getDeploymentStatistics', reply, { headers: new Headers() }, `deployment:${keyed.deployment}`)
    expect(seen.sources.list).toEqual([{ ...source, distancePercent: null }])
  })

  test('are not shown as a held value', async () => {
    const deployment = await ada.does('getDeployment', about('getDeployment', keyed))
    const held = { ...deployment, health: { ...deployment.health, heldValues: [{ node: 'limit', value: '7777.125' }] } }
    const guest = { headers: new Headers() }
    const seen = [await redactReply('getDeployment', held, guest), await redactReply('listDeployments', { deployments: [held] }, guest)]
    expect(JSON.stringify(seen)).not.toContain('7777.125')
  })

  test('are withheld in the same way from a large reply, which a job process builds', async () => {
    const input = about('getRun', keyed)
    const [whole, withheld] = [await ada.does('getRun', input), await ed.does('getRun', input)]
    // These compress to less than the size from which a job process builds the reply.
    const traceOf = (worker: string) => ({ worker, text: 'ä€😀"'.repeat(30_000), numbers: [1e21, 1e-7] })
    for (const observation of whole.observations) {
      const { worker } = observation
      observation.trace = traceOf(worker)
      await database().observation.updateMany({ where: { runId: keyed.run, worker }, data: { trace: observation.trace } })
    }
    const reply = await ada.send('getRun', input)
    expect(Number(reply.headers.get('content-length'))).toBeGreaterThan(whole.observations.length * 330_000)
    expect(await reply.json()).toEqual(whole)
    expect(await ed.does('getRun', input)).toEqual(withheld)
    const observations = whole.observations.map((observation: object) => ({ ...observation, trace: null }))
    expect(await ada.does('getRun', { ...input, query: { traces: false } })).toEqual({ ...whole, observations })
    await database().observation.updateMany({ where: { runId: keyed.run }, data: { trace: {} } })
  })

  test('are not in the chart, where a value was never written', async () => {
    await database().run.update({ where: { id: keyed.run }, data: { status: 'skipped' } })
    const skipped = async (visitor: Visitor) => (await visitor.does('getFeedValues', about('getFeedValues', keyed))).skipped.length
    expect([await skipped(ada), await skipped(ed)]).toEqual([1, 0])
    await database().run.update({ where: { id: keyed.run }, data: { status: 'settled' } })
  })

  test('are for its owner, and for admins of its workflow', async () => {
    const [owner, trusted] = [await member('Olga', 'viewer'), await member('Tom', 'viewer')]
    await owner.does('linkWallet', await proofBy(key))
    await give(keyed, { members: [{ id: trusted.id, role: 'admin' }] })
    for (const visitor of [owner, trusted, root]) expect(await passed(visitor, withReplies, keyed, 'replies_withheld')).toEqual(withReplies)
    expect(await owner.tries('getDeployment', about('getDeployment', hidden))).toBe('ok')
  })
})

describe('a read-only link', () => {
  async function guestOf(subject: string) {
    const guest = new Visitor()
    const link = await ada.does('makeLink', { body: { subject } })
    await guest.does('openLink', { body: link })
    return Object.assign(guest, { link })
  }
  const always = ['getBrick', 'listBricks', 'listChains']
  const ofRun = [
    'getRun',
    'getRunDrawing',
    'listRunPublications',
    'runEvents',
    'runEvidence',
    'checkDocumentWrites',
    'checkDocumentContent',
  ]

  test.each([
    ['workflow', ['getWorkflow', 'outlineWorkflow']],
    [
      'deployment',
      [
        'getDeployment',
        'getVersionDrawing',
        'getFeedValues',
        'getDeploymentStatistics',
        'getSafeGrants',
        'listAgreedValues',
        'listMessages',
        'listOpenItems',
        'listPayments',
        'downloadStatement',
        'listRequests',
        ...ofRun,
      ],
    ],
    ['run', ofRun],
  ] as const)('to a %s opens that and nothing else', async (kind, opened) => {
    const guest = await guestOf(`${kind}:${hidden[kind]}`)
    expect(await passed(guest, names, hidden)).toEqual([...always, ...opened].sort())
    expect(await passed(guest, reading, open)).toEqual(always)
    expect([await guest.visits('/metrics'), await guest.visits('/team')]).toEqual([401, '/login?next=%2Fteam'])
  })

  test('shows no stored response of a source, and neither does the viewer role', async () => {
    const plain = feedGraph(team.source.origin)
    const graph = { ...plain, meta: { ...plain.meta, samples: { select: 'balance of Mrs Smith' } } }
    const { id } = await ada.does('createWorkflow', { body: { graph } })
    const samplesFor = async (visitor: Visitor) => [
      (await visitor.does('getWorkflow', { params: { id } })).graph.meta.samples,
      (await visitor.does('getRevision', { params: { id, n: 1 } })).graph.meta.samples,
    ]
    expect(await samplesFor(ed)).toEqual([graph.meta.samples, graph.meta.samples])
    expect(await samplesFor(vic)).toEqual([undefined, undefined])
    const guest = await guestOf(`workflow:${id}`)
    expect((await guest.does('getWorkflow', { params: { id } })).graph).toEqual(readStoredGraph(plain))
  })

  test('shows no reply behind a secret, whoever made it', async () => {
    const script = new Visitor((await guestOf(`run:${keyed.run}`)).link.secret)
    expect(await script.tries('runEvidence', about('getRun', keyed))).toBe('replies_withheld')
  })

  test('names no RPC node in a reason, an event, an incident or evidence', async () => {
    const db = database()
    const { host } = new URL(team.anvil.url)
    const reason = `Local chain cannot be reached at removed.example: it refuses connections. ${host} is behind.`
    await db.run.update({ where: { id: open.run }, data: { reason } })
    await db.$executeRaw`update event set data = data || jsonb_build_object('reason', ${reason}::text) where run_id = ${open.run} and type = 'run.ended'`
    await db.failing.create({
      data: { deploymentId: open.deployment, runs: 9, code: 'x', reason, remedy: reason, sinceMs: 1, lastRunId: open.run },
    })
    const guest = await guestOf(`deployment:${open.deployment}`)
    const { events } = await vic.does('getRun', about('getRun', open))
    const query = { deployment: open.deployment, after: events.findIndex(({ type }) => type === 'run.ended') }
    for (const name of ['getRun', 'listRuns', 'getDeployment', 'runEvidence', 'runEvents'] as const) {
      let text = ''
      for await (const chunk of (await guest.send(name, { ...about(name, open), query })).body) {
        text += Buffer.from(chunk)
        if (name === 'runEvents' && text.includes('run.ended')) break
      }
      expect(text, name).toContain('cannot be reached at [hidden]: it refuses connections. [hidden] is behind.')
      for (const hiddenHost of [host, 'removed.example']) expect(text, name).not.toContain(hiddenHost)
    }
    expect(await vic.does('getRun', about('getRun', open))).toMatchObject({ reason })
    const largeTrace = { read: { fault: { message: reason }, outputs: { text: 'x'.repeat(100_000) } } }
    await db.observation.updateMany({ where: { runId: open.run }, data: { trace: largeTrace } })
    const { observations } = await guest.does('getRun', about('getRun', open))
    expect(observations[0].trace.read.fault.message).toMatch(/reached at \[hidden\]: it refuses connections. \[hidden\] is behind/)
  })

  test('shows nothing once its maker is shut out, and a workflow’s only admin is not', async () => {
    const leaver = await member('Lea', 'editor')
    await give(hidden, { members: [{ id: leaver.id, role: 'editor' }] })
    const script = new Visitor((await leaver.does('makeLink', { body: { subject: `deployment:${hidden.deployment}` } })).secret)
    expect(await script.tries('getRun', about('getRun', hidden))).toBe('ok')
    await give(hidden, { members: [{ id: leaver.id, role: null }] })
    expect(await script.tries('getRun', about('getRun', hidden))).toBe('role_missing')
    await expect(give(hidden, { members: [{ id: ada.id, role: null }] })).rejects.toThrow('the only admin')
  })

  test('that is revoked opens nothing, and its stream ends', async () => {
    const guest = await guestOf(`run:${open.run}`)
    const stream = await guest.send('runEvents', about('getRun', open))
    await ed.does('endPass', { params: guest.link })
    expect(await stream.text()).not.toContain('run.ended')
    expect(await guest.tries('getRun', about('getRun', open))).toBe('token_missing')
  })
})

test('a status page is published by its owner as an editor, revoked by its owner or an admin, and read by anybody in between', async () => {
  const input = { params: { id: open.deployment }, body: {} }
  const [owner, viewer, earlier, foreign, stranger] = [ada.copy(), vic.copy(), ada.copy(), ed.copy(), new Visitor()]
  await Promise.all([signInAsOwner(owner, team, key), signInAsOwner(viewer, team, key), signInAsOwner(earlier, team, key, 4)])
  await signInAsOwner(foreign, team, await testKey('//Ed'))
  const outcomes = (name: OperationName, visitors: Visitor[]) => Promise.all(visitors.map((visitor) => visitor.tries(name, input)))
  const missing = 'owner_session_missing'
  const refusals = ['token_missing', missing, missing, 'act_foreign']
  const others = [stranger, ed, earlier, foreign]
  expect(await outcomes('publishStatusPage', [...others, viewer, root])).toEqual([...refusals, 'role_missing', missing])
  async function seenAt(slug: string) {
    const replies = (['getPublicStatus', 'statusBadge', 'statusEvidence'] as const).map(async (name) => {
      const reply = await stranger.send(name, { params: { slug, run: open.run } })
      return reply.ok ? 'ok' : `${reply.status} ${await reply.text()}`
    })
    return Promise.all([...replies, stranger.visits(`/status/${slug}`), stranger.visits(`/api/v1/status/${slug}/badge`)])
  }
  const unknown = await seenAt('0'.repeat(32))
  expect(unknown).toEqual([...Array(3).fill(expect.stringMatching(/^404 .*status_page_unknown/)), 404, 'ok'])
  const deadSlugs = [open.deployment]
  for (const revoker of [owner, viewer, root]) {
    const { slug } = (await owner.does('publishStatusPage', { ...input, body: { evidenceVersion: 1 } })).page
    expect(await outcomes('revokeStatusPage', [...others, vic])).toEqual([...refusals, missing])
    expect(await seenAt(slug)).toEqual(Array(5).fill('ok'))
    for (const dead of deadSlugs) expect(await seenAt(dead)).toEqual(unknown)
    await revoker.does('revokeStatusPage', input)
    expect(await seenAt(slug)).toEqual(unknown)
    deadSlugs.push(slug)
  }
  const { entries } = await root.does('listAudit', { query: { member: ada.id, search: 'status page' } })
  for (const action of ['publishStatusPage', 'revokeStatusPage'])
    expect(entries).toContainEqual(expect.objectContaining({ action, subject: `deployment:${open.deployment}`, refusal: null }))
})

test('a deleted workflow is listed and restored for 30 days; then it is erased, and its deployment stays as it was', async () => {
  const db = database()
  const listed = async (visitor: Visitor) => (await visitor.does('listDeletedWorkflows')).workflows.map(({ name }: Graph) => name).sort()
  const [draft, earlier] = [
    await ada.does('createWorkflow', { body: { name: 'Draft' } }),
    await ada.does('createWorkflow', { body: { name: 'Earlier' } }),
  ]
  await db.workflow.update({ where: { id: earlier.id }, data: { deletedMs: 1 } })
  for (const id of [draft.id, hidden.workflow]) await ada.does('deleteWorkflow', { params: { id } })
  const age = (days: number) => db.workflow.updateMany({ data: { keptUntilMs: { decrement: days * 86_400_000 } } })
  await age(29)
  expect([await listed(ada), await listed(ed)]).toEqual([
    ['Draft', 'Earlier', 'Merger plans'],
    ['Draft', 'Earlier'],
  ])
  await age(1)
  expect(await listed(ada)).toEqual(['Earlier'])
  expect(await ada.tries('restoreWorkflow', { params: draft })).toBe('workflow_unknown')
  await ada.does('createWorkflow', { body: {} })
  expect(await db.revision.count({ where: { workflowId: draft.id } })).toBe(0)
  expect(await ada.tries('restoreWorkflow', { params: earlier })).toBe('ok')
  expect((await ada.does('getDeployment', about('getDeployment', hidden))).graph.name).toBe('Merger plans')
  expect(await ed.tries('getDeployment', about('getDeployment', hidden))).toBe('role_missing')
})
