import { expect, test } from 'vitest'
import { groupCursors } from './scan-loop'

const POLKADOT = { chain: 'polkadot:ab' }
const deps = { chains: new Map(['eip155:1', 'eip155:10'].map((id) => [id, {}])), gaps: [{ fromMs: 50, toMs: 100 }] }
const cursor = { chain: 'eip155:1', block: 7n, timeMs: 60, searchedMs: 100, loaded: { terms: {} } }

test.each([
  ['at the same block', [{}, { timeMs: 61 }], [2]],
  ['at different blocks', [{}, { block: 8n }, {}], [2, 1]],
  ['without a block, from different times', [{ block: null }, { block: null, timeMs: 61 }], [1, 1]],
  ['on different chains', [{}, { chain: 'eip155:10' }], [1, 1]],
  ['of different anchors', [{}, { loaded: { terms: { chains: {} } } }], [1, 1]],
  ['of which one must be searched for a restore', [{}, { searchedMs: 0 }], [1, 1]],
  ['on a Substrate chain', [POLKADOT, POLKADOT], [1, 1]],
  ['of more deployments than a filter takes', Array(201).fill({}), [100, 100, 1]],
])('how many deployments share each search, for cursors %s', (_, changes, sizes) => {
  const cursors = changes.map((change, deploymentId) => ({ ...cursor, deploymentId, ...change }))
  expect(groupCursors(deps, cursors).map((group) => group.length)).toEqual(sizes)
})
