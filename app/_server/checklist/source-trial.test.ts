import { expect, test } from 'vitest'
import { isTrialDue, isWorthTrying, trialBackoffMs, withFindings, withoutFindings } from './source-trial'
import { findFullestRecording } from './source-trial-job'

const untried = { deciding: [], untried: ['A', 'B'], state: 'no-run' }
const partial = { deciding: ['A'], untried: ['B'], state: 'tried' }
const complete = { deciding: ['A', 'B'], untried: [], state: 'tried' }

test.each([
  ['an incomplete trial during its backoff', partial, 59_999, false],
  ['an incomplete trial after its backoff', partial, 60_000, true],
  ['a complete trial', complete, 60_000, false],
])('another attempt is due for %s', (_, trial, nowMs, expected) => {
  expect(isTrialDue({ trial, notBeforeMs: 60_000 }, nowMs)).toBe(expected)
})

test('the backoff doubles from a minute up to an hour', () => {
  expect([0, 1, 5, 6, 7].map((attempts) => trialBackoffMs(attempts) / 60_000)).toEqual([1, 2, 32, 60, 60])
})

test.each([
  ['tried', 'newer', true],
  ['tried', 'same', false],
  ['no-recording', 'same', false],
  ['failed', 'same', true],
])('after the state %s, the %s run is tried: %s', (state, runId, expected) => {
  expect(isWorthTrying({ trial: { state }, runId: 'same' }, runId)).toBe(expected)
})

test.each([
  ['records its findings', untried, { deciding: ['A'], untried: ['B'] }, partial],
  ['keeps earlier findings', partial, { deciding: [], untried: ['A', 'B'] }, partial],
  ['completes earlier findings', partial, { deciding: ['B'], untried: [] }, complete],
  ['without a usable recording is no trial', untried, null, { ...untried, state: 'no-recording' }],
  ['without a usable recording keeps an earlier trial', partial, null, partial],
])('an attempt %s', (_, known, found, expected) => {
  expect(withFindings(known, found)).toEqual(expected)
})

const [running, failed] = [{ state: 'running' }, { state: 'failed', code: 'server_busy' }]

test.each([
  ['a first attempt that is running', untried, running, { ...untried, ...running }],
  ['a first attempt that has failed', untried, failed, { ...untried, ...failed }],
  ['a repeat that is running', partial, running, partial],
  ['a repeat that has failed', partial, failed, { ...partial, code: 'server_busy' }],
])('what is known after %s', (_, known, attempt, expected) => {
  expect(withoutFindings(known, attempt)).toEqual(expected)
})

test('a trial uses the counted observation in which most sources answered', async () => {
  const observe = (worker, ...statuses) => ({
    body: { worker, observedAtMs: worker },
    exchanges: statuses.map((status) => ({ reply: { status } })),
  })
  const observations = [observe(1, 200, 400, 500), observe(2, 200, 200, 500), observe(3, 200, 200, 200)]
  expect(await findFullestRecording([0, 1, 3], async (index) => observations[index])).toBe(observations[1])
})
