import { expect, test, vi } from 'vitest'
import * as bundles from '../../bundles/bundles'
import { findResultLines } from './find-results'
import * as results from './run-result'
import * as symbols from './token-symbols'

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
