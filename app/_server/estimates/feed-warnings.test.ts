import { expect, test } from 'vitest'
import { feedWarnings } from './feed-warnings'

const CHAIN = 'eip155:10'
const addressOf = (byte: number) => `0x${String(byte).repeat(20)}` as const
const [controller, forwarder, group] = [addressOf(70), addressOf(80), addressOf(90)]
const place = { chain: CHAIN, chainName: 'Optimism' }
const chains = { was: { [CHAIN]: { controller } }, now: { [CHAIN]: { controller, group: true as const } } }
const feedsOf = (count: number) =>
  Array.from({ length: count }, (_, at) => ({ address: addressOf(10 + at), decimals: 8, description: `F${at}` }))
const targetsOf = (count: number, writer: typeof group, pendingMove = null) =>
  feedsOf(count).map(({ address, ...feed }) => {
    const control = { writer, controller, keepsAll: false, description: feed.description, pendingMove }
    return { ...place, address, forwarder, group, feed: { ...feed, now: { state: 'empty' as const }, writeGapMs: null, control } }
  })

test('a grouped feed needs the group as its writer, and many feeds share the warning', () => {
  const messagesOf = (count: number, writer: typeof group) =>
    feedWarnings([], targetsOf(count, writer), { ...chains, was: undefined }).map(({ message }) => message)
  expect(messagesOf(3, group)).toEqual([])
  expect(messagesOf(3, forwarder)).toHaveLength(3)
  expect(messagesOf(20, forwarder)).toEqual([expect.stringContaining('20 feeds on Optimism (F0, F1, F2 and 17 more) have another writer')])
})

const kept = feedsOf(1).map((feed) => ({ ...place, node: 'btc', was: feed, now: feed }))

test('an upgrade that gives taken-over feeds another writer harms their consumers, unless the move is ready', () => {
  const codesOf = (was, move = null) => feedWarnings(kept, targetsOf(1, forwarder, move), { ...chains, was }).map(({ code }) => code)
  expect(codesOf(chains.was)).toEqual(['feed_writer_changed'])
  expect(codesOf({ [CHAIN]: { controller: addressOf(71), group: true } })).toEqual(['feed_writer_changed'])
  expect(codesOf(chains.was, { writer: group, state: 'waiting' })).toEqual(['feed_writer_changed'])
  expect([codesOf(chains.was, { writer: group, state: 'ready' }), codesOf(chains.now)]).toEqual([['feed_not_moved'], ['feed_not_moved']])
})

test('a changed writer is reported for each feed of the running version, also if it is unreadable or cannot be moved', () => {
  const [target] = targetsOf(1, forwarder)
  const warningsOf = (changes, control) => feedWarnings(changes, [{ ...target, feed: { ...target.feed, control } }], chains)
  expect(warningsOf(kept, null)).toMatchObject([{ code: 'feed_writer_changed' }])
  expect(warningsOf(kept, { ...target.feed.control, controller: null })).toMatchObject([{ remedy: expect.stringContaining('never') }])
  expect(warningsOf([{ ...kept[0], was: null }], target.feed.control)).toMatchObject([{ code: 'feed_not_moved' }])
})

test('adding a group abandons the feeds, unless they are moved to it', () => {
  const changes = feedsOf(20).map((feed) => {
    const now = { ...feed, values: '' }
    return { ...place, node: feed.description, was: { ...now, address: addressOf(60) }, now }
  })
  expect(feedWarnings(changes, targetsOf(20, group), chains)).toEqual([
    { code: 'feed_left', message: expect.stringMatching(/^20 feeds/), remedy: expect.stringContaining(`move it to the group ${group}`) },
  ])
})
