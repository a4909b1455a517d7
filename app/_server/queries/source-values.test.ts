import { expect, test } from 'vitest'
import { readSourceValues, sampleRuns } from './source-values'

test.each([
  [10, [9, 10]],
  [6, [6, 8, 9, 10]],
  [3, [3, 4, 8, 9, 10]],
])('the newest two of ten runs are sampled, and two more since run %i at a distance that is a power of two', async (first, expected) => {
  let asked = []
  const db = {
    run: { findFirst: async () => ({ number: 10 }), findUnique: async () => ({ number: first }) },
    async $queryRaw(_sql, _id, numbers) {
      asked = numbers
      return []
    },
  }
  await sampleRuns(db, 'd', 'first', 2)
  expect(new Set(asked.filter((number) => number <= 10))).toEqual(new Set(expected))
})

test('source values are rounded as the feed stores them, and each request runs the scripts of two more runs', async () => {
  const amounts = { a: '1.2341', b: '2.5', c: null, d: '4' }
  const db = { $queryRaw: async (...values) => values.at(-1).map((id) => ({ id, nowMs: 0, trigger: id, values: {} })) }
  const runs = ['failed', ...Object.keys(amounts)].map((runId) => ({ runId, isAgreed: runId !== 'failed' }))
  const reader = { runsScript: true, read: async ({ trigger }) => amounts[trigger] }
  const read = async () => (await readSourceValues(db, runs, { node: 'write', decimals: 2 }, reader)).map(({ amount }) => amount)
  expect(await read()).toEqual([null, '1.23', '2.5'])
  expect(await read()).toEqual([null, '1.23', '2.5', null, '4'])
})
