import type { Hex } from 'viem'
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest'
import { bricks } from '../../../bricks'
import { readSighting } from '../../../bricks/kit'
import { encodeSs58 } from '../../../bricks/kit/chains/ss58'
import { excerptOf } from '../../../bricks/kit/substrate/excerpt'
import { resultsOf } from '../../../bricks/kit/substrate/fields'
import { BOB } from '../../../bricks/substrate-event/transfer.fixture'
import { systemClock } from '../../adapters/clock/system-clock'
import { withChainReads } from '../../adapters/evm'
import { createStore } from '../../adapters/prisma/store'
import { createSubstrateChain } from '../../adapters/substrate'
import { verifyEvidence } from '../../analysis/dry-run/verify-evidence'
import { phatFeedAbi } from '../../contracts/abi.gen'
import { startTestSubstrate } from '../../host/supervisor/substrate/test-node.fixture'
import { readerOf as chainReaderOf } from '../../protocol/chain-watch/reader'
import { nameOf, sightingKey } from '../../protocol/chain-watch/sighting'
import { chainOverHttp } from '../../protocol/observe/chain-reads'
import { triggerOf } from '../../protocol/schedule/due'
import { catalogueOf } from '../../workflow/compile/resolve'
import { type Graph, graphSchema } from '../../workflow/graph/graph'
import { bundleOf, deployGraph, type Installation, openInstallation, readerOf, untilEnded } from '../testing/installation.fixture'
import { LIGHTWEIGHT, spawnEngine } from '../testing/spawn-engine.fixture'

const PLANCK = 10n ** 12n
const soon = { timeout: 180_000, interval: 200 }

let node: Awaited<ReturnType<typeof startTestSubstrate>>
let installation: Installation

beforeAll(async () => {
  node = await startTestSubstrate({ finalityLag: 1 })
  installation = await openInstallation({ substrateChains: [node.settings] })
})
afterAll(() => Promise.all([installation.close(), node.close()]))

/** Writes the amount of each transfer to Bob of 2 tokens or more to a feed. Runtimes differ in the names of the event’s fields. */
async function transfersGraph(): Promise<Graph> {
  const chain = createSubstrateChain({ settings: node.settings })
  const { metadata } = await chain.runtimeAt((await chain.head()).hash)
  const entry = excerptOf(metadata, { kind: 'event', pallet: 'Balances', name: 'Transfer' })
  const [, to = '', amount = ''] = resultsOf(entry).map(({ name }) => name)
  const filter = { [to]: encodeSs58(BOB, 2), [amount]: '>= 2' }
  const config = { chain: node.settings.id, entry, arguments: filter, amounts: { [amount]: { decimals: 12, unit: '' } } }
  const position = { x: 0, y: 0 }
  const nodes = [
    { id: 'start', brick: 'substrate-event', version: 1, config, position },
    { id: 'write', brick: 'feed-write', version: 1, config: { decimals: 0, description: 'TRANSFER' }, position },
  ]
  const wires = [{ from: { node: 'start', port: amount }, to: { node: 'write', port: 'value' } }]
  return graphSchema.parse({ format: 'phat.graph/1', name: 'Transfers', nodes, wires, meta: {} })
}

async function startEngine() {
  const child = await spawnEngine(installation.settings, undefined, LIGHTWEIGHT)
  const kill = async () => {
    child.kill('SIGKILL')
    await child.ended
  }
  onTestFinished(kill)
  return { kill }
}

/** Sends Bob each amount, three to a block, among transfers that the filter excludes. Then finalizes them. */
async function transfer(amounts: readonly number[]) {
  const other: Hex = `0x${'07'.repeat(32)}`
  await node.transfer(BOB, PLANCK)
  await node.transfer(other, 50n * PLANCK)
  for (const [index, amount] of amounts.entries()) {
    await node.transfer(BOB, BigInt(amount) * PLANCK)
    if (index % 3 === 2) await node.build()
  }
  await node.build(2)
}

test('20 transfers give 20 runs although the engine is killed twice and the owner pauses, and members refuse an invented event', {
  timeout: 600_000,
}, async () => {
  const { engine, settings, owner } = installation
  const store = createStore(settings.databaseUrl, { connections: 1 })
  onTestFinished(() => store.close())
  const graph = await transfersGraph()
  let running = await startEngine()
  const deployment = await deployGraph(installation, graph, 4)
  const runs = async () => (await engine.listRuns({ deployment, limit: 100 })).sort((a, b) => a.number - b.number)
  const untilRuns = (count: number) => expect.poll(async () => (await runs()).length, soon).toBeGreaterThanOrEqual(count)
  const amounts = Array.from({ length: 20 }, (_, index) => index + 2)

  await transfer(amounts.slice(0, 8))
  await untilRuns(3)
  await running.kill()
  await transfer(amounts.slice(8, 14))
  running = await startEngine()
  await untilRuns(10)
  await transfer(amounts.slice(14, 17))
  await running.kill()
  await startEngine()
  await expect.poll(async () => (await runs())[16]?.status, soon).toBe('settled')
  await engine.act(owner.act('pause', deployment))
  await transfer(amounts.slice(17))
  const text = { version: 2, name: graph.name, address: owner.key }
  await engine.act(owner.sign({ ...owner.act('resume', deployment).act, text, catchUp: true }))
  await expect.poll(async () => (await runs()).map(({ status }) => status), soon).toEqual(amounts.map(() => 'settled'))

  const address = (await engine.getDeployment(deployment)).targets.write?.[0]?.receiver ?? '0x'
  const written = async () =>
    (await readerOf(installation).getContractEvents({ address, abi: phatFeedAbi, eventName: 'AnswerUpdated', fromBlock: 0n })).map(
      ({ args }) => Number(args.current),
    )
  expect(await written()).toEqual(amounts)
  const last = (await runs()).at(-1)?.id ?? '0x'
  expect(await verifyEvidence(await engine.getEvidence(last), catalogueOf(bricks))).toMatchObject({ ok: true })

  // The coordinator queues a transfer that never happened, and a real one whose recipient it has changed to Bob.
  const real = readSighting('substrate-event', (await runs())[0]?.input ?? null)
  const watch = triggerOf(bundleOf(graph).content, catalogueOf(bricks))?.watch
  const [cursor] = await store.chainCursors(node.settings.id)
  if (!watch || !cursor) throw new Error('The chain is not followed.')
  const changed = (await transfersIn(real.block.number)).findLast(({ index }) => index < real.event.index)?.index ?? 0
  const sighted = [changed, 999].map((index) => {
    const sighting = { ...real, event: { ...real.event, index } }
    return { key: sightingKey(watch, sighting), name: nameOf(watch, sighting), sighting, position: [index], untilMs: Date.now() + 600_000 }
  })
  await store.enqueueSightings([{ ...cursor, sighted }])
  await untilRuns(22)
  const refused = await Promise.all((await runs()).slice(20).map(({ id }) => untilEnded(engine, id, soon.timeout)))
  expect(refused.map(({ run }) => run)).toMatchObject([
    { status: 'refused', reason: expect.stringContaining('different contents') },
    { status: 'refused', reason: expect.stringContaining('no such event') },
  ])
  expect(await written()).toEqual(amounts)
})

async function transfersIn(block: number) {
  const http = withChainReads(
    { request: () => Promise.reject(new Error('Only the chain can be reached.')) },
    { nodes: [node.settings], clock: systemClock },
  )
  return (await chainReaderOf(chainOverHttp(http), node.settings.id).events(block, [{ pallet: 'Balances', name: 'Transfer' }])).events
}
