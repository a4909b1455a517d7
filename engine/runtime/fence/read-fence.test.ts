import { expect, test, vi } from 'vitest'
import { readFence } from './read-fence'
import * as scanCursor from './scan-cursor'

function setUp({ newestOpenMs = null, scans = [{}] }) {
  vi.spyOn(scanCursor, 'openCursors').mockImplementation(async (_deps, _loaded, stored) => stored)
  const store = {
    callScans: async () => scans.map((scan) => ({ chain: 'eip155:1', searchedMs: 100, unsearchableMs: null, ...scan })),
    fenceSummary: vi.fn(async () => ({ newestOpenMs })),
  }
  const time = { nowMs: 0 }
  const chains = { chains: new Map([['eip155:1', {}]]), substrateChains: new Map([['polkadot:1', {}]]) }
  const deps = { ...chains, store, gaps: [{ fromMs: 0, toMs: 100 }], clock: { monotonicMs: () => time.nowMs } }
  return { store, time, read: (n = 1) => readFence(deps, { deployment: { id: '0x01' }, version: { deploymentId: '0x01', n } }) }
}

test.each([
  ['nothing unknown', {}, 'down', true],
  ['an open call', { newestOpenMs: 0 }, 'up', true],
  ['a chain that cannot be searched', { scans: [{}, { unsearchableMs: 0 }] }, 'up', true],
  ['one chain left to search', { scans: [{}, { searchedMs: 0 }] }, 'searching', false],
  ['a Substrate chain left to search', { scans: [{ searchedMs: 0, chain: 'polkadot:1' }] }, 'searching', false],
  ['an open call during the search', { newestOpenMs: 5, scans: [{ searchedMs: 0 }] }, 'up', false],
  ['a removed chain left to search', { scans: [{ searchedMs: 0, chain: 'eip155:2' }] }, 'down', true],
])('the fence of a deployment with %s', async (_, given, state, isSearched) => {
  expect(await setUp(given).read()).toMatchObject({ state, isSearched })
})

test.each([
  ['down', {}, 999, 1, 1],
  ['down, after a second', {}, 1_000, 1, 2],
  ['down, after an upgrade', {}, 0, 2, 2],
  ['up', { newestOpenMs: 0 }, 0, 1, 2],
  ['searching', { scans: [{ searchedMs: 0 }] }, 0, 1, 2],
])('the queries for two reads of a fence that is %s', async (_, given, laterMs, version, queries) => {
  const { store, time, read } = setUp(given)
  await read()
  time.nowMs = laterMs
  await read(version)
  expect(store.fenceSummary).toHaveBeenCalledTimes(queries)
})
