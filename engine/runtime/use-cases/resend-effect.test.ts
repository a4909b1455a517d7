import { expect, test } from 'vitest'
import { judgeResend } from './resend-effect'

const REOPENED = { to: 'settling', reason: '', endedMs: null }
const retrying = (waitsFor) => ({ holdsReports: false, reopening: { ...REOPENED, waitsFor, retryingSinceMs: 5 } })

test.each([
  ['message', 'failed', 'effect_failed', retrying('effect_attempt')],
  ['write', 'failed', 'effect_failed', retrying('write_result')],
  ['upload', 'failed', 'effect_failed', retrying('effect_attempt')],
  ['upload', 'failed', 'upload_failed', { holdsReports: true, reopening: REOPENED }],
  ['message', 'failed', 'upload_failed', { holdsReports: false }],
  ['message', 'failed', 'delivery_reverted', { holdsReports: false }],
  ['message', 'settled', undefined, retrying('effect_attempt')],
  ['message', 'skipped', undefined, retrying('effect_attempt')],
])('whether its %s reopens a run that has ended as %s with the code %s', (role, status, code, verdict) => {
  expect(judgeResend({ status, endedMs: 0 }, code, role, 5)).toEqual(verdict)
})

test('a run that is in progress keeps its status', () => {
  expect(judgeResend({ status: 'settling', endedMs: null }, 'upload_failed', 'upload', 5)).toEqual({ holdsReports: false })
})
