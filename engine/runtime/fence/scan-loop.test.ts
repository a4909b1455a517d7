import { expect, test, vi } from 'vitest'
import * as load from '../runs/load'
import { NODE_DOWN } from '../testing/stand-ins.fixture'
import * as cursors from './scan-cursor'
import * as evm from './scan-evm'
import { refreshScan, scanCalls } from './scan-loop'
import * as substrate from './scan-substrate'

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

const POLKADOT = { chain: 'polkadot:ab' }

test.each([
  ['at the same block', [{}, { timeMs: 61 }], [2]],
  ['at different blocks', [{}, { block: 8n }, {}], [2, 1]],
  ['without a block, from different times', [{ block: null }, { block: null, timeMs: 61 }], [1, 1]],
  ['on different chains', [{}, { chain: 'eip155:10' }], [1, 1]],
  ['of different anchors', [{}, { terms: { chains: {}, generation: 2 } }], [1, 1]],
  ['of which one must be searched for a restore', [{}, { searchedMs: 0 }], [1, 1]],
  ['on a Substrate chain', [POLKADOT, POLKADOT], [1, 1]],
  ['of more deployments than a filter takes', Array(201).fill({}), [100, 100, 1]],
  ['after a deployment that cannot be loaded', [{ isBroken: true }, {}], [1]],
])('how many deployments share each search, for cursors %s', async (_, changes, sizes) => {
  const searched = []
  vi.spyOn(load, 'loadVersion').mockImplementation(async (_deps, id) =>
    changes[id].isBroken ? Promise.reject(NODE_DOWN) : { id, terms: changes[id].terms ?? {} },
  )
  vi.spyOn(cursors, 'openCursors').mockImplementation(async (_deps, loaded) => [
    { deploymentId: loaded.id, chain: 'eip155:1', block: 7n, timeMs: 60, searchedMs: 100, loaded, ...changes[loaded.id] },
  ])
  vi.spyOn(evm, 'scanEvm').mockImplementation(async (_deps, _chain, group) => void searched.push(group.length))
  vi.spyOn(substrate, 'scanSubstrate').mockImplementation(async () => void searched.push(1))
  await scanCalls({
    store: { callingDeployments: async () => changes.map((_, id) => ({ id })), callScans: async () => [] },
    chains: new Map(['eip155:1', 'eip155:10'].map((id) => [id, {}])),
    substrateChains: new Map([[POLKADOT.chain, {}]]),
    gaps: [{ fromMs: 50, toMs: 100 }],
    clock: { nowMs: () => 200 },
  })
  expect(searched).toEqual(sizes)
})

test.each([
  [12_000, 12_000],
  [250, 1_000],
])('with a block every %i ms, a deployment’s newest calls are searched again after %i ms', async (blockTimeMs, freshMs) => {
  const scan = vi.spyOn(evm, 'scanNewestBlocks').mockResolvedValue()
  const deps = { chains: new Map([['eip155:1', { settings: { blockTimeMs } }]]) }
  const counts = []
  for (const nowMs of [0, freshMs - 1, freshMs]) {
    deps.clock = { nowMs: () => nowMs }
    await refreshScan(deps, { deploymentId: '0x01', chain: 'eip155:1' })
    counts.push(scan.mock.calls.length)
  }
  expect(counts).toEqual([1, 1, 2])
})
