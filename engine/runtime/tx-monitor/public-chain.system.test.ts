import { setTimeout as sleep } from 'node:timers/promises'
import { type Hex, keccak256, numberToHex, parseTransaction, zeroHash } from 'viem'
import { describe, expect, test, vi } from 'vitest'
import { refuse } from '../../adapters/evm/public-node.fixture'
import { FAR, longPoll, openFarChain } from '../testing/far-chain.fixture'

vi.setConfig({ testTimeout: 300_000, hookTimeout: 120_000 })

/** The one request a minute with which the engine checks a chain for a stall. */
const STALL_CHECK = 'eth_blockNumber'
const atOnce = { tag: 'latest', confirmations: 0, timeoutMs: 3_000 } as const

describe('a chain that answers like a public one', () => {
  test('is asked once a block at the most for its newest one, and only checked for a stall while nothing is written to it', async () => {
    const finalityLag = { noneBecause: 'Blocks that are mined in bulk would loosen the limit on requests per block.' }
    const { node, miner, clock, settle } = await openFarChain({ blockTimeSeconds: 2, finalityLag })
    const askedInAWhile = async () => {
      node.forget()
      await clock.advance(5_000)
      return [...node.asked].filter(([method]) => method !== STALL_CHECK)
    }
    await expect.poll(askedInAWhile, { timeout: 30_000 }).toEqual([])
    await settle()
    // The EVM adapter caches gas prices for half a block of real time, and the next run must not find them cached.
    await sleep(1_000)
    const from = await miner.getBlockNumber()
    node.forget()
    await settle()
    const blocks = Number((await miner.getBlockNumber()) - from) + 1
    const { head = 0, eth_maxPriorityFeePerGas: prices = 0, [STALL_CHECK]: _, ...rest } = Object.fromEntries(node.asked)
    const { eth_getTransactionCount: counts, eth_getBlockByNumber: others, ...once } = rest
    // A look at the price of gas reads the newest block too, and is made again where signing comes half a block later.
    expect([1, 2]).toContain(prices)
    expect(head - prices).toBeLessThanOrEqual(blocks)
    expect(counts).toBeLessThanOrEqual(blocks)
    expect(others).toBeLessThanOrEqual(2 * blocks)
    expect(once).toEqual({
      eth_estimateGas: 1,
      eth_getBalance: 1,
      eth_sendRawTransaction: 1,
      eth_getTransactionReceipt: 1,
    })
    node.forget()
    await clock.advance(12_000)
    expect([[], [[STALL_CHECK, 1]]]).toContainEqual([...node.asked])
  })

  test.each(['eip1559', 'legacy'] as const)(
    'and mines on demand, settles run after run with %s fees, each for what the one before paid',
    async (kind) => {
      const { settle } = await openFarChain({}, { fees: { kind, multiplier: 2, capWei: 500_000_000_000n } })
      const paid: bigint[] = []
      for (let i = 0; i < 4; i++) paid.push((await settle()).settlements[0]?.gasPriceWei ?? 0n)
      expect(paid[3]).toBeLessThanOrEqual(paid[0] ?? 0n)
    },
  )

  test('loses no settled run to a node that is behind, and waits for no block that only a receipt names', async () => {
    const { engine, node, answers, clock, press, settle } = await openFarChain({ blockTimeSeconds: 1 })
    const first = await settle()
    const behind = (first.settlements[0]?.blockNumber ?? 0n) - 1n
    answers.eth_getBlockByNumber = ([at], pass) =>
      at === 'latest' ? pass([numberToHex(behind), false]) : Number(at) > behind ? null : undefined
    answers.eth_getTransactionReceipt = async (params, pass) => {
      delete answers.eth_getTransactionReceipt
      return Object.assign({}, await pass(params), { blockHash: zeroHash })
    }
    node.forget()
    const next = await press()
    await expect.poll(() => clock.advance(500).then(() => node.asked.get('head')), { ...longPoll, interval: 100 }).toBeGreaterThan(3)
    delete answers.eth_getBlockByNumber
    expect((await settle(next)).settlements[0]?.blockHash).not.toBe(zeroHash)
    expect((await engine.getRun(first.run.id)).events.map(({ type }) => type)).not.toContain('settlement.reorged')
  })

  test('gives a cancelled settlement’s transfer the gas that the chain asks for, and counts it as spent', async () => {
    const { engine, store, miner, answers, relayer, press, settle, ended } = await openFarChain({}, { finality: atOnce })
    const before = await miner.getBalance({ address: relayer })
    await settle()
    answers.eth_sendRawTransaction = ([raw]) => {
      const { data, gas = 0n } = parseTransaction(raw as Hex)
      return data ? keccak256(raw as Hex) : gas < 90_000n ? refuse('intrinsic gas too low')() : undefined
    }
    const run = await press()
    const { nonce } = await vi.waitUntil(async () => (await engine.getRun(run)).settlements[0], longPoll)
    answers.eth_estimateGas = () => numberToHex(90_000)
    const newest = async () => (await store.transactions(FAR, relayer, [nonce])).at(-1)?.hash ?? '0x'
    const hash = await newest()
    await engine.pushTransaction({ chain: FAR, nonce, hash, act: 'cancel' })
    expect((await ended(run)).run.status).toBe('failed')
    const paidWei = before - (await miner.getBalance({ address: relayer }))
    await expect.poll(async () => (await engine.viewBudgets(FAR)).spentWei, { timeout: 20_000 }).toBe(paidWei)
  })
})
