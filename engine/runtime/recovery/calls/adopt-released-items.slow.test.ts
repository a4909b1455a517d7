import { parseEther, stringify } from 'viem'
import { afterAll, expect, onTestFinished, test, vi } from 'vitest'
import { jobKeyOf, PAYMENTS_ITEM_KEY } from '../../../protocol/settle/safe-batch/item-keys'
import { manualCallsGraph } from '../../../workflow/compile/safe-calls.fixture'
import { outcomeOf } from '../../runs/outcome'
import { paymentJobOf } from '../../runs/safe/list-job'
import { openPayments, payeeOf } from '../../runs/safe/payments.fixture'
import { readShortfalls } from '../../runs/safe/read-shortfall'
import { openSafe } from '../../testing/safe.fixture'
import { minerOf } from '../../testing/saved-chain.fixture'
import { adoptReleasedItems } from './adopt-released-items'
import { startRecallLoop } from './recall-loop'
import { recordRecoveredPayments } from './record-payments'

const payments = await openPayments()
afterAll(() => payments.close())
const { query } = payments
const { deps, clock } = payments.coordinator

const PAY = { action: 'pay', allowance: '10' }
const listGraph = (safe) => payments.listGraph(safe, { calls: [PAY] }, 1)
const rentGraph = (safe) => manualCallsGraph({ safe: safe.address, job: 'rent', calls: [{ ...PAY, to: payeeOf(1), amount: '5' }] })

/** Lets a report of 5 ETH fail, and stores it as 0.5.0 did. */
async function failAsReleased(graphOf, hasIds: boolean) {
  const safe = await openSafe(payments.url)
  const fund = (coins: string) => minerOf(payments.url).setBalance({ address: safe.address, value: parseEther(coins) })
  const job = await payments.deploy(safe, graphOf(safe), [])
  await job.setUp()
  await fund('1')
  const { run } = await job.run({ 1: '2', 2: '3' })
  const { id } = job.queue
  const key = hasIds ? `${jobKeyOf(job.account)}/items/${'ab'.repeat(10)},${'cd'.repeat(10)}` : null
  const remedy = `The Safe needs 4 ETH more. Send that to ${job.account.safe}. It must hold 5 of the chain’s coin. Other advice.`
  await query('update open_item set key = $2, remedy = $3 where deployment_id = $1', [id, key, remedy])
  await query('delete from payment where deployment_id = $1', [id])
  const items = () => query('select * from current_open_item where deployment_id = $1', [id])
  const rows = () => deps.store.allPayments(paymentJobOf({ deploymentId: id }, job.account))
  return { id, run, load: job.load, fund, items, rows }
}

test.each([
  ['with ids', listGraph, PAYMENTS_ITEM_KEY, ['1', '2']],
  ['without an id', rentGraph, null, [null]],
])('the item of a report %s gets its payments once, and then follows the balance', async (_, graphOf, key, ids) => {
  const { id, fund, items, rows } = await failAsReleased(graphOf, key !== null)
  const [released] = await items()
  await adoptReleasedItems(deps)
  expect(await items()).toEqual([{ ...released, key, remedy: 'Other advice.' }])
  expect((await rows()).map((row) => row.id).sort()).toEqual(ids)
  expect(await deps.store.releasedReports()).toEqual([])
  expect(await readShortfalls(deps, id)).toMatchObject([{ state: 'short', amount: '4 ETH' }])
  await fund('5')
  expect(await readShortfalls(deps, id)).toMatchObject([{ state: 'funded' }])
})

test('the item of a pruned run stays as it is, unless the nodes have returned its call', async () => {
  const { run, load, items, rows } = await failAsReleased(listGraph, true)
  const { reports } = await outcomeOf(deps, await load(run.id))
  await query('update run set cleared_ms = 1 where id = $1', [run.id])
  const [released] = await items()
  await adoptReleasedItems(deps)
  expect([await items(), await rows()]).toEqual([[released], []])

  const { signedAct } = (await load(run.id)).version
  const signed = JSON.parse(stringify(reports[0]))
  const { triggerKey, dueMs, input } = run
  const call = { ...signed, signatures: [], signedAct, run: { triggerKey, dueMs, input }, kind: 'stateless' }
  await deps.store.saveRecoveredCall({ call, isCounted: false }, null)
  const mayStoreItem = () => recordRecoveredPayments(deps, call, { run: run.id }, { slot: 0 })
  expect(await mayStoreItem(), 'the new key would close an item without payments').toBe(false)
  await adoptReleasedItems(deps)
  expect(await items()).toEqual([{ ...released, key: PAYMENTS_ITEM_KEY, remedy: 'Other advice.' }])
  expect(await rows()).toMatchObject([{ state: 'held' }, { state: 'held' }])
  expect(await mayStoreItem()).toBe(true)
})

test('an adoption that has failed is tried again', async () => {
  const { run, rows } = await failAsReleased(listGraph, true)
  const [chains, log] = [new Map(), vi.fn()]
  const loop = startRecallLoop({ ...deps, chains, log })
  onTestFinished(loop.stop)
  await expect.poll(() => log.mock.calls.join()).toContain(run.id)
  expect(await rows()).toEqual([])
  for (const [id, chain] of deps.chains) chains.set(id, chain)
  await expect.poll(() => clock.advance(5_000).then(rows)).toHaveLength(2)
})

test('the report and the migrated rows of a list that an event only starts are polled', async () => {
  const { id, run, rows } = await failAsReleased(listGraph, true)
  await query(`update run set kind = 'event' where id = $1`, [run.id])
  const polled = { isPolled: true, variant: '', itemRunId: run.id }
  await adoptReleasedItems(deps)
  expect(await rows()).toMatchObject([polled, polled])
  await query('update payment set is_polled = false, variant = calls_hash where deployment_id = $1', [id])
  await adoptReleasedItems(deps)
  expect(await rows()).toMatchObject([polled, polled])
})
