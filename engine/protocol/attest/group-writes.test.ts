import fc from 'fast-check'
import { encodeFunctionData } from 'viem'
import { expect, test } from 'vitest'
import { feedGroupAbi } from '../../contracts/abi.gen'
import { encodeFeedWrite } from '../settle/encode'
import { decodeGroupWrite, encodeGroupWrite, feedsPerReport } from './group-call'
import { groupWrites, withGasPerFeed, writesOf } from './group-writes'

const NOW = 1_795_357_920_000
const address = (number: number) => `0x${number.toString(16).padStart(40, '0')}` as const
const answers = fc.bigInt({ min: -(2n ** 175n), max: 2n ** 175n - 1n })

/** Two chains with a group, one of which has room for 2 feeds in a report, and one without. */
const PLACES = [
  { chain: 'eip155:1', group: address(0xa1) },
  { chain: 'eip155:2', group: address(0xa2), deliveryMultiplier: 50 },
  { chain: 'eip155:3' },
]
const bricks = fc.array(fc.record({ places: fc.shuffledSubarray(PLACES, { minLength: 1 }), isDue: fc.boolean(), answer: answers }), {
  maxLength: 8,
})

function merge(all, isDue = (brick) => brick.isDue) {
  const settlements = all.map((_, slot) => ({ slot, node: `n${slot}` }))
  const targets = Object.fromEntries(
    all.map(({ places }, slot) => [
      `n${slot}`,
      places.map((place, index) => ({ ...place, receiver: address(slot * 256 + index + 1_000) })),
    ]),
  )
  const calls = settlements.flatMap(({ slot, node }) =>
    targets[node].flatMap((target, targetIndex) => {
      const payload = encodeFeedWrite(all[slot].answer, BigInt(NOW))
      return isDue(all[slot]) ? [{ slot: slot * 256 + targetIndex, node, targetIndex, target, payload, deliveryGas: 7 }] : []
    }),
  )
  const reports = groupWrites(calls, { settlements }, targets, NOW).map((call) => ({ ...call, receiver: call.target.receiver }))
  return { calls, reports }
}

test('grouping keeps every due write once, on its chain, and a report’s slot does not depend on which feeds are due', () => {
  fc.assert(
    fc.property(bricks, (all) => {
      const { calls, reports } = merge(all)
      const writes = reports.flatMap(writesOf).toSorted((a, b) => a.slot - b.slot)
      expect(writes.map(({ slot, node, receiver, payload, target }) => [slot, node, receiver, payload, target.chain])).toEqual(
        calls.map(({ slot, node, payload, target }) => [slot, node, target.receiver, payload, target.chain]),
      )
      const slots = reports.map(({ slot }) => slot)
      expect(slots).toEqual([...new Set(slots)].sort((a, b) => a - b))
      const everything = merge(all, () => true).reports
      for (const report of reports) {
        const { slot, feeds, target, receiver, payload, deliveryGas } = report
        expect(feeds !== undefined).toBe(target.group !== undefined)
        if (!feeds) continue
        const entries = feeds.map(({ receiver, slot }) => ({ feed: receiver, answer: all[slot >> 8].answer }))
        const gas = (30_000 + 150_000 * feeds.length) * (target.deliveryMultiplier ?? 1)
        expect([receiver, decodeGroupWrite(payload), deliveryGas]).toEqual([target.group, { entries, observedAtMs: NOW }, gas])
        expect(everything.find((one) => one.slot === slot).feeds).toEqual(expect.arrayContaining(feeds))
      }
      for (const { chain, deliveryMultiplier } of PLACES.slice(0, 2)) {
        const feeds = all.filter(({ places }) => places.some((place) => place.chain === chain)).length
        expect(everything.filter(({ target }) => target.chain === chain)).toHaveLength(
          Math.ceil(feeds / feedsPerReport(deliveryMultiplier)),
        )
      }
    }),
  )
})

test('a report has room for 100 feeds, and for fewer if each gets more gas', () => {
  expect([undefined, 3, 100, 16_384].map((multiplier) => feedsPerReport(multiplier))).toEqual([100, 33, 1, 1])
})

test('a group’s calldata is that of the contract’s ABI, and no other calldata is taken for it', () => {
  const payload = encodeGroupWrite([{ feed: address(0xfe), answer: -2n }], BigInt(NOW))
  const args = [`${address(0xfe)}${'f'.repeat(43)}e`, BigInt(NOW)]
  expect(payload).toBe(encodeFunctionData({ abi: feedGroupAbi, functionName: 'write', args }))
  const oddLength = encodeFunctionData({ abi: feedGroupAbi, functionName: 'write', args: ['0x01', 1n] })
  for (const other of [payload.slice(0, -64), oddLength, encodeFeedWrite(64n, 1n), '0x']) expect(decodeGroupWrite(other)).toBeNull()
  expect(() => encodeGroupWrite([{ feed: address(1), answer: 2n ** 175n }], 1n)).toThrow(RangeError)
})

test.each([
  [35_999, undefined],
  [36_000, 36_000],
  [149_999, 149_999],
  [150_000, undefined],
])('a claim of %i gas for each feed gives %s, and only in a group on its chain', (gasPerFeed, expected) => {
  const targets = { feed: [{ chain: 'a', group: '0x01' }, { chain: 'a' }, { chain: 'b', group: '0x01' }] }
  const { feed } = withGasPerFeed(targets, [{ chain: 'a', gasPerFeed }])
  expect(feed.map((target) => target.gasPerFeed)).toEqual([expected, undefined, undefined])
})
