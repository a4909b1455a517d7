import fc from 'fast-check'
import { expect, test } from 'vitest'
import { bricks } from '../../../bricks'
import { catalogueOf } from '../../workflow/compile/resolve'
import { feedOrderOf, latestReportMs } from './report-time'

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
])('a feed behind %s.%s with %j follows the order %s', ([id, port, config, order]) => {
  const { version } = bricks.find((brick) => brick.id === id)
  const steps = [
    { id: 'in', brick: 'webhook', version: 2, part: 'trigger', inputs: {} },
    { id, brick: id, version, config, inputs: { [id === 'evm-read' ? 'run' : 'value']: { node: 'in', port: 'value' } } },
    { id: 'out', brick: 'feed-write', version: 1, inputs: { value: { node: id, port } } },
  ]
  expect(feedOrderOf({ plan: { steps }, settlements: [{ node: 'out', feed: {} }] }, catalogueOf(bricks))).toBe(order)
})
