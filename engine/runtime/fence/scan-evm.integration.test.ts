import { expect, test } from 'vitest'
import { Fault } from '../../../bricks/kit'
import { SAFE_CALLS_ADDRESS } from '../../contracts/addresses.gen'
import { graphOf } from '../../workflow/compile/safe-calls.fixture'
import { feedWrite, pay } from '../coordinator/queue.fixture'
import { chainWithLogs, settledLog } from '../testing/delivery-logs.fixture'
import { addressOf, idOf } from '../testing/stand-ins.fixture'
import { CHAIN, openStoredDeployments, RECEIVER } from '../testing/stored-deployments.fixture'
import { MAX_CURSOR_AGE_MS, openCursors } from './scan-cursor'
import { scanEvm, scanNewestBlocks } from './scan-evm'

const { store, deploy, depsAt } = await openStoredDeployments()
const [RUN, FEED, VALIDITY_MS] = [idOf(0xa001), addressOf(0xfeed), 600_000]
const graph = graphOf(
  { start: ['form@1', { fields: { value: 'decimal' } }], call: ['contract-write@4', pay.config], feed: ['feed-write@1', feedWrite.config] },
  ['start.value > call.value', 'start.value > feed.value'],
)

/** Scans a chain whose head is block 200, and whose final block is 150, from a cursor at block 100. */
async function setUp({ logs = [], isRestored, behind = [], nonces = { pending: 1, latest: 1 }, lateMs = 0, from, blockTimeMs }) {
  const loaded = await deploy(graph, { validityMs: VALIDITY_MS })
  const chain = { ...chainWithLogs(logs, { blockTimeMs, finalMs: MAX_CURSOR_AGE_MS }), nonce: async (_, tag) => nonces[tag] }
  const gaps = isRestored ? [{ fromMs: 50, toMs: 100 }] : []
  const deps = depsAt({ nowMs: 100 + VALIDITY_MS + lateMs }, { gaps, findBehind: async () => behind })
  await store.openCallScans(loaded.id, 1, [CHAIN])
  await store.moveCallScans([loaded.id], CHAIN, { number: 100n, timeMs: 0, ...from })
  const [cursor] = await openCursors(deps, loaded, await store.callScans([loaded.id]))
  return {
    loaded,
    chain,
    scan: () => scanEvm(deps, chain, [cursor]),
    scanFromStored: async () => scanEvm(deps, chain, await openCursors(deps, loaded, await store.callScans([loaded.id]))),
    scanNewest: () => scanNewestBlocks(deps, chain, cursor),
    storedBlock: async () => (await store.callScans([loaded.id]))[0].block,
  }
}

const pooled = { isRestored: true, nonces: { pending: 2, latest: 1 } }

test.each([
  ['without a restore', { behind: ['node'] }, 'complete', 150n],
  ['after a restore', { isRestored: true }, 'complete', 150n],
  ['after a restore, on a node that is behind', { isRestored: true, behind: ['node'] }, 'waiting', 150n],
  ['while a lost transaction is in the pool', pooled, 'waiting', 150n],
  ['once its report has expired', { ...pooled, lateMs: 1 }, 'complete', 150n],
  ['from beyond the final block', { from: { number: 160n } }, 'complete', 160n],
  ['of recent blocks that no node searches', { logs: null }, 'unsearchable', 100n],
  ['of old blocks that no node searches', { logs: null, from: { timeMs: -1 } }, 'unsearchable', 150n],
  ['of such blocks after a restore', { logs: null, isRestored: true, from: { timeMs: -1 } }, 'unsearchable', 100n],
])('the result and the cursor of a search %s', async (_, given, result, block) => {
  const { scan, storedBlock } = await setUp(given)
  expect([await scan(), await storedBlock()]).toEqual([result, block])
})

/** Makes a chain 50,000 blocks long. Its node answers two searches of logs after each reading of the head, and rate-limits the next. */
function limitRate(chain, logs) {
  let allowed = 0
  chain.final = async () => ({ number: 49_850n, timeMs: 0 })
  chain.head = async () => {
    allowed = 2
    return { number: 50_000n, timeMs: 0 }
  }
  chain.logs = async ({ from, to }) => {
    if (allowed-- <= 0) throw new Fault('chain_unreachable', 'Too many requests.', { remedy: 'Wait.' })
    return logs.filter(({ block }) => from <= block && block <= to)
  }
}

test('a long search continues where a rate limit has stopped it, and finds the old and the new unknown calls', async () => {
  const { chain, loaded, scanFromStored, storedBlock } = await setUp({})
  const { slot } = loaded.bundle.content.settlements.find(({ node }) => node === 'call')
  const runs = [idOf(0xb001), idOf(0xb002)]
  const logOf = (run, block) => ({ ...settledLog({ deployment: loaded.id, run, slot: 256 * slot }), block })
  limitRate(chain, [logOf(runs[0], 120n), logOf(runs[1], 49_990n)])
  for (const block of [20_100n, 40_100n]) {
    await expect(scanFromStored()).rejects.toThrow('Too many requests')
    expect(await storedBlock()).toBe(block)
  }
  expect([await scanFromStored(), await storedBlock()]).toEqual(['complete', 49_850n])
  expect(await store.findUnknownCalls(loaded.id, runs, '')).toHaveLength(2)
})

test('a long search leaves the cursor before the blocks that are not final', async () => {
  const { chain, scan, storedBlock } = await setUp({})
  limitRate(chain, [])
  chain.final = async () => ({ number: 15_000n, timeMs: 0 })
  await expect(scan()).rejects.toThrow('Too many requests')
  expect(await storedBlock()).toBe(10_100n)
})

test('a later search repeats only the blocks that have become final, and the newest ones', async () => {
  const { scan, chain } = await setUp({})
  await scan()
  await scan()
  expect(chain.searched).toEqual(['101-200', '101-150', '192-200'])
})

test.each([
  ['the call’s slot', 'call', { receiver: RECEIVER }, 1],
  ['the feed’s slot', 'feed', { receiver: FEED }, 0],
  ['the feed’s slot with the call’s receiver', 'feed', { receiver: RECEIVER }, 1],
  ['the feed’s slot with the Safe module', 'feed', { receiver: SAFE_CALLS_ADDRESS }, 1],
  ['a slot of a lost version', 'feed', { slot: 512, receiver: FEED }, 1],
  ['another deployment', 'call', { deployment: idOf(0xd002) }, 0],
])('the unknown calls that an event of %s counts as', async (_, node, event, count) => {
  const logs = []
  const { scan, loaded } = await setUp({ logs })
  const { slot } = loaded.bundle.content.settlements.find((point) => point.node === node)
  logs.push(settledLog({ deployment: loaded.id, run: RUN, slot: 256 * slot, ...event }))
  await scan()
  expect(await store.findUnknownCalls(loaded.id, [RUN], '')).toHaveLength(count)
})

test.each([
  ['the last 8 blocks of a slow chain', 12_000, 100n, '192-200'],
  ['the last 16 seconds of a fast chain', 250, 100n, '136-200'],
  ['no block up to its cursor', 12_000, 195n, '196-200'],
])('a search of the newest blocks repeats %s, and leaves the cursor', async (_, blockTimeMs, number, range) => {
  const { scan, scanNewest, chain, storedBlock } = await setUp({ blockTimeMs, from: { number } })
  await scan()
  const before = await storedBlock()
  chain.final = async () => ({ number: 199n, timeMs: MAX_CURSOR_AGE_MS })
  await scanNewest()
  expect([chain.searched.at(-1), await storedBlock()]).toEqual([range, before])
})
