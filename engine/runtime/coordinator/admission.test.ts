import { expect, test } from 'vitest'
import { policyOf } from '../../protocol/delivery/workflows.fixture'
import { OLDEST_DUE_MS } from '../../protocol/schedule/due'
import { judgeAdmission, judgeWait, mayFollowUnqueued, needsDeployment, needsTurn } from './admission'

const runOf = (change) => ({ turn: 'active', status: 'due', version: 1, waitsFor: null, triggerKey: 'key', dueMs: 0, ...change })
const concurrent = { turn: 'passed', waitsFor: 'precondition' }

test.each([
  [{}, true],
  [concurrent, true],
  [{ turn: 'passed' }, false],
])('whether the deployment is read for a run with %j: %s', (run, isRead) => {
  expect(needsDeployment(runOf(run))).toBe(isRead)
})

test.each([
  ['due', null, { step: 'check_preconditions' }],
  ['due', { status: 'running', version: 1 }, { step: 'check_preconditions' }],
  ['due', { status: 'running', version: 2 }, { step: 'upgrade', version: 2 }],
  ['due', { status: 'paused', version: 2 }, { step: 'await_resume' }],
  ['due', { status: 'closed', version: 2 }, { step: 'skip' }],
  ['observing', null, { step: 'go_on' }],
  ['observing', { status: 'running', version: 2 }, { step: 'go_on' }],
  ['observing', { status: 'paused', version: 1 }, { step: 'await_resume' }],
  ['observing', { status: 'closed', version: 1 }, { step: 'skip' }],
])('the next step of a run that is %s, with the deployment %j', (status, deployment, admission) => {
  expect(judgeAdmission(runOf({ status }), deployment)).toEqual(admission)
})

test.each([
  [{}, OLDEST_DUE_MS, 'postpone'],
  [{}, OLDEST_DUE_MS + 1, 'expire'],
  [concurrent, 0, 'join_queue'],
  [{ ...concurrent, status: 'observing' }, 0, 'postpone'],
])('a run with %j that must wait at the age of %i ms: %s', (run, ageMs, verdict) => {
  expect(judgeWait(runOf(run), ageMs)).toBe(verdict)
})

test.each([
  [{}, 'webhook dedupe call', false],
  [concurrent, 'webhook dedupe call', true],
  [concurrent, 'webhook notify', false],
])('whether a run with %j joins the queue after an upgrade to “%s”: %s', (run, text, joins) => {
  expect(needsTurn(runOf(run), policyOf(text))).toBe(joins)
})

test.each([
  [{}, 'webhook dedupe call', false],
  [{ version: 2 }, 'webhook call', false],
  [{ version: 2 }, 'webhook dedupe call', true],
  [{ kind: 'call_retry', triggerKey: 'retry/1' }, 'webhook call', true],
])('whether a run with %j of “%s” waits for an earlier scheduled or manual run: %s', (run, text, waits) => {
  expect(mayFollowUnqueued(runOf(run), policyOf(text))).toBe(waits)
})
