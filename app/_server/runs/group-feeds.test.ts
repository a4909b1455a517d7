import { expect, test } from 'vitest'
import { encodeGroupWrite } from '@/engine/protocol/attest/group-call'
import { describeGroupFeeds } from './group-feeds'

const addresses = ['11', '22', '33'].map((byte) => `0x${byte.repeat(20)}` as const)
const group = new Map(addresses.map((address) => [address, { address, node: address, description: '', decimals: 0 }]))
const entries = addresses.map((feed) => ({ feed, answer: 1n }))
const row = { slot: 0, receiver: '0x', payload: encodeGroupWrite(entries, 1n), status: 'reverted', delivered: null, unwritten: null }
const outcomesAfter = (...events: object[]) => describeGroupFeeds({ groupAt: () => group }, row, events)?.map(({ outcome }) => outcome)

test('the feeds of a report that someone else delivered have the outcomes of that delivery', () => {
  const failure = { code: 'feed_moved', message: 'The feed has another writer.', remedy: 'Move it back.' }
  const unwritten = [{ feed: addresses[1] }, { feed: addresses[2], failure }]
  const skipped = (slot: number) => ({ type: 'settlement.skipped', data: { slot, isRelayed: true, unwritten } })
  expect(outcomesAfter(skipped(0))).toEqual(['written', 'ignored', 'rejected'])
  expect(outcomesAfter(skipped(1))).toEqual(Array(3).fill('undelivered'))
  expect(outcomesAfter(skipped(0), { type: 'settlement.reorged', data: { slot: 0 } })).toEqual(Array(3).fill('undelivered'))
})
