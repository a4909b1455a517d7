import { expect, test, vi } from 'vitest'
import { NODE_DOWN } from '../testing/stand-ins.fixture'
import { stepEvents } from './take-step'

test.each([
  ['8 blocks of a slow chain', 12_000, 993],
  ['16 seconds of a fast chain', 250, 937],
  ['8 blocks of a chain whose block time is unknown', undefined, 993],
])('a search for events repeats %s, which a lagging node may have lacked', async (_, blockTimeMs, from) => {
  const find = vi.fn(() => Promise.reject(NODE_DOWN))
  const step = { blockTimeMs, place: { from: 0, block: { number: 1_000 } }, final: { number: 1_010 } }
  await expect(stepEvents({}, { find, maxBlocks: 500 }, [step], 0)).rejects.toBe(NODE_DOWN)
  expect(find.mock.lastCall.slice(1)).toEqual([from, 1_010])
})
