import { expect, test } from 'vitest'
import { lostReportExpiryMs, needsComparison } from './confirm-delivery'

const gaps = [{ toMs: 50 }, { toMs: 100 }]

test.each([
  ['any run without a restore', [], { turn: 'active' }, 0],
  ['a time after the restore', gaps, {}, 0],
  ['a time before the last restore', gaps, { dueMs: 100 }, 110],
  ['a message after the restore', gaps, { turn: 'active' }, 110],
  ['an owner’s run after the restore', gaps, { act: { act: { action: 'run' } } }, 110],
])('until when %s may have a lost report', (_, gaps, change, lostUntilMs) => {
  expect(lostReportExpiryMs({ turn: null, act: null, dueMs: 101, ...change }, 10, gaps)).toBe(lostUntilMs)
})

test.each([
  ['call', true],
  ['feed', false],
  ['answer', false],
])('the payload of a %s is compared: %s', (node, isCompared) => {
  const run = { prepared: { targets: { feed: [{ feed: true }] } } }
  const bundle = { content: { settlements: [{ node: 'call' }, { node: 'answer', answer: {} }] } }
  expect(needsComparison({ run, bundle }, { node, targetIndex: 0, report: {} })).toBe(isCompared)
})
