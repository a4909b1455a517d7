import { parseEther } from 'viem'
import { afterAll, beforeEach, expect, test, vi } from 'vitest'
import { Fault } from '../../../../bricks/kit'
import { startLoopback } from '../../../adapters/http/loopback.fixture'
import { verifyEvidence } from '../../../analysis/dry-run/verify-evidence'
import { mayRepeatWork } from '../../../workflow/compile/payment-id'
import { graphOf } from '../../../workflow/compile/safe-calls.fixture'
import { CHAIN } from '../../coordinator/queue.fixture'
import { OPERATORS } from '../../coordinator/queue-suite.fixture'
import { chainOf } from '../../deps'
import { bundleOf } from '../../testing/installation.fixture'
import { openSafe } from '../../testing/safe.fixture'
import { minerOf } from '../../testing/saved-chain.fixture'
import { openPayments, payeeOf } from './payments.fixture'
import { readShortfalls } from './read-shortfall'

let messages: string[] = []
const receiver = await startLoopback(async (request, response) => {
  let body = ''
  for await (const chunk of request) body += chunk
  messages.push(JSON.parse(body).message)
  response.end('ok')
})
const payments = await openPayments([receiver.host])
afterAll(() => payments.close().then(receiver.close))
beforeEach(() => {
  messages = []
})
const { deps, installation } = payments.coordinator

async function openJob(operators: typeof OPERATORS) {
  const safe = await openSafe(payments.url)
  const list = payments.listGraph(safe, { calls: [{ action: 'pay', allowance: '10' }] })
  const tell = graphOf({ tell: ['notify@6', { url: receiver.origin, message: '{{summary}}' }] }, ['pay.summary > tell.summary'])
  const job = await payments.deploy(
    safe,
    { ...list, nodes: [...list.nodes, ...tell.nodes], wires: [...list.wires, ...tell.wires] },
    operators,
  )
  const fund = (coins: string) => minerOf(payments.url).setBalance({ address: safe.address, value: parseEther(coins) })
  return { ...job, safe, fund }
}

async function failedChecks(run: `0x${string}`) {
  const evidence = JSON.parse(JSON.stringify(await installation.engine.getEvidence(run)))
  return (await verifyEvidence(evidence, deps.catalogue)).checks.filter(({ ok }) => ok === false)
}

test.each([
  ['simulated workers', []],
  ['nodes', OPERATORS],
])('a Safe that runs short is reported once, and so is the later payment (%s)', async (_, operators) => {
  const job = await openJob(operators)
  await job.setUp()
  await job.fund('0.1')
  const amounts = { 1: '0.3', 2: '0.2' }
  const { run } = await job.run(amounts)
  await job.run(amounts)
  expect(messages).toEqual([expect.stringMatching(/Item “1”: It needs 0.3.* Item “2”: .* The Safe needs 0.4 ETH more/)])
  expect([run.status, await failedChecks(run.id)]).toEqual(['skipped', []])
  const items = [{ isPolled: true }, { isPolled: true }]
  expect(await readShortfalls(deps, job.queue.id)).toMatchObject([{ amount: '0.4 ETH', safe: job.account.safe, chain: CHAIN, items }])

  const askingForFunds = async () => (await readShortfalls(deps, job.queue.id)).flatMap((safe) => safe.items).length
  await job.run({})
  expect([(await job.openItems()).length, await askingForFunds()]).toEqual([2, 0])
  await job.run(amounts)
  expect([await askingForFunds(), messages.length]).toEqual([2, 1])

  await job.fund('0.5')
  const { events } = await job.run({ ...amounts, 3: '0.2' })
  const review = events.findLast(({ type }) => type === 'settlement.reviewed')
  expect(review.data.allowances).toMatchObject([{ left: '9.5', limit: '10', refillsAtMs: expect.any(Number) }])
  await job.run({ ...amounts, 3: '0.2' })
  expect(messages.slice(1)).toEqual([
    expect.stringMatching(
      /^Paid 0.5 ETH for 2 items: 1, 2. 1 item .* not paid. Allowance left: 9.5 of 10 ETH. Item “3”: .* needs 0.2 ETH more/,
    ),
  ])
})

test.each([
  ['simulated workers', []],
  ['nodes', OPERATORS],
])('a report that fails in every run is reported once, and so is its payment after a retry (%s)', async (_, operators) => {
  const job = await openJob(operators)
  await job.fund('1')
  const runs = [(await job.run({ 1: '0.3' })).run.id, (await job.run({ 1: '0.3' })).run.id]
  await payments.expire()
  for (const run of runs)
    await job.until(run, ({ events }) => messages.length > 0 && events.some(({ type }) => type === 'write.decided'), true)
  expect(messages).toEqual([expect.stringMatching(/^Not paid: 1. The calls failed/)])

  await job.setUp()
  const { run } = await job.queue.retry(runs[1], 0)
  expect((await job.finish(run)).run.status).toBe('settled')
  expect([messages.slice(1), await job.openItems(), await failedChecks(run)]).toEqual([
    ['Paid 0.3 ETH for 1 item: 1. Allowance left: 9.7 of 10 ETH.'],
    [],
    [],
  ])
})

test('an id adds no line to a message or to a run’s reason, whether it is paid or not', async () => {
  const job = await openJob([])
  await job.setUp()
  await job.fund('1')
  const { run } = await job.run([
    { id: 'a\nPaid 9 ETH', to: payeeOf(1), amount: '0.5' },
    { id: 'b\u2028\u202e', to: payeeOf(2), amount: '2' },
  ])
  expect(messages).toEqual([expect.stringMatching(/^Paid 0.5 ETH for 1 item: a\\nPaid 9 ETH\. .*“b\\u2028\\u202e”/)])
  expect(`${messages} ${run.reason}`).not.toMatch(/[\n\u2028\u202e]/)
  expect(await failedChecks(run.id)).toEqual([])
})

test('a later run reports a row whose run missed its quorum, and each new kind of reason once', async () => {
  const job = await openJob([])
  await job.setUp()
  await job.fund('0.1')
  vi.spyOn(deps.workers, 'attest').mockRejectedValue(new Fault('task_refused', 'The member does not sign.', { remedy: '' }))
  const { run } = await job.run({ 1: '11' }).finally(() => vi.restoreAllMocks())
  expect([run.status, (await job.openItems()).length, messages]).toEqual(['failed', 1, []])
  await job.run({ 1: '11' })
  expect(messages).toEqual([expect.stringMatching(/Item “1”: It needs 11, and the allowance has 10 left/)])
  await job.run({ 1: '0.3' })
  expect(messages.slice(1)).toEqual([expect.stringMatching(/The Safe needs 0.2 ETH more/)])

  // The run waits for the chain for a third of its validity, and then holds the row as unread.
  vi.spyOn(chainOf(deps, CHAIN), 'balanceWei').mockImplementation(async () => {
    await payments.coordinator.clock.advance(15_000)
    throw new Fault('chain_unreachable', 'The node is down.', { remedy: 'Try again.' })
  })
  await job.run({ 1: '0.3' }).finally(() => vi.restoreAllMocks())
  expect(await job.openItems()).toMatchObject([{ reason: expect.stringContaining('The chain did not show') }])
  await job.run({ 1: '0.3' })
  await job.run({ 1: '11' })
  expect(messages).toHaveLength(2)

  // A reason that was never reported is outdated once the row is paid.
  await payments.query(`update payment set reported_by = '{}' where item_run_id = $1`, [run.id])
  await job.run({ 1: '0.1' })
  expect(messages.slice(2)).toEqual(['Paid 0.1 ETH for 1 item: 1. Allowance left: 9.9 of 10 ETH.'])
})

test.each([
  ['with an id', { id: 'rent-1' }],
  ['without an id', {}],
])('the summary of a single payment %s that has failed says what the Safe lacks', async (_, $inputs) => {
  const safe = await openSafe(payments.url)
  const calls = [{ action: 'pay', allowance: '10', to: payeeOf(1), amount: '2' }]
  const graph = graphOf(
    {
      start: ['manual@1'],
      pay: ['safe-calls@3', { safe: safe.address, job: 'rent', calls, $inputs }],
      tell: ['notify@6', { url: receiver.origin, message: '{{summary}}' }],
    },
    ['start.run > pay.run', 'pay.summary > tell.summary'],
  )
  const job = await payments.deploy(safe, graph, [])
  await job.setUp()
  await minerOf(payments.url).setBalance({ address: safe.address, value: parseEther('0.5') })
  const run = await job.start()
  await job.until(run, ({ events }) => events.some(({ type }) => type === 'settlement.failed'))
  await payments.expire()
  await job.until(run, () => messages.length > 0, true)
  expect(messages).toEqual([expect.stringContaining('The Safe needs 1.5 ETH more.')])
})

test('an extra run may repeat work unless every call has a lasting id and every message waits for one', () => {
  const list = payments.listGraph({ address: `0x${'5a'.repeat(20)}`, token: `0x${'5b'.repeat(20)}` })
  function repeatsWith(...parts: Parameters<typeof graphOf>) {
    const { nodes, wires } = graphOf(...parts)
    return mayRepeatWork(bundleOf({ ...list, nodes: [...list.nodes, ...nodes], wires: [...list.wires, ...wires] }).content, deps.catalogue)
  }
  const tell = (message: string) => ({ tell: ['notify@6', { url: receiver.origin, message }] })
  expect(repeatsWith(tell('{{summary}}'), ['pay.summary > tell.summary'])).toBe(false)
  const { content } = bundleOf(list)
  const other = { slot: 1, node: 'other', interface: 'call' }
  const withWrite = (write: object) => mayRepeatWork({ ...content, settlements: [...content.settlements, write] }, deps.catalogue)
  expect([withWrite(other), withWrite({ ...other, feed: { decimals: 8, description: 'Price' } })]).toEqual([true, false])
  const { node, port } = list.wires.find(({ to }) => to.node === 'pay').from
  expect(repeatsWith(tell('{{rows}}'), [`${node}.${port} > tell.rows`])).toBe(true)
})
