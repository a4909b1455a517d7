import { numberToHex } from 'viem'
import { expect, test, vi } from 'vitest'
import { Fault } from '../../../bricks/kit'
import { epochMs } from '../../protocol/schedule/due'
import { createManualClock } from '../testing/test-clock.fixture'
import { listenForReorgs } from '../tx-monitor/reorg'
import { sealEpoch } from './epoch'

const HOME = 'eip155:1'
const RECHECK_MS = 30_000
const hashOf = (branch: number) => numberToHex(branch, { size: 32 })

/** Starts two engines on one database and one home chain, whose block 1 begins epoch 1 and is not final. Both have cached its seal. */
async function openEngines() {
  const clock = createManualClock(epochMs + 60_000)
  const world = { branch: 1, stored: null }
  const blockAt = async (number: bigint) => ({ number, hash: hashOf(world.branch), timeMs: Number(number) * epochMs })
  const chain = { block: vi.fn(blockAt), head: () => blockAt(1n), final: () => blockAt(0n) }
  const listeners = []
  const store = {
    epoch: async () => world.stored,
    networkRoster: async () => null,
    async sealEpoch(seal, _atMs, instead) {
      if (world.stored?.blockHash === instead) world.stored = seal
      return world.stored
    },
    listen: async (channel, listener) => listeners.push({ channel, listener }),
    async notify(channel) {
      for (const one of listeners) if (one.channel === channel) one.listener()
    },
  }
  const shared = { store, clock, homeChain: HOME, chains: new Map([[HOME, chain]]), roster: { seed: hashOf(0), size: 4 }, registrars: [] }
  const [leader, follower] = [{ ...shared }, { ...shared }]
  const randomnessOf = async (engine) => (await sealEpoch(engine, 1)).randomness
  for (const engine of [leader, leader, follower]) await randomnessOf(engine)
  return { world, chain, clock, shared, leader, follower, randomnessOf }
}

test('every engine seals an epoch again after a reorg of its first block that no monitor has announced', async () => {
  const { world, clock, leader, follower, randomnessOf } = await openEngines()
  world.branch = 2
  await clock.advance(RECHECK_MS)
  expect([await randomnessOf(follower), await randomnessOf(leader), world.stored.randomness]).toEqual(Array(3).fill(hashOf(2)))
})

test('once one engine has replaced a seal, no run of another engine gets the old one', async () => {
  const { world, shared, follower, randomnessOf } = await openEngines()
  await listenForReorgs(follower)
  world.branch = 2
  await randomnessOf({ ...shared })
  expect(await Promise.all([randomnessOf(follower), randomnessOf(follower)])).toEqual([hashOf(2), hashOf(2)])
})

test('an engine replaces a seal that the database no longer has, although its own node still shows the old block', async () => {
  const { world, chain, clock, follower, randomnessOf } = await openEngines()
  world.stored = { ...world.stored, randomness: hashOf(2), blockHash: hashOf(2), blockNumber: 2n }
  chain.block.mockImplementation(async (number) => ({ number, hash: hashOf(Number(number)) }))
  await clock.advance(RECHECK_MS)
  expect(await randomnessOf(follower)).toBe(hashOf(2))
})

test.each([
  ['has pruned its block', async () => null],
  ['is down', () => Promise.reject(new Fault('chain_unreachable', 'The chain is down.', { remedy: 'Start it.' }))],
])('a cached seal stays if the home chain %s, and is checked only once in 30 seconds', async (_, block) => {
  const { chain, clock, follower, randomnessOf } = await openEngines()
  chain.block.mockClear().mockImplementation(block)
  await clock.advance(RECHECK_MS)
  expect([await randomnessOf(follower), await randomnessOf(follower)]).toEqual([hashOf(1), hashOf(1)])
  expect(chain.block).toHaveBeenCalledOnce()
})

test('an epoch is sealed before its first block is final', async () => {
  const { world } = await openEngines()
  expect(world.stored).toMatchObject({ n: 1, blockNumber: 1n })
})

test('a run does not wait for a home chain that hangs, and a late answer still replaces the seal', async () => {
  const { world, chain, clock, follower, randomnessOf } = await openEngines()
  world.branch = 2
  chain.block.mockImplementationOnce(() => clock.sleep(5_000).then(() => chain.block(1n)))
  await clock.advance(RECHECK_MS)
  const during = randomnessOf(follower)
  await clock.advance(500)
  expect(await during).toBe(hashOf(1))
  await clock.advance(5_000)
  await expect.poll(() => randomnessOf(follower)).toBe(hashOf(2))
})
