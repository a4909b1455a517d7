import { concatHex, decodeFunctionData, encodeFunctionData, parseEther, zeroAddress } from 'viem'
import { afterAll, expect, onTestFinished, test, vi } from 'vitest'
import { Fault } from '../../../../bricks/kit'
import { anchorAbi, safeCallsAbi } from '../../../contracts/abi.gen'
import { ANCHOR_ADDRESS } from '../../../contracts/addresses.gen'
import { depositSettings, graphOf, manualCallsGraph } from '../../../workflow/compile/safe-calls.fixture'
import { openModelDatabase } from '../../chaos/model/database.fixture'
import { CHAIN } from '../../coordinator/queue.fixture'
import { OPERATORS } from '../../coordinator/queue-suite.fixture'
import { chainOf } from '../../deps'
import { openPayments, payeeOf } from '../../runs/safe/payments.fixture'
import { tick } from '../../scheduler/tick'
import { openSafe } from '../../testing/safe.fixture'
import { minerOf } from '../../testing/saved-chain.fixture'
import { keyOfId } from './find-ids'
import { syncPayments } from './sync-payments'

const HOUR_MS = 3_600_000
const payments = await openPayments()
afterAll(() => payments.close())
const { installation, clock } = payments.coordinator
const { query } = payments
let { deps } = payments.coordinator
const chain = chainOf(deps, CHAIN)
const miner = minerOf(payments.url)

/** Makes all blocks final, and does one pass. */
async function sync() {
  await installation.node?.finalize()
  await syncPayments(deps)
}

/** Lets more time pass on the chain than a cursor waits after a failed request. */
async function outlastWait() {
  await payments.pass(HOUR_MS)
  await miner.mine({ blocks: 1 })
}

async function openJob(graph?, safe?) {
  const own = safe ?? (await openSafe(payments.url))
  const job = await payments.deploy(own, graph?.(own) ?? payments.listGraph(own))
  const { id } = job.queue
  await own.grant(job.account, job.forwarder)
  const rows = () => query('select * from payment where deployment_id = $1 and done_ms is not null order by done_ms, id, variant', [id])
  return {
    ...job,
    safe: own,
    rows,
    cursor: async () => (await query('select * from payment_scan where deployment_id = $1', [id]))[0],
    markDone: (name: string) =>
      own.callModule(encodeFunctionData({ abi: safeCallsAbi, functionName: 'markDone', args: [job.account.job, [keyOfId(name)]] })),
    /** Leaves the record as the migration from a release without one does. */
    forget: () => Promise.all(['payment', 'payment_scan'].map((table) => query(`delete from ${table} where deployment_id = $1`, [id]))),
    /** Checks that the paid rows add up to the tokens that each recipient has, and to those that have left the Safe. */
    async expectBalances(expected: Record<number, number>) {
      const transfers = (await rows()).flatMap((row) => (row.state === 'paid' ? row.transfers : []))
      const sum = (some) => some.reduce((total, { amount }) => total + BigInt(amount), 0n)
      for (const [payee, amount] of Object.entries(expected)) {
        const address = payeeOf(Number(payee))
        const units = BigInt(amount * 1e6)
        expect([sum(transfers.filter(({ to }) => to === address)), await own.tokensOf(address)]).toEqual([units, units])
      }
      expect(sum(transfers)).toBe(1_000_000_000n - (await own.tokensOf(own.address)))
    },
  }
}

const tipGraph = ({ address, token }, inputs = {}) => {
  const calls = [{ action: 'transfer', contract: token, decimals: 6, to: payeeOf(1), amount: '3', allowance: '1000' }]
  return { ...manualCallsGraph({ safe: address, job: 'payouts', calls }, inputs), name: 'A feed' }
}
const refusal = (message: string) => new Fault('chain_refused', message, { remedy: '' })
const isMined = ({ settlements }) => settlements[0]?.status === 'included'

test('a payment is recorded once it is final, with its id, run and transaction, and a mark is no payment', async () => {
  const job = await openJob()
  await sync()
  const run = await job.start({ 1: '10', 2: '5' })
  const { settlements } = await job.until(run, isMined)
  await syncPayments(deps)
  expect(await job.rows()).toEqual([])

  await job.finish(run)
  await job.markDone('2')
  await job.markDone('3')
  await installation.node?.finalize()
  await Promise.all([syncPayments(deps), syncPayments({ ...deps })])
  const paid = { state: 'paid', run_id: run, run_number: 1, tx_hash: settlements[0].txHash }
  expect(await job.rows()).toMatchObject([
    { ...paid, id: '1', transfers: [{ asset: job.safe.token, to: payeeOf(1), amount: '10000000', decimals: 6 }] },
    { ...paid, id: '2' },
    { key: keyOfId('3'), state: 'marked_done', transfers: null, tx_hash: expect.any(String) },
  ])
  await job.expectBalances({ 1: 10, 2: 5 })
  expect(await job.cursor()).toMatchObject({ until_ms: String((await chain.final()).timeMs), unsearched_until_ms: null })

  const [logs, calls] = [vi.spyOn(chain, 'logs'), vi.spyOn(chain, 'call')]
  await sync()
  expect([logs.mock.calls.length, calls.mock.calls.length], 'an idle job costs one search').toEqual([1, 0])
})

test('what a reorg removes is never recorded', async () => {
  const job = await openJob()
  await sync()
  const id = await miner.snapshot()
  await job.markDone('1')
  await miner.mine({ blocks: 20, interval: 0 })
  await syncPayments(deps)
  await miner.revert({ id })
  await job.run({ 1: '10' })
  await sync()
  expect(await job.rows()).toMatchObject([{ id: '1', state: 'paid' }])
  await job.expectBalances({ 1: 10 })
})

test('history is filled in through a narrow range of logs, with the ids of known spellings and of stored runs', async () => {
  const job = await openJob()
  await job.run({ 1: '10' })
  await job.run({ 1: '10', 2: '5' })
  await job.forget()
  await query(`delete from known_id where deployment_id = $1 and id = '2'`, [job.queue.id])
  const { logs } = chain
  const search = vi
    .spyOn(chain, 'logs')
    .mockImplementation((filter) => (filter.to - filter.from < 10n ? logs(filter) : Promise.reject(refusal('range too wide'))))
  await syncPayments(deps)
  expect(search.mock.calls.length).toBeLessThan(70)
  expect((await job.cursor()).unsearched_until_ms, 'one pass is bounded').not.toBeNull()

  search.mockRestore()
  await syncPayments({ ...deps })
  expect(await job.rows()).toMatchObject([
    { id: '1', run_number: 1 },
    { id: '2', run_number: 2 },
  ])
  await job.expectBalances({ 1: 10, 2: 5 })
  expect((await job.cursor()).unsearched_until_ms).toBeNull()
})

test('a moved job shows the payments of its earlier deployment, which is followed until its reports have expired', async () => {
  const old = await openJob()
  await old.run({ 1: '10' })
  await old.queue.act('close')
  await payments.expire()
  await payments.pass(HOUR_MS)
  await miner.mine({ blocks: 1 })
  await sync()
  await old.expectBalances({ 1: 10 })

  const job = await openJob(undefined, old.safe)
  await job.run({ 1: '10', 2: '5' })
  await sync()
  await job.expectBalances({ 1: 10, 2: 5 })
  expect(await job.rows()).toMatchObject([{ key: keyOfId('1'), tx_hash: expect.any(String) }, { id: '2' }])
  expect(await old.rows()).toHaveLength(1)
})

test('an id that an outsider has delivered first never gets the relayer’s transaction', async () => {
  const job = await openJob()
  await job.run({ 1: '10' })
  const run = await job.start({ 2: '5' })
  const snapshot = await miner.snapshot()
  const { txHash } = (await job.until(run, isMined)).settlements[0]
  const { data } = await chain.transaction(txHash)
  await miner.revert({ id: snapshot })
  const sent = await job.safe.wallet.send({ to: ANCHOR_ADDRESS, data })
  expect((await job.finish(run)).settlements).toMatchObject([{ status: 'final', delivered: true, txHash }])
  expect((await job.rows()).map((row) => row.tx_hash)).toEqual([expect.any(String), null])
  await sync()
  expect((await job.rows())[1]).toMatchObject({ id: '2', run_id: run, tx_hash: sent.transactionHash })
})

test('each payment without an id is a row, also when an outsider redelivers it, which wakes its failed run', async () => {
  const job = await openJob(tipGraph)
  await job.run()
  const run = await job.start()
  const snapshot = await miner.snapshot()
  const { settlements } = await job.until(run, isMined)
  const { data } = await chain.transaction(settlements[0].txHash)
  // The report is mined again while the job is revoked, which leaves its call to whoever delivers it later.
  await miner.revert({ id: snapshot })
  await job.safe.revoke(job.account.job)
  await job.safe.wallet.send({ to: ANCHOR_ADDRESS, data })
  expect((await job.finish(run)).run.status).toBe('failed')
  await job.safe.grant(job.account, job.forwarder)
  const [report, payload] = decodeFunctionData({ abi: anchorAbi, data }).args
  const { deployment, slot, receiver, deliveryGas, validUntil } = report
  const args = [deployment, run, slot, receiver, deliveryGas, validUntil, payload]
  const sent = await job.safe.wallet.send({
    to: ANCHOR_ADDRESS,
    data: encodeFunctionData({ abi: anchorAbi, functionName: 'redeliver', args }),
  })
  const isDue = async () => (await query('select wake_ms <= $2 as due from run where id = $1', [run, clock.nowMs()]))[0].due
  // A run that has failed for long is checked only every few minutes.
  await query('update run set wake_ms = $2 where id = $1', [run, clock.nowMs() + 600_000])
  await sync()
  expect(await isDue()).toBe(true)
  await job.until(run, (detail) => detail.run.status === 'settled', true)
  expect(await job.rows()).toMatchObject([
    { id: null, run_number: 1 },
    { id: null, run_number: 2, tx_hash: sent.transactionHash },
  ])
  await job.expectBalances({ 1: 6 })
})

test('an outsider’s transaction with two reports does not give an id the payment that has none', async () => {
  const job = await openJob(tipGraph)
  await job.run()
  // This code passes each half of its calldata to the anchor.
  const callAnchor = `5f73${ANCHOR_ADDRESS.slice(2)}5af150`
  const bundler = payeeOf(999)
  await miner.setCode({ address: bundler, bytecode: `0x365f5f375f5f600236045f${callAnchor}5f5f6002360480${callAnchor}` })
  const snapshot = await miner.snapshot()
  const withoutId = await job.until(await job.start(), isMined)
  await job.queue.upgrade(tipGraph(job.safe, { onceId: 'a' }))
  const withId = await job.until(await job.start(), isMined)
  const reports = await Promise.all([withId, withoutId].map(({ settlements }) => chain.transaction(settlements[0].txHash)))
  await miner.revert({ id: snapshot })
  const { client } = job.safe.wallet
  const hash = await client.sendTransaction({ chain: null, to: bundler, data: concatHex(reports.map(({ data }) => data)), gas: 3_000_000n })
  // The mark clears the hash of the id’s calls, so only the receipt shows which transfer is its own.
  await job.markDone('a')
  await job.finish(withoutId.run.id)
  await job.finish(withId.run.id)
  await job.forget()
  await sync()
  expect(await job.rows()).toMatchObject([
    { id: null, run_number: 1 },
    { id: 'a', run_number: 3, tx_hash: hash, transfers: [{ amount: '3000000' }] },
    { id: null, run_number: 2, tx_hash: hash, transfers: [{ amount: '3000000' }] },
  ])
  await job.expectBalances({ 1: 9 })
})

test('an approval is no transfer, and coins are', async () => {
  const job = await openJob(({ address, token, vault }) => {
    const settings = depositSettings({ safe: address, token, vault })
    const calls = [...settings.calls, { action: 'pay', to: payeeOf(77), amount: '0.5', allowance: '1' }]
    return manualCallsGraph({ ...settings, calls }, { amount: '7' })
  })
  await job.run()
  await sync()
  const amount = await job.safe.wallet.client.getBalance({ address: payeeOf(77) })
  expect(amount).toBe(parseEther('0.5'))
  expect((await job.rows()).map(({ transfers }) => transfers)).toEqual([
    [{ asset: zeroAddress, to: payeeOf(77), amount: String(amount), decimals: 18 }],
  ])
})

test('without logs, known ids are settled, and the cursor says whether others may be missing until a node has them', async () => {
  const [list, tips] = [await openJob(), await openJob(tipGraph)]
  await sync()
  await list.run({ 1: '10' })
  await tips.run()
  await query('delete from payment where deployment_id = $1', [list.queue.id])
  await outlastWait()
  const search = vi.spyOn(chain, 'logs').mockRejectedValue(refusal('the method eth_getLogs does not exist'))
  await sync()
  expect(await list.rows()).toMatchObject([{ id: '1', state: 'paid', transfers: null, tx_hash: null }])
  expect((await list.cursor()).unsearched_until_ms, 'the module has counted no other id').toBeNull()
  expect((await tips.cursor()).unsearched_until_ms).toBe(String((await chain.final()).timeMs))
  await list.markDone('unknown')
  await outlastWait()
  await sync()
  expect((await list.cursor()).unsearched_until_ms).not.toBeNull()

  search.mockRestore()
  await sync()
  await syncPayments({ ...deps })
  await list.expectBalances({ 1: 10 })
  await tips.expectBalances({ 1: 3 })
  expect([(await list.cursor()).unsearched_until_ms, (await tips.cursor()).unsearched_until_ms]).toEqual([null, null])
})

test('a node that leaves out events without an error is noticed', async () => {
  const job = await openJob()
  await job.markDone('unknown')
  vi.spyOn(chain, 'logs').mockResolvedValue([])
  await sync()
  expect((await job.cursor()).unsearched_until_ms).not.toBeNull()
})

test('a restore gets back the payments of the runs that it has lost, and a payday’s id', async () => {
  const nodes = OPERATORS.map(({ address }) => address)
  const database = await openModelDatabase(installation.engine.settings.databaseUrl, nodes)
  onTestFinished(() => database.close())
  const anchorMs = Math.floor(clock.nowMs() / 1_000) * 1_000 - 60_000
  const rent = await openJob(({ address, token }) => {
    const calls = [{ action: 'transfer', contract: token, decimals: 6, to: payeeOf(1), amount: '3', allowance: '1000' }]
    const start = ['interval@1', { everyMs: HOUR_MS, spreadMs: 0, anchor: new Date(anchorMs).toISOString().replace('.000', '') }]
    return graphOf({ start, pay: ['safe-calls@3', { safe: address, job: 'Rent', calls, owedEachTime: true }] }, ['start.run > pay.run'])
  })
  const job = await openJob()
  await job.run({ 1: '10' })
  await sync()
  const [fromMs, backup] = [clock.nowMs(), await database.backUp()]
  await job.run({ 1: '10', 2: '5' })
  await payments.pass(HOUR_MS)
  await tick(deps)
  await rent.finish((await rent.queue.runs())[0].id)
  await sync()

  deps = await payments.restart(async () => {
    const gap = { fromMs, toMs: clock.nowMs(), terms: backup.terms }
    await database.restore(backup, gap)
    return gap
  })
  expect([(await job.rows()).length, (await rent.rows()).length]).toEqual([1, 0])
  await sync()
  await job.expectBalances({ 1: 10, 2: 5 })
  await rent.expectBalances({ 1: 3 })
  expect(await job.rows()).toMatchObject([{ id: '1' }, { key: keyOfId('2'), id: null, run_id: null, tx_hash: expect.any(String) }])
  expect(await rent.rows()).toMatchObject([{ id: new Date(anchorMs + HOUR_MS).toISOString() }])
})
