import { expect, test } from 'vitest'
import { listDroppedFeeds } from './abandoned-feeds'

const feed = (address: `0x${string}`, node = 'write', description = 'ETH / USD', chain = 'eip155:1') => ({
  address,
  node,
  description,
  chain,
  decimals: 8,
})

/** Takes each version’s feeds, oldest first. */
const dropped = (...versions: ReturnType<typeof feed>[][]) =>
  listDroppedFeeds(versions.map((feeds, index) => ({ n: index + 1, createdMs: index, feeds })).toReversed()).map(
    ({ address, sinceVersion, replacement }) => [address, sinceVersion, replacement?.address],
  )

test('each earlier address is listed with the version that dropped it, and with the newest address as its replacement', () => {
  expect(dropped([feed('0xa')], [feed('0xa')], [feed('0xb')], [feed('0xc')])).toEqual([
    ['0xb', 4, '0xc'],
    ['0xa', 3, '0xc'],
  ])
})

test('a feed that a later version writes again is not abandoned, and counts from its last drop', () => {
  expect(dropped([feed('0xa')], [], [feed('0xA')])).toEqual([])
  expect(dropped([feed('0xa')], [], [feed('0xa')], [])).toEqual([['0xa', 4, undefined]])
})

test('only a new feed of the same brick or description, on the same chain, is a replacement', () => {
  expect(dropped([feed('0xa')], [feed('0xb', 'renamed')])).toEqual([['0xa', 2, '0xb']])
  expect(dropped([feed('0xa')], [feed('0xb', 'other', 'BTC / USD')])).toEqual([['0xa', 2, undefined]])
  expect(dropped([feed('0xa')], [feed('0xa', 'write', 'ETH / USD', 'eip155:10')])).toEqual([['0xa', 2, undefined]])
  expect(dropped([feed('0xa'), feed('0xb', 'other')], [feed('0xb', 'other')])).toEqual([['0xa', 2, undefined]])
})
