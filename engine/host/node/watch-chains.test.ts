import { expect, onTestFinished, test, vi } from 'vitest'
import { createManualClock } from '../../runtime/testing/test-clock.fixture'
import { watchChains } from './watch-chains'

test('a chain’s block time is measured once an hour, and kept unless it has changed', async () => {
  let paceMs = 2_000
  const blockAt = async (number: bigint) => ({ number, timeMs: Number(number) * paceMs })
  const settings = { blockTimeMs: 12_000, finality: { tag: 'latest', confirmations: 5 } }
  const chain = { settings, head: () => blockAt(1_000n), block: vi.fn(blockAt) }
  let shown = { chains: {} }
  const activity = {
    update(change) {
      shown = change(shown)
    },
  }
  const clock = createManualClock(0)
  const [loop] = watchChains({ readable: [{ id: 'eip155:1' }], survey: async () => chain }, { clock, activity })
  onTestFinished(() => loop.stop())
  /** Returns the block time that is shown after a further wait, and how many blocks were read during it. */
  async function after(ms: number) {
    chain.block.mockClear()
    await clock.advance(ms)
    return [shown.chains['eip155:1'].blockTimeMs, chain.block.mock.calls.length]
  }
  expect(await after(3_599_999)).toEqual([12_000, 0])
  expect(await after(1)).toEqual([2_000, 3])
  paceMs = 2_100
  expect(await after(3_599_999)).toEqual([2_000, 0])
  expect(await after(1)).toEqual([2_000, 3])
})
