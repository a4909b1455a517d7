import { expect, onTestFinished, test, vi } from 'vitest'
import { systemClock } from '../../adapters/clock/system-clock'
import { watchChains } from './watch-chains'

const ID = `polkadot:${'ab'.repeat(16)}`

/** Watches a Substrate chain. The returned function waits for one probe per given mean block time, and returns what the node then uses. */
async function watchChain(firstMeanMs: number) {
  vi.useFakeTimers()
  let meanMs = firstMeanMs
  const block = async (number: number) => ({ number, timeMs: number * meanMs })
  const chain = { settings: { blockTimeMs: firstMeanMs }, block, final: () => block(1_000) }
  const nodeChains = { readable: [{ id: ID }], surveySubstrate: async () => chain }
  const loops = watchChains(nodeChains, { clock: systemClock, activity: { update() {} }, redact: (text) => text, warn: expect.unreachable })
  onTestFinished(async () => {
    await Promise.all(loops.map((loop) => loop.stop()))
    vi.useRealTimers()
  })
  await vi.advanceTimersByTimeAsync(0)
  return async (...meansMs: number[]) => {
    for (meanMs of meansMs) await vi.advanceTimersByTimeAsync(60_000)
    return chain.settings.blockTimeMs
  }
}

test('a node that starts right after a Substrate chain’s stall corrects its block time once half of its measurements are normal', async () => {
  const after = await watchChain(21_000)
  expect(await after(21_000, 6_000)).toBe(21_000)
  expect(await after(6_000)).toBe(6_000)
})

test('a stall or burst among the first measurements leaves the block time as it is, and so does anything after them', async () => {
  const after = await watchChain(6_000)
  expect(await after(6_000, 6_000, 21_000, 21_000)).toBe(6_000)
  expect(await after(500, 500)).toBe(6_000)
  expect(await after(...Array(8).fill(6_000), ...Array(30).fill(500))).toBe(6_000)
})

test('blocks that cannot be measured leave the block time as it is', async () => {
  const after = await watchChain(12_000)
  expect(await after(0, 0, 0)).toBe(12_000)
})
