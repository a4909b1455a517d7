import { afterAll, beforeAll, beforeEach, expect, test, vi } from 'vitest'
import type { Graph } from '@/engine/core'
import { bundleOf, feedGraph, termsOf, untilEnded } from '@/engine/runtime/testing/installation.fixture'
import { secondGeneration } from '@/engine/runtime/testing/second-generation.fixture'
import { actMessage, approvalMessage, upgradeFieldsOf } from '@/engine/sdk'
import { member, proofBy, requireToken, root, serveTeam, signInAsOwner, Visitor } from '../team/team.fixture'
import { type TestKey, testKey } from '../testing/installed.fixture'
import { MAX_BUSY_CLIENTS, PROPOSAL_REQUESTS_PER_MINUTE } from './link-limit'
import { approveProposal } from './proposals'

const outsider = new Visitor()
let team: Awaited<ReturnType<typeof serveTeam>>
let owner: TestKey
let approvers: TestKey[]
let ada: Visitor
let ed: Visitor
let graph: Graph

function termsFor(workflow: Graph, change = {}) {
  const keys = approvers.map((key) => key.owner).sort()
  return { ...termsOf(bundleOf(workflow), 4), ...secondGeneration(), approvers: { threshold: 2, keys }, ...change }
}

async function sign(fields: object, key = owner) {
  const { nextNonce: nonce } = await root.does('getOwner', { params: { key: key.owner } })
  const act = { instance: (await team.engine.instance()).id, owner: key.owner, nonce, expiryMs: Date.now() + 600_000, ...fields }
  return { act, signature: key.signText(await actMessage(act)) }
}

const withSettings = (id: string, config: object) => ({
  ...graph,
  nodes: graph.nodes.map((node) => (node.id === id ? { ...node, config: { ...node.config, ...config } } : node)),
})

const textFor = ({ address }: TestKey) => ({ version: 3, name: graph.name, address })

async function deploy(workflow = graph) {
  const { id: workflowId } = await ada.does('createWorkflow', { body: { graph: workflow } })
  const signed = await sign({ action: 'deploy', text: textFor(owner), founders: await team.engine.registrars(), terms: termsFor(workflow) })
  return { workflowId, id: (await ada.does('deploy', { body: { graph: workflow, signed, workflowId } })).id }
}

/** Drafts an upgrade from the API’s replies, as a program does. */
async function draftVersion(id: string, workflow: Graph, key = owner) {
  const terms = termsFor(workflow, { stakePha: 150 })
  const { versions, keyChanges } = await root.does('getDeployment', { params: { id } })
  const quote = await root.does('quote', { body: { graph: workflow, ...terms, owner: key.owner, deployment: id } })
  const base = { signedAct: versions[0].signed, keyChanges, earlierActs: quote.earlierActs }
  const fields = await upgradeFieldsOf(base, { owner: key.address, nextNonce: quote.owner.nextNonce }, terms)
  return {
    quote,
    body: { graph: workflow, signed: await sign({ action: 'upgrade', deployment: id, text: textFor(key), terms, ...fields }, key) },
  }
}

async function approveFully({ id, signed }) {
  const text = await approvalMessage(signed.act)
  const send = (key: TestKey) =>
    outsider.does('approveProposal', { params: { id }, body: { key: key.address, signature: key.signText(text) } })
  await send(approvers[0])
  return send(approvers[1])
}

const proposeAct = async (id: string, action: string, by = ada) =>
  by.does('createProposal', { body: { signed: await sign({ action, deployment: id }) } })

const untilRehearsed = (visitor: Visitor, id: string) =>
  vi.waitUntil(() => visitor.does('getProposal', { params: { id } }).then((found) => !found.noRehearsal?.isPending && found), {
    timeout: 100_000,
    interval: 1_000,
  })

beforeAll(async () => {
  team = await serveTeam()
  ;[owner, ...approvers] = await Promise.all(['//Owner', '//A', '//B', '//C'].map(testKey))
  ;[ada, ed] = [await member('Ada', 'editor'), await member('Ed', 'editor')]
  graph = feedGraph(team.source.origin)
}, 180_000)
beforeEach(requireToken)
afterAll(() => team.close())

test('approvers without accounts read a proposed version with its rehearsal, and apply it with its workflow and audit entry', async () => {
  const { id, workflowId } = await deploy()
  await untilEnded(team.engine, (await approveFully(await proposeAct(id, 'run'))).result.runId)
  const next = { ...graph, meta: { ...graph.meta, summary: 'The second version' } }
  const body = { ...(await draftVersion(id, next)).body, workflowId, revision: 1 }
  expect(await ada.tries('upgradeDeployment', { params: { id }, body })).toBe('approval_needed')
  const proposal = await ada.does('createProposal', { body })
  expect(proposal).toMatchObject({ url: `http://phat.example/approve/${proposal.id}`, warnings: [{ code: 'approvers_simulated' }] })
  for (const path of [`/approve/${proposal.id}`, `/api/v1/proposals/${proposal.id}`, `/api/v1/proposals/${proposal.id}/approvals`])
    expect(await outsider.visits(path)).toBe('ok')
  expect(await outsider.visits('/api/v1/proposals')).toBe(401)

  const details = await untilRehearsed(outsider, proposal.id)
  expect(details).toMatchObject({ signedAct: { act: { action: 'deploy' } }, rehearsal: { counts: { total: 1, same: 1 } } })
  expect(details.comparison).toEqual({ before: { bundle: bundleOf(graph).text }, after: { bundle: bundleOf(next).text } })
  expect(JSON.stringify(details)).not.toMatch(new RegExp(`${ada.id}|${workflowId}`))

  expect(await approveFully(proposal)).toMatchObject({ status: 'applied', result: { version: 2 } })
  const deployment = await root.does('getDeployment', { params: { id } })
  expect(deployment).toMatchObject({ workflowId, graph: next, versions: [{ revision: 1, signed: { approvals: [{}, {}] } }, {}] })
  const { entries } = await root.does('listAudit', { query: { subject: `deployment:${id}`, limit: 4 } })
  expect(entries.map(({ who, title }) => `${who}: ${title}`).sort()).toEqual([
    'Ada: Propose an action',
    'An approver: Approve a proposal',
    'An approver: Approve a proposal',
    'An approver: Deploy a new version',
  ])
}, 180_000)

test('the link does not show the runs of a deployment with secrets, and only who may see them starts a rehearsal', async () => {
  const signedIn = ada.copy()
  await signInAsOwner(signedIn, team, owner)
  await signedIn.does('putSecret', { params: { name: 'FEED_KEY' }, body: { value: 'sk-4f9a7c21d8', hosts: [team.source.host] } })
  const keyed = withSettings('fetch', { headers: { 'x-key': '{secret:FEED_KEY}' } })
  const { body } = await draftVersion((await deploy(keyed)).id, keyed)
  const { id } = await ed.does('createProposal', { body })
  expect((await untilRehearsed(signedIn, id)).noRehearsal.reason).toContain('its proposer was not signed in')
  await signedIn.does('createProposal', { body })
  expect((await untilRehearsed(signedIn, id)).rehearsal).not.toBeNull()
  expect(await untilRehearsed(outsider, id)).toMatchObject({
    rehearsal: null,
    noRehearsal: { reason: expect.stringContaining('Different: 0') },
  })
}, 180_000)

test('proposing needs the plain request’s role, links follow the workflow’s roles, and others cannot withdraw', async () => {
  const { id, workflowId } = await deploy()
  const params = { id: (await proposeAct(id, 'close')).id }
  expect(await outsider.tries('withdrawProposal', { params })).toBe('token_missing')
  expect(await ed.tries('withdrawProposal', { params })).toBe('role_missing')
  const { id: hidden } = await ada.does('createWorkflow', { body: { graph } })
  await ada.does('changeWorkflowRoles', { params: { id: hidden }, body: { others: 'none' } })
  const body = { ...(await draftVersion(id, graph)).body, workflowId: hidden }
  expect(await ed.tries('createProposal', { body })).toBe('role_missing')
  await untilRehearsed(ada, (await ada.does('createProposal', { body })).id)
  expect((await ed.does('listProposals', { params: { id } })).proposals).toMatchObject([params])
  await ada.does('changeWorkflowRoles', { params: { id: workflowId }, body: { others: 'none' } })
  const waitingFor = async (visitor: Visitor, { address }: TestKey) =>
    (await visitor.does('listWaitingProposals', { query: { approver: address } })).proposals.map((one) => one.id)
  expect(await waitingFor(ada, approvers[0])).toContain(params.id)
  expect(await waitingFor(ada, owner)).toEqual([])
  expect(await waitingFor(ed, approvers[0])).not.toContain(params.id)
  const asApprover = ed.copy()
  await signInAsOwner(asApprover, team, approvers[0])
  expect(await waitingFor(asApprover, approvers[0])).toContain(params.id)
  expect(await ed.tries('listProposals', { params: { id } })).toBe('role_missing')
  expect(await ed.tries('createProposal', { body: { signed: await sign({ action: 'close', deployment: id }) } })).toBe('role_missing')
  expect(await ada.does('withdrawProposal', { params })).toMatchObject({ status: 'withdrawn' })
}, 180_000)

test('after a replacement the deployment, its stake and its status page are the new owner’s, and its history remains', async () => {
  const heir = await testKey('//Heir')
  const { id } = await deploy()
  const { runId } = (await approveFully(await proposeAct(id, 'run'))).result
  await untilEnded(team.engine, runId)
  const accountOf = ({ owner: key }: TestKey) => root.does('getOwner', { params: { key } })
  const before = await accountOf(owner)
  const { quote, body } = await draftVersion(id, graph, heir)
  expect(quote.warnings).toContainEqual(expect.objectContaining({ code: 'owner_replaced' }))
  const proposal = await ada.does('createProposal', { body: { signed: body.signed } })
  expect((await untilRehearsed(ada, proposal.id)).rehearsal).not.toBeNull()
  await approveFully(proposal)

  const deployment = await root.does('getDeployment', { params: { id } })
  expect(deployment).toMatchObject({ owner: heir.owner, stakePha: 150, runs: 1, versions: [{ n: 2 }, { n: 1 }], keyChanges: [{}, {}] })
  expect(await accountOf(owner)).toMatchObject({ balancePha: before.balancePha + 100, stakedPha: before.stakedPha - 100 })
  expect(await accountOf(heir)).toMatchObject({ balancePha: 9_850, stakedPha: 150 })
  const listedFor = async (key: TestKey) =>
    (await root.does('listDeployments', { query: { owner: key.owner } })).deployments.map((one) => one.id)
  expect(await listedFor(heir)).toEqual([id])
  expect(await listedFor(owner)).not.toContain(id)
  for (const name of ['getRun', 'runEvidence', 'getRunDrawing'] as const)
    expect(await root.tries(name, { params: { id: runId } })).toBe('ok')
  const browser = ada.copy()
  const page = { params: { id }, body: { evidenceVersion: null } }
  await signInAsOwner(browser, team, owner)
  expect(await browser.tries('publishStatusPage', page)).toBe('act_foreign')
  await signInAsOwner(browser, team, heir)
  const { slug } = (await browser.does('publishStatusPage', page)).page
  expect(await outsider.tries('getPublicStatus', { params: { slug } })).toBe('ok')
}, 180_000)

test('approvers are told of the same abandoned feed as the owner, and can challenge the nodes without an account', async () => {
  const { quote, body } = await draftVersion((await deploy()).id, withSettings('write', { description: 'Other' }))
  const { id } = await ada.does('createProposal', { body })
  const [{ was, now }] = quote.change.feeds
  const [result, cause] = [was, now].map(({ address }) => expect.stringContaining(address.slice(0, 8)))
  expect((await untilRehearsed(outsider, id)).consequences).toMatchObject([{ harm: 'consumers', needsAcceptance: true, result, cause }])
  expect(await outsider.visits(`/api/v1/proposals/${id}/statements`)).toBe('ok')
  expect(await outsider.does('getProposalStatements', { params: { id }, query: { challenge: `0x${id}${id}` } })).toEqual({ nodes: [] })
}, 180_000)

test('a new owner gets what the former key has not changed, and that key loses its team account', async () => {
  const { engine, source } = team
  const [heir, wary, tom] = [await testKey('//Inherits'), await testKey('//Wary'), await member('Tom', 'editor')]
  const putSecret = (key: TestKey, name: string, value: string) => engine.putSecret({ owner: key.owner, name, value, hosts: [source.host] })
  const putChannel = (id: string, path: string) =>
    engine.putDestination(owner.owner, id, { channel: 'webhook', url: `${source.origin}/${path}` })
  for (const name of ['NEEDED', 'UNUSED']) await putSecret(owner, name, 'sk-original')
  const keyed = withSettings('fetch', { headers: { 'x-key': '{secret:NEEDED}' } })
  const [{ id }, { id: tampered }] = [await deploy(keyed), await deploy(keyed)]
  for (const one of [id, tampered]) await putChannel(one, 'team')
  const budget = { chain: [...engine.chains.keys()][0], kind: 'owner', weiPerDay: 10n ** 20n }
  await engine.saveBudget({ ...budget, subject: owner.owner })
  await tom.does('linkWallet', await proofBy(owner))
  const thief = new Visitor()
  await thief.does('signInByWallet', await proofBy(owner))

  const withUnused = withSettings('fetch', { headers: { 'x-key': '{secret:UNUSED}' } })
  expect(await ada.tries('createProposal', { body: (await draftVersion(id, withUnused, heir)).body })).toBe('secret_missing')
  const changed = withSettings('fetch', { headers: { 'x-other': '{secret:NEEDED}' } })
  const mixed = await ada.does('createProposal', { body: (await draftVersion(id, changed, heir)).body })
  const [warning] = (await outsider.does('getProposal', { params: { id: mixed.id } })).consequences
  expect(warning).toMatchObject({ needsAcceptance: true, result: expect.stringContaining('also changes') })
  expect(await approveFully(mixed)).toMatchObject({ status: 'applied' })
  expect(await engine.openSecrets(heir.owner, ['NEEDED', 'UNUSED'])).toMatchObject([{ name: 'NEEDED', value: 'sk-original' }])
  expect(await engine.listDestinations(heir.owner)).toMatchObject([{ deployment: id }])
  expect((await engine.viewBudgets(budget.chain)).budgets).toContainEqual({ ...budget, subject: heir.owner })
  expect(await thief.tries('getDeployment', { params: { id } })).toBe('token_wrong')
  expect(await thief.tries('signInByWallet', await proofBy(owner))).not.toBe('ok')

  await putSecret(owner, 'NEEDED', 'sk-of-a-thief')
  await putChannel(tampered, 'thief')
  const { body } = await draftVersion(tampered, keyed, wary)
  expect(await ada.tries('createProposal', { body })).toBe('secret_missing')
  await putSecret(wary, 'NEEDED', 'sk-rotated')
  const proposal = await ada.does('createProposal', { body })
  const { unapprovedActions } = await outsider.does('getProposal', { params: { id: proposal.id } })
  expect(unapprovedActions).toMatchObject([{ text: 'The owner’s key changed the alert channel.' }])
  expect(await approveFully(proposal)).toMatchObject({ status: 'applied' })
  expect(await engine.listDestinations(wary.owner)).toEqual([])
}, 180_000)

test('somebody who sends another’s proposed act again cannot link the deployment to a workflow', async () => {
  const { id, workflowId } = await deploy()
  const { body } = await draftVersion(id, graph)
  const proposal = await ada.does('createProposal', { body })
  await untilRehearsed(ada, proposal.id)
  const again = { ...body, workflowId: (await ed.does('createWorkflow', { body: { graph } })).id }
  expect((await ed.does('createProposal', { body: again })).id).toBe(proposal.id)
  const text = await approvalMessage(body.signed.act)
  const approvals = approvers.map((key) => ({ key: key.owner, signature: key.signText(text) }))
  const refused = await ed.tries('upgradeDeployment', { params: { id }, body: { ...again, signed: { ...body.signed, approvals } } })
  expect(refused).toBe('act_unfit')
  expect(await approveFully(proposal)).toMatchObject({ status: 'applied' })
  expect(await root.does('getDeployment', { params: { id } })).toMatchObject({ workflowId })
}, 180_000)

test('a replacement is listed whatever its workflow, and the replaced key cannot withdraw it', async () => {
  const [{ id }, heir, eve] = [await deploy(), await testKey('//Next'), await member('Eve', 'editor')]
  const { id: workflowId } = await eve.does('createWorkflow', { body: { graph } })
  await eve.does('changeWorkflowRoles', { params: { id: workflowId }, body: { others: 'none' } })
  const params = { id: (await eve.does('createProposal', { body: { ...(await draftVersion(id, graph, heir)).body, workflowId } })).id }
  await untilRehearsed(eve, params.id)
  expect((await ed.does('listProposals', { params: { id } })).proposals).toMatchObject([params])
  await eve.does('linkWallet', await proofBy(owner))
  await signInAsOwner(eve, team, heir)
  expect(await eve.tries('withdrawProposal', { params })).toBe('role_missing')
  const thief = new Visitor()
  await thief.does('signInByWallet', await proofBy(owner))
  await thief.does('unlinkWallet', {})
  expect(await thief.tries('withdrawProposal', { params })).not.toBe('ok')
  expect(await eve.does('withdrawProposal', { params })).toMatchObject({ status: 'withdrawn' })
}, 180_000)

test('outsiders’ requests are limited in size and rate, and members and other clients can still approve', async () => {
  const { id, signed } = await proposeAct((await deploy()).id, 'close')
  const [key] = approvers
  const call = { params: { id }, body: { key: key.address, signature: key.signText(await approvalMessage(signed.act)) } }
  expect(await outsider.tries('getProposal', { params: { id: '0'.repeat(32) } })).toBe('proposal_unknown')
  expect(await outsider.tries('approveProposal', { ...call, body: { key: 'x'.repeat(3_000) } })).toBe('too_large')
  vi.spyOn(Date, 'now').mockReturnValue(Date.now())
  const wrong = { ...call, body: { ...call.body, key: owner.address } }
  for (let n = 0; n < PROPOSAL_REQUESTS_PER_MINUTE.approve; n++)
    expect(await outsider.tries('approveProposal', wrong)).toBe('approval_invalid')
  expect(await outsider.tries('approveProposal', call)).toBe('proposal_busy')
  const fromElsewhere = new Request('http://phat.example', { headers: { 'x-forwarded-for': '192.0.2.7' } })
  expect((await approveProposal(call, fromElsewhere)).signed.approvals).toHaveLength(1)
  const fromForged = (n) => approveProposal(wrong, new Request('http://phat.example', { headers: { 'x-forwarded-for': `forged ${n}` } }))
  for (let n = 0; n < (MAX_BUSY_CLIENTS - 1) * PROPOSAL_REQUESTS_PER_MINUTE.approve - 1; n++) await fromForged(n).catch(() => {})
  await expect(fromForged('last')).rejects.toMatchObject({ code: 'proposal_busy' })
  expect(await ed.tries('approveProposal', call)).toBe('ok')
})
