import { encodeEventTopics, encodeFunctionResult, getAbiItem, pad, zeroAddress } from 'viem'
import { expect, test } from 'vitest'
import { Fault } from '../../../../bricks/kit'
import { safeCallsAbi as abi } from '../../../contracts/abi.gen'
import { SAFE } from '../../../workflow/compile/safe-calls.fixture'
import { openPass } from './chain-pass'
import { syncChain } from './sync-chain'

const NOW_MS = Date.UTC(2027, 5, 1)
const BLOCK_MS = 2_000
const JOB = pad('0x01')
const refusal = (message: string) => new Fault('rpc_error', message, { remedy: '' })

/** Follows one granted job on a node that has only its newest state, and no events of the blocks up to the first pass. */
function follow({ keysUsed = 0, recorded = 0, lacksDetails = false, hasIds = true, isClosed = false, local = false, lagMs = 0 } = {}) {
  const start = 20_000_000n
  const node = { head: start, keysUsed, maxRange: 10_000n, failsAt: (_to: bigint) => false, events: [], searched: [] as bigint[] }
  const record = { recorded, lacksDetails, cursor: undefined }
  const nowMs = () => NOW_MS + Number(node.head - start) * BLOCK_MS
  const block = (number: bigint) => ({ number, timeMs: NOW_MS - lagMs + Number(number - start) * BLOCK_MS })
  const chain = {
    settings: { id: 'eip155:1', local },
    head: async () => block(node.head),
    final: async () => block(node.head - 5n),
    block: async (number: bigint) => block(number),
    async call(_, at) {
      if (at.number !== node.head) throw refusal('missing trie node')
      return encodeFunctionResult({ abi, functionName: 'grantOf', result: [zeroAddress, pad('0x01'), node.keysUsed] })
    },
    async logs({ from, to }) {
      if (node.failsAt(to) || to - from >= node.maxRange) throw refusal('The request has failed.')
      node.searched.push(from)
      return node.events.filter((event) => event.block >= from && event.block <= to)
    },
  }
  const store = {
    async movePaymentScan(_job, _previous, next) {
      record.cursor = next
      return true
    },
    countDoneIds: async () => record.recorded,
    lacksPaymentDetails: async () => record.lacksDetails,
    listKnownIds: async () => [],
    unpaidPayments: async () => [],
    paymentNames: async () => [],
  }
  const deps = { store, clock: { nowMs }, log() {} }
  const owner = { createdMs: NOW_MS, expiryMs: isClosed ? 0 : null }
  const job = { deployment: JOB, chain: 'eip155:1', safe: SAFE, job: JOB, accounts: [hasIds ? { ids: {} } : {}], owner }

  /** Does passes that are 30 seconds apart, and returns the cursor. */
  async function sync(passes = 1) {
    for (let pass = 0; pass < passes; pass++) {
      await syncChain(deps, await openPass(chain), [record.cursor ? { ...job, cursor: record.cursor } : job])
      node.head += 15n
    }
    return record.cursor
  }
  function markDone() {
    const args = { safe: SAFE, job: JOB, key: pad('0x02') }
    const topics = encodeEventTopics({ abi: [getAbiItem({ abi, name: 'MarkedDone' })], args })
    node.events.push({ block: node.head, hash: pad('0x03'), topics, data: '0x' })
    node.keysUsed++
  }
  return { node, record, sync, markDone }
}

test('a closed deployment keeps its gap if a search of several passes has not found its ids', async () => {
  const { node, sync } = follow({ keysUsed: 5, isClosed: true })
  const { untilMs, unsearchedUntilMs } = await sync(60)
  expect(node.searched.some((from) => from < 12_200_000n)).toBe(true)
  expect(unsearchedUntilMs).toBe(untilMs)
})

test('the gap stays while the count cannot be compared, and ids after the cursor are not missing', async () => {
  const { node, sync, markDone } = follow({ isClosed: true, hasIds: false })
  const { block, untilMs } = await sync()
  markDone()
  node.failsAt = (to) => to > block
  expect((await sync(60)).unsearchedUntilMs).toBe(untilMs)
  node.failsAt = () => false
  node.searched = []
  expect((await sync(21)).unsearchedUntilMs).toBeNull()
  expect(node.searched.length, 'the history is not searched again').toBeLessThan(5)
})

test.each(['first', 'second'])('a pass whose %s page fails keeps the progress of the search', async (page) => {
  const { node, sync } = follow({ hasIds: false })
  const before = await sync()
  node.maxRange = 10n
  node.failsAt = (to) => page === 'first' || to < node.head - 5n
  await sync()
  Object.assign(node, { maxRange: 10_000n, failsAt: () => false })
  const after = await sync()
  expect(after.block).toBeGreaterThan(before.block)
  expect(after.unsearchedTo).toBeLessThanOrEqual(before.unsearchedTo)
})

test('a node that stops serving logs leaves a gap', async () => {
  const { node, sync } = follow()
  const before = await sync()
  Object.assign(node, { keysUsed: 1, failsAt: () => true })
  expect((await sync(70)).unsearchedUntilMs).toBeGreaterThan(before.untilMs)
})

test.each([
  [{}, false],
  [{ keysUsed: 2, recorded: 2 }, false],
  [{ keysUsed: 2, recorded: 1 }, true],
  [{ keysUsed: 2, recorded: 2, lacksDetails: true }, true],
  [{ hasIds: false }, true],
])('the history of a granted job with %j is searched: %s', async (job, isSearched) => {
  const { node, sync } = follow(job)
  const { unsearchedTo } = await sync()
  expect([node.searched.length > 0, unsearchedTo !== null]).toEqual([isSearched, isSearched])
})

test('a search ends once the record has everything', async () => {
  const { node, record, sync } = follow({ keysUsed: 1 })
  node.maxRange = 1_000n
  await sync()
  record.recorded = 1
  expect((await sync(21)).unsearchedTo).toBeNull()
})

test('a slow node’s search pauses, and the count shows that no id is missing', async () => {
  const { node, sync } = follow({ keysUsed: 1, recorded: 1, lacksDetails: true })
  node.maxRange = 10n
  const { unsearchedTo, unsearchedUntilMs } = await sync()
  expect(unsearchedUntilMs).toBeNull()
  expect(await sync(10)).toMatchObject({ unsearchedTo })
})

test.each([
  ['a public chain', {}, false],
  ['a local chain', { local: true }, true],
  ['a chain whose clock is a year behind', { lagMs: 365 * 86_400_000 }, true],
])('on %s, blocks that seem older than the module are searched only if its clock may be wrong', async (_, chain, isSearched) => {
  const { node, sync } = follow({ ...chain, hasIds: false })
  expect((await sync(100)).unsearchedTo).toBeNull()
  expect(node.searched.includes(0n)).toBe(isSearched)
})
