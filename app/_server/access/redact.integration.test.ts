import { afterAll, beforeAll, expect, test, vi } from 'vitest'
import type { OperationName } from '@/app/_schemas'
import { Fault } from '@/bricks/kit'
import { database } from '../database'
import { serveInstallation } from '../testing/installed.fixture'
import { refusingDatabase } from '../testing/refusing-database.fixture'
import { guestWith, memberRow, memberWith, requestFrom } from './callers.fixture'
import { redactError, redactReply } from './redact'
import { insertDeployments, OWNER } from './stored-team.fixture'
import { WITHHELD } from './withheld'

const CALLERS = {
  guest: guestWith('deployment:plain'),
  member: memberWith('viewer'),
  editor: memberWith('editor'),
  admin: memberWith('admin'),
}
type Who = keyof typeof CALLERS

// The member edits the workflow `edited` and its deployment `plain`. The deployment `secret` is withheld, and `hidden` is hidden.
let served: Awaited<ReturnType<typeof serveInstallation>>
beforeAll(async () => {
  served = await serveInstallation({ isRunning: false })
  const db = database()
  const workflows = Object.entries({ edited: 'viewer', viewed: 'viewer', linked: 'none' })
  await db.workflow.createMany({
    data: workflows.map(([id, others]) => ({ id, others, name: id, revision: 1, createdMs: 0, updatedMs: 0 })),
  })
  await db.member.create({ data: memberRow('viewer', 'viewer') })
  await db.workflowRole.create({ data: { memberId: 'viewer', workflowId: 'edited', role: 'editor' } })
  await insertDeployments(db, [
    { id: 'plain', workflowId: 'edited', ownerKey: OWNER, bundles: ['plain'] },
    { id: 'secret', workflowId: 'viewed', ownerKey: OWNER, bundles: ['secret'] },
    { id: 'hidden', workflowId: 'linked', ownerKey: OWNER, bundles: ['plain'] },
  ])
})
afterAll(() => served?.close())

const redact = async (who: Who, name: OperationName, reply: object, subject?: string) =>
  redactReply(name, structuredClone(reply), await requestFrom(CALLERS[who]), subject)

const FAILURE = { code: 'failed', reason: 'private', remedy: 'private' }
const WITHHELD_FAILURE = { code: 'failed', reason: WITHHELD, remedy: '' }
const NODE_PROBLEM = 'The RPC node does not respond as expected.'
const sampled = { name: 'A', meta: { tags: ['a'], samples: { fetch: 'private' } } }
const unsampled = { name: 'A', meta: { tags: ['a'] } }

test.each([
  ['edited', { role: 'editor' }, sampled],
  ['viewed', { role: 'viewer' }, unsampled],
  ['linked', { role: 'viewer', deployments: [] }, unsampled],
])('the %s workflow shows the caller’s role, and its samples only to editors', async (id, changes, graph) => {
  const reply = { id, graph: sampled, deployments: ['plain'] }
  expect(await redact('member', 'getWorkflow', reply)).toEqual({ ...reply, ...changes, graph })
  expect(await redact('member', 'getRevision', { n: 1, graph: sampled }, `workflow:${id}`)).toEqual({ n: 1, graph })
  expect(await redact('member', 'listWorkflows', { workflows: [{ id }] })).toEqual({ workflows: [{ id, role: changes.role }] })
})

const summary = { status: 'failed', amount: '1', sighting: { words: 'private' }, reason: 'private' }
const withheldSummary = { status: 'failed', reason: WITHHELD }
const listed = { health: { state: 'late', heldValues: ['1'] }, lastRun: summary, failing: FAILURE }
const withheldListed = { health: { state: 'late' }, lastRun: withheldSummary, failing: WITHHELD_FAILURE }
const unused = { health: {}, lastRun: null }

test.each([
  ['listRuns', 'runs', 'deploymentId', summary, withheldSummary],
  ['listDeployments', 'deployments', 'id', listed, withheldListed],
  ['listDeployments', 'deployments', 'id', unused, unused],
] as const)('%s redacts only the rows of withheld deployments (%#)', async (name, list, key, row, redacted) => {
  const replyWith = (secretRow: object) => ({
    cursor: 'next',
    [list]: [
      { ...row, [key]: 'plain' },
      { ...secretRow, [key]: 'secret' },
    ],
  })
  expect(await redact('member', name, replyWith(row))).toEqual(replyWith(redacted))
})

const detailed = { ...listed, lastFailure: FAILURE, firstQueuedRun: { number: 2, reason: 'private' }, notices: [{ code: 'other' }] }
const waiting = { ...unused, firstQueuedRun: { number: 2, reason: '' }, notices: [] }
test.each([
  ['failures', detailed, { ...withheldListed, lastFailure: WITHHELD_FAILURE, firstQueuedRun: { number: 2, reason: WITHHELD } }],
  ['a run that only waits for its turn', waiting, waiting],
  ['no runs', { ...unused, notices: [] }, unused],
])('a deployment with %s is redacted only if it is withheld', async (_, fields, redacted) => {
  const read = (id: string) => redact('member', 'getDeployment', { ...fields, id })
  expect(await read('plain')).toEqual({ ...fields, id: 'plain', role: 'editor' })
  expect(await read('secret')).toEqual({ ...redacted, id: 'secret', role: 'viewer', notices: [] })
})

const watchWith = (code: string, message = 'private', remedy = 'private') => ({ block: 1, problem: { code, message, remedy } })
test.each([
  [watchWith('chain_down'), watchWith('chain_down', NODE_PROBLEM, '')],
  [watchWith('beacon_unavailable'), watchWith('beacon_unavailable', 'Requests are waiting for their drand round.', '')],
  [watchWith('request_contract_missing'), watchWith('request_contract_missing', 'Consumers cannot send requests yet.', '')],
  [{ problem: null }, { problem: null }],
  [undefined, undefined],
])('a deployment’s messages about RPC nodes are replaced only for guests (%#)', async (watch, forGuests) => {
  const reply = { id: 'plain', role: 'editor', health: {}, watch, notices: [{ code: 'chain_not_followed' }, { code: 'other' }] }
  expect(await redact('member', 'getDeployment', reply)).toEqual(reply)
  expect(await redact('guest', 'getDeployment', reply)).toEqual({
    ...reply,
    role: 'viewer',
    watch: forGuests,
    notices: [{ code: 'other' }],
  })
})

test('a guest sees no weakness, and a withheld deployment’s findings keep only their public sentence', async () => {
  const texts = { message: 'Public.', headline: 'private', harm: 'private', remedy: 'private', detail: 'private' }
  const findings = ['safe_too_wide', 'source_gone'].map((cause) => ({ cause, ...texts, fix: { kind: 'replace_key', secret: 'private' } }))
  const reply = { health: { findings: findings.map(({ cause }) => ({ cause })) }, findings, notices: [{ code: 'safe_too_wide' }] }
  expect(JSON.stringify(await redact('guest', 'getDeployment', { ...reply, id: 'plain' }))).not.toContain('safe_too_wide')
  const withheld = await redact('member', 'getDeployment', { ...reply, id: 'secret' })
  expect(withheld.findings.map(({ headline }) => headline)).toEqual(['Public.', 'Public.'])
  expect(JSON.stringify(withheld)).not.toContain('private')
})

test('a withheld run shows only how it ended and what it sent to chains', async () => {
  const delivery = { slot: 0, message: 'private', remedy: 'private', revert: { reason: 'private' } }
  const withheldDelivery = { slot: 0, message: WITHHELD, remedy: '' }
  const eventOf = (type: string, data: object = { slot: 0 }) => ({ seq: 1, type, data })
  const publicEvents = ['settlement.signed', 'settlement.included', 'run.reopened'].map((type) => eventOf(type))
  const privateEvents = ['run.due', 'observation.received', 'agreement.reached', 'effect.done'].map((type) => eventOf(type))
  const run = {
    ...summary,
    failedStep: 'fetch',
    sources: ['private'],
    triggerKey: 'private',
    input: 'private',
    events: [
      ...privateEvents,
      ...publicEvents,
      eventOf('settlement.failed', delivery),
      eventOf('run.ended', { end: 'failed', ...FAILURE }),
    ],
    failedDeliveries: [delivery],
    observations: ['private'],
    agreement: 'private',
    attestations: ['private'],
    settlements: ['public'],
    effects: [{ step: 'send', detail: 'private', remedy: 'private' }],
  }
  expect(await redact('member', 'getRun', { ...run, deploymentId: 'plain' })).toEqual({ ...run, deploymentId: 'plain', role: 'editor' })
  expect(await redact('member', 'getRun', { ...run, deploymentId: 'secret' })).toEqual({
    ...withheldSummary,
    deploymentId: 'secret',
    role: 'viewer',
    withheld: true,
    triggerKey: '',
    input: null,
    events: [
      ...publicEvents,
      eventOf('settlement.failed', withheldDelivery),
      eventOf('run.ended', { end: 'failed', code: 'failed', reason: WITHHELD }),
    ],
    failedDeliveries: [withheldDelivery],
    observations: [],
    agreement: null,
    attestations: [],
    settlements: ['public'],
    effects: [{ step: 'send', detail: '', remedy: '' }],
  })
})

const sourcesWith = (distancePercent: number | null) => ({ runs: 1, list: [{ title: 'A', distancePercent }] })
const statistics = { incidents: [{ runs: 1, cause: 'private' }], sources: sourcesWith(2) }
const withoutCauses = { incidents: [{ runs: 1, cause: '' }] }
const uploadProblem = { run: 'a', message: 'private', remedy: 'private' }

const payment = { id: 'private', round: 'private', idHash: '0x01', note: '', transfers: [{ amount: '1' }] }
const payments = ['paid', 'marked_done', 'not_paid'].map((state) => ({ ...payment, state }))
const unnamed = { id: null, round: null, idHash: '0x01', note: WITHHELD, transfers: null }
const withheldPayments = [
  { ...payment, id: null, round: null, state: 'paid' },
  { ...unnamed, state: 'marked_done' },
  { ...unnamed, idHash: null, state: 'not_paid' },
]

test.each([
  ['listPayments', { payments }, { payments: withheldPayments, withheld: true }],
  ['listOpenItems', { total: 1, items: [FAILURE] }, { items: [WITHHELD_FAILURE] }],
  [
    'listOpenItems',
    { items: [{ ...FAILURE, shortfall: { amount: '4 ETH', state: 'short' } }] },
    { items: [{ ...WITHHELD_FAILURE, shortfall: { amount: 'an unknown amount', state: 'short' } }] },
  ],
  ['getFeedValues', { values: ['1'], skipped: ['2'], sources: { values: ['3'] } }, { skipped: [], sources: undefined }],
  ['getDeploymentStatistics', statistics, { ...withoutCauses, sources: sourcesWith(null) }],
  ['listMessages', { missing: ['older'], messages: [FAILURE] }, { messages: [{ code: 'failed', reason: '', remedy: '' }] }],
  ['listRequests', { requests: [{ id: 1, message: 'private' }, { id: 2 }] }, { requests: [{ id: 1, message: WITHHELD }, { id: 2 }] }],
  ['getPublishing', { waiting: 1, lastProblem: uploadProblem }, { lastProblem: { run: 'a', message: WITHHELD, remedy: '' } }],
] as const)('%s is redacted only for a withheld deployment, and never for admins', async (name, reply, changes) => {
  for (const who of ['guest', 'member', 'editor'] as const)
    expect(await redact(who, name, reply, 'deployment:secret')).toEqual({ ...reply, ...changes })
  expect(await redact('member', name, reply, 'deployment:plain')).toEqual(reply)
  expect(await redact('admin', name, reply, 'deployment:secret')).toEqual(reply)
})

test.each([null, { ...uploadProblem, run: null }])('a publishing problem that concerns no run is not withheld: %j', async (lastProblem) => {
  expect(await redact('member', 'getPublishing', { lastProblem }, 'deployment:secret')).toEqual({ lastProblem })
})

const chainsWith = (problem: string | null, evm: object, substrate: object) => ({
  chains: [{ name: 'A', problem, ...evm }],
  substrateChains: [{ name: 'B', problem, ...substrate }],
  localSubstrate: 'running',
})
const fullChains = (problem: string | null) => chainsWith(problem, { samples: ['a'], publicRpcUrl: 'private' }, { hosts: ['private'] })
const guestChains = (problem: string | null) => chainsWith(problem, { samples: [], publicRpcUrl: null }, { hosts: [] })
const publications = [{ status: 'published' }, { status: 'waiting' }, { status: 'failed' }]

test.each([
  ['incidents', 'getDeploymentStatistics', statistics, withoutCauses],
  ['a problem', 'listRequests', { problem: { code: 'a', message: 'private' } }, { problem: { code: 'a', message: NODE_PROBLEM } }],
  ['no problem', 'listRequests', { problem: null }, {}],
  ['failed uploads', 'listRunPublications', { hasStore: true, publications }, { hasStore: false, publications: [{ status: 'published' }] }],
  ['problems', 'listChains', fullChains('private'), guestChains('The RPC node does not respond.')],
  ['no problems', 'listChains', fullChains(null), guestChains(null)],
  ['a node’s host', 'getFeedValues', { note: '127.0.0.1 is down' }, { note: '[hidden] is down' }],
  ['a node’s host', 'outlineWorkflow', { note: '127.0.0.1 is down' }, { note: '[hidden] is down' }],
] as const)('a reply with %s from %s is redacted only for guests', async (_, name, reply, changes) => {
  expect(await redact('guest', name, reply, 'deployment:plain')).toEqual({ ...reply, ...changes })
  expect(await redact('member', name, reply, 'deployment:plain')).toEqual(reply)
})

test('a guest can list chains without an open installation', async () => {
  vi.stubEnv('CHAIN_RPC_URL', '')
  expect(await redact('guest', 'listChains', fullChains(null))).toEqual(guestChains(null))
})

test('a public reply is returned without authenticating its caller', async () => {
  const request = {
    get headers(): Headers {
      return expect.unreachable()
    },
  }
  vi.stubEnv('PHAT_ACCESS_TOKEN', 'token')
  expect(await redactReply('getPublicStatus', { name: 'A' }, request)).toEqual({ name: 'A' })
})

const rowsBy = (key: string, name: string) => [
  { [key]: 'hidden', name },
  { [key]: 'plain', name: 'Plain' },
  { [key]: null, name: null },
]
const nested = (name: string) => [
  { deployment: { id: 'hidden', name } },
  { deployment: { id: 'plain', name: 'Plain' } },
  { deployment: null },
]

test.each([
  ['getBudgets', (name: string) => ({ budgets: rowsBy('of', name), spenders: rowsBy('deployment', name) })],
  ['getNetworkWorker', (name: string) => ({ committees: rowsBy('deployment', name) })],
  ['getChainContent', (name: string) => ({ feeds: nested(name), signerSets: nested(name) })],
  ['listSampleConsumers', (name: string) => ({ routers: nested(name) })],
  ['listTransactions', (name: string) => ({ transactions: [...nested(name), { kind: 'other' }].map((purpose) => ({ for: purpose })) })],
] as const)('%s masks only the names of hidden deployments', async (name, replyWith) => {
  expect(await redact('member', name, { total: 3, ...replyWith('Merger') })).toEqual({ total: 3, ...replyWith('A private deployment') })
})

const faultAt = (host: string, code = 'chain_unreachable') =>
  new Fault(code, `${host} is down.`, { remedy: `Start ${host} now.`, retry: true })

test.each([
  ['a member', () => requestFrom(CALLERS.member), faultAt('127.0.0.1')],
  ['a guest, if it is another fault', () => requestFrom(CALLERS.guest), faultAt('127.0.0.1', 'not_chain_related')],
  ['a guest, if it is not a fault', () => requestFrom(CALLERS.guest), Object.assign(new Error('127.0.0.1 is down.'), { code: 'chain_a' })],
])('an error is unchanged for %s', async (_, makeRequest, error) => {
  expect(await redactError(error, await makeRequest())).toBe(error)
})

test.each([
  ['a guest', 'guest', false],
  ['a member who cannot be authenticated', 'member', true],
] as const)('a chain fault names no node for %s', async (_, who, isDatabaseDown) => {
  const request = await requestFrom(CALLERS[who])
  if (isDatabaseDown) vi.stubEnv('DATABASE_URL', await refusingDatabase(null))
  const error = await redactError(faultAt('127.0.0.1'), request)
  expect(Fault.from(error).toJSON()).toEqual(faultAt('[hidden]').toJSON())
})

test.each(['safe_too_wide', 'enclave_outdated', 'settings_lost', 'bricks_changed'])(
  'no list, page or incident tells a guest of %s',
  async (cause) => {
    const findings = [{ cause }, { cause: 'source_gone' }]
    const deployment = { id: 'plain', health: { findings }, findings, notices: [{ code: cause }] }
    for (const [name, reply] of [
      ['getDeployment', deployment],
      ['listDeployments', { deployments: [{ id: 'plain', health: { findings } }] }],
      ['getDeploymentStatistics', { incidents: [{ kind: cause }, { kind: 'source_gone' }] }],
    ] as const) {
      const shown = async (who: Who) => JSON.stringify(await redact(who, name, reply, 'deployment:plain'))
      expect(await shown('member')).toContain(cause)
      expect(await shown('guest')).toContain('source_gone')
      expect(await shown('guest')).not.toContain(cause)
    }
  },
)

test.each([
  ...['chain_not_followed', 'trigger_failing', 'chain_unreachable', 'chain_down', 'check_failed'].map((cause) => [cause, undefined]),
  ['source_gone', 'private'],
])('a guest gets no detail of a finding that may name a node: %s', async (cause, detail) => {
  const reply = { id: 'plain', health: {}, notices: [], findings: [{ cause, detail: 'private' }] }
  expect((await redact('guest', 'getDeployment', reply)).findings[0].detail).toBe(detail)
})

test('results, payments and current values are withheld, and the account to fund is not', async () => {
  const findings = [{ cause: 'relayer_unfunded', fix: { kind: 'fund' } }]
  const deployment = { id: 'secret', health: {}, lastRun: { result: 'private' }, currentValues: { nav: 'private' }, findings }
  const run = { deploymentId: 'secret', result: 'private', payments: ['private'], events: [], failedDeliveries: [], effects: [] }
  const shown = [await redact('member', 'getDeployment', deployment), await redact('member', 'getRun', run)]
  expect(JSON.stringify(shown)).not.toContain('private')
  expect(shown[0].findings).toMatchObject(findings)
})
