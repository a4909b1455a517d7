import { expect, test, vi } from 'vitest'
import { NODE_DOWN } from '../testing/stand-ins.fixture'
import * as evm from './scan-evm'
import { refreshScan } from './scan-loop'

test.each([
  ['is complete', 'complete', [true]],
  ['waits for more calls', 'waiting', []],
  ['lacks the history', 'unsearchable', [false]],
  ['fails', NODE_DOWN, [false]],
])('how a restore’s search is recorded if it %s', async (_, result, recorded) => {
  vi.spyOn(evm, 'scanEvm').mockImplementation(async () => (result === NODE_DOWN ? Promise.reject(result) : result))
  const store = { endRestoreSearch: vi.fn() }
  const chains = { chains: new Map([['eip155:1', {}]]), substrateChains: new Map() }
  const deps = { ...chains, store, gaps: [{ fromMs: 50, toMs: 100 }], clock: { nowMs: () => 200 }, log() {} }
  await refreshScan(deps, { deploymentId: '0x01', chain: 'eip155:1', searchedMs: 0 })
  expect(store.endRestoreSearch.mock.calls.map(([, end]) => end)).toEqual(
    recorded.map((isComplete) => ({ chain: 'eip155:1', restoredMs: 100, isComplete })),
  )
})
