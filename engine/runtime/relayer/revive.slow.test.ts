import { createWalletClient, http, parseEther, toFunctionSelector } from 'viem'
import { afterAll, expect, test, vi } from 'vitest'
import { Fault } from '../../../bricks/kit'
import { asReviveNode } from '../../adapters/evm/revive-node.fixture'
import { anchorAbi, feedAbi } from '../../contracts/abi.gen'
import { CHAIN, deviation, feedWrite, openQueue, rowGraph } from '../coordinator/queue.fixture'
import { MINUTE_MS, OPERATORS, openQueueSuite } from '../coordinator/queue-suite.fixture'
import { chainOf } from '../deps'
import { deployGraph, guardedGraph, pressRun, readerOf } from '../testing/installation.fixture'
import { revertingWith } from '../testing/receivers.fixture'
import { minerOf } from '../testing/saved-chain.fixture'
import { secondGeneration } from '../testing/second-generation.fixture'

vi.setConfig({ testTimeout: 240_000 })

const node = asReviveNode()
const { coordinator, pass, openItems, openOrders } = await openQueueSuite({}, { finalityLag: 3, rpc: { fetch: node.fetch } })
afterAll(() => coordinator.close())

const { installation } = coordinator
const [chain, reader, miner] = [chainOf(coordinator.deps, CHAIN), readerOf(installation), minerOf(installation.anvil.url)]
const SETTLE = toFunctionSelector(anchorAbi.find(({ name }) => name === 'settle'))
const OUTSIDER = `0x${'5e'.repeat(20)}`
await miner.impersonateAccount({ address: OUTSIDER })
await miner.setBalance({ address: OUTSIDER, value: parseEther('1') })

/** Has a Polkadot account submit the next report first, without the feed `starved`. With `isHeld`, the relayer never sends that report. */
function submitNatively({ isHeld, starved }) {
  vi.restoreAllMocks()
  const { simulate } = chain
  const taken = { data: undefined }
  vi.spyOn(chain, 'simulate').mockImplementation(async (call) => {
    if (!taken.data && call.data.startsWith(SETTLE)) {
      const bytecode = starved && (await reader.getCode({ address: starved }))
      if (starved) await miner.setCode({ address: starved, bytecode: revertingWith('no weight') })
      const wallet = createWalletClient({ account: OUTSIDER, transport: http(installation.anvil.url) })
      const hash = await wallet.sendTransaction({ ...call, gas: 5_000_000n, chain: null })
      node.native.add(hash)
      await reader.waitForTransactionReceipt({ hash, pollingInterval: 20 })
      if (starved) await miner.setCode({ address: starved, bytecode })
      taken.data = call.data
    }
    if (isHeld && call.data === taken.data) throw new Fault('chain_unreachable', 'The request was dropped.', { remedy: '', retry: true })
    return simulate(call)
  })
  return taken
}

test.each([false, true])('the next run writes a feed that was left out, although its value has not moved (held: %s)', async (isHeld) => {
  const graph = guardedGraph(installation.source.origin)
  graph.nodes.push({ ...graph.nodes.find(({ id }) => id === 'write'), id: 'write2' })
  graph.wires.push(...graph.wires.filter(({ to }) => to.node === 'write').map(({ from, to }) => ({ from, to: { ...to, node: 'write2' } })))
  Object.assign(
    graph.nodes.find(({ id }) => id === 'guard'),
    { version: deviation.version },
  )
  const id = await deployGraph(installation, graph, 4, secondGeneration(OPERATORS, { group: true }))
  const queue = await openQueue(coordinator, graph, {}, id)
  const feeds = Object.values((await installation.engine.getDeployment(id)).targets).map(([{ receiver }]) => receiver)
  const answers = () => Promise.all(feeds.map((address) => reader.readContract({ address, abi: feedAbi, functionName: 'latestAnswer' })))
  installation.setPrice('1')
  await pressRun(installation, id).then(queue.finish)

  installation.setPrice('2')
  const taken = submitNatively({ isHeld, starved: feeds[1] })
  // While nothing becomes final, the engine has no record of the outsider’s delivery.
  const stalled = vi.spyOn(chain, 'final').mockResolvedValue(await chain.block((await chain.head()).number - 3n))
  await pressRun(installation, id)
  await vi.waitUntil(() => queue.step().then(() => taken.data), { timeout: 40_000 })
  expect(await answers()).toEqual([200_000_000n, 100_000_000n])
  await pressRun(installation, id)
  await expect.poll(() => queue.step().then(answers), { timeout: 40_000 }).toEqual([200_000_000n, 200_000_000n])
  stalled.mockRestore()
  expect((await queue.finish()).at(-1).status).toBe('settled')
})

test('what a Polkadot account has submitted is made once, and a call is an open item because its values cannot be read', async () => {
  const [orders, feed] = [await openOrders(OPERATORS), await openQueue(coordinator, rowGraph(feedWrite), secondGeneration(OPERATORS))]
  for (const queue of [orders, feed])
    for (const isHeld of [false, true]) {
      submitNatively({ isHeld })
      const run = (await queue.send(isHeld ? 2 : 1).then(queue.finish)).at(-1)
      expect([run.status, run.reason, (await openItems(queue)).length]).toEqual(
        queue === feed
          ? ['settled', expect.not.stringContaining('ignored'), 0]
          : ['failed', expect.stringContaining('It is unknown whether'), isHeld ? 2 : 1],
      )
    }
  expect([await orders.paid(), await feed.rounds()]).toMatchObject([[[1, 2]], [{ value: 1 }, { value: 2 }]])
})

test('a receiver that burns its gas or loops fails its own call, which can be retried and is made once', async () => {
  const queue = await openOrders(OPERATORS)
  const [{ address }] = queue.receivers
  for (const [value, error] of ['outOfGas', 'timeout'].entries()) {
    node.exhausting.set(address, error)
    const run = (await queue.send(value).then(queue.finish)).at(-1)
    expect(run).toMatchObject({ status: 'failed', reason: expect.stringMatching(`${address}.* gas `) })
  }
  const [first] = await queue.finish()
  await expect(queue.retry(first.id, 0)).rejects.toMatchObject({ code: 'retry_too_early' })
  // The reports expire first, because the engine itself sends a valid one as soon as its receiver accepts it.
  await pass(5 * MINUTE_MS)
  await installation.node.finalize()
  node.exhausting.clear()
  await queue.send(2).then(queue.finish)
  expect([await queue.paid(), await openItems(queue)]).toMatchObject([[[2]], Array(2).fill({ kind: 'call', can_retry: true })])

  await queue.retry(first.id, 0).then(queue.finish)
  expect([await queue.paid(), await openItems(queue)]).toMatchObject([[[2, 0]], [{ run: 2 }]])
})
