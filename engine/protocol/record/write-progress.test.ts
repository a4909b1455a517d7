import { expect, test } from 'vitest'
import { describeEvent } from './describe-event'
import { canResend } from './failed-deliveries'
import { hasOnlyEffectsLeft, RUN_KINDS } from './run-status'
import { writeProgressOf } from './write-progress'

test.each([
  ['call_differs', 'unknown', false],
  ['call_unverified', 'unknown', false],
  ['run_id_reused', 'unknown', false],
  ['call_repeats', 'reverting', false],
  ['delivery_reverted', 'reverting', true],
])('after %s, a caller is told “%s”, and whether the report can be sent again is %s', (code, state, isResendable) => {
  const event = { type: 'settlement.failed', data: { slot: 257, code, message: '' } }
  expect(writeProgressOf({ node: 'pay', slot: 1 }, [event], { isAttested: true }).state).toBe(state)
  expect(canResend(event.data)).toBe(isResendable)
  expect(describeEvent(event, String).text === 'Run id already used').toBe(state === 'unknown')
})

test('messages, events, blocks and retries wait in a queue, and their input or a form’s is never brought again', () => {
  const kindsWith = (trait: string) => Object.keys(RUN_KINDS).filter((kind) => RUN_KINDS[kind][trait])
  const queued = ['message', 'event', 'block', 'call_retry', 'event_retry']
  expect(['isQueued', 'hasOwnInput', 'canPark'].map(kindsWith)).toEqual([queued, ['form', ...queued], ['event']])
})

test('a run that is sending or waits for its relayer has more than effects left', () => {
  const waits = [null, 'relayer', 'write_result', 'effect_attempt', 'effect_retry']
  expect(waits.filter((waitsFor) => !hasOnlyEffectsLeft({ waitsFor }))).toEqual([null, 'relayer'])
})
