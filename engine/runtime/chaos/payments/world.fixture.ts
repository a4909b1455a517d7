import { concat, encodeFunctionData, type Hex, parseEther, toEventSelector } from 'viem'
import { ANCHOR_ADDRESS } from '../../../contracts/addresses.gen'
import { quirkyTokenAbi } from '../../../contracts/test/receivers.gen'
import type { Http } from '../../../interfaces'
import { chainOfUrl } from '../../../protocol/observe/chain-reads'
import { beaconReply } from '../../../simulator/market/beacon'
import { openSafe } from '../../testing/safe.fixture'
import { minerOf, testKey } from '../../testing/saved-chain.fixture'
import { openLaggingModel } from '../model/lagging-model.fixture'
import { count, type Tally } from '../model/ledger.fixture'
import { compilePayroll, payrollAbi } from '../payroll.fixture'
import { compileConsumer } from './consumer.fixture'
import { createEvents } from './events.fixture'
import { fieldsOf, isOfOrder, type Job, listedOrders, type Order } from './ledger.fixture'
import { compileToken, createTransferReader } from './token.fixture'
import { ORDER_EVENT, type Places, ROUND_MS, START_MS, type Workflow } from './workflows.fixture'

const BLOCK_MS = 6_000
/** This code emits its calldata as the data of `ORDER_EVENT`. */
const SHOP_CODE = concat(['0x365f5f377f', toEventSelector(ORDER_EVENT), '0x365fa100'])
const PAYROLL_CODE = compilePayroll()
const TOKEN_CODE = compileToken()

export type World = Awaited<ReturnType<typeof openWorld>>

/** Opens everything that outlasts a restore: the chain, the Safe, the sources and the receiver of the messages. */
export async function openWorld(finalityLag: number, tally: Tally) {
  const jobs: Job[] = []
  const request: Http['request'] = async ({ url, headers, body }) => {
    const reply = { status: 200, headers: { 'content-type': 'application/json' }, body: '{}', receivedAtMs: clock.nowMs() }
    const chainId = chainOfUrl(url)
    if (chainId) {
      const result = await (await substrate(chainId)).request(JSON.parse(String(body)))
      return { ...reply, body: JSON.stringify({ result }) }
    }
    const round = await beaconReply(clock.nowMs(), url)
    if (round) return { ...reply, ...round }
    const job = jobs.find(({ places }) => url.startsWith(places.origin))
    if (!job) throw new Error(`No job uses ${url}.`)
    if (url.endsWith('/messages')) return receive(job, String(body), headers?.['idempotency-key'] ?? '').then(() => reply)
    const list = listedOrders(job).map(fieldsOf)
    const salary = String(100 + (Math.floor(clock.nowMs() / ROUND_MS) % 60))
    return job.isSourceDown ? { ...reply, status: 404 } : { ...reply, body: JSON.stringify({ list, newest: list.at(-1)?.id, salary }) }
  }
  const model = await openLaggingModel({ startMs: START_MS - ROUND_MS, blockTimeMs: BLOCK_MS, finalityLag, sources: { request } })
  const { chain, clock, installation } = model
  const { substrate, emitOrder, eventsIn } = createEvents(chain, clock)
  const miner = minerOf(installation.anvil.url)
  const safe = await openSafe(installation.anvil.url)
  await miner.setCode({ address: safe.token, bytecode: TOKEN_CODE })
  await safe.wallet.send({
    to: safe.token,
    data: encodeFunctionData({ abi: quirkyTokenAbi, functionName: 'mint', args: [safe.address, 10n ** 15n] }),
  })
  const submitted = new Map<string, string | undefined>()

  const note = (job: Job, text: string) => void job.log.push(`${new Date(clock.nowMs()).toISOString().slice(8, 19)} ${text}`)

  const readTransfers = createTransferReader(chain, safe.token)
  const transfersOf = async (order: Order) => (await readTransfers()).filter((transfer) => isOfOrder(transfer, order))

  /** Reads from the recipient’s side how often an order has been paid, with any values that its row has had. */
  async function timesPaid({ workflow, places }: Job, order: Order): Promise<number> {
    if (workflow.transfers) return (await transfersOf(order)).length
    return (await chain.paidIds(places.payroll)).filter((id) => id === order.id).length
  }

  async function receive(job: Job, body: string, key: string) {
    const id = Number(/Paid ([\d,]+)/.exec(body)?.[1]?.replaceAll(',', ''))
    const order = job.orders.find((one) => one.id === id)
    note(job, `message: Paid ${id}`)
    count(tally, 'success messages')
    order?.announcements.add(key)
    if (!order || (await timesPaid(job, order)) === 0) job.faults.add(`Order ${id} was announced as paid, and was not paid.`)
  }

  return {
    ...model,
    jobs,
    safe,
    tally,
    note,
    timesPaid,
    transfersOf,
    /** Returns the transfers of any amount to a job’s recipients. No two jobs share one. */
    async transfersOfJob({ orders, places }: Job) {
      const recipients = orders.flatMap(({ values, formerValues }) => [values, ...formerValues].map(({ to }) => to))
      return (await readTransfers()).filter(({ to }) => to === places.shop || recipients.includes(to))
    },
    emitOrder,
    eventsIn,
    async createPlaces({ answers }: Workflow): Promise<Places> {
      const addressOf = (name: string): Hex => `0x${testKey(`${name} ${jobs.length}`).slice(-40)}`
      const [payroll, shop] = [addressOf('payroll'), addressOf('shop')]
      await miner.setCode({ address: payroll, bytecode: PAYROLL_CODE })
      await miner.setCode({ address: shop, bytecode: answers ? compileConsumer() : SHOP_CODE })
      return { origin: `https://job-${jobs.length}.example.com`, safe: safe.address, token: safe.token, payroll, shop }
    },
    setAboveThreshold: ({ places }: Job, isAbove: boolean) =>
      miner.setBalance({ address: places.shop, value: isAbove ? parseEther('2') : 0n }),
    /** Makes the token and every payroll refuse payments from the next block on, or accept them again. */
    async setRefusing(isRefusing: boolean) {
      await chain.send(safe.token, encodeFunctionData({ abi: quirkyTokenAbi, functionName: 'setReply', args: [isRefusing ? 2 : 0] }), true)
      for (const { places } of jobs)
        await chain.send(places.payroll, encodeFunctionData({ abi: payrollAbi, functionName: 'setLocked', args: [isRefusing] }), true)
    },
    /** Returns the run of each settlement and redelivery that the anchor has been seen to emit, even if a reorg has removed it. */
    async submittedRuns() {
      for (const { topics, data } of await chain.reader.getLogs({ address: ANCHOR_ADDRESS, fromBlock: 0n }))
        submitted.set([...topics, data].join(), topics[2])
      return [...submitted.values()]
    },
  }
}
