import { expect, test, vi } from 'vitest'
import * as loops from '../../runtime/async/poll-loop'
import * as pace from '../start/chains/block-time'
import { watchChains } from './watch-chains'

test('a chain’s block time is measured once an hour, and kept unless it has changed', async () => {
  const start = vi.spyOn(loops, 'startPollLoop').mockReturnValue({})
  const measure = vi.spyOn(pace, 'findChangedBlockTime').mockResolvedValueOnce(2_000).mockResolvedValue(undefined)
  const chain = { settings: { blockTimeMs: 12_000, finality: { tag: 'finalized', confirmations: 0 } }, head: async () => ({}) }
  const shown: number[] = []
  const activity = { update: (change) => shown.push(change({ chains: {} }).chains['eip155:1'].blockTimeMs) }
  let nowMs = 5
  watchChains({ readable: [{ id: 'eip155:1' }], survey: async () => chain }, { clock: { monotonicMs: () => nowMs }, activity })
  const [[, poll]] = start.mock.calls
  for (const afterMs of [0, 3_599_999, 3_600_000, 3_600_001, 7_200_000]) {
    nowMs = 5 + afterMs
    await poll({})
  }
  expect(shown).toEqual([12_000, 12_000, 2_000, 2_000, 2_000])
  expect(measure).toHaveBeenCalledTimes(2)
})
