// Two web apps, two engines, four operators’ nodes and a synchronous standby lose one of their two machines. Only the chain is believed.
import { type Hex, publicActions } from 'viem'
import { expect, onTestFinished, test } from 'vitest'
import { startAnvil } from '@/engine/adapters/evm'
import { startLoopback } from '@/engine/adapters/http/loopback.fixture'
import { feedAbi } from '@/engine/contracts/abi.gen'
import { LOCAL_CHAIN } from '@/engine/host/node/chains'
import { runBy } from '@/engine/host/node/installation.fixture'
import { createTestNode } from '@/engine/host/node/node-process.fixture'
import { webhookGraph } from '@/engine/runtime/chaos/webhook-graphs.fixture'
import { bundleOf, createOwner, feedGraph, termsOf } from '@/engine/runtime/testing/installation.fixture'
import { minerOf } from '@/engine/runtime/testing/saved-chain.fixture'
import { createClient } from '@/engine/sdk/client'
import { RECEIVER, RECEIVER_CODE } from '../drill/outside.fixture'
import { startMachines } from './machines.fixture'
import { startSender } from './orders.fixture'

const MINUTE_MS = 60_000
const PATIENT = { timeout: 180_000, interval: 500 }
/** The default. A call that waited for its report to expire would miss every limit of this test. */
const VALIDITY_MS = 600_000

const ascending = (ids: readonly number[]) => ids.toSorted((a, b) => a - b)

/** Starts the machines and the nodes, and deploys a feed and a workflow that pays orders. */
async function goLive(name: string) {
  const anvil = await startAnvil({ blockTimeSeconds: 1, mixedMining: true })
  onTestFinished(anvil.stop)
  const chain = minerOf(anvil.url).extend(publicActions)
  await chain.setCode({ address: RECEIVER, bytecode: RECEIVER_CODE })
  // The price is the time in seconds, so the feed shows when its value was fetched.
  const source = await startLoopback((_, response) =>
    response.setHeader('content-type', 'application/json').end(`{"price":"${Math.floor(Date.now() / 1_000)}"}`),
  )
  onTestFinished(source.close)

  const machines = await startMachines(name, { CHAIN_RPC_URL: anvil.url, PHAT_ALLOW_HOSTS: source.host })
  const api = createClient({ url: machines.survivorUrl })
  const owner = createOwner((await api.getHealth()).instance)
  const options = { at: machines.url, rpc: { [LOCAL_CHAIN]: anvil.url }, owners: [owner.key], allow: [source.host] }
  const nodes = ['North', 'East', 'South', 'West'].map((name) => createTestNode({ name, ...options }))
  onTestFinished(() => Promise.all(nodes.map((node) => node.close())))
  for (const { name, address } of nodes) await api.addOperator({ body: { name, address } })
  await Promise.all(nodes.map((node) => node.start()))

  async function deploy(graph, terms = {}) {
    const signed = owner.deploy({ ...termsOf(bundleOf(graph), 4), ...runBy(nodes), validityMs: VALIDITY_MS, ...terms }, graph.name)
    const { id } = await api.deploy({ body: { graph, signed } })
    return api.getDeployment({ params: { id } })
  }
  const feed = await deploy(feedGraph(source.origin, { brick: 'interval', config: { everyMs: 10_000 } }))
  const targets = { pay: [{ chain: LOCAL_CHAIN, contract: RECEIVER }] }
  const orders = await deploy(webhookGraph({ webhook: 'hook', write: 'pay' }), { targets })
  // From here on, transactions wait for a block, so the loss finds some of them pending.
  await chain.setIntervalMining({ interval: 2 })
  const sender = startSender(`${machines.url}/api/v1/deployments/${orders.id}/hook`)
  onTestFinished(sender.close)

  const address: Hex = feed.targets[0].address
  return {
    machines,
    sender,
    /** The time at which the feed’s newest value was fetched. */
    fetchedMs: async () => Number(await chain.readContract({ address, abi: feedAbi, functionName: 'latestAnswer' })) / 1e5,
    paidOrders: async () => ascending((await chain.getLogs({ address: RECEIVER, fromBlock: 0n })).map(({ topics }) => Number(topics[0]))),
    feedFindings: async () => (await api.getDeployment({ params: { id: feed.id } })).health.findings.map(({ cause }) => cause),
    orderRuns: async () => (await api.listRuns({ query: { deployment: orders.id, limit: 100 } })).runs,
  }
}

test.for([
  ['primary', 'closed'],
  ['primary', 'silent'],
  ['standby', 'closed'],
  ['standby', 'silent'],
] as const)('the feed and the orders survive the machine of the %s, whose connections are %s', async ([role, loss], { annotate }) => {
  const { machines, sender, fetchedMs, paidOrders, feedFindings, orderRuns } = await goLive(`${role}-${loss}`)
  await expect.poll(fetchedMs, PATIENT).toBeGreaterThan(0)
  await expect.poll(async () => (await paidOrders()).length, PATIENT).toBeGreaterThan(1)

  await sender.sendBurst(8)
  await machines.loseMachine(role, loss)
  const writableMs = Date.now()
  const acceptedBefore = [...sender.accepted]
  // These waits outlast the minute, so that a failure says how long it took.
  const msUntil = async (check: Promise<unknown>) => check.then(() => Date.now() - writableMs)
  const [feedMs, ordersMs] = await Promise.all([
    msUntil(expect.poll(fetchedMs, PATIENT).toBeGreaterThan(writableMs)),
    msUntil(expect.poll(paidOrders, PATIENT).toEqual(expect.arrayContaining(acceptedBefore))),
  ])
  await annotate(`The feed was written after ${feedMs} ms, and the orders that had been accepted were paid after ${ordersMs} ms.`)
  expect.soft(feedMs).toBeLessThan(MINUTE_MS)
  expect.soft(ordersMs).toBeLessThan(MINUTE_MS)

  const allOrders = sender.finish()
  await expect.poll(() => ascending(sender.accepted), PATIENT).toEqual(allOrders)
  await expect.poll(paidOrders, PATIENT).toEqual(expect.arrayContaining(allOrders))
  // A second payment could come for as long as any run is under way.
  await expect.poll(async () => (await orderRuns()).filter(({ endedMs }) => endedMs === null), PATIENT).toEqual([])
  await expect.poll(fetchedMs, PATIENT).toBeGreaterThan(Date.now())
  expect(await paidOrders()).toEqual(allOrders)
  expect((await feedFindings()).includes('database_failover')).toBe(role === 'primary')
})
