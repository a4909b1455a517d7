import { type Hex, numberToHex } from 'viem'
import { afterAll, beforeAll, expect, test } from 'vitest'
import type { Sighting } from '../../../bricks/kit'
import { watchOfBundle } from '../../protocol/chain-watch/bundle-watch.fixture'
import { type PlannedWatch, sightingKey } from '../../protocol/chain-watch/sighting'
import { openEmitter, PRICE_SET, wokenGraph } from '../chain-triggers/watched.fixture'
import { agreementOf } from '../runs/outcome'
import { bundleOf, deployGraph } from '../testing/installation.fixture'
import { startDueRun } from '../testing/runs.fixture'
import { openCoordinator, type TestCoordinator } from './coordinator.fixture'
import { observeRun, tasksOf } from './drive.fixture'

let coordinator: TestCoordinator
let chain: Awaited<ReturnType<typeof openEmitter>>

beforeAll(async () => {
  coordinator = await openCoordinator()
  chain = await openEmitter(coordinator.installation.anvil.url)
})
afterAll(() => coordinator.close())

const word = (number: number) => numberToHex(number, { size: 32 })
const watches: Record<Hex, PlannedWatch> = {}

async function deploy(...settings: Parameters<typeof wokenGraph>) {
  const graph = wokenGraph(...settings)
  const id = await deployGraph(coordinator.installation, graph, 4)
  watches[id] = watchOfBundle(bundleOf(graph), coordinator.deps.catalogue)
  return id
}

const onEvent = (config = {}) => deploy('chain-event', { contract: chain.receiver, event: PRICE_SET, where: { price: '>= 10' }, ...config })

async function emit(price: number): Promise<Sighting<'event'>> {
  await chain.emit(price)
  const log = (await chain.miner.getLogs({ address: chain.receiver, fromBlock: 0n })).at(-1)
  if (!log) throw new Error('Nothing was emitted.')
  const { timestamp } = await chain.miner.getBlock({ blockHash: log.blockHash })
  const block = { number: Number(log.blockNumber), hash: log.blockHash, timeMs: Number(timestamp) * 1000 }
  return { kind: 'event', block, log: { transaction: log.transactionHash, nth: 0, topics: log.topics, data: log.data } }
}

/** Starts a run for whatever the coordinator likes; what its first member is shown. */
async function taskFor(deployment: Hex, input: Sighting, key?: string) {
  const { deps } = coordinator
  const triggerKey = key ?? sightingKey(watches[deployment], input)
  const run = await startDueRun(deps.store, { deployment, triggerKey, input, atMs: deps.clock.nowMs() })
  const [task] = await tasksOf(deps, run)
  if (!task) throw new Error('The committee is empty.')
  return { ...task, run: { ...task.run, input } }
}

const show = async (...shown: Parameters<typeof taskFor>) => coordinator.members.observe(await taskFor(...shown))

test('an event that is not on the chain is refused, whichever part of it was made up', async () => {
  const id = await onEvent()
  const real = await emit(10)
  for (const change of [{ data: word(11) }, { nth: 1 }, { transaction: word(1) }, { topics: real.log.topics.with(1, word(1)) }])
    await expect(show(id, { ...real, log: { ...real.log, ...change } })).rejects.toMatchObject({ code: 'not_on_chain' })
  await expect(show(id, { ...real, block: { ...real.block, hash: word(1) } })).rejects.toMatchObject({ code: 'block_replaced' })
  await expect(show(id, { ...real, block: { ...real.block, timeMs: real.block.timeMs + 1000 } })).rejects.toThrow('a different timestamp')
  await expect(show(id, real, 'chain-event:again')).rejects.toThrow('not named after')
  await expect(show(await onEvent({ contract: numberToHex(1, { size: 20 }) }), real)).rejects.toThrow('has no such event')
  await expect(show(id, real)).resolves.toHaveProperty('signature')
  await expect(show(id, real, `${(await taskFor(id, real)).run.triggerKey}:v2`)).rejects.toThrow('observed the same')
})

test('an event that does not pass the filter is refused', async () => {
  await expect(show(await onEvent(), await emit(9))).rejects.toThrow('does not pass')
  await expect(show(await onEvent({ where: { caller: chain.receiver } }), await emit(10))).rejects.toThrow('does not pass')
})

test('an event is refused until its block has enough confirmations', async () => {
  const id = await onEvent({ confirmations: 100 })
  const event = await emit(10)
  await expect(show(id, event)).rejects.toThrow('not have enough')
  await chain.miner.mine({ blocks: 100, interval: 0 })
  await expect(show(id, event)).resolves.toHaveProperty('signature')
})

test('a false threshold crossing and a block outside the trigger’s interval are refused', async () => {
  const settings = { mode: 'call', contract: chain.receiver, function: 'price() returns (uint256)', decimals: 0, when: 'below', line: '10' }
  const id = await deploy('chain-threshold', settings)
  const [above, crossing, still] = [await emit(20), await emit(5), await emit(4)]
  const at = ({ block }: Sighting, value: number) => show(id, { kind: 'state', block, reading: word(value), crossed: true })
  await expect(at(above, 20)).rejects.toThrow('not beyond')
  await expect(at(above, 5)).rejects.toThrow('another value')
  await expect(at(still, 4)).rejects.toThrow('did not cross the threshold')
  await expect(at(crossing, 5)).resolves.toHaveProperty('signature')
  await expect(show(await deploy('new-block', { everyBlocks: 9_999 }), { kind: 'block', block: still.block })).rejects.toThrow(
    'not a multiple',
  )
})

test('a member signs for an event once, also when it comes again in another block', async () => {
  const id = await onEvent()
  const sign = async (event: Sighting) => {
    const task = await taskFor(id, event)
    await observeRun(coordinator, task.run.id)
    return coordinator.restart().attest(task, await agreementOf(coordinator.deps, task.run.id))
  }
  // No block may be under way while the chain is taken back.
  await chain.miner.setAutomine(true)
  const before = await chain.miner.snapshot()
  await expect(sign(await emit(77))).resolves.toHaveLength(2)
  await chain.miner.revert({ id: before })
  await chain.miner.mine({ blocks: 3, interval: 0 })
  await expect(sign(await emit(77))).rejects.toThrow('has already signed the same')
})

test('an event that is older than the backfill window is refused', async () => {
  const id = await onEvent({ backfillMs: 0 })
  const event = await emit(10)
  await chain.miner.mine({ blocks: 2, interval: 3_600 })
  await expect(show(id, event)).rejects.toThrow('older than the trigger’s backfill window')
})
