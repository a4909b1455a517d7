import { encodeFunctionData } from 'viem'
import { expect, test } from 'vitest'
import { feedAbi } from '../../contracts/abi.gen'
import { encodeGroupWrite } from '../attest/group-call'
import { decodeFeedWrites, storedFeedWrites } from './feed-writes'

const [a, b, c, group] = ['aa', 'bb', 'cc', 'dd'].map((byte) => `0x${byte.repeat(20)}` as const)
const entries = [a, b, c].map((feed, at) => ({ feed, answer: BigInt(at - 1) }))
const report = { receiver: group, payload: encodeGroupWrite(entries, 7n) }
const single = encodeFunctionData({ abi: feedAbi, functionName: 'write', args: [-1n, 7n] })

test('a value is decoded alike from a feed’s report and from a group’s', () => {
  expect(decodeFeedWrites(report)).toEqual(entries.map((entry) => ({ ...entry, observedAtMs: 7 })))
  expect(decodeFeedWrites({ receiver: `0x${'AA'.repeat(20)}`, payload: single })).toEqual(decodeFeedWrites(report).slice(0, 1))
})

test('a value that its feed rejected or ignored was sent, but not stored', () => {
  const unwritten = [{ feed: a, failure: { code: 'feed_moved', message: '', remedy: '' } }, { feed: c }]
  expect(decodeFeedWrites({ ...report, unwritten })).toHaveLength(3)
  expect(storedFeedWrites({ ...report, unwritten })).toEqual([{ feed: b, answer: 0n, observedAtMs: 7 }])
})

test.each(['0x', `0x12345678${single.slice(10)}`, single.slice(0, -2), report.payload.slice(0, 200)])('%s writes no feed', (payload) => {
  expect(decodeFeedWrites({ receiver: a, payload })).toEqual([])
})
