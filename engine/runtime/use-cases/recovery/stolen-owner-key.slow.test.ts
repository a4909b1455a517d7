// A thief has the owner’s key and the installation. The tests share one deployment on four nodes, and follow one incident in order.

import pg from 'pg'
import type { Hex } from 'viem'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { bricks } from '../../../../bricks'
import { signerOf } from '../../../adapters/vault/keys'
import { verifyEvidence } from '../../../analysis/dry-run/verify-evidence'
import { acceptanceDigest } from '../../../protocol/attest/acceptance'
import { operatorCards } from '../../../protocol/committee/committee'
import { upgradeFieldsOf } from '../../../protocol/deploy/approvers/draft-upgrade'
import { NONCE_WINDOW } from '../../../protocol/deploy/approvers/key-changes'
import { termsActRef } from '../../../protocol/deploy/transfer'
import { sealEvidence } from '../../../protocol/record/evidence'
import { catalogueOf } from '../../../workflow/compile/resolve'
import type { Graph } from '../../../workflow/graph/graph'
import { openCoordinator, type TestCoordinator } from '../../member/coordinator.fixture'
import { counterGraph, latestOf, receiverOf, runOnce } from '../../member/counter.fixture'
import { settleRun } from '../../member/drive.fixture'
import { verdictOf } from '../../member/fake-deps.fixture'
import { loadVersion } from '../../runs/load'
import { readCurrentSet } from '../../testing/anchor.fixture'
import { approvedBy, TWO_OF_THREE } from '../../testing/approvers.fixture'
import { bundleOf, createOwner, deployGraph, feedGraph, termsOf } from '../../testing/installation.fixture'
import { secondGeneration, testOperators } from '../../testing/second-generation.fixture'
import { openHome, type TestHome } from './installations.fixture'

const operators = testOperators('North', 'East', 'South', 'West')
const owner = createOwner('approvers')
const heir = createOwner('approvers', 'new owner')
const homes = []
let base: TestCoordinator
let home: TestHome
let id: Hex
let feed: Hex
let graph: Graph
let count = 0

async function open(signer, backup = undefined) {
  homes.push(await openHome(base, operators, signer, backup))
  return homes.at(-1)
}

const termsFor = (workflow, change = {}) => ({ ...termsOf(bundleOf(workflow), 4), ...secondGeneration(operators), ...change })
const forgedGraph = () => feedGraph(base.installation.source.origin)

/** Signs an act as a client does, with the next nonce that the installation gives. */
async function sign(at, signer, fields) {
  const { nextNonce } = await at.installation.engine.owner(signer.key)
  const act = {
    instance: at.instance,
    owner: signer.key,
    nonce: nextNonce,
    expiryMs: at.clock.nowMs() + 600_000,
    deployment: id,
    ...fields,
  }
  return signer.sign(act)
}

async function signVersion(at, signer, workflow, change) {
  const { engine } = at.installation
  const terms = termsFor(workflow, change)
  const fields = upgradeFieldsOf(await engine.upgradeBase(id), await engine.owner(signer.key), terms)
  return sign(at, signer, { action: 'upgrade', text: { version: 3, name: graph.name, address: signer.key }, terms, ...fields })
}

const deploy = (at, signed, workflow = graph) =>
  at.installation.engine.deploy({ signed, bundleText: bundleOf(workflow).text, name: graph.name })

/** Has two approvers start a run, and expects the counter to go on. */
async function expectNextCount(at, signer) {
  const { run } = await at.installation.engine.act(approvedBy(await sign(at, signer, { action: 'run' }), 'A', 'C'))
  expect(await settleRun(at, run)).toMatchObject({ status: 'settled' })
  expect(await latestOf(at, feed)).toEqual({ round: ++count, value: count })
  return run
}

/** Returns a copy of the installation in which the thief has erased the approvers, so that it accepts the owner’s key alone. */
async function openStolenCopy() {
  const stolen = await open(owner, await home.backUp())
  const client = new pg.Client(stolen.installation.engine.settings.databaseUrl)
  await client.connect()
  await client.query('update deployment set key_changes = null').finally(() => client.end())
  return stolen
}

beforeAll(async () => {
  base = await openCoordinator()
  home = await open(owner)
  graph = counterGraph(base)
  id = await deployGraph(home.installation, graph, 4, secondGeneration(operators))
  await runOnce(home, id)
  feed = await receiverOf(home, id)
  count = 1
})
afterAll(() => Promise.all(homes.map((one) => one.close())).then(() => base.close()))

test('the owner adds approvers, and the state goes on', async () => {
  await deploy(home, await signVersion(home, owner, graph, { approvers: TWO_OF_THREE }))
  await expectNextCount(home, owner)
})

test('the installation refuses the owner’s key alone, and with one approval', async () => {
  const { engine } = home.installation
  const version = await signVersion(home, owner, forgedGraph(), { approvers: TWO_OF_THREE })
  const acts = await Promise.all(['run', 'close'].map((action) => sign(home, owner, { action })))
  for (const attempt of [() => deploy(home, approvedBy(version, 'A'), forgedGraph()), ...acts.map((signed) => () => engine.act(signed))])
    await expect(attempt()).rejects.toMatchObject({ code: 'approval_needed' })
  await expect(engine.act(await sign(home, owner, { action: 'run', nonce: 1 }))).rejects.toMatchObject({ code: 'act_replayed' })
})

test.each([
  ['another workflow', () => [forgedGraph(), {}]],
  ['a reset of the state', () => [graph, { stateFrom: 0 }]],
])('a stolen installation gets no value on chain from %s', async (_, make) => {
  const stolen = await openStolenCopy()
  const [workflow, change] = make()
  await deploy(stolen, await signVersion(stolen, owner, workflow, change), workflow)
  const { run } = await stolen.installation.engine.act(await sign(stolen, owner, { action: 'run' }))
  expect(await settleRun(stolen, run)).toMatchObject({ reason: expect.stringContaining('approvers or owner changed') })
  expect(await stolen.deps.store.attestations(run)).toEqual([])
  expect(await latestOf(home, feed)).toEqual({ round: count, value: count })
})

test('no node signs a handover to the thief’s operators or a transfer, whether or not the task shows the approvers', async () => {
  const accomplices = testOperators('One', 'Two', 'Three', 'Four')
  const { deployment, version } = await loadVersion(home.deps, id, 2)
  const { keyChanges: _, ...stripped } = deployment
  const signedAct = await signVersion(home, owner, graph, { ...secondGeneration(accomplices), approvers: TWO_OF_THREE })
  const text = { version: 2, name: graph.name, address: owner.key }
  const move = {
    action: 'transfer',
    instance: 'phat-thief',
    text,
    move: 1,
    termsAct: termsActRef(version.signedAct.act),
    status: 'running',
  }
  const transfer = await sign(home, owner, move)
  const [chainId] = home.deps.chains.keys()
  const atMs = home.clock.nowMs()
  const verdicts = []
  for (const shown of [deployment, stripped])
    for (const [at, worker] of operatorCards(operators).entries()) {
      const digest = acceptanceDigest(id, signedAct.act.terms, atMs, shown.keyChanges)
      const acceptances = accomplices.map(({ address, key }) => ({ operator: address, atMs, signature: signerOf(key).sign(digest) }))
      const outgoing = { version: 1, addresses: deployment.founders }
      const handover = { deployment: shown, signedAct, chain: chainId, outgoing, acceptances, deadlineMs: atMs + 3_600_000, worker }
      const moved = {
        deployment: { ...shown, instance: home.instance, transfer },
        signedAct: version.signedAct,
        newestAct: transfer,
        worker,
      }
      verdicts.push(await verdictOf(home.deps.nodes.signHandover(handover)))
      verdicts.push(await verdictOf(base.startNode(operators[at], { instance: 'phat-thief' }).recall(moved)))
    }
  expect(verdicts).toEqual(Array(16).fill(expect.stringContaining('approvers')))
  expect(await readCurrentSet(base.installation, id)).toMatchObject({ version: 1 })
})

test('two approvers replace the owner after the thief’s last possible pause, and the stake moves', async () => {
  const { engine } = home.installation
  const { keyChanges } = await engine.upgradeBase(id)
  await engine.act(await sign(home, owner, { action: 'pause', nonce: keyChanges[0].act.nonce + NONCE_WINDOW }))
  for (const operator of operators) await home.reconnect(operator)
  await home.sendCopies()

  await deploy(home, approvedBy(await signVersion(home, heir, graph, { approvers: TWO_OF_THREE }), 'B', 'C'))
  expect(await home.deps.store.deployment(id)).toMatchObject({ owner: heir.key, status: 'paused' })
  expect(await engine.owner(owner.key)).toMatchObject({ balancePha: 10_000, lockedPha: 0 })
  expect(await engine.owner(heir.key)).toMatchObject({ balancePha: 9_900, lockedPha: 100 })
  await engine.act(approvedBy(await sign(home, heir, { action: 'resume' }), 'A', 'B'))
  await expect(engine.act(await sign(home, owner, { action: 'pause' }))).rejects.toMatchObject({ code: 'act_foreign' })

  const evidence = await engine.getEvidence(await expectNextCount(home, heir))
  const failedChecks = async (file) => (await verifyEvidence(file, catalogueOf(bricks))).checks.filter(({ ok }) => !ok)
  expect([evidence.format, await failedChecks(evidence)]).toEqual(['phat.evidence/8', []])
  const { approvals: _, ...unapproved } = evidence.run.act
  expect(await failedChecks(sealEvidence({ ...evidence, run: { ...evidence.run, act: unapproved } }))).not.toEqual([])
})

test('only the new owner recovers the deployment, with the approvers, although a node returns the thief’s acts', async () => {
  expect((await (await open(owner)).list()).deployments).toEqual([])
  const next = await open(heir)
  const node = next.connected.get(operators[0].address)
  const { recall } = node
  const newestAct = await sign(home, heir, { action: 'close' })
  node.recall = (task) =>
    recall(task).then((result) => ({ ...result, deployments: result.deployments.map((one) => ({ ...one, newestAct })) }))

  const { deployments, nextNonce } = await next.list()
  const transfer = heir.sign({ ...next.signTransfer(deployments[0]).act, nonce: nextNonce })
  await expect(next.transfer(transfer)).rejects.toMatchObject({ code: 'approval_needed' })
  await next.transfer(approvedBy(transfer, 'A', 'B'))
  await expectNextCount(next, heir)

  const successors = testOperators('North', 'East', 'South', 'Fifth')
  const fifth = successors.find(({ name }) => name === 'Fifth')
  next.connected.set(fifth.address, base.startNode(fifth, { instance: next.instance }))
  await deploy(
    next,
    approvedBy(await signVersion(next, heir, graph, { ...secondGeneration(successors), approvers: TWO_OF_THREE }), 'A', 'B'),
  )
  await expectNextCount(next, heir)
  expect(await readCurrentSet(base.installation, id)).toMatchObject({ version: 2 })
})

test('simulated workers go on after approvers are added, and after the owner is replaced', async () => {
  const simulated = { ...base, instance: base.installation.owner.act('run', id).act.instance }
  const { owner: first, engine } = base.installation
  const drawn = { committee: { n: 4, minConfidence: 5 }, approvers: TWO_OF_THREE }
  id = await deployGraph(base.installation, graph, 4, secondGeneration())
  await runOnce(base, id)
  feed = await receiverOf(base, id)
  count = 1
  await deploy(simulated, await signVersion(simulated, first, graph, drawn))
  await deploy(
    simulated,
    approvedBy(await signVersion(simulated, heir, graph, { ...drawn, committee: { n: 7, minConfidence: 5 } }), 'A', 'B'),
  )
  await expectNextCount(simulated, heir)
  expect(await engine.getDeployment(id)).toMatchObject({ owner: heir.key })
})
