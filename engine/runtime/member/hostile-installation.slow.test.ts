import type { Hex } from 'viem'
import { afterAll, beforeAll, describe, expect, onTestFinished, test, vi } from 'vitest'
import { withQuery } from '../../adapters/prisma/safeguards/query'
import { openVault } from '../../adapters/vault'
import { ANCHOR_ADDRESS } from '../../contracts/addresses.gen'
import type { HandoverTask, MemberTask, Nodes, Signer } from '../../interfaces'
import { operatorCards } from '../../protocol/committee/committee'
import { recoveryRequestMessage } from '../../protocol/deploy/recovery-request'
import { encodeSettle } from '../../protocol/settle/encode'
import { chainOf } from '../deps'
import { pruneJournal } from '../maintenance/retention'
import { loadVersion } from '../runs/load'
import { outcomeOf } from '../runs/outcome'
import { chooseDeadline, encodeRegistration, registrationDigest } from '../signer-sets/registration'
import { bundleOf, deployGraph, feedGraph, pressRun, termsOf } from '../testing/installation.fixture'
import { secondGeneration, testOperators } from '../testing/second-generation.fixture'
import { openCoordinator, type TestCoordinator } from './coordinator.fixture'
import { counterGraph, runOnce, upgradeTo } from './counter.fixture'
import { drawnRun, observeRun, tasksOf } from './drive.fixture'
import { notifyNodeOfAct } from './recovery/notify'
import { movedTask } from './recovery/transfer.fixture'

// The tests are an installation that has the database and every key of keys.json. The nodes are the real member code.
const CHAIN = 'eip155:31337'
const operators = testOperators('North', 'East', 'South', 'West')
const successors = testOperators('Red', 'Green', 'Blue', 'White')
let coordinator: TestCoordinator
let node: Nodes
beforeAll(async () => {
  coordinator = await openCoordinator()
  ;[node] = [...operators, ...successors].map((operator) => coordinator.startNode(operator))
})
afterAll(() => coordinator.close())

const graph = () => feedGraph(coordinator.installation.source.origin)
const deploy = () => deployGraph(coordinator.installation, graph(), 4, secondGeneration(operators))
const taskOf = async (id: Hex): Promise<MemberTask> => (await tasksOf(coordinator.deps, await pressRun(coordinator.installation, id)))[0]

describe('with the installation’s own keys, the anchor accepts', () => {
  const ownKeys = (): Signer[][] => {
    const vault = openVault(coordinator.installation.settings.phatDir)
    return [vault.registrars(), [0, 1, 2, 3].map((index) => vault.worker(index))]
  }
  const simulate = (data: Hex) => chainOf(coordinator.deps, CHAIN).simulate({ to: ANCHOR_ADDRESS, data })
  /** Signs with the installation’s keys, both under their own addresses and in the operators’ places. */
  const forgeries = (digest: Hex) =>
    ownKeys().flatMap((keys) =>
      [keys, operators].map((claimed) => ({
        addresses: claimed.map(({ address }) => address),
        signatures: keys.map((key, at) => ({ signer: claimed[at].address, signature: key.sign(digest) })),
      })),
    )

  test.each([1, 2])('no signer set %i', async (version) => {
    const id = await deploy()
    if (version === 2) await runOnce(coordinator, id)
    const { deps } = coordinator
    const signers = ownKeys()[1].map(({ address }) => address)
    const set = {
      deployment: id,
      version,
      signers,
      validityMs: 60_000,
      deadlineMs: await chooseDeadline(chainOf(deps, CHAIN), deps.clock),
    }
    for (const authority of forgeries(registrationDigest(set, { chain: CHAIN, anchor: ANCHOR_ADDRESS })))
      expect(await simulate(encodeRegistration(set, authority, await loadVersion(deps, id, 1)))).toMatchObject({ ok: false })
  })

  test('no report', async () => {
    const { deps } = coordinator
    const run = await runOnce(coordinator, await deploy())
    const [{ report, payload, digest }] = (await outcomeOf(deps, await drawnRun(deps, run.id))).reports
    for (const { addresses, signatures } of forgeries(digest))
      expect(await simulate(encodeSettle({ report, payload, signers: addresses, signatures }))).toMatchObject({ ok: false })
  })
})

describe('a node', () => {
  test('gives one observation and signs one set for a run, also after a restart', async () => {
    const { installation, deps } = coordinator
    const task = await taskOf(await deploy())
    const first = await node.observe(task)
    installation.setPrice('2000.5')
    expect((await coordinator.startNode(operators[0]).observe(task)).hash).toBe(first.hash)
    await observeRun(coordinator, task.run.id)
    const agreement = await deps.store.agreement(task.run.id)
    const signed = await node.attest(task, agreement)
    const otherSet = { ...task.prepared, targets: { write: [{ ...task.prepared.targets.write[0], setVersion: 2 }] } }
    expect(await node.attest({ ...task, prepared: otherSet }, agreement)).toEqual(signed)
  })

  test.each([
    ['another member’s address', (task) => ({ worker: task.prepared.committee.members[1] }), 'not this worker’s address'],
    ['other founders', (task) => ({ deployment: { ...task.deployment, founders: [successors[0].address] } }), 'not signed by the owner'],
    [
      'another committee',
      ({ prepared }) => ({
        prepared: { ...prepared, committee: { ...prepared.committee, members: operatorCards(operators.slice(0, 1)) } },
      }),
      'not the list of operators',
    ],
    ...[{ anchor: successors[0].address }, { receiver: successors[0].address }, { deliveryMultiplier: 2 }].map((change) => [
      `another ${Object.keys(change)[0]}`,
      ({ prepared }) => ({ prepared: { ...prepared, targets: { write: [{ ...prepared.targets.write[0], ...change }] } } }),
      'targets are not those',
    ]),
  ])('refuses a task with %s', async (_, change, message) => {
    const task = await taskOf(await deploy())
    await expect(node.observe({ ...task, ...change(task) })).rejects.toThrow(message)
  })

  test('is sent none of the installation’s secrets, and refuses a deployment of simulated workers', async () => {
    const { installation, deps } = coordinator
    const observe = vi.spyOn(deps.nodes, 'observe')
    await deps.store.saveWorkerFaults({ text: '{}', code: 'code' })
    onTestFinished(async () => {
      await withQuery(installation.settings.databaseUrl, (query) => query('update instance set worker_faults = null'))
    })
    await runOnce(coordinator, await deploy())
    expect(observe.mock.calls[0][0]).toMatchObject({ secrets: [], faults: null })
    const simulated = await taskOf(await deployGraph(installation, graph(), 4, secondGeneration()))
    await expect(node.observe(simulated)).rejects.toThrow('A node accepts nothing that simulated workers')
  })

  test('refuses older terms, other terms with the same nonce, and a run after it was told of a pause', async () => {
    const { installation, deps } = coordinator
    const id = await deploy()
    const old = await taskOf(id)
    await upgradeTo(coordinator, id, graph(), { ...secondGeneration(operators), stakePha: 101 })
    const task = await taskOf(id)
    await node.observe(task)
    await expect(node.observe(old)).rejects.toThrow('newer')
    const twin = installation.owner.sign({ ...task.signedAct.act, terms: { ...task.signedAct.act.terms, stakePha: 102 } })
    const next = await taskOf(id)
    await expect(node.observe({ ...next, signedAct: twin, newestAct: twin })).rejects.toThrow('same number')

    const host = { signer: operators[0] }
    await notifyNodeOfAct(installation.owner.act('pause', id), { ...deps, journal: coordinator.nodeJournal, node: host })
    await expect(node.observe(next)).rejects.toThrow('newer action')
  })

  test('attests no observations under replaced terms, or with another bundle', async () => {
    const { installation, deps } = coordinator
    const id = await deploy()
    const old = await taskOf(id)
    await upgradeTo(coordinator, id, graph(), { ...secondGeneration(operators), stakePha: 101 })
    const task = await taskOf(id)
    await observeRun(coordinator, task.run.id)
    const agreement = await deps.store.agreement(task.run.id)
    await expect(node.attest({ ...task, signedAct: old.signedAct }, agreement)).rejects.toThrow('newer terms')

    const other = bundleOf(feedGraph(`${installation.source.origin}/other`))
    const signedAct = installation.owner.upgrade(id, { ...termsOf(other, 4), ...secondGeneration(operators) })
    await expect(node.attest({ ...task, signedAct, bundleText: other.text }, agreement)).rejects.toThrow('another bundle')
  })

  test('does not take the act of a manual run as the deployment’s newest', async () => {
    const task = await taskOf(await deploy())
    await expect(node.observe({ ...task, newestAct: task.run.act })).rejects.toThrow('says nothing about')
  })

  test('that lost its journal refuses runs which it may have signed', async () => {
    const task = await taskOf(await deploy())
    const restored = coordinator.startNode(operators[0], { journalSinceMs: coordinator.clock.nowMs() })
    await expect(restored.observe(task)).rejects.toThrow('journal began')
    node = coordinator.startNode(operators[0])
  })

  test('signs a handover only for the newest terms, to operators who have accepted them, with a near deadline', async () => {
    const { installation, deps } = coordinator
    const id = await deploy()
    await runOnce(coordinator, id)
    const bundle = bundleOf(graph())
    const { deployment } = await loadVersion(deps, id, 1)
    const handover = async (stakePha: number): Promise<HandoverTask> => {
      const signedAct = installation.owner.upgrade(id, { ...termsOf(bundle, 4), ...secondGeneration(successors), stakePha })
      const accept = (worker) => deps.nodes.accept({ deployment, signedAct, bundleText: bundle.text, worker })
      return {
        deployment,
        signedAct,
        chain: CHAIN,
        worker: operatorCards(operators)[0],
        acceptances: await Promise.all(operatorCards(successors).map(accept)),
        outgoing: { version: 1, addresses: operators.map(({ address }) => address) },
        deadlineMs: deps.clock.nowMs() + 3_600_000,
      }
    }
    const older = await handover(1)
    const task = await handover(2)
    const refusal = (change: Partial<HandoverTask>) => expect(node.signHandover({ ...task, ...change })).rejects
    await refusal({ acceptances: [...task.acceptances.slice(0, 2), task.acceptances[0]] }).toThrow('Only 2 of 4 new operators')
    await refusal({ acceptances: older.acceptances }).toThrow('Only 0 of 4 new operators')
    await refusal({ deadlineMs: task.deadlineMs + 86_400_000 }).toThrow('more than a day')
    await refusal({ outgoing: { ...task.outgoing, version: 0 } }).toThrow('has been replaced')
    await refusal({ outgoing: { ...task.outgoing, version: 2 } }).toThrow('does not show set 2')
    expect(await node.signHandover(older)).toMatch(/^0x/)
    expect(await node.signHandover(task)).toMatch(/^0x/)
    await refusal(older).toThrow('newer terms')
  })
})

describe('a node that another installation talks to', () => {
  const MOVED = { code: 'deployment_moved' }
  const nodeAt = (instance: string, change = {}) => {
    onTestFinished(() => void coordinator.startNode(operators[0]))
    return coordinator.startNode(operators[0], { instance, ...change })
  }
  const moved = (task: MemberTask, instance: string, change = {}) => movedTask(coordinator, task, instance, change)
  const servedTask = async () => taskOf(await deploy()).then((task) => node.observe(task).then(() => task))

  test('as a guest, lists deployments only at their owner’s request, and serves only one that was transferred', async () => {
    const { owner } = coordinator.installation
    const task = await servedTask()
    const adoptInstallation = vi.fn()
    const guest = nodeAt('new', { isGuest: () => true, adoptInstallation })
    const list = (change = {}) => {
      const request = { instance: 'new', owner: owner.key, address: owner.key, expiryMs: Date.now() + 60_000 }
      const signature = owner.signText(recoveryRequestMessage({ ...request, ...change }))
      return guest.recall({ request: { request: { ...request, ...change }, signature }, worker: task.worker })
    }
    const { signedAct, bundleText, run } = task
    expect((await list()).deployments).toContainEqual(
      expect.objectContaining({ signedAct, bundleText, runAct: run.act, lastRunMs: run.dueMs }),
    )
    for (const change of [{ instance: 'other' }, { expiryMs: 1 }, { owner: task.worker.address, address: task.worker.address }])
      await expect(list(change)).rejects.toMatchObject({ code: expect.stringMatching(/^act_/) })
    await expect(guest.recall(task)).rejects.toMatchObject(MOVED)
    await expect(guest.recall(moved(await taskOf(await deploy()), 'new'))).rejects.toMatchObject(MOVED)
    expect(adoptInstallation).not.toHaveBeenCalled()
    await guest.observe(moved(task, 'new'))
    expect(adoptInstallation).toHaveBeenCalled()
  })

  test('records no transfer that is forged, for another installation, too old or against its policy', async () => {
    const task = await servedTask()
    const real = moved(task, 'new')
    const forged = { ...real.deployment.transfer, signature: task.signedAct.signature }
    await expect(nodeAt('new').recall({ ...real, deployment: { ...real.deployment, transfer: forged } })).rejects.toThrow('does not match')
    const untransferred = { ...task, deployment: { ...real.deployment, transfer: undefined } }
    const changes = [{ instance: 'other' }, { nonce: task.run.act.act.nonce }, { termsAct: { nonce: 0, hash: task.run.id } }]
    for (const hostile of [untransferred, ...changes.map((change) => moved(task, 'new', change))])
      await expect(nodeAt('new').recall(hostile)).rejects.toMatchObject(MOVED)
    await expect(nodeAt('new', { admit: () => Promise.reject(new Error('Policy')) }).recall(real)).rejects.toThrow('Policy')
    await node.observe(task)
  })

  test('gives a former home nothing, not even for a task in progress or a withheld transfer', async () => {
    const task = await servedTask()
    const [first, second] = [moved(task, 'new'), moved(task, 'newer', { move: 2, nonce: 9_000, status: 'paused' })]
    const home = task.signedAct.act.instance
    await expect(nodeAt(home, { admit: () => nodeAt('new').recall(first) }).accept(task)).rejects.toMatchObject(MOVED)
    const pause = coordinator.installation.owner.sign({ ...task.run.act.act, action: 'pause', nonce: 10_000 })
    for (const method of ['observe', 'attest', 'attestOutcome', 'accept', 'signHandover', 'signExtrinsic', 'recall'])
      await expect(node[method]({ ...task, newestAct: pause })).rejects.toMatchObject(MOVED)
    for (const change of [{ nonce: 9_500 }, { move: 5, nonce: first.newestAct.act.nonce - 1 }])
      await expect(node.recall(moved(task, home, change))).rejects.toMatchObject(MOVED)
    await expect(nodeAt('new').observe({ ...first, newestAct: pause })).rejects.toMatchObject(MOVED)
    await expect(nodeAt('new').observe({ ...first, run: task.run })).rejects.toMatchObject(MOVED)
    await expect(nodeAt('newer').observe(second)).rejects.toThrow('paused')
    await expect(nodeAt('new').observe(first)).rejects.toThrow(`to the installation ${second.deployment.transfer?.act.instance}.`)
  })

  test('refuses its home once its operator has told it of a transfer', async () => {
    const task = await servedTask()
    const real = moved(task, 'new')
    const deps = { ...coordinator.deps, journal: coordinator.nodeJournal, node: { signer: operators[0] } }
    await expect(notifyNodeOfAct({ ...real.newestAct, signature: task.signedAct.signature }, deps)).rejects.toThrow('does not match')
    for (const _ of [1, 2]) expect(await notifyNodeOfAct(real.newestAct, deps)).toMatchObject({ isNewest: true })
    expect(await notifyNodeOfAct(task.signedAct, deps)).toMatchObject({ isNewest: false })
    await expect(node.observe(task)).rejects.toMatchObject(MOVED)
    await nodeAt('new', { isGuest: () => true }).observe(real)
  })

  test('shows the newest state, and signs only the outcome of the run that follows it', async () => {
    const { installation, deps } = coordinator
    const id = await deployGraph(installation, counterGraph(coordinator), 4, secondGeneration(operators))
    const attest = vi.spyOn(deps.nodes, 'attest')
    for (const _ of [1, 2, 3]) await runOnce(coordinator, id)
    const [old, , last] = attest.mock.calls.filter(
      ([{ worker, deployment }]) => deployment.id === id && worker.address === operators[0].address,
    )
    await pruneJournal(deps.store, 0)
    expect(await coordinator.nodeJournal.kept(id, operators[0].address, 'proposal', 9)).toHaveLength(1)
    const task = moved(last[0], 'new')
    const later = nodeAt('new')
    const [{ state, proposals }] = (await later.recall(task)).deployments
    expect([state.version, ...proposals.map(({ run }) => run.id)]).toEqual([2, task.run.id])
    const [{ agreement, ...proposal }] = proposals
    vi.spyOn(coordinator.clock, 'nowMs').mockReturnValue(Date.now() + 30 * 86_400_000)
    onTestFinished(() => void vi.restoreAllMocks())
    const worker = task.prepared.committee.members[1]
    await expect(later.attestOutcome({ ...task, ...proposal, worker }, agreement)).rejects.toThrow('not this worker’s address')
    expect(await later.attestOutcome({ ...task, ...proposal }, agreement)).toMatchObject([{ slot: -1, run: task.run.id }])
    await expect(
      later.attestOutcome({ ...task, ...old[0], deployment: task.deployment, newestAct: task.newestAct }, old[1]),
    ).rejects.toThrow('older than')
  })
})
