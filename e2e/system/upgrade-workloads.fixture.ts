// What an installation runs during a live upgrade. The price feed, the calls and the pay list’s message have earlier brick versions.
import path from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { expect } from '@playwright/test'
import { createPublicClient, type Hex, http, numberToHex, slice } from 'viem'
import { startLoopback } from '@/engine/adapters/http/loopback.fixture'
import { feedAbi } from '@/engine/contracts/abi.gen'
import { type Graph, graphSchema } from '@/engine/core'
import { openSafe, type TestSafe } from '@/engine/runtime/testing/safe.fixture'
import { createClient } from '@/engine/sdk/client'
import { grantJobs } from '@/scripts/release/grant-jobs.fixture'
import { RECEIVERS, setReceiver } from '@/scripts/release/interrupted/receivers'
import { sendMessage, signedMessage, waitFor } from '@/scripts/release/owner-actions'
import { THROWAWAY } from '@/scripts/release/throwaway'
import { FEED, graphOf, orders } from '@/scripts/release/workflows'
import { previousRelease, readReleased } from '../released/releases.fixture'

export interface Restart {
  fromMs: number
  untilMs: number
}

type Deploy = (graph: Graph) => Promise<{ id: Hex; targets: [{ address: Hex }] }>

/** The interval of the schedules, of new orders and of new rows. */
const ROUND_MS = 15_000
const POLL = { timeout: 240_000, intervals: [1_000] }
const ONE_TOKEN = 1_000_000n

/** Its heartbeat is shorter than its interval, so every run writes. */
const priceFeed = graphOf(
  'Price feed',
  [
    ['trigger', 'interval', 1, { everyMs: ROUND_MS, spreadMs: 0 }],
    ['oracle', 'price-oracle', 5, { pair: 'ETH/USD', demo: true }],
    ['agree', 'median', 1],
    ['gate', 'deviation', 2, { heartbeatMs: 1_000 }],
    FEED,
  ],
  ['trigger.run > oracle.run', 'oracle.price > agree.value', 'agree.value > gate.value', 'gate.value > feed.value', 'gate.pass > feed.run'],
)

/** The previous release’s template, with a Safe and a job of its own, and with `origin` as the source of its list and the receiver of its message. */
function payList({ address, token }: TestSafe, origin: string): Graph {
  const graphs = readReleased<Record<string, Graph>>(path.join(import.meta.dirname, '../released', previousRelease.commit), 'graphs.json')
  const text = JSON.stringify(graphs['public/templates/pay-list.json'])
    .replaceAll(numberToHex(0x5afe, { size: 20 }), address)
    .replaceAll(numberToHex(0x1234, { size: 20 }), token)
    .replace('Sample payouts', 'Invoices')
  const template = graphSchema.parse(JSON.parse(text))
  const nodes = template.nodes.map((node) => {
    if (node.id === 'trigger') return { ...node, brick: 'interval', version: 1, config: { everyMs: ROUND_MS } }
    return ['http-fetch', 'notify'].includes(node.brick) ? { ...node, config: { ...node.config, url: `${origin}/${node.id}` } } : node
  })
  return { ...template, nodes }
}

export type Workloads = Awaited<ReturnType<typeof startWorkloads>>

/** Serves a pay list. Once `deploy` has returned, it adds a row and sends an order in each round. All results are read from the chain. */
export async function startWorkloads(chainRpcUrl: string) {
  const chain = createPublicClient({ transport: http(chainRpcUrl), cacheTime: 0 })
  const safe = await openSafe(chainRpcUrl)
  await setReceiver({ chainRpcUrl }, 'orders', 'logs')
  const rows: { id: string; address: Hex; amount: string }[] = []
  const source = await startLoopback((request, response) => {
    response.setHeader('content-type', 'application/json').end(JSON.stringify(request.method === 'GET' ? { payouts: rows } : {}))
  })
  let feed: { address: Hex; abi: typeof feedAbi }
  let isSending = true
  let sending = Promise.resolve()

  /** A sender repeats a message until the installation has accepted it. */
  async function sendWork(url: string, webhook: Hex) {
    while (isSending) {
      const n = rows.length + 1
      rows.push({ id: `inv-${n}`, address: `0x${'77'.repeat(18)}${n.toString(16).padStart(4, '0')}`, amount: '1' })
      const message = signedMessage(THROWAWAY.sender, { id: String(n) }, Date.now())
      await waitFor(`order ${n} to be accepted`, () => sendMessage(url, webhook, message).catch(() => undefined))
      await sleep(ROUND_MS)
    }
  }

  const latestRound = async () => (await chain.readContract({ ...feed, functionName: 'latestRoundData' }).catch(() => [0n]))[0]
  const readPayments = () => Promise.all(rows.map(({ address }) => safe.tokensOf(address)))
  async function readOrders() {
    const calls = await chain.getLogs({ address: RECEIVERS.orders, fromBlock: 0n })
    return calls.map(({ data }) => Number(slice(data, 4, 36)))
  }

  return {
    host: new URL(source.origin).host,

    async deploy(url: string, deploy: Deploy) {
      const list = await deploy(payList(safe, source.origin))
      await grantJobs({ client: createClient({ url }) }, safe, list.id)
      const webhook = await deploy(orders('Orders', RECEIVERS.orders))
      const prices = await deploy(priceFeed)
      feed = { address: prices.targets[0].address, abi: feedAbi }
      sending = sendWork(url, webhook.id)
      return { payList: list.id, orders: webhook.id, priceFeed: prices.id }
    },

    /** Waits until the next order and the next row are paid, and the feed has three more rounds. */
    async expectProgress() {
      const [next, round] = [rows.length, await latestRound()]
      await expect.poll(readOrders, POLL).toContain(next + 1)
      await expect.poll(async () => (await readPayments())[next], POLL).toBe(ONE_TOKEN)
      await expect.poll(latestRound, POLL).toBeGreaterThan(round + 2n)
    },

    /** Returns the due times from the first restart on that have no round, unless they are within one interval of a restart. */
    async findMissedRounds(restarts: readonly Restart[]): Promise<string[]> {
      const rounds = Array.from({ length: Number(await latestRound()) }, (_, at) => BigInt(at + 1))
      const data = await Promise.all(rounds.map((round) => chain.readContract({ ...feed, functionName: 'getRoundData', args: [round] })))
      const dueOf = (ms: number) => ms - (ms % ROUND_MS)
      const written = data.map(([, , startedAt]) => dueOf(Number(startedAt) * 1_000))
      const missed: string[] = []
      for (let dueMs = dueOf(Math.min(...restarts.map(({ fromMs }) => fromMs))); dueMs < Math.max(...written); dueMs += ROUND_MS) {
        const meetsRestart = restarts.some(({ fromMs, untilMs }) => dueMs + ROUND_MS > fromMs && dueMs < untilMs + ROUND_MS)
        if (!meetsRestart && !written.includes(dueMs)) missed.push(new Date(dueMs).toISOString())
      }
      return missed
    },

    /** Stops adding work, and waits until all of it is done. */
    async expectEachPaidOnce() {
      isSending = false
      await sending
      await expect.poll(readOrders, POLL).toEqual(rows.map((_, at) => at + 1))
      await expect.poll(readPayments, POLL).toEqual(rows.map(() => ONE_TOKEN))
    },

    async close() {
      isSending = false
      await source.close()
    },
  }
}
