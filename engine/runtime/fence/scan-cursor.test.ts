import { expect, test, vi } from 'vitest'
import { CHAINS, catalogue, workflowOf } from '../../protocol/delivery/workflows.fixture'
import { RESTORE_SKEW_MS } from '../../protocol/health/restore-skew'
import { MAX_CURSOR_AGE_MS, openCursors, startOf, unsearchedGapOf } from './scan-cursor'

const gaps = [
  { fromMs: 10_000_000, toMs: 11_000_000 },
  { fromMs: 20_000_000, toMs: 21_000_000 },
]
const [FIRST_MS, SECOND_MS] = gaps.map(({ fromMs }) => fromMs - RESTORE_SKEW_MS)

test.each([
  [0, { fromMs: FIRST_MS, toMs: 21_000_000 }],
  [11_000_000, { fromMs: SECOND_MS, toMs: 21_000_000 }],
  [21_000_000, undefined],
])('a cursor that was searched until %i has yet to search %j', (searchedMs, gap) => {
  expect(unsearchedGapOf({ gaps }, { searchedMs })).toEqual(gap)
})

test.each([
  ['from its start', [], 0, { fromMs: 7, toMs: 15_000_000 }],
  ['from its start until a later restore', gaps, 0, { fromMs: 7, toMs: 21_000_000 }],
  ['only once', [], 15_000_000, undefined],
])('after a recovery that has lost the state, a cursor is searched %s', (_, gaps, searchedMs, gap) => {
  expect(unsearchedGapOf({ gaps }, { searchedMs, stateLostMs: 15_000_000, timeMs: 7 })).toEqual(gap)
})

test.each([
  ['a new cursor starts at the backup', gaps, { block: null, timeMs: 30_000_000 }, { block: null, timeMs: FIRST_MS }],
  ['a stuck cursor starts at the backup', gaps, { block: 5n, timeMs: FIRST_MS - MAX_CURSOR_AGE_MS - 1 }, { block: null, timeMs: FIRST_MS }],
  ['a recent cursor continues', gaps, { block: 5n, timeMs: FIRST_MS - MAX_CURSOR_AGE_MS }, { block: 5n }],
  ['an old cursor continues if nothing was restored', [], { block: 5n, timeMs: 0 }, { block: 5n }],
])('%s', (_, gaps, scan, start) => {
  expect(startOf({ gaps }, { searchedMs: 0, ...scan })).toMatchObject(start)
})

test.each([
  ['are current', { A: 2, B: 2, S: 1 }, 0],
  ['lack a chain', { A: 2 }, 1],
  ['are of an earlier version on one chain', { A: 2, B: 1 }, 1],
])('a version has a cursor for each chain of its calls, if the stored ones %s', async (_, versions, opened) => {
  const scansOf = (versions) => Object.entries(versions).map(([name, version]) => ({ chain: CHAINS[name], version }))
  const { content, terms } = workflowOf('interval call@AB, feed@S')
  const store = { openCallScans: vi.fn(), callScans: async () => scansOf({ A: 2, B: 2, S: 1 }) }
  const cursors = await openCursors({ store, catalogue }, { bundle: { content }, terms, version: { n: 2 } }, scansOf(versions))
  expect(cursors).toMatchObject(scansOf({ A: 2, B: 2 }))
  expect(store.openCallScans).toHaveBeenCalledTimes(opened)
})
