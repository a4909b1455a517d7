import { afterAll, expect, onTestFinished, test, vi } from 'vitest'
import { Fault } from '../../../bricks/kit'
import { CHAIN, dedupe, feedWrite, LOGGING, openQueue, pay, rowGraph } from '../coordinator/queue.fixture'
import { OPERATORS, openQueueSuite } from '../coordinator/queue-suite.fixture'
import { chainOf } from '../deps'
import { scanCalls } from '../fence/scan-loop'
import { openAccount } from '../relayer/open-account'
import { handOver } from '../signer-sets/handover-loop'
import { placeReceiver } from '../testing/receivers.fixture'
import { secondGeneration } from '../testing/second-generation.fixture'
import { openHome, type TestBackup } from '../use-cases/recovery/installations.fixture'
import { sendCopy } from './send-copy'

const { coordinator: base, pass, query } = await openQueueSuite(undefined, { finalityLag: 3 })
const { owner } = base.installation
const chain = chainOf(base.deps, CHAIN)
afterAll(() => base.close())

const orders = rowGraph(dedupe, pay)
const ordersWithFeed = {
  ...orders,
  nodes: [...orders.nodes, { ...feedWrite, id: 'feed', position: { x: 0, y: 0 } }],
  wires: [...orders.wires, { from: { node: 'in', port: 'value' }, to: { node: 'feed', port: 'value' } }],
}

const onOperators = secondGeneration(OPERATORS)
const carrying = { ...onOperators, carriesState: true }

/** Has simulated workers pay `values`, and hands the deployment over to operators with `upgrades`. They have yet to take over its state. */
async function changeOver(values: number[], { graph = orders, otherTargets = {}, upgrades = [carrying] } = {}) {
  const { address } = await placeReceiver(base.installation, LOGGING)
  const targets = { out: [{ chain: CHAIN, contract: address }], ...otherTargets }
  const queue = await openQueue(base, graph, { ...secondGeneration(), targets })
  for (const value of values) await queue.send(value).then(queue.finish)
  for (const terms of upgrades) await queue.upgrade(graph, terms)
  const handOverNewest = () => handOver(base.deps, queue.id, 1 + upgrades.length)
  await vi.waitFor(() => base.installation.node?.finalize().then(handOverNewest), { timeout: 40_000 })
  return { id: queue.id, graph, address }
}

// A recovery moves the nodes to another installation, so all deployments are made first.
const lost = await changeOver([1])
const absentFromBackup = await changeOver([1])
const unsearchable = await changeOver([1])
const upgradedAgain = await changeOver([1], { upgrades: [carrying, onOperators] })
const emptied = await changeOver([1], { upgrades: [{ ...onOperators, stateFrom: 0 }] })
const lostTwice = await changeOver([1])
const copied = await changeOver([1])
const withFeed = await changeOver([1], { graph: ordersWithFeed, otherTargets: { feed: [{ chain: CHAIN, contract: 'feed' }] } })
const unused = await changeOver([])
const carried = await changeOver([1])
const carriedAndLostTwice = await changeOver([1])
for (const { id } of [carried, carriedAndLostTwice]) for (const { address } of OPERATORS) await sendCopy(base.deps, id, { address })

/** Recovers a deployment on a new installation, or on one that is restored from `backup`. */
async function recover({ id, graph, address }: typeof lost, backup?: TestBackup) {
  await pass(10_000)
  const home = await openHome(base, OPERATORS, owner, backup)
  onTestFinished(() => home.close())
  for (const operator of OPERATORS) await home.reconnect(operator)
  await openAccount(home.deps, chain)
  await home.recover(id)
  const queue = await openQueue(home, graph, {}, id)
  const items = () => query('select * from open_item where deployment_id = $1 and closed_ms is null order by cause', [id], home)
  const fence = async () => (await items()).find(({ key }) => key === 'fence')
  return {
    ...queue,
    home,
    fence,
    scan: () => scanCalls(home.deps),
    paid: () => queue.paid(address),
    causes: async () => (await items()).map(({ cause }) => cause).filter((cause) => !['messages_lost', 'settings_lost'].includes(cause)),
    resume: async () => home.installation.engine.dismissOpenItems(owner.key, id, { runId: (await fence()).run_id, slot: -1, resume: true }),
  }
}

async function backUpEmptyInstallation() {
  const home = await openHome(base, OPERATORS, owner)
  return home.backUp().finally(home.close)
}

test.each([
  ['a new installation', lost, async () => undefined],
  ['a backup that lacks the deployment', absentFromBackup, backUpEmptyInstallation],
  ['a new installation, after an upgrade that did not repeat carriesState,', upgradedAgain, async () => undefined],
])('a repeated message is not paid again if a recovery on %s finds no state', async (_, deployment, backUp) => {
  const job = await recover(deployment, await backUp())
  await job.send(1, { key: 'repeat' })
  await job.send(2)
  const isHeldOrPaid = async () => (await job.step().then(job.fence)) !== undefined || (await job.paid()).length > 1
  await expect.poll(isHeldOrPaid, { timeout: 30_000 }).toBe(true)
  expect(await job.paid()).toEqual([1])
  expect(await job.causes()).toEqual(['calls_held', 'state_lost'])
  expect((await job.fence()).reason).toContain('has no record of: pay(1) to 0x')

  await job.resume().then(job.finish)
  expect([await job.paid(), await job.causes()]).toEqual([
    [1, 2],
    ['call_repeats', 'state_lost'],
  ])
})

test('a message from before the lost state is not paid again after a second recovery', async () => {
  const first = await recover(lostTwice)
  await first.scan().then(first.resume)
  await first.send(2).then(first.finish)

  const second = await recover(lostTwice)
  await second.send(1, { key: 'repeat' })
  const isHeldOrPaid = async () => (await second.step().then(second.fence)) !== undefined || (await second.paid()).length > 2
  await expect.poll(isHeldOrPaid, { timeout: 30_000 }).toBe(true)
  expect(await second.paid()).toEqual([1, 2])
  await second.resume()
  await second.send(3).then(second.finish)
  expect(await second.paid()).toEqual([1, 2, 3])
  expect(await second.causes()).toEqual(expect.arrayContaining(['call_repeats', 'state_lost']))
})

test('a node learns of a lost state with its copy, before any run', async () => {
  const { home, id } = await recover(copied)
  const [{ address }] = OPERATORS
  await sendCopy(home.deps, id, { address })
  const [{ stateLostMs }] = await home.deps.store.callScans([id])
  expect(await base.nodeJournal.kept(id, address, 'stateLoss', 1)).toMatchObject([{ rank: [stateLostMs, 0] }])
})

test('a second recovery holds no call if the operators had taken over the state', async () => {
  const first = await recover(carriedAndLostTwice)
  await first.send(2).then(first.finish)
  const second = await recover(carriedAndLostTwice)
  await second.scan()
  await second.send(3).then(second.finish)
  expect([await second.paid(), await second.causes()]).toEqual([[1, 2, 3], []])
})

test('calls are held if the chain cannot be searched for those of the lost state', async () => {
  const job = await recover(unsearchable)
  const logs = vi.spyOn(chain, 'logs').mockRejectedValue(new Fault('chain_refused', 'Method not found.', { remedy: '' }))
  onTestFinished(() => logs.mockRestore())
  await job.scan()
  expect((await job.fence()).reason).toContain('No RPC node')
  await job.resume()
  await job.send(2).then(job.finish)
  expect(await job.paid()).toEqual([1, 2])
})

test('a feed is written while the calls beside it are held', async () => {
  const job = await recover(withFeed)
  await job.scan()
  const runs = await job.send(2).then(job.finish)
  expect([runs.at(-1).status, await job.paid()]).toEqual(['partly_settled', [1]])
})

test.each([
  ['simulated workers had made no call', unused, ['state_lost']],
  ['the nodes return the state', carried, []],
])('no call is held if %s', async (_, deployment, causes) => {
  const job = await recover(deployment)
  await job.scan()
  await job.send(1, { key: 'repeat' })
  await job.send(2).then(job.finish)
  expect([await job.paid(), await job.causes()]).toEqual([[1, 2], causes])
})

test('a state that its owner has emptied does not count as lost', async () => {
  const job = await recover(emptied)
  await job.scan()
  expect(await job.causes()).not.toContain('state_lost')
})
