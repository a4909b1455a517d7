import { expect, test, vi } from 'vitest'
import * as targetReader from '../target-reader'
import { confirmDelivery, needsComparison } from './confirm-delivery'

const gaps = [{ toMs: 50 }, { toMs: 100 }]

test.each([
  ['any run without a restore', [], { turn: 'active' }, 0],
  ['a time after the restore', gaps, {}, 0],
  ['a time before the last restore', gaps, { dueMs: 100 }, 110],
  ['a message after the restore', gaps, { turn: 'active' }, 110],
  ['an owner’s run after the restore', gaps, { act: { act: { action: 'run' } } }, 110],
])('until when %s may have a lost report', async (_, gaps, change, lostUntilMs) => {
  const compareCall = vi.fn(async () => ({ verdict: 'same', hash: '0x01' }))
  vi.spyOn(targetReader, 'targetReaderOf').mockReturnValue({ compareCall })
  const [run, call] = [{ turn: null, act: null, dueMs: 101, ...change }, { chain: 'eip155:1' }]
  expect(await confirmDelivery({ gaps }, { run, terms: { validityMs: 10 } }, call)).toEqual({ hash: '0x01' })
  expect(compareCall).toHaveBeenCalledWith(call, lostUntilMs)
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
