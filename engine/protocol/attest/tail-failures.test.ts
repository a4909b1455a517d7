import { expect, test } from 'vitest'
import { whyFailed, whyReported, withBlockedOutputs } from './tail-failures'

const step = (id, kind, from) => ({ id, kind, inputs: from ? { value: { node: from, port: 'value' } } : {} })
const steps = [step('agree', 'agree'), step('round', 'transform', 'agree'), step('write', 'settle', 'round')]
const bundle = { content: { plan: { steps }, settlements: [] } }
const skipped = { state: 'skipped', inputs: {}, outputs: {} }

test('a write that is skipped because a quorum had no value gives the run an error code', () => {
  expect(withBlockedOutputs(bundle, { round: skipped, write: skipped }, { agree: {} }, 'Answered.')).toMatchObject({
    code: 'no_response',
    reason: expect.stringContaining('agree: A quorum of workers had no value.'),
  })
})

test('a write that is skipped by a brick that ran gives the run no error code', () => {
  const traces = { round: { ...skipped, state: 'ok' }, write: skipped }
  expect(withBlockedOutputs(bundle, traces, { agree: {} }, 'Answered.')).toEqual({ reason: 'Answered.' })
})

test('a write that is skipped although its agree brick has a value gives the run no error code', () => {
  expect(withBlockedOutputs(bundle, { round: skipped, write: skipped }, { agree: { value: '1' } }, 'Held.')).toEqual({ reason: 'Held.' })
})

const failed = (name) => ({ state: 'fault', inputs: {}, fault: { code: name, message: `${name} failed.`, remedy: `Fix ${name}.` } })
const allFailed = (names) => Object.fromEntries([...names].map((name) => [name, failed(name)]))

test.each([
  ['the failure that blocked a write', { a: failed('a'), write: failed('write') }, 'write: write failed.'],
  ['any three failures if none did', allFailed('abc'), 'a: a failed. b: b failed. c: c failed.'],
  ['three failures and the number of the others', allFailed('abcd'), 'a: a failed. b: b failed. c: c failed. 1 more failed.'],
])('a failed run names %s', (_, traces, reason) => {
  expect(whyFailed(bundle, traces).reason).toBe(reason)
})

test('an error answer names only the failures that its message does not', () => {
  const answer = { code: 'answered_error', message: 'Sent “a failed.”', remedy: 'See the steps.' }
  expect(whyReported(answer, allFailed('ab'))).toEqual({
    code: answer.code,
    reason: 'Sent “a failed.” b: b failed.',
    remedy: 'Fix a. Fix b.',
  })
  expect(whyReported(answer, {}).remedy).toBe('See the steps.')
})

test.each([
  ['settle', 'a'],
  ['effect', 'a'],
  ['transform', undefined],
])('if a failure blocks a %s step, a run that continues has the code %s', (kind, code) => {
  const plan = { steps: [step('a', 'transform'), step('last', kind, 'a')] }
  expect(
    withBlockedOutputs(
      { content: { plan, settlements: [] } },
      { a: failed('a'), last: { ...skipped, because: failed('a').fault } },
      {},
      'Written.',
    ).code,
  ).toBe(code)
})
