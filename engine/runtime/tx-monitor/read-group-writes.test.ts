import { encodeEventTopics, numberToHex, pad } from 'viem'
import { expect, test } from 'vitest'
import { feedAbi, feedGroupAbi } from '../../contracts/abi.gen'
import { findUnwrittenFeeds } from './read-group-writes'

const [GROUP, FEED] = [`0x${'aa'.repeat(20)}`, `0x${'bb'.repeat(20)}`]
const OBSERVED_MS = 1_000n
const updated = { address: FEED, topics: encodeEventTopics({ abi: feedAbi, eventName: 'AnswerUpdated' }) }
const rejected = { address: GROUP, topics: encodeEventTopics({ abi: feedGroupAbi, eventName: 'Rejected', args: [FEED] }) }
const missed = [{ feed: FEED, failure: expect.objectContaining({ code: 'feed_not_written' }) }]

test.each([
  ['is written if the receipt has its event', [updated], 0n, []],
  ['is written if another transaction has delivered its value', [], OBSERVED_MS, []],
  ['is superseded if it holds a newer value', [], OBSERVED_MS + 1n, [{ feed: FEED }]],
  ['has missed the value if it holds an older one', [], OBSERVED_MS - 1n, missed],
  ['has missed the value if it cannot be read', [], null, missed],
  ['has missed the value if the group reports its rejection', [updated, rejected], OBSERVED_MS, missed],
])('a feed that accepts its group’s writes %s', async (_, logs, heldMs, unwritten) => {
  const tryCall = async () => (heldMs === null ? { ok: false } : { ok: true, data: numberToHex(heldMs, { size: 32 }) })
  const report = { receiver: GROUP, report: { observedAt: OBSERVED_MS }, feeds: [{ receiver: FEED }] }
  // `call` reads the feed’s writer.
  const chain = { settings: { name: 'Test chain' }, tryCall, call: async () => pad(GROUP) }
  expect(await findUnwrittenFeeds(chain, {}, report, { logs })).toEqual(unwritten)
})
