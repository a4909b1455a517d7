import { expect, test, vi } from 'vitest'
import { SAFE_CALLS_ADDRESS } from '../../contracts/addresses.gen'
import { CHAINS, catalogue, workflowOf } from '../../protocol/delivery/workflows.fixture'
import * as search from '../relayer/search-deliveries'
import * as targets from '../runs/targets'
import * as record from './record-calls'
import { MAX_CURSOR_AGE_MS } from './scan-cursor'
import { scanEvm, scanNewestBlocks } from './scan-evm'

/** Scans a chain whose head is block 200, and whose final block is 150, from a cursor at block 100. */
function setUp({ events = [], isRestored, behind = [], nonces = { pending: 1, latest: 1 }, nowMs = 110, cursor, blockTimeMs = 12_000 }) {
  const { content, terms } = workflowOf('interval call, feed')
  vi.spyOn(targets, 'anchorOf').mockReturnValue('0xa0')
  const list = vi.spyOn(search, 'listDeliveries').mockResolvedValue(events)
  const recorded = vi.spyOn(record, 'recordUnknownCalls').mockResolvedValue()
  const chain = {
    settings: { id: CHAINS.A, blockTimeMs },
    head: async () => ({ number: 200n }),
    final: async () => ({ number: 150n, timeMs: MAX_CURSOR_AGE_MS }),
    nonce: async (_, tag) => nonces[tag],
  }
  const store = { moveCallScans: vi.fn() }
  const deps = {
    store,
    catalogue,
    clock: { nowMs: () => nowMs },
    findBehind: async () => behind,
    gaps: isRestored ? [{ fromMs: 50, toMs: 100 }] : [],
  }
  const loaded = { bundle: { content }, terms: { ...terms, validityMs: 10 } }
  const start = { deploymentId: '0x01', chain: CHAINS.A, block: 100n, timeMs: 0, searchedMs: 0, loaded, ...cursor }
  const [scan, scanNewest] = [() => scanEvm(deps, chain, [start]), () => scanNewestBlocks(deps, chain, start)]
  return { scan, scanNewest, moves: store.moveCallScans, list, recorded, movedTo: () => store.moveCallScans.mock.lastCall?.[2].number }
}

const pooled = { isRestored: true, nonces: { pending: 2, latest: 1 } }

test.each([
  ['without a restore', { behind: ['node'] }, 'complete', 150n],
  ['after a restore', { isRestored: true }, 'complete', 150n],
  ['after a restore, on a node that is behind', { isRestored: true, behind: ['node'] }, 'waiting', 150n],
  ['while a lost transaction is in the pool', pooled, 'waiting', 150n],
  ['once its report has expired', { ...pooled, nowMs: 111 }, 'complete', 150n],
  ['from beyond the final block', { cursor: { block: 160n } }, 'complete', 160n],
  ['of recent blocks that no node searches', { events: null }, 'unsearchable', undefined],
  ['of old blocks that no node searches', { events: null, cursor: { timeMs: -1 } }, 'unsearchable', 150n],
  ['of such blocks after a restore', { events: null, isRestored: true, cursor: { timeMs: -1 } }, 'unsearchable', undefined],
])('the result and the cursor of a search %s', async (_, given, result, block) => {
  const { scan, movedTo } = setUp(given)
  expect([await scan(), movedTo()]).toEqual([result, block])
})

test('a later search repeats only the blocks that have become final, and the newest ones', async () => {
  const { scan, list } = setUp({})
  await scan()
  await scan()
  expect(list.mock.calls.map(([, { from, to }]) => `${from}-${to}`)).toEqual(['101-200', '101-150', '192-200'])
})

test.each([
  ['the call’s slot', { slot: 0, receiver: 'call' }, 1],
  ['the feed’s slot', { slot: 256, receiver: '0xfeed' }, 0],
  ['the feed’s slot with the call’s receiver', { slot: 256, receiver: 'call' }, 1],
  ['the feed’s slot with the Safe module', { slot: 256, receiver: SAFE_CALLS_ADDRESS }, 1],
  ['a slot of a lost version', { slot: 512, receiver: '0xfeed' }, 1],
  ['another deployment', { slot: 0, receiver: 'call', deployment: '0x02' }, 0],
])('the calls that an event of %s counts as', async (_, event, count) => {
  const { scan, recorded } = setUp({ events: [{ deployment: '0x01', ...event }] })
  await scan()
  expect(recorded.mock.lastCall[3]).toHaveLength(count)
})

test.each([
  ['the last 8 blocks of a slow chain', 12_000, 100n, 192n],
  ['the last 16 seconds of a fast chain', 250, 100n, 136n],
  ['no block up to its cursor', 12_000, 195n, 196n],
])('a search of the newest blocks repeats %s, and leaves the cursor', async (_, blockTimeMs, block, from) => {
  const { scan, scanNewest, list, moves } = setUp({ blockTimeMs, cursor: { block } })
  await scan()
  await scanNewest()
  expect(list.mock.lastCall[1]).toMatchObject({ from, to: 200n })
  expect(moves).toHaveBeenCalledOnce()
})
