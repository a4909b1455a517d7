import { encodeFunctionData, keccak256, parseEther, stringToHex, zeroHash } from 'viem'
import { afterAll, expect, onTestFinished, test, vi } from 'vitest'
import { Fault } from '../../../../bricks/kit'
import { verifyEvidence } from '../../../analysis/dry-run/verify-evidence'
import { safeCallsAbi } from '../../../contracts/abi.gen'
import { SAFE_CALLS_ADDRESS } from '../../../contracts/addresses.gen'
import { IS_FULL_RUN } from '../../../contracts/model-share.fixture'
import { graphOf, payListSettings } from '../../../workflow/compile/safe-calls.fixture'
import { openModelDatabase } from '../../chaos/model/database.fixture'
import { memberTask } from '../../coordinator/member-task'
import { CHAIN } from '../../coordinator/queue.fixture'
import { OPERATORS } from '../../coordinator/queue-suite.fixture'
import { chainOf } from '../../deps'
import { scanCalls } from '../../fence/scan-loop'
import { reconcileCalls } from '../../recovery/calls/recall-loop'
import { openSafe } from '../../testing/safe.fixture'
import { minerOf } from '../../testing/saved-chain.fixture'
import { senderKey, signedMessage, started } from '../../testing/webhook.fixture'
import { openPayments, payeeOf } from './payments.fixture'
import { replaySignedCalls } from './signed-calls'

const payments = await openPayments()
afterAll(() => payments.close())
const { deps, installation, clock } = payments.coordinator
const miner = minerOf(payments.url)
const row = (id: string | number, payee: number, amount: string) => ({ id, to: payeeOf(payee), amount })
const range = (length: number, first = 1) => Array.from({ length }, (_, at) => first + at)

async function openJob({ settings = {}, graph = undefined, operators = OPERATORS, isSetUp = true } = {}) {
  const safe = await openSafe(payments.url)
  const job = await payments.deploy(safe, graph?.(safe) ?? payments.listGraph(safe, settings), operators)
  if (isSetUp) await job.setUp()
  const paid = (...ids: number[]) => Promise.all(ids.map(async (id) => Number(await safe.tokensOf(payeeOf(id))) / 1e6))
  const reasons = async () => (await job.openItems()).map(({ reason }) => reason).sort()
  return { ...job, safe, paid, reasons }
}

const failedChecks = async (evidence: unknown) =>
  (await verifyEvidence(JSON.parse(JSON.stringify(evidence)), deps.catalogue)).checks.filter(({ ok }) => ok === false)

const [ROWS, REPORTS] = IS_FULL_RUN ? [1_000, 63] : [40, 3]

test(`${ROWS} rows are paid at once, count towards no limit afterwards, and their evidence verifies`, async () => {
  const job = await openJob()
  const rows = range(ROWS + 1).map((id) => row(`inv-${id}`, id % 4, '0.5'))
  const first = await job.run(rows.slice(0, ROWS))
  expect([first.run.status, first.settlements.length, await job.paid(0, 1, 2, 3)]).toEqual(['settled', REPORTS, Array(4).fill(ROWS / 8)])
  expect(first.run.reason).toContain(`Paid ${ROWS} items`)

  // A payment counts as skipped only once the final block is from a later second than its own.
  await payments.expire()
  const { run, settlements } = await job.run(rows)
  expect([run.status, settlements.length, await job.paid(1), await job.openItems()]).toEqual(['settled', 1, [ROWS / 8 + 0.5], []])
  expect(run.reason).toContain(`${ROWS} of ${ROWS + 1} items had already been paid`)
  expect(await job.result(run.id)).toMatchObject({ outputs: { paid: [`inv-${ROWS + 1}`], skipped: { length: ROWS } } })
  expect(await failedChecks(await installation.engine.getEvidence(first.run.id))).toEqual([])
  expect(await failedChecks(await installation.engine.getEvidence(run.id))).toEqual([])
}, 300_000)

test('rows that cannot be paid hold up only themselves, have one item each, and outlive the list', async () => {
  const job = await openJob({ operators: [] })
  const amounts = { 1: '600', 2: '600', 3: 'ten', 4: '5' }
  const id = await job.start(amounts)
  expect([await replaySignedCalls(deps, id), await replaySignedCalls(deps, zeroHash)], 'no committee, and no run').toEqual([
    undefined,
    undefined,
  ])
  const { run } = await job.finish(id)
  expect(await replaySignedCalls(deps, id)).toMatchObject({
    reports: [{ slot: 0, chain: CHAIN }],
    items: ['1', '2', '3', '4'].map((id) => ({ id, key: keccak256(stringToHex(id)) })),
    held: [
      { id: '2', note: expect.stringMatching(/^Held back: .*600/) },
      { id: '3', note: expect.stringContaining('“ten”') },
    ],
  })
  expect(await job.result(run.id)).toMatchObject({
    outputs: { paid: ['1', '4'], summary: 'Paid 2 items: 1, 4. 2 items of the list are not paid.' },
  })
  const again = await job.run(amounts)
  expect([again.run.status, await failedChecks(await installation.engine.getEvidence(again.run.id))]).toEqual(['skipped', []])
  expect(await job.reasons()).toEqual([
    expect.stringMatching(`^Item “2”: It needs 600, and the allowance has 395 left. Not carried out: Send 600 .* to ${payeeOf(2)}`),
    expect.stringMatching(/^Item “3”: .*“ten”/),
  ])
  await job.run({ 1: '601' })
  await job.run({ 1: '602' })
  expect(await job.reasons()).toEqual([
    expect.stringMatching(/^Item “1”: The same id was used before .* Send 602 /),
    expect.stringMatching(`^Item “2”: The row has left the list unpaid. Not carried out: Send 600 .* to ${payeeOf(2)}`),
    'Item “3”: The row has left the list unpaid.',
  ])
  const args = [job.account.job, [keccak256(stringToHex('2'))]] as const
  await job.safe.callModule(encodeFunctionData({ abi: safeCallsAbi, functionName: 'markDone', args }))
  await payments.expire()
  await job.run({ 1: '600', 3: '10' })
  expect([await job.paid(1, 2, 3, 4), await job.openItems()]).toEqual([[600, 0, 10, 5], []])
})

test('messages pay their lists without counting a row in flight twice, or paying another spelling of its id', async () => {
  const hook = { auth: 'ed25519', publicKey: senderKey, payload: 'fields', fields: { rows: 'json' }, sample: '{"rows":[]}' }
  const graph = ({ address, token }) =>
    graphOf({ in: ['webhook@2', hook], pay: ['safe-calls@3', { ...payListSettings({ safe: address, token }), maxItems: 1 }] }, [
      'in.rows > pay.items',
    ])
  const job = await openJob({ graph })
  const send = async (...rows: object[]) =>
    (await started(installation.engine.deliver(job.queue.id, signedMessage(JSON.stringify({ rows }), clock.nowMs())))).run
  await job.finish(await send(row('first', 1, '1')))
  await miner.setAutomine(false)
  const first = await send(row('aBc', 2, '400'), row('d', 3, '400'))
  await job.until(first, ({ settlements }) => settlements.length === 2)
  const second = await send(row('d', 3, '400'), row('AbC', 2, '1'), row('e', 4, '400'), row('f', 5, '199'))
  await job.until(second, ({ settlements }) => settlements.length === 1)
  await miner.mine({ blocks: 1, interval: 0 })
  await miner.setAutomine(true)
  expect([(await job.finish(first)).run.status, (await job.finish(second)).run.status]).toEqual(['settled', 'settled'])
  expect(await job.result(first)).toMatchObject({ outputs: { paid: ['aBc', 'd'] } })
  expect(await job.paid(2, 3, 4, 5)).toEqual([400, 400, 0, 199])
  expect(await job.reasons()).toEqual([expect.stringContaining('another spelling of “aBc”'), expect.stringContaining('has 199 left')])
})

test('an upgrade keeps the paid ids, and refuses their other spellings unless ids are case-sensitive', async () => {
  const named = (...args) => ({ ...payments.listGraph(...args), name: 'A feed' })
  const job = await openJob({ graph: named })
  await job.run([row('inv-7', 1, '20'), row('inv-8', 2, '20')])
  await job.queue.upgrade(named(job.safe, { maxItems: 10 }))
  const rows = [row('INV-7', 1, '20'), row('inv-8 ', 2, '20'), row('inv-8', 2, '20')]
  await job.run(rows)
  expect([await job.paid(1, 2), (await job.openItems()).length]).toEqual([[20, 20], 2])
  await job.queue.upgrade(named(job.safe, { caseSensitiveIds: true }))
  await job.run(rows)
  expect([await job.paid(1, 2), await job.reasons()]).toEqual([[40, 20], [expect.stringMatching(/^Item “inv-8 ”/)]])
})

test('reports that failed for want of a grant are replaced by a run that splits their rows differently', async () => {
  const job = await openJob({ settings: { maxItems: 2 }, isSetUp: false })
  const { run } = await job.run({ 2: '1', 3: '1', 4: '1' })
  expect([run.status, (await job.openItems()).length]).toEqual(['failed', 2])

  const task = await memberTask(deps, await job.load(run.id))
  const otherRows = { ...(await deps.store.agreement(run.id)), dueRows: { pay: [0] } }
  await expect(deps.nodes.attest({ ...task, worker: task.prepared.committee.members[0] }, otherRows)).rejects.toMatchObject({
    code: 'bound_elsewhere',
  })

  await payments.expire()
  await job.setUp()
  await job.run({ 1: '1', 2: '1', 3: '1', 4: '1' })
  expect([await job.paid(1, 2, 3, 4), await job.openItems()]).toEqual([[1, 1, 1, 1], []])
})

test('a run waits while the module cannot be read, and then keeps its rows as items', async () => {
  const job = await openJob()
  const chain = chainOf(deps, CHAIN)
  const { call } = chain
  const down = new Fault('chain_unreachable', 'The node is down.', { remedy: 'Check the node.', retry: true })
  const outage = vi
    .spyOn(chain, 'call')
    .mockImplementation((query, at) => (query.to === SAFE_CALLS_ADDRESS ? Promise.reject(down) : call(query, at)))
  const run = await job.start({ 1: '10' })
  await job.until(run, (detail) => detail.run.reason.includes('waits until the Safe’s paid ids can be read'))
  await payments.pass((await job.load(run)).terms.validityMs / 2)
  await job.finish(run)
  expect(await job.reasons()).toEqual([expect.stringContaining('did not show whether it is paid')])
  outage.mockRestore()
  await job.run({ 1: '10' })
  expect([await job.paid(1), await job.openItems()]).toEqual([[10], []])
})

test.each([['simulated workers', [], 1_000], ...(IS_FULL_RUN ? [['nodes', OPERATORS, 2_000]] : [])])(
  '171 recipients, one blocked, through a kill and a restore: 170 once each, one open item (%s)',
  async (_, operators, firstId) => {
    const database = await openModelDatabase(
      installation.engine.settings.databaseUrl,
      OPERATORS.map(({ address }) => address),
    )
    onTestFinished(() => database.close())
    const [ids, blocked] = [range(171, firstId), firstId + 30]
    await miner.setCode({ address: payeeOf(blocked), bytecode: '0x5f5ffd' })
    const rows = ids.map((id) => row(id, id, '0.01'))
    const settings = { calls: [{ action: 'pay', allowance: '10' }] }
    const graph = (safe) => {
      const manual = payments.listGraph(safe, settings)
      return { ...manual, nodes: manual.nodes.with(0, { ...manual.nodes[0], brick: 'cron', config: { expression: '0 9 15 * *' } }) }
    }
    await payments.restart()
    const job = await openJob({ graph, operators })
    const reopen = () => payments.deploy(job.safe, graph(job.safe), operators, job.queue.id)
    const balances = () => Promise.all(ids.map((id) => job.safe.wallet.client.getBalance({ address: payeeOf(id) })))
    await job.run(rows.slice(0, 1))
    const [fromMs, backup] = [clock.nowMs(), await database.backUp()]

    // Each engine stores nothing more after three of the nine reports.
    async function untilKilled({ queue }) {
      const { store } = payments.coordinator.deps
      const { reserve } = store
      const killed = () => Promise.reject(new Error('Killed.'))
      const [reserving, advancing] = [vi.spyOn(store, 'reserve'), vi.spyOn(store, 'advance')]
      let sent = 0
      reserving.mockImplementation((transaction) => {
        if (transaction.purpose !== 'settlement' || ++sent <= 3) return reserve(transaction)
        advancing.mockImplementation(killed)
        return killed()
      })
      await vi.waitFor(() => expect(queue.step()).rejects.toThrow('Killed.'), { timeout: 120_000 })
      for (const spy of [reserving, advancing]) spy.mockRestore()
    }
    await job.start(rows)
    await untilKilled(job)
    await payments.restart().then(reopen).then(untilKilled)
    expect((await balances()).filter(Boolean)).toHaveLength(121)

    await payments.pass(2_000)
    const restored = await payments.restart(async () => {
      const gap = { fromMs, toMs: clock.nowMs(), terms: backup.terms }
      await database.restore(backup, gap)
      return gap
    })
    const again = await reopen()
    await reconcileCalls(restored)
    await scanCalls(restored)
    expect((await database.openItems(job.queue.id)).map(({ key }) => key)).not.toContain('fence')
    expect((await again.run(rows)).run).toMatchObject({ status: 'settled', reason: expect.stringContaining('Paid 49 items') })
    await reconcileCalls(restored)
    expect(await balances()).toEqual(ids.map((id) => (id === blocked ? 0n : parseEther('0.01'))))
    expect(await job.reasons()).toEqual([expect.stringContaining(`Item “${blocked}”: Call 1 (send coins) failed`)])
  },
  300_000,
)
