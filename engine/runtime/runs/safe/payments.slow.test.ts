import { encodeAbiParameters, encodeFunctionData, type Hex, hexToBigInt, keccak256, pad, stringToHex, toHex, zeroHash } from 'viem'
import { afterAll, expect, test, vi } from 'vitest'
import { verifyEvidence } from '../../../analysis/dry-run/verify-evidence'
import { safeCallsAbi } from '../../../contracts/abi.gen'
import { SAFE_CALLS_ADDRESS } from '../../../contracts/addresses.gen'
import { foldRun } from '../../../protocol/record/run-view'
import { graphOf, manualCallsGraph } from '../../../workflow/compile/safe-calls.fixture'
import { openSafe } from '../../testing/safe.fixture'
import { minerOf } from '../../testing/saved-chain.fixture'
import { senderKey } from '../../testing/webhook.fixture'
import { openPayments, payeeOf } from './payments.fixture'

const payments = await openPayments()
afterAll(() => payments.close())
const { deps, installation } = payments.coordinator
const miner = minerOf(payments.url)
const keyOf = (id: string) => keccak256(stringToHex(id))

async function openJob({ isSetUp = true, graph = undefined } = {}) {
  const safe = await openSafe(payments.url)
  const job = await payments.deploy(safe, graph?.(safe))
  if (isSetUp) await job.setUp()
  const markDone = (id: string) =>
    safe.callModule(encodeFunctionData({ abi: safeCallsAbi, functionName: 'markDone', args: [job.account.job, [keyOf(id)]] }))
  const paid = (...ids: number[]) => Promise.all(ids.map(async (id) => Number(await safe.tokensOf(payeeOf(id))) / 1e6))
  return { ...job, safe, markDone, paid }
}

/** Pays the first row that the API lists as a single payment, under that row’s id. */
function singleGraph({ address, token }) {
  const calls = [{ action: 'transfer', contract: token, decimals: 6, to: payeeOf(1), allowance: '1000' }]
  const list = payments.listGraph({ address, token })
  const single = graphOf(
    {
      id: ['json-select@7', { path: '$[0].id', as: 'text' }],
      amount: ['json-select@7', { path: '$[0].amount', as: 'decimal' }],
      pay: ['safe-calls@3', { safe: address, job: 'payouts', calls }],
    },
    ['agree.value > id.json', 'agree.value > amount.json', 'id.value > pay.onceId', 'amount.value > pay.amount'],
  )
  return {
    ...list,
    nodes: [...list.nodes.filter(({ id }) => id !== 'pay'), ...single.nodes],
    wires: [...list.wires.filter(({ to }) => to.node !== 'pay'), ...single.wires],
  }
}

const isDeferred = ({ events }) => events.some(({ data }) => data.status === 'deferred')
const isMined = ({ settlements }) => settlements[0]?.status === 'included'

test('a job that keeps failing has one item, which says what is wrong, and closes when a later run pays its id', async () => {
  const job = await openJob({ isSetUp: false, graph: singleGraph })
  const { run: first } = await job.run({ 1: '1005' })
  expect(first).toMatchObject({ status: 'failed', reason: expect.stringContaining('the Safe module has not been created') })
  await job.setUp()
  await job.run({ 1: '1005' })
  const [item, ...others] = await job.openItems()
  expect([item.run, item.can_retry, others]).toEqual([2, true, []])
  expect(item.reason).toMatch(/^Call 1 \(transfer\) .* for the item “1” failed, .* needs 1,?005 of the token .* allowance has 1,?000 left/)
  expect(item.remedy).toContain(`markDone(${job.account.job}, [${keyOf('1')}])`)

  const { run: last } = await job.run({ 1: '20' })
  expect(await job.result(last.id)).toMatchObject({ kind: 'delivered', outputs: { paid: ['1'], skipped: [] } })
  expect([await job.paid(1), await job.openItems()]).toEqual([[20], []])
})

test('an id that is already paid costs no gas, waits for finality without looking late, and ends as skipped', async () => {
  const job = await openJob({ graph: singleGraph })
  await job.until(await job.start({ 1: '10' }), isMined)
  const second = await job.start({ 1: '10' })
  await job.until(second, isDeferred)
  expect(await job.result(second)).toBeUndefined()
  const [facts] = await deps.store.deploymentActivity([job.queue.id])
  expect(facts.missingWrites).toEqual([])
  const { run, settlements, events } = await job.finish(second)
  expect([run.status, settlements, foldRun(events).status.kind]).toEqual(['skipped', [], 'ended'])
  expect(await job.result(second)).toMatchObject({ kind: 'nothing_due' })
  const evidence = JSON.parse(JSON.stringify(await installation.engine.getEvidence(second)))
  expect(evidence.settlements).toMatchObject([{ status: 'already_paid' }])
  expect((await verifyEvidence(evidence, deps.catalogue)).checks.filter(({ ok }) => ok === false)).toEqual([])
  expect([await job.paid(1), await job.openItems()]).toEqual([[10], []])
})

test('a message whose id looked paid holds up no other, and is sent when a reorg removes that record', async () => {
  const fields = { payload: 'fields', fields: { value: 'decimal' }, sample: '{"id":"a","value":"1"}' }
  const hook = { auth: 'ed25519', publicKey: senderKey, idAt: 'body.id', repeats: 'id', ...fields }
  const call = ({ token }) => ({ action: 'transfer', contract: token, decimals: 6, to: payeeOf(1), allowance: '1000' })
  const graph = (safe) =>
    graphOf({ in: ['webhook@2', hook], pay: ['safe-calls@3', { safe: safe.address, job: 'orders', calls: [call(safe)] }] }, [
      'in.value > pay.amount',
      'in.value > pay.onceId',
    ])
  const job = await openJob({ graph })
  await job.finish((await job.queue.send(1)).run)
  const id = await miner.snapshot()
  await job.markDone('7')
  const { run } = await job.queue.send(7)
  await job.until(run, (detail) => isDeferred(detail) && detail.run.turn === 'passed')
  await miner.revert({ id })
  expect((await job.finish(run)).run.status).toBe('settled')
  expect(await job.paid(1)).toEqual([8])
})

test('a workflow whose state waits for the delivery sends a paid batch, and still announces nothing', async () => {
  const call = ({ token }) => ({ action: 'transfer', contract: token, decimals: 6, to: payeeOf(1), amount: '3', allowance: '1000' })
  const pay = (safe) => ['safe-calls@3', { safe: safe.address, job: 'bonus', calls: [call(safe)], $inputs: { onceId: 'a' } }]
  const graph = (safe) =>
    graphOf({ start: ['manual@1'], count: ['counter@1'], pay: pay(safe) }, ['start.run > count.run', 'start.run > pay.run'])
  const job = await openJob({ graph })
  await job.run()
  const { run, settlements } = await job.run()
  expect([run.status, settlements.length, await job.paid(1)]).toEqual(['settled', 1, [3]])
  expect(await job.result(run.id)).toMatchObject({ kind: 'nothing_due' })
  expect((await deps.store.state(job.queue.id)).run).toBe(run.id)
})

test('an id that comes back with another amount is not paid, and is one item until the owner waives it', async () => {
  const job = await openJob()
  await job.run({ 1: '10' })
  const { run } = await job.run({ 1: '12', 2: '5' })
  expect(run.status).toBe('settled')
  const summary = 'Paid 1 item: 2. 1 item of the list is not paid.'
  expect(await job.result(run.id)).toMatchObject({ outputs: { paid: ['2'], skipped: [], summary } })
  await job.run({ 1: '12', 2: '5' })
  expect(await job.openItems()).toMatchObject([
    { can_retry: false, reason: expect.stringMatching(/^Item “1”: The same id was used before/) },
  ])
  await job.markDone('1')
  await job.run({ 1: '12', 2: '5' })
  expect([await job.paid(1, 2), await job.openItems()]).toEqual([[10, 5], []])
})

test('a report that the anchor counts as delivered is an item if one of its keys is unused, as after a restore', async () => {
  const job = await openJob()
  const run = await job.start({ 1: '10', 2: '5' })
  await job.until(run, isMined)
  const entry = (key: Hex, slot: bigint) =>
    hexToBigInt(keccak256(encodeAbiParameters([{ type: 'bytes32' }, { type: 'uint256' }], [pad(key), slot])))
  const index = toHex(entry(keyOf('2'), entry(job.account.job, entry(job.safe.address, 0n)) + 3n), { size: 32 })
  await miner.setStorageAt({ address: SAFE_CALLS_ADDRESS, index, value: zeroHash })
  expect((await job.finish(run)).run.status).toBe('partly_settled')
  expect(await job.openItems()).toMatchObject([{ reason: expect.stringContaining('The item “2” was not paid') }])
})

test('a payment that cannot be encoded is one item, which a run with its id closes', async () => {
  const job = await openJob({ graph: singleGraph })
  for (const amount of ['0.0000001', '-1']) expect((await job.run({ 1: amount })).run.status).toBe('failed')
  expect(await job.openItems()).toMatchObject([{ run: 2, reason: expect.stringContaining('pay: ') }])
  await job.run({ 1: '1' })
  expect(await job.openItems()).toEqual([])
})

test('a call is not signed again while the Safe grants other rules, and its retry knows its ids', async () => {
  const graph = ({ address, token }) => {
    const calls = [{ action: 'transfer', contract: token, decimals: 6, to: payeeOf(1), amount: '10', allowance: '1000' }]
    return manualCallsGraph({ safe: address, job: 'payouts', calls }, { onceId: '1' })
  }
  const job = await openJob({ graph })
  await job.safe.grant({ ...job.account, rules: [] }, job.forwarder)
  const { run } = await job.run()
  expect(run.reason).toContain('other rules')
  await payments.expire()
  await expect(job.queue.retry(run.id, 0)).rejects.toMatchObject({ code: 'retry_refused', message: expect.stringContaining('other rules') })
  await job.safe.grant(job.account, job.forwarder)
  // The API caches what it reads from a chain for a few seconds.
  const started = await vi.waitFor(() => job.queue.retry(run.id, 0), { timeout: 60_000, interval: 500 })
  const retry = await job.finish(started.run)
  expect(retry.run).toMatchObject({ status: 'settled', reason: expect.stringContaining('Paid 1 item: 1.') })
  expect([await job.paid(1), await job.openItems()]).toEqual([[10], []])
})
