// These tests call one phase of a stored run at a time, to reach the states between two phases.

import { createWalletClient, http } from 'viem'
import { privateKeyToAccount } from 'viem/accounts'
import { afterAll, describe, expect, test, vi } from 'vitest'
import { Fault } from '../../../bricks/kit'
import { workflowOf } from '../../protocol/delivery/workflows.fixture'
import { OLDEST_DUE_MS } from '../../protocol/schedule/due'
import { encodeSettle } from '../../protocol/settle/encode'
import { chainOf } from '../deps'
import { invalidateFence } from '../fence/read-fence'
import { calling, counterGraph, runOnce, upgradeTo } from '../member/counter.fixture'
import { drawnRun, settleRun } from '../member/drive.fixture'
import { isKeptOnChain } from '../relayer/check-delivery'
import { invalidateBudgets } from '../runs/budget'
import { finishIfSettled } from '../runs/finish'
import { withVersion } from '../runs/load'
import { outcomeOf } from '../runs/outcome'
import { ensureTargetReady } from '../signer-sets/ensure-target'
import { deployGraph, feedGraph, pressRun } from '../testing/installation.fixture'
import { placeReceiver, revertingWith } from '../testing/receivers.fixture'
import { chainKeys, minerOf } from '../testing/saved-chain.fixture'
import { secondGeneration } from '../testing/second-generation.fixture'
import { idOf, NODE_DOWN, resultOrCode } from '../testing/stand-ins.fixture'
import { adoptDeliveries } from './adopt-delivery'
import { attest } from './attest'
import { driveRun } from './drive'
import { checkUndelivered } from './follow-reports'
import { memberTask } from './member-task'
import { checkNewGuard } from './new-guard'
import { observe } from './observe'
import { createProgressWriter } from './observe-progress'
import { describeUnminedBaseline } from './pending-writes'
import { endOrPostpone, postpone } from './postpone'
import { CHAIN, deviation, LOGGING, pay, rowGraph } from './queue.fixture'
import { admitQueuedRun } from './queue-head'
import { MINUTE_MS, OPERATORS, openQueueSuite } from './queue-suite.fixture'
import { startingState } from './starting-state'

const { coordinator, query, pass, openOrders, openItems } = await openQueueSuite()
afterAll(() => coordinator.close())
const { deps, installation, clock } = coordinator
const { store } = deps

const load = async (id) => withVersion(deps, await store.run(id))
const at = (nowMs) => ({ ...deps, clock: { ...clock, nowMs: () => nowMs } })

/** Returns the dependencies of an engine that cannot reach its chain. */
function withoutChain() {
  const chain = chainOf(deps, CHAIN)
  const methods = Object.keys(chain).filter((name) => typeof chain[name] === 'function')
  const down = Object.fromEntries(methods.map((name) => [name, () => Promise.reject(NODE_DOWN)]))
  return { ...deps, chains: new Map([[CHAIN, { ...chain, ...down }]]) }
}

/** Deploys a workflow that calls a receiver, and starts a manual run. With `counts`, later runs need that run’s state. */
async function startCall({ counts = false } = {}) {
  const counter = counterGraph(coordinator, true)
  const { wires } = feedGraph(installation.source.origin)
  const graph = counts ? counter : { ...counter, nodes: counter.nodes.filter(({ id }) => id !== 'count'), wires }
  const { address } = await placeReceiver(installation, LOGGING)
  const deployment = await deployGraph(installation, graph, 4, { ...secondGeneration(), ...calling(address) })
  return load(await pressRun(installation, deployment))
}

async function agreeOnCall(options) {
  const drawn = await drawnRun(deps, (await startCall(options)).run.id)
  const task = await memberTask(deps, drawn)
  return { loaded: await observe(deps, drawn, task), task }
}

async function raiseFence({ deployment }, engine = deps) {
  await query(
    `insert into unknown_call (deployment_id, chain, run_id, slot, receiver, hash, time_ms, delivered, summary, status, updated_ms)
      values ($1, $2, $3, 0, '', '', 1, true, '', 'open', 1)`,
    [deployment.id, CHAIN, idOf(1)],
  )
  invalidateFence(engine, deployment.id)
}

/** Has an outsider submit a signed call while its receiver reverts, so that the anchor keeps it for a redelivery. */
async function haveAnchorKeep({ run }, signed) {
  const { anchor, receiver, report, payload, slot } = signed
  const { url } = installation.anvil
  const signers = run.prepared.committee.members.map(({ address }) => address)
  const attestations = (await store.attestations(run.id)).filter((one) => one.slot === slot)
  const signatures = attestations.map(({ worker, signature }) => ({ signer: worker, signature }))
  const outsider = createWalletClient({ account: privateKeyToAccount(chainKeys.deployer), transport: http(url) })
  await minerOf(url).setCode({ address: receiver, bytecode: revertingWith('paused') })
  await outsider.sendTransaction({ to: anchor, data: encodeSettle({ report, payload, signers, signatures }), gas: 2_000_000n, chain: null })
  await expect.poll(() => pass(0).then(() => isKeptOnChain(chainOf(deps, CHAIN), signed))).toBe(true)
  await minerOf(url).setCode({ address: receiver, bytecode: LOGGING })
}

describe('a run that has not started', () => {
  test('waits until the chain has been searched after a restore', async () => {
    const { run } = await startCall()
    const gaps = [{ fromMs: clock.nowMs() - 1_000, toMs: clock.nowMs(), terms: {} }]
    // The search cannot end while an RPC node is behind.
    await driveRun({ ...deps, gaps, findBehind: async () => ['node'] }, { ...run, note: 'It is late.' })
    const reason = 'It is late. The run waits until the chain has been searched for calls that this installation has no record of.'
    expect(await store.run(run.id)).toMatchObject({ status: 'due', waitsFor: 'precondition', reason, prepared: null })
    // One attempt waits for the search only briefly.
    const restored = { ...deps, gaps }
    await vi.waitFor(async () => {
      await driveRun(restored, await store.run(run.id))
      expect(await store.run(run.id)).toMatchObject({ status: 'settling' })
    }, 60_000)
    expect((await store.run(run.id)).waitsFor).not.toBe('precondition')
  })

  test('keeps its note when it is postponed, and shows only what it waits for now', async () => {
    const loaded = await startCall()
    const run = { ...loaded.run, note: 'It is late.', reason: 'It is late. The run waits until the chain responds.' }
    await postpone(deps, { ...loaded, run }, { awaited: 'its account is open' })
    const reason = 'It is late. The run waits until its account is open.'
    expect(await store.run(run.id)).toMatchObject({ waitsFor: 'precondition', reason })
  })

  test('waits for a transient fault until its report would have expired', async () => {
    const loaded = await startCall()
    const fault = new Fault('not_mined_yet', 'It is pending.', { remedy: 'Wait.', retry: true })
    const limitMs = loaded.run.createdMs + loaded.terms.validityMs
    await endOrPostpone(at(limitMs), loaded, fault)
    expect(await store.run(loaded.run.id)).toMatchObject({ status: 'due', waitsFor: 'precondition' })
    await endOrPostpone(at(limitMs + 1), loaded, fault)
    expect(await store.run(loaded.run.id)).toMatchObject({ status: 'failed' })
  })

  test('gets no state while its operators do not sign that of the simulated workers', async () => {
    const graph = counterGraph(coordinator)
    const id = await deployGraph(installation, graph, 4, secondGeneration())
    await runOnce(coordinator, id)
    await upgradeTo(coordinator, id, graph, { ...secondGeneration(OPERATORS), carriesState: true })
    const loaded = await load(await pressRun(installation, id))
    const nodes = { ...deps.nodes, recall: (task) => (task.carry ? Promise.reject(NODE_DOWN) : deps.nodes.recall(task)) }
    await expect(startingState({ ...deps, nodes }, loaded, 'current')).rejects.toThrow('took over the state of the simulated workers')
    await startingState(deps, loaded, 'current')
    expect((await store.state(id)).version).toBe(2)
  })

  test('ends if its Perform once is new, and a call of the earlier version was not final at its due time', async () => {
    const { id, endedMs } = await settleRun(coordinator, (await startCall()).run.id)
    const { run, terms } = await load(id)
    const bundle = { content: workflowOf('interval perform-once call').content }
    const checkAt = (dueMs) => resultOrCode(checkNewGuard(deps, { run: { ...run, version: 2, dueMs }, bundle, terms }))
    expect([await checkAt(endedMs), await checkAt(endedMs + 1)]).toEqual(['state_reserved', undefined])
  })
})

describe('a run that is observed', () => {
  test('waits for a precondition only while its members retry', async () => {
    const loaded = await drawnRun(deps, (await startCall()).run.id)
    const fault = new Fault('http_status', 'The source is down.', { remedy: 'Wait.', retry: true })
    const responses = {
      answers: [],
      refusals: [],
      transientErrors: loaded.run.prepared.committee.members.map((worker) => ({ worker, fault })),
    }
    const nowMs = clock.nowMs()
    const { show } = createProgressWriter(at(nowMs), loaded, responses, { askedMs: nowMs, deadlineMs: nowMs + MINUTE_MS })
    await show(nowMs + 1_000)
    expect(await store.run(loaded.run.id)).toMatchObject({
      waitsFor: 'precondition',
      reason: expect.stringContaining('The source is down'),
    })
    responses.transientErrors = []
    await show(nowMs + 2_000)
    expect(await store.run(loaded.run.id)).toMatchObject({ waitsFor: null, reason: '' })
  })

  test('no longer waits once it has an agreement', async () => {
    const started = await startCall()
    await postpone(deps, started, { awaited: 'the chain responds' })
    const loaded = await drawnRun(deps, started.run.id)
    const { run } = await observe(deps, loaded, await memberTask(deps, loaded))
    expect([run, await store.run(run.id)]).toMatchObject(Array(2).fill({ status: 'attesting', waitsFor: null }))
  })

  test('is not continued while it waits for its owner', async () => {
    const { id, prepared } = (await drawnRun(deps, (await startCall()).run.id)).run
    await store.advance({ run: id, from: ['due'], to: 'observing', prepared, waitsFor: 'owner', wakeMs: 1, atMs: clock.nowMs() })
    await driveRun(deps, await store.run(id))
    expect([await store.run(id), await store.observations(id)]).toMatchObject([
      { status: 'observing', waitsFor: 'owner', wakeMs: null },
      [],
    ])
  })
})

describe('a run that has an agreement', () => {
  test.each([
    ['is signed and sent at once if its call is free', true, false, ['settling', true, 1]],
    ['is not signed if its call is held', true, true, ['cancelled', false, 0]],
    ['is signed, but not sent, if it is resumed and its call is held', false, true, ['settling', true, 0]],
  ])('%s', async (_, isFresh, isHeld, expected) => {
    const { loaded, task } = await agreeOnCall()
    if (isHeld) await raiseFence(loaded)
    await attest(deps, loaded, task, isFresh)
    const { id } = loaded.run
    const [{ status }, attestations, settlements] = await Promise.all([store.run(id), store.attestations(id), store.settlements(id)])
    expect([status, attestations.length > 0, settlements.length]).toEqual(expected)
  })

  test('waits with a failed call that the fence still holds', async () => {
    const { loaded, task } = await agreeOnCall()
    await raiseFence(loaded)
    await attest(deps, loaded, task, false)
    const [report] = (await outcomeOf(deps, loaded)).reports
    const slot = { state: 'failed', report, failure: { sent: false, code: 'calls_held' } }
    expect(await checkUndelivered(deps, await load(loaded.run.id), [slot])).toMatchObject({ events: [], isWaiting: true })
  })

  const OUT_OF_GAS = { sent: false, code: 'delivery_out_of_gas', revert: { kind: 'out_of_gas' } }

  test.each([
    ['is sent again if later runs wait for it', {}, ['run.reopened']],
    ['is left to the owner if no run waits for it', { counts: false }, []],
    ['is left to the owner if it was mined', { failure: { ...OUT_OF_GAS, sent: true } }, []],
    ['is left to the owner if the anchor keeps it, because a redelivery can get more gas', { isKept: true }, []],
    ['is redelivered if it has only reverted', { isKept: true, failure: { sent: false, code: 'delivery_reverted' } }, ['run.reopened']],
  ])('has a failed call that would now succeed, which %s', async (_, { counts = true, isKept, failure = OUT_OF_GAS }, expected) => {
    const { loaded, task } = await agreeOnCall({ counts })
    // The fence is up while the call is signed, so that it is not sent.
    await raiseFence(loaded)
    await attest(deps, loaded, task, false)
    await query('delete from unknown_call where deployment_id = $1', [loaded.deployment.id])
    const [report] = (await outcomeOf(deps, loaded)).reports
    // A first attempt has registered the committee.
    const register = () => ensureTargetReady(deps, loaded, 'write', loaded.run.prepared.targets.write[0])
    await vi.waitFor(() => pass(0).then(register), { timeout: 40_000 })
    if (isKept) await haveAnchorKeep(loaded, report)
    const { events, ...findings } = await checkUndelivered(deps, await load(loaded.run.id), [{ state: 'failed', report, failure }])
    expect([events.map(({ type }) => type), findings]).toEqual([expected, { isWaiting: false, isIncomplete: false }])
  })

  test('adopts its state if another call has taken its slot, but not if that call has only failed', async () => {
    const { loaded } = await agreeOnCall({ counts: true })
    const [report] = (await outcomeOf(deps, loaded)).reports
    const adopt = (code) =>
      adoptDeliveries(deps, loaded, [{ state: 'unsent', report }], [{ type: 'settlement.failed', data: { slot: 0, code } }])
    expect((await adopt('call_differs')).states).toMatchObject([{ version: 1 }])
    expect((await adopt('delivery_reverted')).states).toBeUndefined()
  })

  test.each([
    ['call_differs', 1],
    ['call_unverified', 1],
    ['delivery_reverted', 0],
  ])('fails with %s, and leaves the state at version %i', async (code, version) => {
    const { loaded, task } = await agreeOnCall({ counts: true })
    const { id, deploymentId } = loaded.run
    await raiseFence(loaded)
    await attest(deps, loaded, task, false)
    const [{ slot, chain, receiver }] = (await outcomeOf(deps, loaded)).reports
    const data = { slot, chain, receiver, sent: false, code, message: 'It failed.', remedy: 'Look.' }
    await store.advance({ run: id, from: ['settling'], atMs: clock.nowMs(), events: [{ type: 'settlement.failed', data }] })
    await finishIfSettled(deps, id)
    const [{ status, reason }, state] = await Promise.all([store.run(id), store.state(deploymentId)])
    expect([status, state.version, reason.includes('Later runs wait')]).toEqual(['failed', version, version === 0])
  })

  test('is named by a later run that has compared with its write, until that is mined', async () => {
    const { loaded, task } = await agreeOnCall()
    await attest(deps, loaded, task, true)
    const write = { chain: CHAIN, payload: `0x8fe471cc${'00'.repeat(64)}`, report: { run: loaded.run.id, slot: 0, receiver: '0x01' } }
    const targets = { feed: [{ chain: CHAIN, receiver: '0x01' }] }
    const run = { prepared: { pendingWrites: [{ ...write, signatures: Array(3) }], committee: { q: 3 }, targets } }
    const later = { run, bundle: { content: { plan: { steps: [{ id: 'gate', guards: ['feed'] }] } } } }
    const note = () => describeUnminedBaseline(deps, later, { traces: { gate: { state: 'ok' } } })
    expect(await note()).toContain('Compared with the write of run 1, which had not reached')
    await query(`update settlement set status = 'included' where run_id = $1`, [loaded.run.id])
    expect(await note()).toBe('')
  })
})

describe('the first run of a queue', () => {
  async function openHead(options) {
    const queue = await openOrders([], options)
    await queue.send(1)
    await store.advanceQueues(clock.nowMs())
    const [{ id }] = await queue.runs()
    const admit = async (given = deps) => (await admitQueuedRun(given, await load(id))) || store.run(id)
    return { ...queue, admit, run: await store.run(id) }
  }
  const waitsUntil = (awaited) => ({ status: 'due', waitsFor: 'precondition', reason: expect.stringContaining(`waits until ${awaited}`) })

  test('waits for its chain, and fails after seven days', async () => {
    const { admit, run } = await openHead()
    expect(await admit()).toBe(true)
    expect(await admit(withoutChain())).toMatchObject(waitsUntil(`${chainOf(deps, CHAIN).settings.name} responds`))
    const late = { ...withoutChain(), clock: at(run.dueMs + OLDEST_DUE_MS + 1).clock }
    expect(await admit(late)).toMatchObject({ status: 'failed', reason: expect.stringContaining('has waited for 7 days') })
  })

  test('waits for its gas budget and for the fence', async () => {
    const { id, admit } = await openHead()
    await raiseFence({ deployment: { id } })
    expect(await admit()).toMatchObject(waitsUntil('the owner resumes'))
    await store.saveGasBudget({ chain: CHAIN, kind: 'deployment', subject: id, weiPerDay: 0n }, clock.nowMs())
    invalidateBudgets(deps)
    expect(await admit()).toMatchObject(waitsUntil('the gas budget allows it'))
  })

  test('starts once its queue has let it through, although the fence has gone up since', async () => {
    const { id, run } = await openHead({ graph: rowGraph(pay) })
    const chain = chainOf(deps, CHAIN)
    let raising: Promise<void> | undefined
    // The queue asks for the relayer’s balance after it has found the fence down.
    async function balanceWei(...args) {
      raising ??= raiseFence({ deployment: { id } }, watched)
      await raising
      return chain.balanceWei(...args)
    }
    const watched = { ...deps, chains: new Map([[CHAIN, { ...chain, balanceWei }]]) }
    await driveRun(watched, run)
    expect(await store.run(run.id)).toMatchObject({ status: 'cancelled' })
  })

  test('is skipped if a new version has another trigger', async () => {
    const { admit, upgrade } = await openHead()
    const graph = counterGraph(coordinator, true)
    await upgrade(graph, calling((await placeReceiver(installation, LOGGING)).address))
    expect(await admit()).toMatchObject({ status: 'skipped', reason: expect.stringContaining('the new version does not accept it') })
  })

  test('is a retry that waits for other runs, and is refused without an item once a newer value is signed', async () => {
    const queue = await openOrders([], { codes: [revertingWith('paused')], graph: rowGraph(deviation, pay) })
    const [{ id: first }] = await queue.send(7).then(queue.finish)
    for (const _ of ['expired', 'safe', 'final']) await pass(5 * MINUTE_MS)
    await queue.receivers[0].setCode(LOGGING)
    await queue.send(20)
    const { run: id } = await queue.retry(first, 0)
    const loaded = await load(id)
    for (const [method, result, awaited] of [
      ['hasUnqueuedRunBefore', true, 'an earlier scheduled or manual run has ended'],
      ['startRetry', false, 'a newer run has been signed'],
    ]) {
      await admitQueuedRun({ ...deps, store: { ...store, [method]: async () => result } }, loaded)
      expect(await store.run(id)).toMatchObject(waitsUntil(awaited))
    }
    await query('update run set wake_ms = $2 where id = $1', [id, loaded.run.wakeMs])
    await queue.finish()
    expect(await store.run(id)).toMatchObject({ status: 'skipped', reason: expect.stringContaining('with a newer value') })
    expect([await queue.paid(), await openItems(queue)]).toEqual([[[20]], []])
  })
})
