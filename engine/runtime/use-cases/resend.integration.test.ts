import { decodeEventLog, parseEther } from 'viem'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { systemClock } from '../../adapters/clock/system-clock'
import { fundLocal } from '../../adapters/evm'
import { connect } from '../../adapters/prisma/connect'
import { createStore } from '../../adapters/prisma/store'
import { oracleAnchorAbi } from '../../contracts/abi.gen'
import type { Graph } from '../../graph/graph'
import type { Store } from '../../world'
import {
  deployGraph,
  feedGraph,
  type Installation,
  openInstallation,
  pressRun,
  readerOf,
  untilEnded,
} from '../testing/installation.fixture'
import { resendReports } from './resend'

let installation: Installation
let store: Store

beforeAll(async () => {
  installation = await openInstallation()
  store = createStore(installation.settings.databaseUrl)
  await installation.engine.start()
}, 60_000)
afterAll(async () => {
  await store.close()
  await installation.close()
})

/** A feed that two bricks write, so that a run has the slots 0 and 256. */
function twice(graph: Graph): Graph {
  const nodes = graph.nodes.flatMap((node) => (node.id === 'write' ? [node, { ...node, id: 'other' }] : [node]))
  const wires = graph.wires.flatMap((wire) => (wire.to.node === 'write' ? [wire, { ...wire, to: { ...wire.to, node: 'other' } }] : [wire]))
  return { ...graph, nodes, wires }
}

/** Slots of a run as the chain has them, one entry for each time that it settled. */
async function slotsOnChain(run: string): Promise<(number | undefined)[]> {
  const address = installation.settings.chains[0]?.anchor ?? '0x'
  const logs = await readerOf(installation).getLogs({ address, fromBlock: 0n })
  return logs.flatMap(({ data, topics }) => {
    const event = decodeEventLog({ abi: oracleAnchorAbi, data, topics, strict: false })
    return event.eventName === 'Settled' && event.args.run === run ? [event.args.slot] : []
  })
}

test('of a run that ended short, the owner has only the missing report sent again, once, and only while it is good', async () => {
  const { engine, owner, anvil, settings, source } = installation
  const [relayer] = await engine.relayers()
  const fund = (wei: bigint) => fundLocal(anvil.url, relayer?.address ?? '0x', wei)
  const deployment = await deployGraph(installation, twice(feedGraph(source.origin)), 4)
  const earlier = await pressRun(installation, deployment)
  expect((await untilEnded(engine, earlier)).run.status).toBe('settled')
  await fund(0n)
  const run = await pressRun(installation, deployment)
  await expect.poll(async () => (await engine.getRun(run)).run.reason, { timeout: 30_000 }).toMatch(/The relayer/)
  await expect(engine.resendReports(owner.key, run)).rejects.toMatchObject({ code: 'nothing_missing' })

  // As it ends under a clock that is ahead, with its first report on the chain.
  const client = await connect(settings.databaseUrl)
  await client.query(
    `insert into settlement (run_id, slot, chain, account, nonce, anchor, receiver, payload, report, data, status, valid_until_ms, created_ms, updated_ms)
      select $1, slot, chain, account, 1000000, anchor, receiver, payload, report, data, status, 0, 0, 0 from settlement where run_id = $2 and slot = 0`,
    [run, earlier],
  )
  await client.end()
  const atMs = Date.now()
  const ended = { end: 'partly_settled', reason: '1 of 2 reports did not reach their chain.', code: 'settlement_expired' } as const
  const final = { slot: 0, hash: '0x', block: 1 }
  const events = [{ type: 'settlement.final', data: final } as const, { type: 'run.ended', data: ended } as const]
  expect(await store.advance({ run, from: ['settling'], to: 'partly_settled', atMs, endedMs: atMs, events })).toBe(true)

  const later = { store, clock: { ...systemClock, nowMs: () => atMs + 120_000 } }
  await expect(resendReports(later, owner.key, run)).rejects.toMatchObject({ code: 'settlement_expired' })
  await expect(engine.resendReports(`0x${'ab'.repeat(20)}`, run)).rejects.toMatchObject({ code: 'act_foreign' })

  await fund(parseEther('1'))
  const pressed = await Promise.allSettled([engine.resendReports(owner.key, run), engine.resendReports(owner.key, run)])
  expect(pressed.map(({ status }) => status).sort()).toEqual(['fulfilled', 'rejected'])
  await expect.poll(async () => (await store.run(run))?.status, { timeout: 30_000 }).toBe('settled')
  expect(await slotsOnChain(run)).toEqual([256])
  const done = await untilEnded(engine, run)
  expect(done.events.filter(({ type }) => type === 'run.reopened')).toMatchObject([{ data: { slots: [256] } }])
  expect(done.settlements).toMatchObject([
    { slot: 0, nonce: 1_000_000 },
    { slot: 256, status: 'final', delivered: true },
  ])
}, 120_000)
