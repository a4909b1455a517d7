import { afterAll, expect, test } from 'vitest'
import { DAY_MS } from '../../../bricks/kit/time/day'
import { attest } from '../coordinator/attest'
import { driveRun } from '../coordinator/drive'
import { memberTask } from '../coordinator/member-task'
import { dedupe, deviation, LOGGING, openQueue, pay, rowGraph } from '../coordinator/queue.fixture'
import { openQueueSuite } from '../coordinator/queue-suite.fixture'
import { startingState } from '../coordinator/starting-state'
import { drawnRun, observeRun } from '../member/drive.fixture'
import { collectEvidence } from '../use-cases/evidence'
import { withVersion } from './load'

const { coordinator, query, openItems, openOrders } = await openQueueSuite()
afterAll(() => coordinator.close())

/** The installation after an upgrade, with empty caches. Its Contract write pays 9, whatever it is given. */
function upgraded() {
  const corrected = (brick) => {
    const call = (context) => brick.settle.call({ ...context, inputs: { ...context.inputs, value: '9' } })
    return { ...brick, settle: { ...brick.settle, call } }
  }
  const { deps } = coordinator
  const catalogue = new Map([...deps.catalogue].map(([key, brick]) => [key, brick.id === 'contract-write' ? corrected(brick) : brick]))
  const instance = async () => ({ rosterSeed: deps.roster.seed, rosterSize: deps.roster.size })
  return { ...deps, catalogue, instance }
}

/** Has a committee sign two calls that pay 7, and sends neither. */
async function signCalls() {
  const { deps } = coordinator
  const queue = await openOrders([], { codes: [LOGGING, LOGGING], graph: rowGraph(pay) })
  const { run } = await queue.send(7)
  await deps.store.advanceQueues(deps.clock.nowMs())
  await observeRun(coordinator, run)
  const agreed = await drawnRun(deps, run)
  await attest(deps, agreed, await memberTask(deps, agreed), true)
  expect([(await deps.store.run(run)).status, await deps.store.settlements(run)]).toEqual(['settling', []])
  const after = upgraded()
  const finish = async () => (await openQueue({ ...coordinator, deps: after }, rowGraph(pay), {}, queue.id)).finish()
  return { queue, run, after, finish }
}

const forgetOutcome = (run) => query(`update agreement set agreement = agreement - 'outcome' where run_id = $1`, [run])

test('signed reports are sent and exported as they were stored, and otherwise taken from their settlements', async () => {
  const { queue, run, after, finish } = await signCalls()
  expect(await finish()).toMatchObject([{ status: 'settled' }])
  expect(await queue.paid()).toEqual([[7], [7]])
  const { reports, attestations } = await collectEvidence(after, run)
  expect(reports.map(({ digest }) => attestations.filter((one) => one.digest === digest).length >= 3)).toEqual([true, true])
  await forgetOutcome(run)
  expect((await collectEvidence(upgraded(), run)).reports).toEqual(reports)
})

test('an unsent report that was not stored, and is now computed differently, becomes an open item and is not signed again', async () => {
  const { queue, run, after, finish } = await signCalls()
  await forgetOutcome(run)
  const signed = await after.store.attestations(run)
  const [ended] = await finish()
  await driveRun(after, ended)
  expect([ended.status, ended.reason]).toEqual(['failed', expect.stringContaining('signed before an upgrade')])
  expect(await queue.paid()).toEqual([[], []])
  expect(await openItems(queue)).toMatchObject([0, 1].map((slot) => ({ kind: 'call', slot, can_retry: false })))
  expect(await after.store.attestations(run)).toEqual(signed)
  const { reports, attestations } = await collectEvidence(after, run)
  expect([reports, attestations]).toEqual([[], signed.filter(({ slot }) => slot < 0).map(({ run: _, ...attestation }) => attestation)])
})

/** The installation after an upgrade, whose stateful bricks store another state than the members have signed. */
function withOtherState() {
  const corrected = (brick) => ({
    ...brick,
    execute(context) {
      const remember = (state) => context.remember({ ...state, isCorrected: true })
      return brick.execute(new Proxy(context, { get: (target, name) => (name === 'remember' ? remember : target[name]) }))
    },
  })
  const { deps } = coordinator
  return { ...deps, catalogue: new Map([...deps.catalogue].map(([key, brick]) => [key, brick.stateful ? corrected(brick) : brick])) }
}

test.each([
  ['Dedupe', dedupe],
  ['Deviation', deviation],
])('a call behind %s whose signed state is lost opens an item, and no run starts until it is dismissed', async (_, brick) => {
  const { deps } = coordinator
  const graph = rowGraph(brick, pay)
  const queue = await openOrders([], { graph })
  const { run } = await queue.send(7)
  await deps.store.advanceQueues(deps.clock.nowMs())
  await observeRun(coordinator, run)
  const agreed = await drawnRun(deps, run)
  await attest(deps, agreed, await memberTask(deps, agreed), true)
  await forgetOutcome(run)
  // A scheduled run stores its state only once its call is delivered.
  await query('delete from state where deployment_id = $1', [queue.id])

  const after = withOtherState()
  const upgradedQueue = await openQueue({ ...coordinator, deps: after }, graph, {}, queue.id)
  expect(await upgradedQueue.finish()).toMatchObject([{ status: 'partly_settled', reason: expect.stringContaining('does not remember') }])
  const items = await query('select cause, reason, remedy from current_open_item where deployment_id = $1', [queue.id])
  expect(items).toEqual([
    { cause: 'state_unsaved', reason: expect.stringContaining('does not remember'), remedy: expect.stringContaining('--state-from') },
  ])

  const { run: next } = await queue.send(7, { key: 'again' })
  await upgradedQueue.step()
  expect(await deps.store.run(next)).toMatchObject({ status: 'due', prepared: null, reason: expect.stringContaining('open item') })
  expect(await queue.paid()).toEqual([[7]])
  const start = async () => startingState(after, await withVersion(after, await deps.store.run(next)))

  await query('update run set wake_ms = null where id = $1', [run])
  await deps.store.pruneRuns({ days: 2, runs: null }, deps.clock.nowMs() + 100 * DAY_MS, 100)
  await expect(start(), 'after pruning').rejects.toMatchObject({ code: 'state_unsaved' })

  await query(`update open_item set cause = 'attestation_shortfall' where deployment_id = $1`, [queue.id])
  expect(await start(), 'with an item of another cause').toEqual({ stateVersion: 0 })
  await query(`update open_item set cause = 'state_unsaved', closed_ms = 1, closed_as = 'dismissed' where deployment_id = $1`, [queue.id])
  expect(await start()).toEqual({ stateVersion: 0 })
})
