import { expect, test } from 'vitest'
import { contentOf } from '@/engine/analysis/consequences'
import { feedOf, sources } from '@/engine/workflow/compile/feed-names/feeds.fixture'
import { upgradeBricks } from './upgrade-bricks'

const range = { min: '16', max: '400' }
const feed = (guards: object[], version = 1) => feedOf('TKN / USD', { a: sources('USD', guards, version) }, 'a.value')
function upgraded(guards: object[]) {
  const [brick, config, inputs] = sources('USD', guards)
  return feedOf('TKN / USD', { a: [brick, { ...config, isPrice: true }, inputs] }, 'a.value')
}
const loosenAll: Parameters<typeof upgradeBricks>[1] = async (ranges) => ranges.map(({ node }) => node)

test('the range of a single provider becomes a hold before the same feed, if the owner chooses that', async () => {
  const old = feed([{ range }])
  expect(await upgradeBricks(old, async () => [])).toEqual(upgraded([{ range }]))
  const held = (await upgradeBricks(old, loosenAll)) ?? old
  expect(held.nodes.filter(({ id }) => id === 'a' || id === 'jump-limit')).toMatchObject([
    { version: 3, config: { sources: [{ guards: { positive: true } }] } },
    { config: { percent: '', expectedMin: '16', expectedMax: '400', proposed: true } },
  ])
  expect(contentOf(held)?.settlements).toMatchObject([{ node: 'feed', feed: contentOf(old)?.settlements[0]?.feed }])
})

test('several providers need no hold', async () => {
  expect(await upgradeBricks(feed([{ range }, { range }]), loosenAll)).toEqual(
    upgraded([{ proposedRange: range }, { proposedRange: range }]),
  )
})

test('a range that cannot become a hold is not offered', async () => {
  const guards = [{ range: { min: '16', max: '' } }]
  expect(await upgradeBricks(feed(guards), async () => null)).toEqual(upgraded(guards))
})
