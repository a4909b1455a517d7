import { parseEther } from 'viem'
import { afterAll, expect, test } from 'vitest'
import { manualCallsGraph } from '../../../workflow/compile/safe-calls.fixture'
import { safeFundsCheck } from '../../health/checks/safe-funds'
import { openSafe, type TestSafe } from '../../testing/safe.fixture'
import { minerOf } from '../../testing/saved-chain.fixture'
import { openPayments, payeeOf } from './payments.fixture'
import { readShortfalls } from './read-shortfall'

const payments = await openPayments()
afterAll(() => payments.close())
const { deps } = payments.coordinator

const PAY = { action: 'pay', allowance: '10' }
const fund = (safe: TestSafe, coins: string) => minerOf(payments.url).setBalance({ address: safe.address, value: parseEther(coins) })
const deployList = (safe: TestSafe, settings = {}) => payments.deploy(safe, payments.listGraph(safe, { calls: [PAY], ...settings }), [])
type Job = Awaited<ReturnType<typeof deployList>>

async function stateOf({ queue }: Job, options = {}): Promise<string> {
  const shortfalls = await readShortfalls(deps, queue.id, options)
  return shortfalls
    .map(({ state, amount, items }) => `${state} ${amount}: ${items.map((one) => (one.isPaying ? 'paying' : 'waiting')).sort()}`)
    .join()
}

async function findingsOf({ queue }: Job) {
  const readings = await safeFundsCheck.plan(deps, [{ id: queue.id }], 'full')
  return (await Promise.all(readings.map(({ read }) => read([])))).flat()
}

test('a list’s Safe is short by the sum of the rows that wait for funds, whatever else is open', async () => {
  const safe = await openSafe(payments.url)
  const job = await deployList(safe)
  await job.setUp()
  await fund(safe, '1')
  const row = (id: number, amount: string, to: string = payeeOf(id)) => ({ id, to, amount })
  const others = [row(3, '0.1', 'to follow'), row(4, '11')]
  await job.run([row(1, '2'), row(2, '1.5'), row(5, '3'), ...others])
  expect(await stateOf(job)).toBe('short 5.5 ETH: waiting,waiting,waiting')
  expect(await findingsOf(job)).toMatchObject([
    { headline: 'The Safe needs 5.5 ETH more.', remedy: expect.stringContaining(job.account.safe) },
  ])

  const listed = [row(1, '2'), row(2, '1.5'), ...others]
  await job.run(listed)
  expect(await stateOf(job)).toBe('short 2.5 ETH: waiting,waiting')
  await fund(safe, '3.5')
  expect([await stateOf(job), await findingsOf(job)]).toEqual(['funded 0 ETH: waiting,waiting', []])

  // The sum is the same before the first row’s transaction is mined, before it is final, and afterwards.
  await fund(safe, '2.5')
  const run = await job.start(listed)
  await job.until(run, (detail) => detail.run.status === 'settling')
  expect(await stateOf(job)).toBe('short 1 ETH: paying,waiting')
  await job.until(run, ({ settlements }) => settlements.some(({ blockNumber }) => blockNumber))
  expect(await stateOf(job)).toBe('short 1 ETH: paying,waiting')
  await job.finish(run)
  expect(await stateOf(job)).toBe('short 1 ETH: waiting')
})

test('two deployments of one owner share the Safe’s balance until one is closed, and a failed report counts too', async () => {
  const safe = await openSafe(payments.url)
  const [first, second] = [await deployList(safe), await deployList(safe, { job: 'ungranted' })]
  await first.setUp()
  await fund(safe, '1')
  await first.run({ 1: '2' })
  const { run } = await second.run({ 1: '3' })
  await payments.expire()
  await second.until(run.id, ({ events }) => events.some(({ type }) => type === 'settlement.failed'), true)
  expect(await findingsOf(first)).toMatchObject([{ headline: 'The Safe needs at least 1 ETH more.' }])
  await fund(safe, '2')
  expect([await stateOf(first, { revealsOthers: true }), await stateOf(second)]).toEqual(['short 3 ETH: waiting', ''])
  expect(await stateOf(first)).toBe('undefined an unknown amount: waiting')
  await second.queue.act('close')
  expect(await stateOf(first)).toBe('funded 0 ETH: waiting')
})

test('a report with several items and calls needs all of them', async () => {
  const safe = await openSafe(payments.url)
  const job = await deployList(safe, { calls: [PAY, { ...PAY, to: payeeOf(9), amount: '0.1' }] })
  await job.setUp()
  await fund(safe, '1')
  await job.run({ 1: '2', 2: '3' })
  expect(await stateOf(job)).toBe('short 4.2 ETH: waiting,waiting')
  await fund(safe, '5.2')
  expect(await stateOf(job)).toBe('funded 0 ETH: waiting,waiting')
})

test('a call without an id counts from its report until the chain shows it', async () => {
  const safe = await openSafe(payments.url)
  const calls = [{ ...PAY, to: payeeOf(1), amount: '2' }]
  const job = await payments.deploy(safe, manualCallsGraph({ safe: safe.address, job: 'rent', calls }), [])
  await job.setUp()
  await fund(safe, '0.5')
  await job.run()
  expect(await stateOf(job)).toBe('short 1.5 ETH: waiting')

  await fund(safe, '2.5')
  const run = await job.start()
  await job.until(run, (detail) => detail.run.status === 'settling')
  expect(await stateOf(job)).toMatch(/^(short|short at least|undefined up to) 1.5 ETH: waiting$/)
  await job.until(run, ({ settlements }) => settlements.some(({ blockNumber }) => blockNumber))
  expect(await stateOf(job)).toBe('short 1.5 ETH: waiting')
})
