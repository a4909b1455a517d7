// One of a chain’s two RPC URLs gets one fault after another, while a feed is written and each order is read and filled.
import { setTimeout as sleep } from 'node:timers/promises'
import fc from 'fast-check'
import { encodeFunctionData, type Hex, parseEther, parseUnits } from 'viem'
import { afterAll, beforeAll, expect, test, vi } from 'vitest'
import { connectChain, eventually, type TestChain } from './chain.fixture'
import { deskAbi } from './contracts.fixture'
import { startFaultyUrl, URL_FAULTS, type UrlFault } from './faulty-url.fixture'
import { startGeth } from './geth.fixture'
import { type Product, startProduct } from './product.fixture'
import { feedsGraph, ordersGraph } from './workflows.fixture'

const TIMEOUT_MS = 900_000
const MAX_DELAY_MS = 20_000
/** An event that a URL leaves out is found by the second rescan after it. */
const RESCANS_MS = 240_000
const FEED_EVERY_MS = 10_000
const METHODS = [
  ...['eth_getBlockByNumber', 'eth_call', 'eth_getLogs', 'eth_estimateGas'],
  ...['eth_sendRawTransaction', 'eth_getTransactionCount', 'eth_getTransactionReceipt', 'eth_maxPriorityFeePerGas'],
]
const pairs = URL_FAULTS.filter((kind) => kind !== 'drops transactions').flatMap((kind) => METHODS.map((method) => ({ kind, method })))
const [sampled] = fc.sample(fc.shuffledSubarray(pairs, { minLength: 12, maxLength: 12 }), 1)
/** These are always tried, because an empty result is also a valid one. */
const EMPTY_READS = ['eth_call', 'eth_getLogs'].map((method) => ({ kind: 'answers empty', method }))
const FAULTS: UrlFault[] = [...URL_FAULTS.map((kind) => ({ kind })), ...EMPTY_READS, ...sampled]

let node: Awaited<ReturnType<typeof startGeth>>
let urls: Awaited<ReturnType<typeof startFaultyUrl>>[]
let chain: TestChain
let product: Product
let desk: Hex
let feed: Awaited<ReturnType<Product['deploy']>>
let orders: typeof feed
let usual: { feedMs: number; orderMs: number }
const ordered: bigint[] = []

const listFilled = () => chain.client.readContract({ address: desk, abi: deskAbi, functionName: 'filled' })

async function timeUntil(check: () => Promise<void>): Promise<number> {
  const startMs = performance.now()
  await vi.waitFor(check, { timeout: 2 * RESCANS_MS, interval: 500 })
  return Math.round(performance.now() - startMs)
}

/** Moves the price and places an order. Returns how long each took to reach the chain, once the order’s run has ended. */
async function measure() {
  const id = BigInt(ordered.length + 1)
  ordered.push(id)
  product.source.prices.set('/price', 100 + ordered.length)
  const isWritten = async () =>
    expect((await chain.untilRounds(feed.addresses[0], 1)).at(-1).args.answer).toBe(parseUnits(`${100n + id}`, 8))
  const [feedMs, orderMs] = await Promise.all([
    timeUntil(isWritten),
    timeUntil(async () => expect(await listFilled()).toContain(id)),
    chain.send({ to: desk, data: encodeFunctionData({ abi: deskAbi, functionName: 'order', args: [id] }) }),
  ])
  const finalMs = await timeUntil(async () => expect((await orders.runs()).filter(({ status }) => status !== 'settled')).toEqual([]))
  return { feedMs, orderMs, finalMs }
}

beforeAll(async () => {
  // A full node would have pruned the state of an event that only the rescan finds, and the event would become an open item.
  node = await startGeth({ chainId: 7_331, hasGlamsterdam: false, isArchive: true })
  urls = [await startFaultyUrl(node.url), await startFaultyUrl(node.url)]
  chain = await connectChain(node.url)
  product = await startProduct(chain, { allow: urls.map(({ host }) => host) })
  await chain.send({ to: await product.setUpChain(urls.map(({ url }) => url)), value: parseEther('100') })
  desk = await chain.create('Desk')
  feed = await product.deploy(feedsGraph(chain.id, `http://${product.source.host}/price`, { everyMs: FEED_EVERY_MS, hasDeviation: true }))
  orders = await product.deploy(ordersGraph(chain.id, desk, { readsChain: true }))
  // The first writes also create contracts.
  await measure()
  usual = await measure()
  console.log('Without a fault:', usual)
}, TIMEOUT_MS)

afterAll(async () => {
  await product?.stop()
  for (const url of urls ?? []) url.close()
  await node?.stop()
})

test.for(FAULTS)('a URL $kind, for $method', { timeout: TIMEOUT_MS }, async (fault) => {
  // The fault goes to the URL that is in use, because an earlier fault may have demoted the first one.
  for (const url of urls) await url.setFault()
  await sleep(5_000)
  const [bad] = urls.toSorted((a, b) => b.counts.requests - a.counts.requests)
  await bad.setFault(fault)
  const took = await measure()
  const named = (await product.api.listChainNodes({ params: { chain: chain.id } })).nodes.find(({ host }) => host === bad.host)
  console.log(fault, took, `${bad.counts.faults} requests hit; the page says: ${named.problem ?? named.recentFault}`)

  const mayOmitLogs = fault.kind === 'answers empty' && (fault.method ?? 'eth_getLogs') === 'eth_getLogs'
  expect.soft(took.orderMs - usual.orderMs).toBeLessThanOrEqual(MAX_DELAY_MS + (mayOmitLogs ? RESCANS_MS : 0))
  expect.soft(took.feedMs - usual.feedMs).toBeLessThanOrEqual(MAX_DELAY_MS)
  expect.soft(took.finalMs - usual.finalMs).toBeLessThanOrEqual(MAX_DELAY_MS)
  if (!fault.method) expect.soft(named.problem ?? named.recentFault).toEqual(expect.any(String))
  expect(await listFilled()).toEqual(ordered)
  expect((await feed.runs()).filter(({ status }) => ['failed', 'refused'].includes(status))).toEqual([])
})

test('each price was written once', () =>
  eventually(async () => {
    const answers = (await chain.untilRounds(feed.addresses[0], ordered.length)).map(({ args }) => args.answer)
    expect(answers.slice(-ordered.length)).toEqual(ordered.map((id) => parseUnits(`${100n + id}`, 8)))
  }))
