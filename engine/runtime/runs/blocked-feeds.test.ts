import { expect, test } from 'vitest'
import { blockedFeedsAfter } from './blocked-feeds'

const bundle = { content: { settlements: [...['a', 'b', 'c'].map((node) => ({ node, feed: {} })), { node: 'call' }] } }
const slot = (node, state) => ({ report: { node }, state })
const group = (state, unwritten = []) => ({
  state,
  report: { node: 'a', feeds: ['a', 'b'].map((node) => ({ node, receiver: node })) },
  settlement: { unwritten },
})
const withoutC = { code: 'agreement_shortfall', blockedFeeds: ['c'] }

test.each([
  ['no failure', {}, [slot('a', 'delivered')], undefined],
  ['a feed without a value', withoutC, [slot('a', 'delivered')], ['c']],
  ['a feed that reverts', withoutC, [slot('a', 'delivered'), slot('b', 'failed')], ['c', 'b']],
  ['a feed that rejects its group’s value', {}, [group('delivered', [{ feed: 'b', failure: { code: 'feed_moved' } }])], ['b']],
  ['a feed that has a newer value', {}, [group('delivered', [{ feed: 'b' }])], undefined],
  ['a frozen group', withoutC, [group('failed')], undefined],
  ['an expired report', withoutC, [slot('a', 'expired')], undefined],
  ['a call that reverts', withoutC, [slot('call', 'failed')], undefined],
  ['a blocked message', { code: 'overflow' }, [slot('a', 'failed')], undefined],
  ['a failure of every feed', withoutC, [slot('a', 'failed'), slot('b', 'failed')], undefined],
])('the feeds that a run with %s counts against', (_, outcome, slots, expected) => {
  expect(blockedFeedsAfter(bundle, outcome, slots)).toEqual(expected)
})
