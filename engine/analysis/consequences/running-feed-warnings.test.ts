import { expect, test } from 'vitest'
import { feedOf, oracle, sources } from '../../workflow/compile/feed-names/feeds.fixture'
import { runningFeedWarnings } from './running-feed-warnings'
import { contentOf } from './version'

const bounded = (guards) => ({ read: sources('USD', guards), bound: ['bound', { min: '16', max: '400' }, { value: 'read.value' }] })

test.each([
  ['a wrong name', feedOf('TKN / USD', { read: oracle('TKN/ETH') }, 'read.price'), ['feed_name_differs']],
  ['a Bound on one source’s price', feedOf('TKN / USD', bounded([{}]), 'bound.value'), ['range_stops_feed']],
  ['a Bound on another number', feedOf('Reserves', bounded([{}]), 'bound.value'), []],
  ['a Bound that the upgrade offers to loosen', feedOf('TKN / USD', bounded([{}, {}, {}]), 'bound.value'), []],
])('a running feed with %s', (_, graph, codes) => {
  expect(runningFeedWarnings(contentOf(graph)).map(({ code }) => code)).toEqual(codes)
})
