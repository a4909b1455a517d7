import { parseEther, stringify } from 'viem'
import { afterAll, expect, onTestFinished, test, vi } from 'vitest'
import { keyOf } from '../../../protocol/payments/payments.fixture'
import { jobKeyOf, PAYMENTS_ITEM_KEY } from '../../../protocol/settle/safe-batch/item-keys'
import { SHORT_OF_FUNDS } from '../../../protocol/settle/safe-batch/short-of-funds'
import { manualCallsGraph } from '../../../workflow/compile/safe-calls.fixture'
import { recordRecoveredPayments } from '../../recovery/calls/record-payments'
import { outcomeOf } from '../../runs/outcome'
import { paymentJobOf } from '../../runs/safe/list-job'
import { openPayments, payeeOf } from '../../runs/safe/payments.fixture'
import { readShortfalls } from '../../runs/safe/read-shortfall'
import { openSafe } from '../../testing/safe.fixture'
import { minerOf } from '../../testing/saved-chain.fixture'
import { migratePayments, startPaymentMigration } from './migrate'

const payments = await openPayments()
afterAll(() => payments.close())
const { query } = payments
const { deps, clock } = payments.coordinator

const PAY = { action: 'pay', allowance: '10' }
const listGraph = (safe) => payments.listGraph(safe, { calls: [PAY] })
const rentGraph = (safe) => manualCallsGraph({ safe: safe.address, job: 'rent', calls: [{ ...PAY, to: payeeOf(1), amount: '5' }] })

/** Lets a report of 5 ETH fail, and stores it as 0.5.0 did. */
async function failAsReleased(graphOf, hasIds: boolean) {
  const safe = await openSafe(payments.url)
  const fund = (coins: string) => minerOf(payments.url).setBalance({ address: safe.address, value: parseEther(coins) })
  const job = await payments.deploy(safe, graphOf(safe), [])
  // A list holds back the rows that its Safe cannot pay, so the report fails for want of a grant, and then gets the other cause.
  await fund('5')
  const { run } = await job.run({ 1: '2', 2: '3' })
  await job.setUp()
  await fund('1')
  const { id } = job.queue
  const key = hasIds ? `${jobKeyOf(job.account)}/items/${'ab'.repeat(10)},${'cd'.repeat(10)}` : null
  const remedy = `The Safe needs 4 ETH more. Send that to ${job.account.safe}. It must hold 5 of the chain’s coin. Other advice.`
  await query('update open_item set key = $2, remedy = $3, cause = $4 where deployment_id = $1', [id, key, remedy, SHORT_OF_FUNDS])
  await query('delete from payment where deployment_id = $1', [id])
  const items = () => query('select * from current_open_item where deployment_id = $1', [id])
  const rows = () => deps.store.allPayments(paymentJobOf({ deploymentId: id }, job.account))
  return { id, run, jobKey: jobKeyOf(job.account), load: job.load, fund, items, rows }
}

test.each([
  ['with ids', listGraph, PAYMENTS_ITEM_KEY, ['1', '2']],
  ['without an id', rentGraph, null, [null]],
])('the item of a report %s gets its payments once, and then follows the balance', async (_, graphOf, key, ids) => {
  const { id, fund, items, rows } = await failAsReleased(graphOf, key !== null)
  const [released] = await items()
  await migratePayments(deps)
  expect(await items()).toEqual([{ ...released, key, remedy: 'Other advice.' }])
  expect((await rows()).map((row) => row.id).sort()).toEqual(ids)
  expect(await deps.store.unmigratedItems()).toEqual([])
  expect(await readShortfalls(deps, id)).toMatchObject([{ state: 'short', amount: '4 ETH' }])
  await fund('5')
  expect(await readShortfalls(deps, id)).toMatchObject([{ state: 'funded' }])
})

test('the item of a pruned run is left to its owner, unless the nodes have returned its call', async () => {
  const { run, load, items, rows } = await failAsReleased(listGraph, true)
  const { reports } = await outcomeOf(deps, await load(run.id))
  await query('update run set cleared_ms = 1 where id = $1', [run.id])
  const [released] = await items()
  for (const _ of [1, 2]) await migratePayments(deps)
  const remedy = expect.stringMatching(
    /^The Safe needed 4 ETH more at the last attempt\. [^.]*\. Other advice\. This item stays open[^.]*\.[^.]*\.$/,
  )
  expect([await items(), await rows()]).toEqual([[{ ...released, remedy }], []])
  await query('update open_item set remedy = $2 where run_id = $1', [run.id, released.remedy])

  const { signedAct } = (await load(run.id)).version
  const signed = JSON.parse(stringify(reports[0]))
  const { triggerKey, dueMs, input } = run
  const call = { ...signed, signatures: [], signedAct, run: { triggerKey, dueMs, input }, kind: 'stateless' }
  await deps.store.saveRecoveredCall({ call, isCounted: false }, null)
  const mayStoreItem = () => recordRecoveredPayments(deps, call, { run: run.id }, { slot: 0 })
  expect(await mayStoreItem(), 'the new key would close an item without payments').toBe(false)
  await migratePayments(deps)
  expect(await items()).toEqual([{ ...released, key: PAYMENTS_ITEM_KEY, remedy: 'Other advice.' }])
  expect(await rows()).toMatchObject([{ state: 'held' }, { state: 'held' }])
  expect(await mayStoreItem()).toBe(true)
})

test.each([
  ['gets its payments', ['1', '2'], PAYMENTS_ITEM_KEY, 2],
  ['is left to its owner if the replay lacks an id', ['1', '3'], expect.stringContaining('/fault/'), 0],
])('the item of a run that could not encode its ids %s', async (_, ids, key, count) => {
  const { id, jobKey, items, rows } = await failAsReleased(listGraph, true)
  const tokens = ids.map((one) => keyOf(one).slice(2, 22))
  const values = [id, `${jobKey}/fault/${tokens}`]
  await query(
    `update open_item set slot = -1, chain = null, receiver = null, key = $2, remedy = 'Fix it.' where deployment_id = $1`,
    values,
  )
  await migratePayments(deps)
  expect(await items()).toMatchObject([{ slot: -1, key }])
  expect(await rows()).toHaveLength(count)
})

test('a migration that has failed is tried again, and one that is complete is not', async () => {
  const { run, rows } = await failAsReleased(listGraph, true)
  const [chains, log] = [new Map(), vi.fn()]
  await query('update instance set has_payments_to_migrate = true', [])
  const loop = startPaymentMigration({ ...deps, chains, log })
  onTestFinished(loop.stop)
  await expect.poll(() => log.mock.calls.join()).toContain(run.id)
  expect(await rows()).toEqual([])
  for (const [id, chain] of deps.chains) chains.set(id, chain)
  await expect.poll(() => clock.advance(5_000).then(rows)).toHaveLength(2)
  await expect.poll(deps.store.hasPaymentsToMigrate).toBe(false)
})

test('the report and the migrated rows of a list that an event only starts are polled', async () => {
  const { id, run, rows } = await failAsReleased(listGraph, true)
  await query(`update run set kind = 'event' where id = $1`, [run.id])
  const polled = { isPolled: true, variant: '', itemRunId: run.id }
  await migratePayments(deps)
  expect(await rows()).toMatchObject([polled, polled])
  await query('update payment set is_polled = false, variant = calls_hash where deployment_id = $1', [id])
  await migratePayments(deps)
  expect(await rows()).toMatchObject([polled, polled])
})
