import { afterAll, beforeAll, expect, test, vi } from 'vitest'
import { bricks } from '../../../bricks'
import { refuse } from '../../adapters/evm/public-node.fixture'
import { verifyEvidence } from '../../analysis/dry-run/verify-evidence'
import { catalogueOf } from '../../workflow/compile/resolve'
import { bundleOf, type Installation, openInstallation, termsOf, untilEnded } from '../testing/installation.fixture'
import { openWatched, soon } from './watched.fixture'

const HOUR_MS = 3_600_000
vi.setConfig({ testTimeout: 180_000 })

let installation: Installation

beforeAll(async () => {
  installation = await openInstallation()
})
afterAll(() => installation.close())

const rangeOf = ([filter]: unknown[]) => {
  const { fromBlock, toBlock } = filter as { fromBlock?: string; toBlock?: string }
  return { from: Number(fromBlock), to: Number(toBlock), blocks: Number(toBlock) - Number(fromBlock) + 1 }
}

test('after a reorganisation of five blocks each event has run once, and one that was not final and is gone has not', async () => {
  const chain = await openWatched(installation)
  await chain.start()
  const hasty = await chain.onEvent({ where: { price: '< 100' } })
  const careful = await chain.onEvent({ where: { price: '< 100' }, confirmations: 6 })
  await chain.untilFollowed(careful)
  await chain.emit(1, 500)
  const before = await chain.miner.snapshot()
  await chain.emit(2, 3, 4)
  await chain.miner.mine({ blocks: 2, interval: 0 })
  await chain.untilWritten(hasty, [1, 2, 3, 4])

  chain.node.freeze(true)
  await chain.miner.revert({ id: before })
  await chain.miner.mine({ blocks: 1, interval: 0 })
  await chain.emit(2, 3, 5, 6)
  // So far that only going back finds them.
  await chain.miner.mine({ blocks: 20, interval: 0 })
  chain.answers.eth_getLogs = (params) => (rangeOf(params).blocks > 5 ? refuse('block range too high', -32_600)() : undefined)
  chain.node.freeze(false)
  await chain.untilWritten(hasty, [1, 2, 3, 4, 5, 6])
  await chain.untilWritten(careful, [1, 2, 3, 5, 6])
  const runs = await chain.runs(hasty)
  expect(runs).toHaveLength(6)

  const first = runs[0]?.id ?? '0x'
  await untilEnded(installation.engine, first)
  expect(await verifyEvidence(await installation.engine.getEvidence(first), catalogueOf(bricks))).toMatchObject({ ok: true })
  await expect(installation.engine.act(installation.owner.act('run', hasty))).rejects.toMatchObject({ code: 'run_needs_chain' })
})

test('a run waits while members cannot see its event, and one whose block is replaced meanwhile runs in the new one', async () => {
  const chain = await openWatched(installation)
  await chain.start()
  const id = await chain.onEvent()
  await chain.untilFollowed(id)
  chain.answers.eth_getLogs = (params) => (Number.isNaN(rangeOf(params).to) ? refuse('unknown block')() : undefined)
  const before = await chain.miner.snapshot()
  await chain.emit(1, 2)
  await chain.poll(() => chain.runs(id)).toMatchObject([{ status: 'observing', reason: expect.stringContaining('unknown block') }])
  await chain.miner.revert({ id: before })
  await chain.miner.mine({ blocks: 2, interval: 0 })
  await chain.emit(1, 2)
  delete chain.answers.eth_getLogs
  await chain.untilWritten(id, [1, 2])
  expect(await chain.runs(id)).toMatchObject([{ status: 'skipped', reason: expect.stringContaining('not any more') }, {}, {}])
})

test('an hour without an engine is made up for on a free plan, as far as the owner wants, and the rest is named', async () => {
  const chain = await openWatched(installation)
  const engine = await chain.start()
  const all = await chain.onEvent()
  const recent = await chain.onEvent({ backfillMs: HOUR_MS / 2 })
  await chain.untilFollowed(recent)
  await chain.emit(1)
  for (const id of [all, recent]) await chain.untilWritten(id, [1])
  await engine.close()

  for (const price of [2, 3, 4]) {
    await chain.emit(price)
    await chain.miner.mine({ blocks: 100, interval: 12 })
  }
  await chain.emit(5)
  for (const id of [all, recent]) await chain.movePlace(id, { lookedMs: Date.now() - HOUR_MS })
  const tooWide = refuse('You can make eth_getLogs requests with up to a 10 block range.', -32_600)
  chain.answers.eth_getLogs = (params) => (rangeOf(params).blocks > 10 ? tooWide() : undefined)
  await chain.start()
  await chain.untilWritten(all, [1, 2, 3, 4, 5])
  await chain.untilWritten(recent, [1, 4, 5])
  const skipped = (await chain.runs(recent)).filter(({ status }) => status === 'skipped')
  expect(skipped).toMatchObject([{ reason: expect.stringMatching(/^Nothing in blocks 4 to 15\d of/) }])
})

test('two engines run each event once and in order, also when the one that looks ends amid them', async () => {
  const chain = await openWatched(installation)
  const first = await chain.start()
  const id = await chain.onEvent()
  await chain.untilFollowed(id)
  await chain.start()
  const prices = Array.from({ length: 16 }, (_, i) => i + 1)
  await chain.emit(...prices.slice(0, 10))
  await chain.poll(async () => (await chain.runs(id)).length).toBeGreaterThan(2)
  await Promise.all([first.close(), chain.emit(...prices.slice(10))])
  await chain.untilWritten(id, prices)
  expect(await chain.runs(id)).toHaveLength(prices.length)
})

test('a node that says nothing of its newest blocks, refuses or answers late loses no event', async () => {
  const chain = await openWatched(installation)
  await chain.start()
  const id = await chain.onEvent()
  await chain.untilFollowed(id)
  let searchedTo = 0
  chain.answers.eth_getLogs = (params) => {
    searchedTo = rangeOf(params).to
    return []
  }
  await chain.emit(1, 2)
  await chain.poll(() => searchedTo).toBe(Number(await chain.miner.getBlockNumber()))
  chain.answers.eth_getLogs = refuse('internal error')
  await chain.emit(3)
  await chain.poll(async () => (await chain.cursor(id))?.problem?.message).toContain('internal error')
  chain.answers.eth_getLogs = (params, pass) =>
    rangeOf(params).blocks === 1 ? refuse('internal error')() : new Promise((resolve) => setTimeout(resolve, 600)).then(() => pass(params))
  await chain.emit(4)
  await chain.untilWritten(id, [1, 2, 3, 4])
  expect((await chain.cursor(id))?.problem).toBeNull()
})

test('what one engine hides, the next finds', async () => {
  const chain = await openWatched(installation)
  const engine = await chain.start()
  const id = await chain.onEvent()
  await chain.untilFollowed(id)
  await chain.emit(1)
  await chain.untilWritten(id, [1])
  await engine.close()
  await chain.emit(2)
  await chain.miner.mine({ blocks: 30, interval: 0 })
  const { number, hash, timestamp } = await chain.miner.getBlock()
  await chain.movePlace(id, { block: { number: Number(number), hash, timeMs: Number(timestamp) * 1000 } })
  await chain.start()
  await chain.untilWritten(id, [1, 2])
})

test('a plain resume runs nothing from the pause, and a new version loses nothing that was not final yet', async () => {
  const { engine, owner } = installation
  const chain = await openWatched(installation)
  await chain.start()
  const id = await chain.onEvent({ confirmations: 2 })
  await chain.untilFollowed(id)
  await engine.act(owner.act('pause', id))
  await chain.emit(1)
  const nextSecond = async () => {
    const { timestamp } = await chain.miner.getBlock()
    await expect.poll(Date.now, soon).toBeGreaterThan(Number(timestamp + 1n) * 1000)
  }
  await nextSecond()
  await engine.act(owner.act('resume', id))
  await chain.untilFollowed(id)
  await chain.emit(2)
  await nextSecond()
  const bundle = bundleOf(chain.eventGraph({ confirmations: 2, where: { price: '!= 3' } }))
  await engine.deploy({ signed: owner.upgrade(id, termsOf(bundle, 4)), bundleText: bundle.text, name: 'Woken' })
  await chain.emit(3, 4)
  await chain.miner.mine({ blocks: 2, interval: 0 })
  await chain.untilWritten(id, [2, 4])
})

test('a new version takes over the run under way; what waits for another contract holds it up no longer', async () => {
  const chain = await openWatched(installation)
  await chain.start()
  const [same, other] = [await chain.onEvent(), await chain.onEvent()]
  await chain.untilFollowed(other)
  chain.answers.eth_getLogs = (params) => (Number.isNaN(rangeOf(params).to) ? refuse('unknown block')() : undefined)
  await chain.emit(1)
  for (const [id, change] of [
    [same, { perMinute: 10 }],
    [other, { contract: `0x${'11'.repeat(20)}` }],
  ] as const) {
    await chain.poll(() => chain.runs(id)).toMatchObject([{ status: 'observing' }])
    const bundle = bundleOf(chain.eventGraph(change))
    await installation.engine.deploy({ signed: installation.owner.upgrade(id, termsOf(bundle, 4)), bundleText: bundle.text, name: 'Woken' })
  }
  await chain
    .poll(() => chain.runs(other))
    .toMatchObject([{}, { status: 'skipped', reason: expect.stringContaining('a different trigger') }])
  await chain.poll(() => chain.runs(same)).toMatchObject([{ version: 1 }, { version: 2 }])
  delete chain.answers.eth_getLogs
  await chain.untilWritten(same, [1])
})

test('an event that does not fit the signature is shown, not passed over', async () => {
  const chain = await openWatched(installation)
  await chain.start()
  const id = await chain.onEvent({ event: 'PriceSet(address indexed caller, uint256 indexed price)' })
  await chain.untilFollowed(id)
  await chain.emit(1)
  await chain.poll(() => chain.runs(id)).toMatchObject([{ status: 'skipped', reason: expect.stringContaining('PriceSet') }])
})
