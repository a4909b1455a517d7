import { expect, test, vi } from 'vitest'
import { catalogue, NOW_MS } from '../member/fake-deps.fixture'
import { RECEIVER } from '../member/task.fixture'
import * as finish from '../runs/finish'
import { bundleOf } from '../testing/installation.fixture'
import { cancelLateMessage } from './late-message'
import { CHAIN, deviation, feedWrite, pay, rowGraph } from './queue.fixture'

const graph = rowGraph(deviation, feedWrite)
const bundle = bundleOf({
  ...graph,
  nodes: [...graph.nodes, { ...pay, id: 'pay', position: { x: 0, y: 0 } }],
  wires: [...graph.wires, { from: { node: 'in', port: 'value' }, to: { node: 'pay', port: 'value' } }],
})
const terms = { targets: { out: [{ chain: CHAIN, contract: 'feed' }], pay: [{ chain: CHAIN, contract: RECEIVER }] } }
const input = { body: '{}', timestamp: String(NOW_MS - 1_000), signature: '' }
const run = { kind: 'message', triggerKey: 'message', turn: 'active', version: 1, dueMs: NOW_MS, input, prepared: { pendingWrites: [] } }

test.each([
  ['that only writes the feed is cancelled without an item', ['out'], true, [['cancelled', 0]]],
  ['with a payment is an open item if the newer one was filtered out', ['out', 'pay'], true, [['cancelled', 1]]],
  ['with a payment goes on if the newer one was written', ['out', 'pay'], false, []],
])('a late message %s', async (_, written, isFiltered, ends) => {
  const endRun = vi.spyOn(finish, 'endRun').mockResolvedValue(true)
  const store = { feedMessages: async () => [{ node: 'out', sentMs: NOW_MS, isFiltered }], saveFeedMessages: async () => {} }
  const outcome = { reports: written.map((node) => ({ node })), traces: {} }
  const isCancelled = await cancelLateMessage({ store, catalogue, clock: { nowMs: () => NOW_MS } }, { run, bundle, terms }, outcome)
  expect(endRun.mock.calls.map(([, , end, , change]) => [end, change?.openItems?.length ?? 0])).toEqual(ends)
  expect(isCancelled).toBe(ends.length > 0)
})
