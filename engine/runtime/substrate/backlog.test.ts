import { expect, test } from 'vitest'
import { receiverOf } from '../../protocol/polkadot/feed-value'
import { givesWay } from './backlog'

const [gold, silver] = ['aa', 'bb'].map((byte) => receiverOf(1, `0x${byte.repeat(32)}`))
const call = receiverOf(1)
const row = (run, receiver) => ({ run, receiver, status: 'signed', validUntilMs: 600_000, report: { observedAt: 0n } })

test.each([
  ['a value that a later run replaces', gold, gold, 60],
  ['a value that no later run replaces', gold, silver, 300],
  ['a call', call, call, 570],
])('%s gives way only once it has waited long enough', (_, own, later, afterS) => {
  const waiting = [row(1, own), row(2, later)]
  expect([0, 1].map((extraMs) => givesWay(waiting[0], waiting, afterS * 1_000 + extraMs))).toEqual([false, true])
})

test('a run that is alone, or has approvals, never gives way', () => {
  const [alone, approved] = [row(1, gold), { ...row(1, gold), status: 'broadcast' }]
  expect([givesWay(alone, [alone], 599_000), givesWay(approved, [approved, row(2, gold)], 599_000)]).toEqual([false, false])
})
