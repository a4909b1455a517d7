import { expect, test } from 'vitest'
import { feedIncidentsOf } from './feed-incidents'

const MINUTE_MS = 60_000
const watched = { id: '0x01', alertAfter: 5, failingFeeds: { streaks: { a: { runs: 5 }, b: { runs: 4 } }, reason: 'Why', remedy: '' } }
const failingFeeds = ['a', 'b'].map((node) => ({ node, description: node, sinceMs: 0 }))

test('without a chosen threshold, a feed has its own incident after three minutes', () => {
  const count = (minutes: number) => feedIncidentsOf({ ...watched, alertAfter: null }, { failingFeeds }, minutes * MINUTE_MS).length
  expect([count(3), count(4)]).toEqual([1, 2])
})

test.each([
  ['five runs', 60 * MINUTE_MS, 70 * MINUTE_MS, ['a']],
  ['ten minutes more than the heartbeat', 60 * MINUTE_MS, 71 * MINUTE_MS, ['a', 'b']],
  ['five runs, if there is no heartbeat', null, 9_000 * MINUTE_MS, ['a']],
])('a feed has its own incident after %s', (_, heartbeatMs, nowMs, nodes) => {
  const expected = nodes.map((node) => ({ subject: `(feed) ${node}`, text: `${node} is not being updated. Why.` }))
  expect(feedIncidentsOf(watched, { heartbeatMs, failingFeeds }, nowMs)).toMatchObject(expected)
})
