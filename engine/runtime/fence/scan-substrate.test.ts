import { expect, test, vi } from 'vitest'
import * as marks from '../runs/history/past-marks'
import * as record from './record-calls'
import { scanSubstrate } from './scan-substrate'

const gaps = [{ fromMs: 50, toMs: 100 }]

test.each([
  ['without a restore, of pruned states', { isComplete: false, finalMs: 0 }, 'complete', 1],
  ['after a restore, of pruned states', { gaps, isComplete: false }, 'unsearchable', 0],
  ['that has reached the restore', { gaps }, 'complete', 1],
  ['that has not reached the restore', { gaps, finalMs: 99 }, 'waiting', 1],
  ['of the local chain, which makes blocks on demand', { gaps, finalMs: 99, local: true }, 'complete', 1],
])(
  'the result of a search %s, and whether its cursor moves',
  async (_, { gaps, isComplete = true, finalMs = 100, local }, result, moves) => {
    const found = [
      { run: 'expired', observedAtMs: -86_400_000 },
      { run: 'deliverable', observedAtMs: 35 },
    ]
    vi.spyOn(marks, 'listPastMarks').mockResolvedValue({ marks: found, isComplete })
    const recorded = vi.spyOn(record, 'recordUnknownCalls').mockResolvedValue()
    const store = { substrateAccount: async () => ({ pure: {}, collection: 0 }), moveCallScans: vi.fn() }
    const chain = { settings: { local }, final: async () => ({ number: 9, timeMs: finalMs }) }
    const cursor = { chain: `polkadot:${'ab'.repeat(16)}`, block: 1n, timeMs: 40, searchedMs: 0, loaded: { terms: { validityMs: 10 } } }
    expect(await scanSubstrate({ store, gaps }, chain, cursor)).toBe(result)
    expect(store.moveCallScans).toHaveBeenCalledTimes(moves)
    expect(recorded.mock.lastCall[3].map(({ run }) => run)).toEqual(['deliverable'])
  },
)
