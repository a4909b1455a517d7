import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest'
import type { ChainBlock, ChainContent, ChainInfo, ChainTransaction, Health, Problem, RelayedTransaction } from '@/app/_schemas'
import { handlers } from '@/app/_server/api/handlers'
import { deployGraph, feedGraph, type Installation, untilEnded } from '@/engine/runtime/testing/installation.fixture'
import { database } from '../database'
import { ask } from '../test-api'
import { serveInstallation } from '../testing/installed.fixture'

const {
  listBlocks: blocks,
  getChainContent: content,
  getTransaction: transaction,
  listTransactions: transactions,
  listChains: chains,
  getHealth: health,
} = handlers

const chain = 'eip155:31337'
let installation: Installation
let deployment: `0x${string}`
let run: `0x${string}`

beforeAll(async () => {
  installation = await serveInstallation()
  deployment = await deployGraph(installation, feedGraph(installation.source.origin), 4)
  const { engine, owner } = installation
  const started = await engine.act(owner.act('run', deployment))
  if (!started.run) throw new Error('No run began.')
  run = started.run
  await untilEnded(engine, run)
}, 180_000)
afterAll(() => installation.close())

const sent = async (query = '') =>
  (await ask<{ transactions: RelayedTransaction[]; more: boolean }>(transactions, { params: { chain }, query })).body

test('what was sent is listed with the run it settled and the sets and feeds it made', async () => {
  const { transactions: all, more } = await sent()
  expect(more).toBe(false)
  expect(all.map((one) => one.nonce)).toEqual(all.map((one) => one.nonce).sort((a, b) => b - a))
  expect(all.map((one) => one.for.purpose).sort()).toEqual(['feed', 'settlement', 'signer_set'])
  expect(all.find((one) => one.for.purpose === 'settlement')).toMatchObject({
    status: 'mined',
    for: { run: { id: run, number: 1, slot: 0 }, deployment: { id: deployment }, delivered: true },
  })
  expect(all.find((one) => one.for.purpose === 'signer_set')?.for).toMatchObject({ deployment: { id: deployment }, version: 1 })
})

test('a stalled chain is marked in the list of chains, and is down in the health report', async () => {
  onTestFinished(async () => void (await database().chainStall.deleteMany()))
  const stall = { block: 1_000_000, sinceMs: 1_795_357_920_000 }
  await database().chainStall.create({ data: { chain, name: 'Local chain', ...stall } })
  expect((await ask<{ chains: ChainInfo[] }>(chains)).body.chains).toMatchObject([{ state: 'up', stall }])
  expect((await ask<Health>(health)).body).toMatchObject({
    state: 'degraded',
    chains: [{ id: chain, state: 'down', problem: expect.stringContaining('no new block since block 1000000 of 2026-11-22 14:32 UTC') }],
  })
})

test('pages of it follow one another without a gap', async () => {
  const all = (await sent()).transactions
  const first = await sent('?limit=2')
  expect(first).toMatchObject({ more: true, transactions: all.slice(0, 2) })
  const rest = await sent(`?limit=2&before=${first.transactions[1]?.nonce}`)
  expect(rest).toMatchObject({ more: false, transactions: all.slice(2) })
})

test('a settlement is decoded: its call, its report and its events', async () => {
  const settled = (await sent()).transactions.find((one) => one.for.purpose === 'settlement')
  const { body } = await ask<ChainTransaction>(transaction, { params: { chain, hash: settled?.hash ?? '' } })
  expect(body).toMatchObject({ hash: settled?.hash, block: settled?.block, status: 'success', call: { name: 'settle' } })
  expect(body.call?.args).toContainEqual({ name: 'report.deployment', value: deployment })
  expect(body.call?.args).toContainEqual({ name: 'report.run', value: run })
  expect(body.events.map(({ event }) => event?.name)).toEqual(expect.arrayContaining(['Settled', 'AnswerUpdated']))
  expect(BigInt(body.feeWei)).toBe(BigInt(body.gasUsed) * BigInt(body.gasPriceWei))
})

test('blocks come newest first, and hold what was sent', async () => {
  const settled = (await sent()).transactions.find((one) => one.for.purpose === 'settlement')
  const list = async (query: string) => (await ask<{ blocks: ChainBlock[] }>(blocks, { params: { chain }, query })).body.blocks
  const from = (settled?.block ?? 0) + 1
  const around = await list(`?before=${from}&limit=3`)
  expect(around.map(({ number }) => number)).toEqual([from - 1, from - 2, from - 3])
  expect(around[0]?.transactions).toContain(settled?.hash)
  const newest = await list('?limit=1')
  expect(newest[0]?.number).toBeGreaterThanOrEqual(from - 1)
})

test('what is kept there has the feed with its answer, the signer set and the gas of settlements', async () => {
  const { body } = await ask<ChainContent>(content, { params: { chain } })
  expect(body.feeds).toMatchObject([
    { deployment: { id: deployment }, description: 'TEST / USD', now: { state: 'live', amount: '1999.25000000' } },
  ])
  expect(body.signerSets).toMatchObject([{ deployment: { id: deployment }, version: 1, members: 4, quorum: 3, status: 'registered' }])
  expect(body.spent.settlements).toBe(1)
  expect(BigInt(body.spent.wei)).toBeGreaterThan(BigInt(body.spent.gas))
})

test('what is not there is refused by name', async () => {
  const elsewhere = { chain: 'eip155:999999' }
  for (const handler of [content, transactions, blocks])
    expect((await ask<Problem>(handler, { params: elsewhere })).body.code).toBe('chain_unknown')
  const missing = await ask<Problem>(transaction, { params: { chain, hash: `0x${'12'.repeat(32)}` } })
  expect(missing).toMatchObject({ status: 404, body: { code: 'transaction_unknown' } })
  expect((await ask<Problem>(blocks, { params: { chain: 'here' } })).status).toBe(404)
})
