import { encodeFunctionData, type Hex, keccak256, stringToHex } from 'viem'
import { afterAll, expect, onTestFinished, test, vi } from 'vitest'
import { startLoopback } from '../../adapters/http/loopback.fixture'
import { verifyEvidence } from '../../analysis/dry-run/verify-evidence'
import { safeCallsAbi } from '../../contracts/abi.gen'
import { actMessage } from '../../protocol/deploy/message'
import { paydayOfItem } from '../../protocol/paydays/late-run'
import { graphOf } from '../../workflow/compile/safe-calls.fixture'
import { CHAIN } from '../coordinator/queue.fixture'
import { OPERATORS } from '../coordinator/queue-suite.fixture'
import { chainOf } from '../deps'
import { syncPayments } from '../payments/sync/sync-payments'
import { openPayments, payeeOf } from '../runs/safe/payments.fixture'
import { tick } from '../scheduler/tick'
import { dueRun } from '../testing/runs.fixture'
import { openSafe } from '../testing/safe.fixture'
import { minerOf } from '../testing/saved-chain.fixture'
import { checkPaydays } from './check-paydays'

const HOUR_MS = 3_600_000
/** The source fails while this is undefined. */
let amount: string | undefined
const source = await startLoopback((_, response) =>
  response.writeHead(amount ? 200 : 404, { 'content-type': 'application/json' }).end(JSON.stringify({ amount })),
)
const payments = await openPayments([source.host])
afterAll(() => payments.close().then(source.close))
const { query, pass } = payments
const { deps, installation, clock } = payments.coordinator
const { engine, owner } = installation

const fromTime = (template: string) => ({
  nodes: { id: ['text-template@3', { template, inputs: { time: 'time' } }] },
  wires: ['start.scheduled > id.time', 'id.value > pay.onceId'],
})

/** Deploys an hourly payment of the source’s amount. */
async function openJob({ nodes = {}, wires = [], owedEachTime = false, operators = [] }) {
  // Waiting for runs advances only the engine’s clock, so the chain catches up here.
  await minerOf(payments.url).mine({ blocks: 1 })
  const lagMs = clock.nowMs() - (await chainOf(deps, CHAIN).head()).timeMs
  if (lagMs > 0) await minerOf(payments.url).increaseTime({ seconds: Math.ceil(lagMs / 1_000) })
  const safe = await openSafe(payments.url)
  const calls = [{ action: 'transfer', contract: safe.token, decimals: 6, allowance: '1000', to: payeeOf(1) }]
  const settings = { safe: safe.address, job: 'Rent', calls }
  const graph = graphOf(
    {
      start: ['interval@1', { everyMs: HOUR_MS, spreadMs: 0, anchor: `${new Date(clock.nowMs() - 60_000).toISOString().slice(0, 19)}Z` }],
      fetch: ['http-fetch@5', { url: source.origin }],
      select: ['json-select@6', { path: '$.amount', as: 'decimal' }],
      agree: ['identical@1'],
      pay: ['safe-calls@3', { ...settings, owedEachTime }],
      ...nodes,
    },
    ['start.run > fetch.run', 'fetch.body > select.json', 'select.value > agree.value', 'agree.value > pay.amount', ...wires],
  )
  // The test owner signs upgrades under this name.
  graph.name = 'A feed'
  const job = await payments.deploy(safe, graph, operators)
  const { id } = job.queue
  await job.setUp()
  onTestFinished(async () => void (await job.queue.act('close')))
  function signPayment({ run, paydayMs }: { run: Hex; paydayMs?: number }) {
    const text = { version: 2, name: graph.name, address: owner.key }
    return owner.sign({ ...owner.act('run', id).act, expiryMs: clock.nowMs() + 600_000, action: 'retry', text, run, slot: -1, paydayMs })
  }
  return {
    ...job,
    safe,
    graph,
    signPayment,
    paid: async () => Number(await safe.tokensOf(payeeOf(1))) / 1e6,
    pay: async (item) => (await job.finish((await engine.act(signPayment(item))).run)).run,
    /** Lets some paydays pass, and runs the last. */
    async payday(listed: string | undefined, hours = 1) {
      amount = listed
      await pass(hours * HOUR_MS)
      await tick(deps)
      return (await job.finish((await job.queue.runs()).at(-1).id)).run
    },
    async items() {
      await checkPaydays(deps)
      const rows = await query('select * from open_item where deployment_id = $1 and closed_ms is null order by key, run_number', [id])
      return rows.map(({ run_id: run, key, ...item }) => ({ ...item, run, paydayMs: paydayOfItem(key) }))
    },
  }
}

test('each declared payday is paid once or is an open item, whatever kept it from running', async () => {
  const job = await openJob({ owedEachTime: true })
  await expect(job.queue.act('run')).rejects.toMatchObject({ code: 'run_needs_schedule' })
  await job.payday('0')
  const { dueMs } = await job.payday(undefined)
  await job.items()
  expect(await query(`select id, state, cause from payment where deployment_id = $1`, [job.queue.id])).toEqual([
    { id: new Date(dueMs).toISOString(), state: 'held', cause: 'payday_missed' },
  ])
  await job.queue.act('pause')
  await pass(HOUR_MS)
  await job.queue.act('resume')
  await pass(HOUR_MS)
  await job.queue.upgrade(job.graph)
  await job.payday('10', 2)
  await deps.store.expireEventRetries(clock.nowMs() + 1, clock.nowMs())
  const items = await job.items()
  expect(items).toMatchObject([0, 1, 2, 3].map((hours) => ({ paydayMs: dueMs + hours * HOUR_MS, can_retry: true })))
  const [failed, paused, upgraded, down] = items
  expect([failed.reason, paused.reason]).toEqual([expect.stringContaining('404'), expect.stringContaining('was paused')])

  const key = keccak256(stringToHex(new Date(upgraded.paydayMs).toISOString()))
  await job.safe.callModule(encodeFunctionData({ abi: safeCallsAbi, functionName: 'markDone', args: [job.account.job, [key]] }))
  await expect(job.pay(upgraded)).rejects.toThrow('has been paid')
  await expect(job.pay({ ...failed, paydayMs: paused.paydayMs })).rejects.toThrow('no open payday')
  for (const { run } of [paused, down]) await engine.dismissOpenItems(owner.key, job.queue.id, { runId: run, slot: -1 })
  await pass(HOUR_MS / 6)
  amount = '0'
  const empty = await job.pay(failed)
  const [again, ...others] = await job.items()
  expect([again.run, again.paydayMs, others]).toEqual([empty.id, dueMs, []])

  amount = '7'
  const late = await job.pay(again)
  expect(await job.result(late.id)).toMatchObject({ outputs: { paid: [new Date(dueMs).toISOString()] } })
  await expect(job.pay(again)).rejects.toMatchObject({ code: 'retry_refused' })
  expect([await job.paid(), await job.items()]).toEqual([17, []])
  const evidence = JSON.parse(JSON.stringify(await engine.getEvidence(late.id)))
  expect((await verifyEvidence(evidence, deps.catalogue)).checks.filter(({ ok }) => ok === false)).toEqual([])
})

test('version 1 owes the times that its id names, but not those of a pause', async () => {
  const job = await openJob(fromTime('{{time}}'))
  const { dueMs } = await job.payday(undefined)
  await job.queue.act('pause')
  await pass(HOUR_MS)
  await job.queue.act('resume')
  await job.payday('10')
  expect(await job.items()).toMatchObject([{ paydayMs: dueMs }])
  await job.payday('0', 106)
  expect(await job.items(), 'the scheduler counts only 100 missed times').toHaveLength(106)
})

test.each([true, false])('after a restore, only the paydays that the chain does not show are open (with ids: %s)', async (owedEachTime) => {
  const job = await openJob({ owedEachTime })
  const backup = await query('select next_ms from trigger_cursor where deployment_id = $1', [job.queue.id])
  await job.payday('10', 3)
  const [paidLate, unpaid] = await job.items()
  await job.pay(paidLate)
  await query('delete from event where run_id in (select id from run where deployment_id = $1)', [job.queue.id])
  await query(
    `set session_replication_role = replica; ${['open_item', 'payday', 'run'].map((table) => `delete from ${table} where deployment_id = '${job.queue.id}'`).join(';')}`,
    [],
  )
  await query('update trigger_cursor set next_ms = $2 where deployment_id = $1', [job.queue.id, backup[0].next_ms])
  await deps.store.finishRecall({ id: job.queue.id, requests: 0 }, clock.nowMs())
  await job.payday('0')
  expect([await job.paid(), await job.items()]).toMatchObject([20, [{ paydayMs: unpaid.paydayMs }]])
})

test('times that share an id share an item, which a later run closes', async () => {
  await pass(25 * HOUR_MS - (clock.nowMs() % (24 * HOUR_MS)))
  const job = await openJob(fromTime('{{time:date}}'))
  await job.payday(undefined, 3)
  expect(await job.items()).toHaveLength(1)
  await job.payday('0')
  expect(await job.items(), 'a time at which nothing is due closes no other').toHaveLength(1)
  await job.payday('10')
  await job.payday(undefined)
  expect([await job.paid(), await job.items()]).toEqual([10, []])
})

test('nodes pay a payday without an id late, but never a second time', async () => {
  const job = await openJob({ operators: OPERATORS })
  await job.payday(undefined)
  const [item] = await job.items()
  amount = '10'
  await deps.store.finishRecall({ id: job.queue.id, requests: 0 }, clock.nowMs() + HOUR_MS)
  await expect(job.pay(item), 'a restore may have lost a signed report').rejects.toMatchObject({ code: 'retry_too_early' })
  await pass(HOUR_MS).then(payments.expire)
  // The web process caches the head for five seconds, and refuses until that shows the expiry too.
  const started = await vi.waitFor(() => engine.act(job.signPayment(item)), { timeout: 30_000, interval: 250 })
  const { run: late } = await job.finish(started.run)
  expect([await job.paid(), await job.items()]).toEqual([10, []])

  // An installation that skips its own checks gets no signatures.
  const act = job.signPayment({ run: late.id, paydayMs: item.paydayMs })
  const start = { deployment: job.queue.id, input: late.input, atMs: clock.nowMs(), act }
  const repeat = dueRun({ ...start, triggerKey: `interval:${item.paydayMs}:retry2` })
  await deps.store.recordRun(repeat)
  expect((await job.finish(repeat.run)).run.reason).toContain('has signed the same payday')
  expect(actMessage(act.act)).toMatch(`pay a missed payday\nWorkflow: "A feed"\nPayday: ${new Date(item.paydayMs).toISOString()}`)

  await job.payday('5000', 0)
  await job.payday('5000')
  expect([await job.paid(), await job.items()]).toMatchObject([10, [{ kind: 'call' }, { kind: 'call' }]])
})

test('a skipped id that comes from a counter is an open item', async () => {
  const job = await openJob({ nodes: { count: ['counter@1'] }, wires: ['start.run > count.run', 'count.value > pay.onceId'] })
  await job.safe.callModule(
    encodeFunctionData({ abi: safeCallsAbi, functionName: 'markDone', args: [job.account.job, [keccak256(stringToHex('1'))]] }),
  )
  await job.payday('10')
  await job.payday('10')
  expect([await job.paid(), await job.items()]).toMatchObject([10, [{ reason: expect.stringContaining('from the state of count') }]])
})

test('a payday is checked as soon as the search finds its id used', async () => {
  const job = await openJob({ owedEachTime: true })
  const { dueMs } = await job.payday(undefined)
  expect(await job.items()).toHaveLength(1)
  const key = keccak256(stringToHex(new Date(dueMs).toISOString()))
  await job.safe.callModule(encodeFunctionData({ abi: safeCallsAbi, functionName: 'markDone', args: [job.account.job, [key]] }))
  await installation.node?.finalize()
  const isDue = async () =>
    (await query('select check_ms <= $2 as due from payday where deployment_id = $1', [job.queue.id, clock.nowMs()]))[0].due
  // A young payday is checked every few seconds, so its backoff is set to that of an old one.
  await query('update payday set check_ms = $2 where deployment_id = $1', [job.queue.id, clock.nowMs() + HOUR_MS])
  expect(await isDue()).toBe(false)
  await syncPayments(deps)
  expect(await isDue()).toBe(true)
  expect(await job.items()).toEqual([])
})

test('an item that a restore brings back closes once the payday’s late run is known', async () => {
  const job = await openJob({ owedEachTime: true })
  await job.payday(undefined)
  const [item] = await job.items()
  const [backup] = await query('select to_jsonb(payday) as row from payday where deployment_id = $1 and has_item', [job.queue.id])
  amount = '10'
  await job.pay(item)
  await job.items()
  await query('delete from payday where deployment_id = $1', [job.queue.id])
  await query('insert into payday select * from jsonb_populate_record(null::payday, $1)', [{ ...backup.row, check_ms: 0 }])
  await query('update open_item set closed_ms = null, closed_as = null where run_id = $1', [item.run])
  expect([await job.paid(), await job.items()]).toEqual([10, []])
})
