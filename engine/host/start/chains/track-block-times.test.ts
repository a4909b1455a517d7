import { expect, onTestFinished, test } from 'vitest'
import { Fault } from '../../../../bricks/kit'
import { createManualClock } from '../../../runtime/testing/test-clock.fixture'
import { findChangedBlockTime } from './block-time'
import { trackBlockTimes } from './track-block-times'

const HEAD = 1_000_003
const finality = { tag: 'safe', confirmations: 0 }

/** A chain that was set up with blocks of 2 s. `ageMs` gives the age of a block by its depth, and timestamps are whole seconds. */
function chainOf(ageMs: (depth: number) => number, settings = {}) {
  const block = async (number: bigint) => ({ number, timeMs: Math.floor((1.8e12 - ageMs(HEAD - Number(number))) / 1_000) * 1_000 })
  return {
    settings: { id: 'eip155:8453', name: 'Base', blockTimeMs: 2_000, finality, ...settings },
    block,
    head: () => block(BigInt(HEAD)),
  }
}

test.each([
  ['blocks of 200 ms', 200, (depth: number) => depth * 200, {}],
  ['blocks of 1.5 s', 1_500, (depth: number) => depth * 1_500, {}],
  ['slower blocks', 6_000, (depth: number) => depth * 6_000, {}],
  ['a change of 15 %', undefined, (depth: number) => depth * 2_300, {}],
  ['a change of 20 %', 2_400, (depth: number) => depth * 2_400, {}],
  ['a burst of blocks', undefined, (depth: number) => Math.min(depth, 160) * 2_000, {}],
  ['very fast blocks', 100, (depth: number) => depth * 25, {}],
  ['very rare blocks', 60_000, (depth: number) => depth * 600_000, {}],
  ['a local chain’s blocks', undefined, (depth: number) => depth * 200, { local: true }],
  ['missed slots', undefined, (depth: number) => depth * 2_100, {}],
  ['a stall of an hour', undefined, (depth: number) => depth * 2_000 + (depth > 100 ? 3_600_000 : 0), {}],
  ['rounded timestamps', undefined, (depth: number) => depth * 110, { blockTimeMs: 110 }],
  ['mining on demand', undefined, (depth: number) => depth * 50_000, { finality: { tag: 'latest', confirmations: 0 } }],
])('%s give the new block time %s', async (_, expected, ageMs, settings) => {
  expect(await findChangedBlockTime(chainOf(ageMs, settings))).toBe(expected)
})

test('a change while the engine runs is stored within an hour, although another chain is down', async () => {
  const clock = createManualClock(0)
  let blockMs = 2_000
  const down = {
    ...chainOf(() => 0, { name: 'Other' }),
    head: () => Promise.reject(new Fault('chain_unreachable', 'It is down.', { remedy: '' })),
  }
  const chains = new Map([
    ['other', down],
    ['base', chainOf((depth) => depth * blockMs)],
  ])
  const [saved, logged]: unknown[][] = [[], []]
  const store = { saveBlockTime: async (id: string, ms: number) => void saved.push([id, ms]) }
  const loop = trackBlockTimes({ store, clock, chains, log: (message) => logged.push(message) })
  onTestFinished(loop.stop)
  await clock.advance(60_000)
  await expect.poll(() => logged).toEqual(['The block time of Other could not be measured: It is down.'])
  expect(saved).toEqual([])
  blockMs = 200
  await clock.advance(3_600_000)
  await expect.poll(() => saved).toEqual([['eip155:8453', 200]])
})
