import { afterAll, expect, onTestFinished, test } from 'vitest'
import { verifyEvidence } from '../../analysis/dry-run/verify-evidence'
import { retryKey } from '../../protocol/attest/retry'
import { graphOf } from '../../workflow/compile/safe-calls.fixture'
import { openModelDatabase } from '../chaos/model/database.fixture'
import { OPERATORS } from '../coordinator/queue-suite.fixture'
import { reconcileCalls } from '../recovery/calls/recall-loop'
import { skippedRun } from '../runs/new-run'
import { outcomeOf } from '../runs/outcome'
import { isOutdatedReport } from '../runs/safe/outdated-report'
import { openPayments, payeeOf } from '../runs/safe/payments.fixture'
import { openSafe } from '../testing/safe.fixture'
import { resendReports } from './resend'

const payments = await openPayments()
afterAll(() => payments.close())
const { deps, installation, clock } = payments.coordinator
const row = (id: string, payee: number, amount: string) => ({ id, to: payeeOf(payee), amount })
const OLD_LIST = [row('A-1', 1, '100'), row('A-2', 2, '410'), row('A-3', 3, '90')]
const NEW_LIST = [row('A-1', 1, '100'), row('A-2', 4, '41')]

/** Deploys a job that its Safe has not granted, and lets the report of one run expire. */
async function failOnce(graph, source, operators = []) {
  const safe = await openSafe(payments.url)
  const job = await payments.deploy(safe, graph(safe), operators)
  payments.setSource(source)
  const { run: failed } = await job.queue.act('run')
  await job.until(failed, ({ run }) => run.status === 'settling' || run.endedMs !== null)
  await payments.expire()
  await job.finish(failed)
  await job.setUp()
  const paid = () => Promise.all([1, 2, 3, 4].map(async (id) => Number(await safe.tokensOf(payeeOf(id))) / 1e6))
  return { ...job, safe, failed, paid }
}

test.each([
  ['simulated workers', []],
  ['four nodes', OPERATORS],
])('with %s, a retry pays a list as it stands now', async (_, operators) => {
  const job = await failOnce((safe) => payments.listGraph(safe), OLD_LIST, operators)
  expect(await job.openItems()).toMatchObject([{ can_retry: true }])
  payments.setSource(NEW_LIST)
  const retry = await job.queue.retry(job.failed, 0)
  expect(await job.openItems()).toHaveLength(1)
  const { run } = await job.finish(retry.run)
  expect([run.status, (await deps.store.run(run.id)).kind, await job.paid()]).toEqual(['settled', 'manual', [100, 0, 0, 41]])
  expect((await job.openItems()).filter(({ can_retry }) => can_retry)).toEqual([])
  const evidence = JSON.parse(JSON.stringify(await installation.engine.getEvidence(run.id)))
  expect((await verifyEvidence(evidence, deps.catalogue)).checks.filter(({ ok }) => ok === false)).toEqual([])
})

const listGraph = (safe) => ({ ...payments.listGraph(safe), name: 'A feed' })
const extend = (graph, nodes, wires) => {
  const added = graphOf(nodes, wires)
  return { ...graph, nodes: [...graph.nodes, ...added.nodes], wires: [...graph.wires, ...added.wires] }
}

test('a retry is refused once the workflow has a message that an extra run would repeat', async () => {
  const job = await failOnce(listGraph, OLD_LIST)
  await job.queue.upgrade(
    extend(listGraph(job.safe), { tell: ['notify@6', { url: 'https://example.org/hook', message: 'Hi' }] }, ['start.run > tell.run']),
  )
  await expect(job.queue.retry(job.failed, 0)).rejects.toMatchObject({
    code: 'retry_refused',
    remedy: expect.stringContaining('may repeat'),
  })
  expect(await job.openItems()).toHaveLength(1)
})

test('the item of a list that an earlier release has signed again is read again too', async () => {
  const job = await failOnce(listGraph, OLD_LIST)
  const retry = { deployment: job.queue.id, version: 1, triggerKey: retryKey({ run: job.failed, slot: 0 }), input: null, dueMs: 0, atMs: 0 }
  const item = { kind: 'call', slot: 0, canRetry: true, reason: 'The report has expired.', remedy: '' }
  const stored = { ...skippedRun(retry, { code: 'expired', reason: item.reason }), openItems: [item] }
  await deps.store.recordRun(stored)
  payments.setSource(NEW_LIST)
  await job.finish((await job.queue.retry(stored.run, 0)).run)
  expect(await job.paid()).toEqual([100, 0, 0, 41])
})

/** Pays the amount of the one row that the API returns to the first payee, under the row’s id. */
function singleGraph({ address, token }) {
  const calls = [{ action: 'transfer', contract: token, decimals: 6, to: payeeOf(1), allowance: '1000' }]
  const list = payments.listGraph({ address, token })
  const source = { ...list, nodes: list.nodes.filter(({ id }) => id !== 'pay'), wires: list.wires.filter(({ to }) => to.node !== 'pay') }
  const nodes = {
    id: ['json-select@7', { path: '$.id', as: 'text' }],
    amount: ['json-select@7', { path: '$.amount', as: 'decimal' }],
    pay: ['safe-calls@3', { safe: address, job: 'invoices', calls }],
  }
  return extend(source, nodes, ['agree.value > id.json', 'agree.value > amount.json', 'id.value > pay.onceId', 'amount.value > pay.amount'])
}

test('a single payment is read again, and paid as its source has corrected it', async () => {
  const job = await failOnce(singleGraph, row('A-2', 1, '410'))
  payments.setSource(row('A-2', 1, '41'))
  await job.finish((await job.queue.retry(job.failed, 0)).run)
  expect([await job.paid(), await job.openItems()]).toEqual([[41, 0, 0, 0], []])
})

test('a single payment is signed again once its source has moved on to another id', async () => {
  const job = await failOnce(singleGraph, row('A-2', 1, '410'))
  payments.setSource(row('A-3', 1, '90'))
  await job.finish((await job.queue.retry(job.failed, 0)).run)
  expect(await job.paid()).toEqual([90, 0, 0, 0])
  const { calls } = await installation.engine.readStoredCalls(job.queue.id, { run: job.failed, slot: 0 })
  expect(calls).toEqual([{ id: 'A-2', to: payeeOf(1), payment: { amount: '410', asset: job.safe.token.toLowerCase() } }])
  await job.finish((await job.queue.retry(job.failed, 0)).run)
  expect([await job.paid(), await job.openItems()]).toEqual([[500, 0, 0, 0], []])
})

test('a list that a form’s run has fetched is not signed again, and the advice names the values', async () => {
  const safe = await openSafe(payments.url)
  const list = listGraph(safe)
  const [form] = graphOf({ start: ['form@1', { fields: { round: 'text' } }] }, []).nodes
  const job = await payments.deploy(safe, { ...list, nodes: [form, ...list.nodes.slice(1)] }, [])
  payments.setSource(OLD_LIST)
  const { run } = await job.queue.runForm([{ name: 'round', type: 'text', value: 'January' }])
  await job.until(run, (detail) => detail.run.status === 'settling' || detail.run.endedMs !== null)
  await payments.expire()
  await job.finish(run)
  await expect(job.queue.retry(run, 0)).rejects.toMatchObject({
    code: 'retry_refused',
    remedy: expect.stringContaining('round: "January"'),
  })
})

test('a list that nodes return after a restore is read again', async () => {
  const database = await openModelDatabase(
    installation.engine.settings.databaseUrl,
    OPERATORS.map(({ address }) => address),
  )
  onTestFinished(() => database.close())
  const safe = await openSafe(payments.url)
  const job = await payments.deploy(safe, listGraph(safe))
  const [fromMs, backup] = [clock.nowMs(), await database.backUp()]
  const lost = await job.start(OLD_LIST)
  await job.until(lost, ({ run }) => run.status === 'settling' || run.endedMs !== null)
  await payments.expire()
  const restored = await payments.restart(async () => {
    const gap = { fromMs, toMs: clock.nowMs(), terms: backup.terms }
    await database.restore(backup, gap)
    return gap
  })
  const again = await payments.deploy(safe, listGraph(safe), OPERATORS, job.queue.id)
  await reconcileCalls(restored)
  await again.setUp()
  const report = { run: lost, slot: 0 }
  expect((await installation.engine.readStoredCalls(job.queue.id, report)).calls).toHaveLength(OLD_LIST.length)
  payments.setSource(NEW_LIST)
  await again.finish((await again.queue.retry(lost, 0)).run)
  expect(await Promise.all([2, 3, 4].map((id) => safe.tokensOf(payeeOf(id))))).toEqual([0n, 0n, 41_000_000n])
}, 300_000)

test('a list’s failed report is not sent again, and counts as outdated once a run has found a row changed', async () => {
  const safe = await openSafe(payments.url)
  const job = await payments.deploy(safe, payments.listGraph(safe), [])
  const { run } = await job.run(OLD_LIST)
  await job.setUp()
  await expect(resendReports(deps, installation.owner.key, run.id)).rejects.toMatchObject({ code: 'retry_refused' })
  const loaded = await job.load(run.id)
  const [report] = (await outcomeOf(deps, loaded)).reports
  expect(await isOutdatedReport(deps, loaded.run, report)).toBe(false)
  await job.run(OLD_LIST.map((one) => ({ ...one, amount: '5000' })))
  expect(await isOutdatedReport(deps, loaded.run, report)).toBe(true)
})

test('the unpaid rows of a renamed job stop asking for funds', async () => {
  const safe = await openSafe(payments.url)
  const graph = (settings) => ({ ...payments.listGraph(safe, settings), name: 'A feed' })
  const job = await payments.deploy(safe, graph({}), [])
  await job.setUp()
  await job.run([row('A-1', 1, '5000')])
  await job.queue.upgrade(graph({ job: 'Another name' }))
  await reconcileCalls(deps)
  expect(await job.openItems()).toMatchObject([
    { reason: expect.stringMatching(/^Item “A-1”: .* newest version no longer has\. .* Send 5000 /) },
  ])
})
