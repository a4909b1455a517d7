import { afterAll, beforeEach, expect, test, vi } from 'vitest'
import { Fault } from '../../../bricks/kit'
import { verifyEvidence } from '../../analysis/dry-run/verify-evidence'
import { openModelDatabase } from '../chaos/model/database.fixture'
import { CHAIN, dedupe, feedWrite, LOGGING, openQueue, pay, rowGraph } from '../coordinator/queue.fixture'
import { openQueueSuite } from '../coordinator/queue-suite.fixture'
import { chainOf } from '../deps'
import { openAccount } from '../relayer/open-account'
import { loadVersion } from '../runs/load'
import { feedGraph } from '../testing/installation.fixture'
import { placeReceiver } from '../testing/receivers.fixture'
import { secondGeneration } from '../testing/second-generation.fixture'
import { idOf } from '../testing/stand-ins.fixture'
import { recordUnknownCalls } from './record-calls'
import { scanCalls } from './scan-loop'

const { coordinator, pass, query } = await openQueueSuite()
const { installation, clock } = coordinator
const { engine, owner } = installation
const chain = chainOf(coordinator.deps, CHAIN)
const database = await openModelDatabase(engine.settings.databaseUrl, [])
afterAll(() => database.close().then(coordinator.close))
beforeEach(() => pass(2_000))

const wire = (from, to) => ({ from: { node: from, port: 'value' }, to: { node: to, port: 'value' } })
const placed = (node) => ({ ...node, position: { x: 0, y: 0 } })

/** Deploys a workflow that calls one receiver. `restore` takes the database back to `backUp`, and returns the new engine’s queue. */
async function deploy(graph, targets = {}) {
  const { address } = await placeReceiver(installation, LOGGING)
  const terms = { ...secondGeneration(), targets: { out: [{ chain: CHAIN, contract: address }], ...targets } }
  const queue = await openQueue(coordinator, graph, terms)
  const items = () => database.openItems(queue.id)
  let fromMs = 0
  let backup = null
  return {
    ...queue,
    items,
    paid: () => queue.paid(address),
    resume: ({ run }) => engine.dismissOpenItems(owner.key, queue.id, { runId: run, slot: -1, resume: true }),
    async backUp() {
      fromMs = clock.nowMs()
      backup = await database.backUp()
    },
    async restore({ isRecorded = true } = {}) {
      await pass(2_000)
      const gap = { fromMs, toMs: clock.nowMs(), terms: {} }
      await database.restore(backup, gap)
      const gaps = isRecorded ? [gap] : []
      const deps = { ...coordinator.deps, gaps, sent: new Map(), workers: { ...coordinator.deps.workers, ...coordinator.restart() } }
      await openAccount(deps, chain)
      return { deps, ...(await openQueue({ ...coordinator, deps }, graph, {}, queue.id)) }
    },
  }
}

test.each([
  ['a restore', true],
  ['another copy', false],
])('an order that Dedupe has missed because of %s is paid once, and so is the next', async (_, isRecorded) => {
  const base = feedGraph(installation.source.origin)
  const nodes = [...base.nodes.filter(({ id }) => id !== 'write'), ...[dedupe, pay].map(placed)]
  const job = await deploy({ ...base, nodes, wires: [...base.wires.slice(0, 3), wire('agree', 'dedupe'), wire('dedupe', 'out')] })
  async function order(queue, number) {
    installation.setPrice(String(number))
    await pass(2_000)
    const { run } = await queue.act('run')
    return (await queue.finish()).find(({ id }) => id === run)
  }
  await order(job, 1).then(job.backUp)
  await order(job, 2)
  const again = await job.restore({ isRecorded })
  if (!isRecorded) await scanCalls(again.deps)

  const held = await order(again, 2)
  expect(held).toMatchObject({ status: 'cancelled', reason: expect.stringContaining('The same call was sent') })
  expect(await engine.dismissOpenItems(owner.key, job.id, { openedUntilMs: clock.nowMs(), total: 1 })).toBe(0)
  const [fence] = await job.items()
  expect(fence.reason).toContain('has no record of: pay(2) to 0x')
  await job.resume(fence)

  const runs = [await order(again, 2), await order(again, 2), await order(again, 3)]
  expect(runs.map(({ status }) => status)).toEqual(['cancelled', 'skipped', 'settled'])
  expect([await job.paid(), await job.items()]).toMatchObject([[1, 2, 3], [{ reason: expect.stringContaining('seems to repeat') }]])
  for (const { id } of [held, runs[0]]) {
    const evidence = JSON.parse(JSON.stringify(await engine.getEvidence(id)))
    expect(await verifyEvidence(evidence, again.deps.catalogue)).toMatchObject({ ok: true })
    expect(await query('select from attestation where run_id = $1 and slot >= 0', [id])).toEqual([])
  }
})

test('the backup’s queue accounts for its calls, which lifts the fence', async () => {
  const job = await deploy(rowGraph(dedupe, pay))
  await job.send(1).then(job.finish)
  await job.send(2).then(job.backUp).then(job.finish)
  const again = await job.restore()
  await again.send(2, { key: 'copy' })
  await again.send(3).then(again.finish)
  expect([await job.paid(), await job.items()]).toEqual([[1, 2, 3], []])
})

test('the rest of the backup’s queue waits if a call stays unexplained', async () => {
  const job = await deploy(rowGraph(dedupe, pay))
  await job.send(1).then(job.finish)
  for (const value of [2, 3]) await job.send(value)
  await job.backUp()
  await pass(2_000).then(job.step)
  await expect.poll(() => pass(0).then(job.paid)).toEqual([1, 2])
  const again = await job.restore()
  await scanCalls(again.deps)
  await query(`update unknown_call set work = null where deployment_id = $1`, [job.id])
  await expect.poll(async () => (await again.step().then(again.runs))[2].reason, { timeout: 20_000 }).toContain('the owner resumes')
  await job.resume((await job.items())[0]).then(again.finish)
  expect(await job.paid()).toEqual([1, 2, 3])
})

test('history that cannot be searched holds calls only after a restore, and the owner cannot resume past a new finding', async () => {
  const refuse = () => vi.spyOn(chain, 'logs').mockRejectedValue(new Fault('chain_refused', 'Method not found.', { remedy: '' }))
  const job = await deploy(rowGraph(dedupe, pay))
  const logs = refuse()
  await job.send(1).then(job.finish).then(job.backUp)
  await scanCalls(coordinator.deps)
  await job.send(2).then(job.finish)
  const again = await job.restore()
  await again.send(3).then(again.step)
  const [unsearchable] = await job.items()
  expect([await job.paid(), unsearchable.reason]).toEqual([[1, 2], expect.stringContaining('No RPC node')])

  logs.mockRestore()
  await scanCalls(again.deps)
  await expect(job.resume(unsearchable)).rejects.toMatchObject({ code: 'open_items_changed' })
  await job.resume((await job.items())[0]).then(again.finish)
  expect([await job.paid(), await job.items()]).toEqual([[1, 2, 3], []])
})

test('a feed goes on, and the call beside it is sent once the owner resumes', async () => {
  const row = rowGraph(pay)
  const graph = { ...row, nodes: [...row.nodes, placed({ ...feedWrite, id: 'feed' })], wires: [...row.wires, wire('in', 'feed')] }
  const job = await deploy(graph, { feed: [{ chain: CHAIN, contract: 'feed' }] })
  await job.send(1).then(job.finish).then(job.backUp)
  await job.send(2).then(job.finish)
  const again = await job.restore()
  await scanCalls(again.deps)
  expect((await again.send(3).then(again.finish)).at(-1).status).toBe('partly_settled')
  const [fence, call] = await job.items()
  expect([await job.paid(), fence.reason, call.canRetry]).toEqual([[1, 2], expect.stringContaining('shows a call that'), true])
  await job.resume(fence).then(again.finish)
  expect([await job.paid(), await job.items()]).toEqual([[1, 2, 3], []])
})

test('a reverted unknown call that was redelivered while no engine ran is not repeated', async () => {
  const graph = rowGraph(pay)
  graph.nodes[0].config.repeats = 'time'
  const job = await deploy(graph)
  await job.backUp()
  const before = await chain.head()
  await job.send(2).then(job.finish)
  const again = await job.restore()
  await scanCalls(again.deps)
  await job.resume((await job.items())[0])
  // The call was last seen as reverted, and has expired since. A cursor from before its block has yet to see it succeed.
  await query('update unknown_call set delivered = false, time_ms = 1 where deployment_id = $1', [job.id])
  await query('update call_scan set block = $2, time_ms = 1 where deployment_id = $1', [job.id, before.number.toString()])
  await pass(2_000)
  await again.send(2, { key: 'repeat' }).then(again.finish)
  expect(await job.paid()).toEqual([2])
})

const HELD = [
  `update run set status = 'cancelled' where id = $1`,
  `update event set data = data || '{"code": "calls_held"}' where run_id = $1 and type = 'run.ended'`,
]

test.each([
  ['that a run has signed is known', {}, 0],
  ['with other values than its run has is unknown', { payload: '0x99' }, 1],
  ['of a run without an agreement is unknown', { changes: ['delete from agreement where run_id = $1'] }, 1],
  ['of a run that the fence has held is unknown', { changes: HELD }, 1],
])('someone else’s delivery of a call %s', async (_, { payload, changes = [] }, count) => {
  const { deps } = coordinator
  const job = await deploy(rowGraph(pay))
  const [{ id: run }] = await job.send(1).then(job.finish)
  const [own] = await deps.store.settlements(run)
  for (const change of changes) await query(change, [run])
  const read = async () => ({ timeMs: clock.nowMs(), payload: payload ?? own.payload })
  const call = { deployment: job.id, run, slot: own.slot, receiver: own.receiver, hash: idOf(1), delivered: true, read }
  await recordUnknownCalls(deps, await loadVersion(deps, job.id, 1), CHAIN, [call])
  expect(await deps.store.findUnknownCalls(job.id, [run], '')).toHaveLength(count)
})
