import { expect, test, vi } from 'vitest'
import * as bundles from '../../bundles/bundles'
import { findResultLines } from './find-results'
import * as results from './run-result'
import * as symbols from './token-symbols'

test('a result is cached only once its run has ended, and until its next event', async () => {
  const none = { findMany: async () => [] }
  const row = { id: 'cached', status: 'settled', reason: '', isEnded: true, bundleId: 'b', heldRows: 0, deploymentId: 'd', version: 1 }
  const db = { $queryRaw: async () => [row], settlement: none, effect: none, event: none }
  let reads = 0
  vi.spyOn(bundles, 'bundleFacts').mockResolvedValue(new Map())
  vi.spyOn(results, 'resultOfRun').mockImplementation(() => ({ result: ++reads }))
  const lines = []
  for (const [lastSeq, endedMs] of [
    [1, null],
    [1, null],
    [1, 5n],
    [1, 5n],
    [2, 5n],
  ])
    lines.push((await findResultLines(db, [{ id: row.id, lastSeq, endedMs }])).get(row.id).result)
  expect(lines).toEqual([1, 2, 3, 3, 4])
})

test('the missing symbols of cached results are awaited together', async () => {
  const none = { findMany: async () => [] }
  const runs = ['a', 'b', 'c'].map((id) => ({ id, lastSeq: 1, endedMs: 5n }))
  const rows = runs.map(({ id }) => ({
    id,
    status: 'settled',
    reason: '',
    isEnded: true,
    bundleId: 'b',
    heldRows: 0,
    deploymentId: 'd',
    version: 1,
  }))
  const db = { $queryRaw: async () => rows, settlement: none, effect: none, event: none }
  vi.spyOn(bundles, 'bundleFacts').mockResolvedValue(new Map())
  vi.spyOn(results, 'resultOfRun').mockReturnValue({ result: 'Paid' })
  const find = vi.spyOn(symbols, 'findTokenSymbols').mockResolvedValue({ missing: 1 })
  await findResultLines(db, runs)
  find.mockClear()
  const lines = findResultLines(db, runs)
  expect(find).toHaveBeenCalledTimes(3)
  expect([...(await lines).keys()]).toEqual(['a', 'b', 'c'])
})
