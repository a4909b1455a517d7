import fc from 'fast-check'
import { expect, test } from 'vitest'
import { bricks } from '../../../bricks'
import { catalogueOf } from '../../workflow/compile/resolve'
import { feedOrderOf } from '../delivery/feed-order'
import { isReadAtTrigger, latestReportMs, sentMsOf } from './report-time'

const SLACK_MS = 3_000

test('whenever messages arrive and run, a feed ends on the one that was sent last, and none looks newer than the slack allows', () => {
  const message = fc.record({ sentS: fc.integer({ min: 0, max: 8 }), waitMs: fc.constantFrom(5, 40, 2_000, 600_000) })
  fc.assert(
    fc.property(fc.array(message, { minLength: 1, maxLength: 12 }), (messages) => {
      const signed = []
      let nowMs = 0
      for (const { sentS, waitMs } of messages) {
        const sentMs = sentS * 1_000
        nowMs = Math.max(nowMs, sentMs) + waitMs
        const inOrder = signed.toSorted((a, b) => a.sentMs - b.sentMs || a.reportMs - b.reportMs)
        const beforeMs = inOrder.findLast((one) => one.sentMs <= sentMs)?.reportMs ?? null
        const afterMs = inOrder.find((one) => one.sentMs > sentMs)?.reportMs ?? null
        signed.push({ sentMs, reportMs: Math.min(nowMs, latestReportMs(sentMs, SLACK_MS, { beforeMs, afterMs })) })
      }
      const rounds = signed.filter((one, at) => signed.slice(0, at).every((earlier) => earlier.reportMs < one.reportMs))
      expect(rounds).toEqual(signed.filter((one, at) => signed.slice(0, at).every((earlier) => earlier.sentMs <= one.sentMs)))
      for (const { sentMs, reportMs } of signed) expect(reportMs).toBeLessThanOrEqual(sentMs + SLACK_MS + messages.length)
    }),
  )
})

test.for([
  ['change', 'value', {}, 'sent'],
  ['change', 'percent', {}, 'arrival'],
  ['counter', 'value', {}, 'arrival'],
  ['evm-read', 'value', { block: 'final-at-time' }, 'sent'],
  ['evm-read', 'value', { block: 'latest' }, null],
  ['http-fetch', 'body', {}, 'sent'],
])('a feed behind %s.%s with %j follows the order %s', ([id, port, config, order]) => {
  const { version } = bricks.find((brick) => brick.id === id)
  const steps = [
    { id: 'in', brick: 'webhook', version: 2, part: 'trigger', inputs: {} },
    { id, brick: id, version, config, inputs: { [id === 'evm-read' ? 'run' : 'value']: { node: 'in', port: 'value' } } },
    { id: 'out', brick: 'feed-write', version: 1, inputs: { value: { node: id, port } } },
  ]
  expect(feedOrderOf({ plan: { steps }, settlements: [{ node: 'out', feed: {} }] }, catalogueOf(bricks))).toBe(order)
})

test.each([
  [null, null, 4_000],
  [5_000, null, 5_001],
  [null, 2_000, 1_000],
  [1_500, 2_000, 1_501],
  [null, 900, 899],
])('a message that was sent at 1000, between reports at %s and %s, is reported at %i at the latest', (beforeMs, afterMs, latestMs) => {
  expect(latestReportMs(1_000, SLACK_MS, { beforeMs, afterMs })).toBe(latestMs)
})

test('a message counts as sent at its own time, but never after it arrived', () => {
  const sentAt = (sentMs) => sentMsOf({ delivery: { sentMs: () => sentMs } }, { input: {}, dueMs: 1_000 })
  expect([900, 1_100, undefined].map(sentAt)).toEqual([900, 1_000, 1_000])
  expect(sentMsOf({}, { input: {}, dueMs: 1_000 })).toBe(1_000)
})

test('a read is at the trigger’s time unless another brick gives it a time', () => {
  const { version } = bricks.find(({ id }) => id === 'evm-read')
  const steps = [
    { id: 'in', part: 'trigger' },
    { id: 'other', part: 'head' },
  ]
  const readAt = (at) =>
    isReadAtTrigger({ brick: 'evm-read', version, config: { block: 'final-at-time' }, inputs: { at } }, steps, catalogueOf(bricks))
  expect([undefined, { node: 'in' }, { node: 'other' }].map(readAt)).toEqual([true, true, false])
})

test.each([
  [['in', 'count'], 'mixed'],
  [['fixed', 'count'], 'arrival'],
  [['in', 'fixed'], 'sent'],
  [['fixed'], null],
])('feeds behind %j follow the order %s, whatever a call carries', (sources, order) => {
  const from = (node) => ({ value: { node, port: 'value' } })
  const steps = [
    { id: 'in', brick: 'webhook', version: 2, part: 'trigger', inputs: {} },
    { id: 'fixed', brick: 'constant', version: 1, inputs: {} },
    { id: 'count', brick: 'counter', version: 1, inputs: from('in') },
    { id: 'call', brick: 'contract-write', version: 1, inputs: from('count') },
    ...sources.map((node) => ({ id: `feed-${node}`, brick: 'feed-write', version: 1, inputs: from(node) })),
  ]
  const settlements = [{ node: 'call' }, ...sources.map((node) => ({ node: `feed-${node}`, feed: {} }))]
  expect(feedOrderOf({ plan: { steps }, settlements }, catalogueOf(bricks))).toBe(order)
})

test('a chain trigger counts as sent at its block’s time, but never after it was seen', () => {
  const sighting = (timeMs) => ({ kind: 'block', block: { number: 1, hash: `0x${'01'.repeat(32)}`, timeMs } })
  expect([900, 1_100].map((timeMs) => sentMsOf({ watch: { kind: 'block' } }, { input: sighting(timeMs), dueMs: 1_000 }))).toEqual([
    900, 1_000,
  ])
})
