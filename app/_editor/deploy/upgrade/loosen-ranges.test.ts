import { expect, test } from 'vitest'
import { feedOf, sources } from '@/engine/workflow/compile/feed-names/feeds.fixture'
import { loosenRanges } from './loosen-ranges'

const range = { min: '16', max: '400' }
const feed = (guards: object) => feedOf('TKN / USD', { a: sources('USD', [guards, guards]) }, 'a.value')

test('the ranges of several providers become proposed ones, if the owner chooses that', async () => {
  expect(await loosenRanges(feed({ range }), async (ranges) => ranges.map(({ node }) => node))).toEqual(feed({ proposedRange: range }))
  expect(await loosenRanges(feed({ range }), async () => [])).toEqual(feed({ range }))
  expect(await loosenRanges(feed({ range }), async () => null)).toBeNull()
})
