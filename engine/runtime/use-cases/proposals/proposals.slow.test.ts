import type { Hex } from 'viem'
import { afterAll, beforeAll, beforeEach, expect, onTestFinished, test } from 'vitest'
import formGraph from '../../../../bricks/form/example.json'
import { DAY_MS } from '../../../../bricks/kit/time/day'
import { readyOperators } from '../../../adapters/nodes/ready-operators.fixture'
import { nodeTaskSchema } from '../../../adapters/nodes/task-schemas'
import { secretsOf } from '../../../adapters/vault/secret-keys'
import { verifyEvidence } from '../../../analysis/dry-run/verify-evidence'
import { checkEffect, checkRunningVersion } from '../../../cli/approving/check-nodes'
import { checkOperatorsOnChain } from '../../../cli/approving/check-operators-on-chain'
import { upgradeFieldsOf } from '../../../protocol/deploy/approvers/draft-upgrade'
import { NONCE_WINDOW } from '../../../protocol/deploy/approvers/key-changes'
import { actMessage } from '../../../protocol/deploy/message'
import { runIdOf } from '../../../protocol/observe/witness'
import { actKey } from '../../../protocol/schedule/due'
import { channelCopyOwnerOf, processUnapprovedAlerts } from '../../alerts/unapproved-actions'
import { pruneBatch } from '../../maintenance/retention'
import { openCoordinator, type TestCoordinator } from '../../member/coordinator.fixture'
import { counterGraph, latestOf } from '../../member/counter.fixture'
import { settleRun, tasksOf } from '../../member/drive.fixture'
import { openAccount } from '../../relayer/open-account'
import { approvedBy, approversNamed } from '../../testing/approvers.fixture'
import { bundleOf, createOwner, type TestOwner, termsOf } from '../../testing/installation.fixture'
import { secondGeneration, testOperators } from '../../testing/second-generation.fixture'
import { openTestEngine } from '../../testing/test-engine.fixture'
import { openHome, type TestHome } from '../recovery/installations.fixture'
import { storeApproval } from './approve'
import { collectStatements } from './collect-statements'
import { MAX_OPEN_PROPOSALS, MAX_WITHDRAWN_PROPOSALS } from './propose'

const NAMES = ['A', 'B', 'C', 'D', 'E']
const operators = testOperators('North', 'East', 'South', 'West')
const onOperators = { ...secondGeneration(operators), approvers: approversNamed(2, ...NAMES) }
const owner = createOwner('proposals')
let base: TestCoordinator
let home: TestHome
let engine: TestHome['installation']['engine']
let graph: ReturnType<typeof counterGraph>
let id: Hex

async function sign(fields: object, signer: TestOwner = owner) {
  const { nextNonce: nonce } = await engine.owner(signer.key)
  const expiryMs = home.clock.nowMs() + 600_000
  return signer.sign({ instance: home.instance, owner: signer.key, nonce, expiryMs, deployment: id, ...fields })
}

async function deploy(terms = onOperators, bundle = bundleOf(graph)) {
  const all = { ...termsOf(bundle, 4), ...terms }
  const { act } = home.installation.owner.deploy(all, graph.name)
  const signed = owner.sign({ ...act, nonce: (await engine.owner(owner.key)).nextNonce })
  return (await engine.deploy({ signed, bundleText: bundle.text, name: graph.name })).deployment
}

async function proposeVersion(change = {}, signer = owner) {
  const terms = JSON.parse(JSON.stringify({ ...termsOf(bundleOf(graph), 4), ...onOperators, ...change }))
  const fields = upgradeFieldsOf(await engine.upgradeBase(id), await engine.owner(signer.key), terms)
  const text = { version: 3, name: graph.name, address: signer.key }
  const signed = await sign({ action: 'upgrade', text, terms, expiryMs: home.clock.nowMs() + 6 * DAY_MS, ...fields }, signer)
  return engine.propose({ signed, proposer: null, version: { bundleText: bundleOf(graph).text, name: graph.name } })
}

const proposeAct = async (action: string, more = {}) => engine.propose({ signed: await sign({ action, ...more }), proposer: null })
const approvalOf = (proposal, name: string) => approvedBy(proposal.signed, name).approvals[0]
const approve = (proposal, name: string, at = engine) => at.approveProposal(proposal.id, approvalOf(proposal, name))
const approveFully = (proposal, at = engine) => approve(proposal, 'A', at).then(() => approve(proposal, 'B', at))
const codeOf = (promise: Promise<unknown>) => promise.then(() => 'accepted').catch((error) => error.code ?? String(error))

beforeAll(async () => {
  base = await openCoordinator()
  home = await openHome(base, operators, owner)
  engine = home.installation.engine
  graph = counterGraph(base)
})
beforeEach(async () => {
  id = await deploy()
})
afterAll(() => home.close().then(() => base.close()))

/** Parses the task first, as a node’s transport does. */
const signVersion = (task) => home.deps.nodes.signVersion(...nodeTaskSchema.parse({ id: '', method: 'signVersion', args: [task] }).args)
const askNodes = (challenge: Hex) => collectStatements({ ...home.deps, nodes: { ...home.deps.nodes, signVersion } }, id, challenge)
const reviewOf = async (proposal) => ({ act: proposal.signed.act, running: (await engine.getProposalContent(proposal.id)).termsAct })

test('only fresh statements of a quorum of the signed operators confirm a version', async () => {
  const review = await reviewOf(await proposeVersion({ stakePha: 150 }))
  const statusWith = async (ask) => (await checkRunningVersion(review, ask)).status
  const relayed = (edit) => (challenge) => askNodes(challenge).then(({ nodes }) => ({ nodes: edit(nodes) }))
  expect(await statusWith(relayed((nodes) => nodes.slice(1)))).toBe('confirmed')
  expect(await statusWith(relayed(([a, b]) => [a, a, b, b]))).toBe('not_checked')
  expect(await statusWith(relayed((nodes) => nodes.map(({ operator }) => ({ ...nodes[0], operator }))))).toBe('mismatch')
  expect(await statusWith(relayed(([a, b, { operator }]) => [a, b, { ...a, operator }]))).toBe('not_checked')
  expect(await statusWith(() => askNodes(id))).toBe('mismatch')
  expect(await statusWith(() => Promise.reject(new Error('Not found')))).toBe('not_checked')
})

test('the nodes expose a withheld version, whether its number is lower or higher than that of the running one', async () => {
  const proposals = []
  for (const stakePha of [110, 120, 130]) proposals.push(await proposeVersion({ stakePha }))
  const [lower, applied, higher] = await Promise.all(proposals.map(reviewOf))
  expect(await checkEffect(applied, askNodes)).toMatchObject({ status: 'mismatch' })
  await approveFully(proposals[1])
  expect(await checkEffect(applied, askNodes)).toMatchObject({ status: 'confirmed' })
  const { act } = (await proposeVersion()).signed
  for (const running of [lower, higher, applied.running])
    expect(await checkRunningVersion({ act, running }, askNodes)).toMatchObject({ status: 'mismatch' })
})

test('the chain exposes a version whose operators never took over', async () => {
  const proposal = await proposeAct('run')
  const review = await reviewOf(proposal)
  const [rpc] = [...home.deps.chains.values()][0].settings.rpcUrls
  expect(await checkOperatorsOnChain(review, rpc)).toMatchObject({ status: 'not_checked' })
  await settleRun(home, (await approveFully(proposal)).result.runId)
  expect(await checkOperatorsOnChain(review, rpc)).toMatchObject({ status: 'confirmed' })
  const terms = { ...review.running.act.terms, ...secondGeneration(testOperators('Other')) }
  expect(await checkOperatorsOnChain({ ...review, running: { act: { terms } } }, rpc)).toMatchObject({ status: 'mismatch' })
})

test('what the owner’s key does alone reaches the channel that it then removes, although the deployment is paused', async () => {
  const { store } = home.deps
  await engine.putSecret({ owner: owner.key, name: 'HOOK', value: 'first-token', hosts: ['team.example'] })
  await engine.putDestination(owner.key, id, { channel: 'webhook', url: 'https://team.example/{secret:HOOK}' })
  await engine.cancelRun(owner.key, (await approveFully(await proposeAct('run'))).result.runId)
  await engine.act(await sign({ action: 'pause' }))
  await engine.putAlertThreshold(owner.key, id, 50)
  await engine.deleteSecret(owner.key, 'HOOK')
  await engine.deleteDestination(owner.key, id)
  const sent = []
  const request = async ({ url, body }) => {
    sent.push(`${url} ${/key (\w+)/.exec(body)?.[1]}`)
    return { status: 200, headers: {}, body: 'ok' }
  }
  const deps = { ...home.deps, secrets: secretsOf(engine.settings.phatDir), http: { request } }
  const scanAfter = async (ms) =>
    processUnapprovedAlerts({ ...deps, clock: { nowMs: () => home.clock.nowMs() + ms } }, await store.alerts(id))
  for (const ms of [0, 2 * DAY_MS]) await scanAfter(ms)
  expect(sent.sort()).toEqual(['cancelled', 'changed', 'raised'].map((verb) => `https://team.example/first-token ${verb}`))
  expect(await engine.listUnapprovedActions(id)).toHaveLength(4)
  for (const alert of await store.alerts(id)) expect(await store.secrets(channelCopyOwnerOf(alert))).toEqual([])
  await scanAfter(31 * DAY_MS)
  expect(await engine.listUnapprovedActions(id)).toEqual([])
})

test('five approvals at once, through two processes, are all kept and apply the act once', async () => {
  const other = openTestEngine(engine.settings, { clock: home.clock, connections: 2 })
  onTestFinished(() => other.close())
  const proposal = await proposeVersion({ stakePha: 150 })
  const steps: string[] = []
  const onStep = async (step: string) => void steps.push(step)
  await Promise.all(NAMES.map((name, at) => (at % 2 ? other : engine).approveProposal(proposal.id, approvalOf(proposal, name), onStep)))
  const { signed, ...ended } = await engine.getProposal(proposal.id)
  expect(ended).toMatchObject({ status: 'applied', problem: null, result: { version: 2 } })
  expect(signed.approvals).toHaveLength(5)
  expect(steps.sort()).toEqual(['applied', ...NAMES.map(() => 'approved')])
  expect(await engine.getDeployment(id)).toMatchObject({ version: 2, stakePha: 150 })
})

test('an approval counts once, and only if an approver signed this act', async () => {
  const [proposal, other] = [await proposeAct('close'), await proposeAct('run')]
  expect(await codeOf(approve(proposal, 'a stranger'))).toBe('approval_invalid')
  expect(await codeOf(engine.approveProposal(proposal.id, approvalOf(other, 'A')))).toBe('approval_invalid')
  await approve(proposal, 'A')
  expect(await approve(proposal, 'A')).toMatchObject({ status: 'pending', signed: { approvals: [approvalOf(proposal, 'A')] } })
})

test('an act is refused before anybody approves it, as its plain request would be', async () => {
  expect(await codeOf(proposeVersion({ stakePha: 1_000_000 }))).toBe('stake_short')
  expect(await codeOf(proposeVersion({ targets: { other: [{ chain: 'eip155:31337', contract: 'feed' }] } }))).toBe('target_missing')
  expect(await codeOf(proposeAct('resume'))).toBe('not_running')
  expect(await codeOf(proposeAct('retry', { run: id, slot: 0, text: { version: 2, name: graph.name, address: owner.key } }))).toBe(
    'retry_refused',
  )
  expect(await codeOf(proposeAct('run', { expiryMs: home.clock.nowMs() + DAY_MS }))).toBe('act_expired')
  expect(await codeOf(proposeAct('close', { nonce: 2 * NONCE_WINDOW }))).toBe('act_unfit')
  expect(await codeOf(engine.propose({ signed: await sign({ action: 'close' }, createOwner('x')), proposer: null }))).toBe('act_foreign')
  const { act } = await sign({ action: 'close' })
  expect(await codeOf(engine.propose({ signed: { ...(await sign({ action: 'run' })), act }, proposer: null }))).toBe('act_altered')
  expect(await codeOf(proposeAct('pause'))).toBe('proposal_unnecessary')
  expect(await codeOf(proposeAct('close', { deployment: await deploy(secondGeneration(operators)) }))).toBe('proposal_unnecessary')
})

test('a proposal reserves its nonce even after it is withdrawn, and the same act gives the same proposal', async () => {
  const plain = await deploy(secondGeneration(operators))
  const signed = await sign({ action: 'close' })
  const { nonce } = signed.act
  const [first, second] = await Promise.all([1, 2].map(() => engine.propose({ signed, proposer: null })))
  expect(second.id).toBe(first.id)
  expect((await engine.owner(owner.key)).nextNonce).toBe(nonce + 1)
  expect(await codeOf(proposeAct('run', { nonce }))).toBe('act_replayed')
  for (const action of ['pause', 'run'])
    expect(await codeOf(engine.act(await sign({ action, nonce, deployment: plain })))).toBe('act_replayed')
  expect(await engine.withdrawProposal(first.id)).toMatchObject({ status: 'withdrawn' })
  expect(await codeOf(approve(first, 'A'))).toBe('proposal_ended')
  expect(await codeOf(engine.act(await sign({ action: 'pause', nonce, deployment: plain })))).toBe('act_replayed')
  expect(await codeOf(proposeAct('run', { nonce }))).toBe('act_replayed')
  expect((await engine.owner(owner.key)).nextNonce).toBe(nonce + 1)
})

test('a withdrawn act is refused as a proposal, with approvals, and after the approvers are removed', async () => {
  const removal = await proposeVersion({ approvers: undefined })
  const { id: withdrawn, signed } = await proposeAct('close')
  await engine.withdrawProposal(withdrawn)
  expect(await codeOf(engine.propose({ signed, proposer: 'another' }))).toBe('proposal_ended')
  expect(await codeOf(engine.act(approvedBy(signed, 'A', 'B')))).toBe('act_replayed')
  expect(await approveFully(removal)).toMatchObject({ status: 'applied' })
  expect(await codeOf(engine.act(signed))).toBe('act_replayed')
})

test('withdrawn proposals lose their workflow, and are limited in number', async () => {
  const { id: first } = await engine.withdrawProposal((await proposeVersion()).id)
  expect(await engine.getProposalContent(first)).not.toHaveProperty('version')
  const { signed, approvers } = await engine.getProposal(first)
  const { store } = home.deps
  const fields = { deployment: id, signed, approvers, name: '', workflowId: null, baseVersion: 1, proposer: null, createdMs: 0 }
  for (let n = 1; n < MAX_WITHDRAWN_PROPOSALS; n++) {
    await store.saveActProposal({ ...fields, id: `${first}/${n}` }, '{}')
    await store.withdrawActProposal(`${first}/${n}`, 0, '{}')
  }
  expect(await codeOf(proposeAct('close'))).toBe('too_many_proposals')
})

test('a thief’s proposals neither move the next nonce nor crowd out a replacement, which a pause does not overtake', async () => {
  const { nextNonce } = await engine.owner(owner.key)
  for (let n = 0; n < MAX_OPEN_PROPOSALS; n++) await proposeAct('close', { nonce: NONCE_WINDOW - n })
  expect(await codeOf(proposeAct('close'))).toBe('too_many_proposals')
  expect((await engine.owner(owner.key)).nextNonce).toBe(nextNonce)
  const heir = createOwner('proposals', 'new owner')
  expect(await codeOf(proposeVersion({}, heir))).toBe('operators_not_ready')
  const { signedAct } = await engine.upgradeBase(id)
  const ofHeir = { ...signedAct, act: { ...signedAct.act, owner: heir.key } }
  await readyOperators(home.deps.store, { signed: ofHeir, bundleText: bundleOf(graph).text, name: graph.name })
  await engine.withdrawProposal((await proposeVersion({}, heir)).id)
  const replacement = await proposeVersion({}, heir)
  await engine.act(await sign({ action: 'pause' }))
  expect(await approveFully(replacement)).toMatchObject({ status: 'applied' })
  expect(await engine.getDeployment(id)).toMatchObject({ owner: heir.key })
  expect(await engine.listProposals(id)).toEqual([])
})

test('catching up is part of what the owner and the approvers sign, and needs a quorum of upgraded nodes', async () => {
  const { store } = home.deps
  const text = { version: 2, name: graph.name, address: owner.key }
  await engine.act(await sign({ action: 'pause' }))
  for (const unfit of [{ action: 'resume' }, { action: 'close', text }])
    expect(await codeOf(sign({ ...unfit, catchUp: true }))).toBe('act_unfit')
  const plain = await sign({ action: 'resume', text })
  expect(await codeOf(engine.propose({ signed: { ...plain, act: { ...plain.act, catchUp: true } }, proposer: null }))).toBe('act_altered')

  expect(await approveFully(await proposeAct('resume', { text, catchUp: true }))).toMatchObject({ status: 'applied' })
  expect((await store.newestAct(id)).act).toMatchObject({ catchUp: true })
})

test('a form’s value reaches the chain only as the owner and the approvers signed it', async () => {
  const text = { version: 2, name: graph.name, address: owner.key }
  const valuesOf = (value: string) => [{ name: 'nav', type: 'decimal(USD)', value }]
  expect(await codeOf(proposeAct('run', { text, values: valuesOf('1') }))).toBe('bad_value')
  id = await deploy(onOperators, bundleOf(formGraph))
  for (const unfit of [{}, { text, values: valuesOf('1,045') }]) expect(await codeOf(proposeAct('run', unfit))).toBe('bad_value')

  const proposal = await proposeAct('run', { text, values: valuesOf('104.52') })
  expect(actMessage(proposal.signed.act)).toContain('Field nav, of type "decimal(USD)":\n"104.52"')
  await approveFully(proposal)
  const run = runIdOf(id, actKey(proposal.signed.act.nonce))
  for (const chain of home.deps.chains.values()) await openAccount(home.deps, chain)
  const [task] = await tasksOf(home.deps, run)
  const forged = { ...task, run: { ...task.run, input: { ...task.run.input, values: valuesOf('1045.2') } } }
  await expect(home.deps.nodes.observe(forged)).rejects.toThrow('not those that the owner signed')

  expect(await settleRun(home, run)).toMatchObject({ status: 'settled' })
  expect(await latestOf(home, task.prepared.targets.feed[0].receiver)).toEqual({ round: 1, value: 104.52 })
  const evidence = JSON.parse(JSON.stringify(await engine.getEvidence(run)))
  expect(await verifyEvidence(evidence, home.deps.catalogue)).toMatchObject({ ok: true })
})

test('a newer act or another version outdates a proposal', async () => {
  const overtaken = await proposeAct('close')
  await engine.act(await sign({ action: 'pause' }))
  const [first, second] = [await proposeVersion({ stakePha: 110 }), await proposeVersion({ stakePha: 120 })]
  await approveFully(first)
  for (const proposal of [overtaken, second]) {
    expect(await engine.getProposal(proposal.id)).toMatchObject({ status: 'outdated' })
    expect(await codeOf(approve(proposal, 'A'))).toBe('proposal_ended')
  }
})

test('after a crash before the act was applied, the proposal says so, and a repeated approval applies it', async () => {
  const proposal = await proposeAct('run')
  for (const name of ['A', 'B']) await storeApproval(home.deps, proposal.id, approvalOf(proposal, name), async () => {})
  expect(await engine.getProposal(proposal.id)).toMatchObject({ status: 'approved', problem: { code: 'proposal_unapplied' }, result: null })
  const { status, result } = await approve(proposal, 'A')
  expect(status).toBe('applied')
  expect(await settleRun(home, result.runId)).toMatchObject({ status: 'settled' })
})

test('an act that is refused for a reason that passes keeps its approvals', async () => {
  const { balancePha } = await engine.owner(owner.key)
  const proposal = await proposeVersion({ stakePha: balancePha + 100 })
  const other = await deploy(secondGeneration(operators))
  expect(await approveFully(proposal)).toMatchObject({ status: 'approved', problem: { code: 'stake_short' } })
  await engine.act(await sign({ action: 'close', deployment: other }))
  expect(await approve(proposal, 'B')).toMatchObject({ status: 'applied', problem: null })
  expect(await approveFully(await proposeAct('close'))).toMatchObject({ status: 'applied' })
})

test('a transfer is approved on the new installation, and applied when the owner sends it', async () => {
  await settleRun(home, (await approveFully(await proposeAct('run'))).result.runId)
  const next = await openHome(base, operators, owner)
  onTestFinished(() => next.close())
  const find = async () => (await next.list()).deployments.find((one) => one.id === id)
  const { act } = next.signTransfer(await find())
  const withdrawn = owner.sign({ ...act, nonce: (await next.list()).nextNonce })
  await next.installation.engine.withdrawProposal(await next.proposeTransfer(withdrawn))
  expect(await codeOf(next.transfer(approvedBy(withdrawn, 'A', 'B')))).toBe('proposal_ended')
  const signed = owner.sign({ ...act, nonce: (await next.list()).nextNonce })
  const proposal = await next.installation.engine.getProposal(await next.proposeTransfer(signed))
  expect(await approveFully(proposal, next.installation.engine)).toMatchObject({ status: 'approved', problem: null })
  await next.transfer((await find()).proposal.signed)
  expect(await next.installation.engine.getProposal(proposal.id)).toMatchObject({ status: 'applied', result: { version: 1 } })
})

test('a proposal expires, and is deleted a week later', async () => {
  const proposal = await proposeAct('close')
  const { expiryMs } = proposal.signed.act
  const later = openTestEngine(engine.settings, { clock: { ...home.clock, nowMs: () => expiryMs }, connections: 2 })
  onTestFinished(() => later.close())
  const pruneAfter = (days: number) => pruneBatch(home.deps.store, { days: null, runs: null }, expiryMs + days * DAY_MS)
  await pruneAfter(6)
  expect(await later.getProposal(proposal.id)).toMatchObject({ status: 'expired' })
  expect(await codeOf(approve(proposal, 'A', later))).toBe('proposal_ended')
  await pruneAfter(8)
  expect(await codeOf(later.getProposal(proposal.id))).toBe('proposal_unknown')
})
