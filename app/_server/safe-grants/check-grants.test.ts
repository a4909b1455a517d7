import { expect, test } from 'vitest'
import { MAX_SAFE_READS } from '@/engine/server'
import { countReadableJobs, findingWarnings, forTestSafe, presentGrant } from './check-grants'

const account = { chain: 'c', safe: 'real', job: 'a', jobName: 'A' }
const half = MAX_SAFE_READS / 2

test.each([
  [[half, half], 2],
  [[half, half, 1], 2],
  [[half, half + 1, 1], 1],
])('of jobs that need %j reads, %i are read', (reads, expected) => {
  expect(countReadableJobs(reads)).toBe(expected)
})

test.each([
  [true, [true, []]],
  [false, [undefined, ['file']]],
])('a grant has files unless its Safe is a test Safe: %s', (isTestSafe, expected) => {
  const grant = presentGrant({ account, findings: [], files: ['file'] }, null, isTestSafe)
  expect([grant.isTestSafe, grant.files]).toEqual(expected)
})

test.each([
  [{ code: 'safe_invalid' }, true, 'safe_setup_needed', 'Once this is deployed, choose “Use a test Safe”'],
  [{ code: 'safe_empty' }, true, 'safe_empty', 'Use a test Safe'],
  [{ code: 'other', file: 'move' }, true, 'other', 'keeps the used ids'],
  [{ code: 'other', file: 'revoke' }, false, 'other', 'Revoke the job'],
  [{ code: 'other', file: 'approvals' }, true, 'other', 'Own remedy'],
  [{ code: 'other' }, true, 'other', 'Own remedy'],
])('a test Safe’s finding names a button in place of a file: %j', (finding, isInUse, code, remedy) => {
  const { findings } = forTestSafe({ account, isInUse, findings: [{ ...finding, remedy: 'Own remedy' }] }, true)
  expect(findings).toMatchObject([{ code, remedy: expect.stringContaining(remedy) }])
})

test.each([
  ...['safe_setting_wrong', 'safe_decimals_unknown', 'safe_too_wide', 'safe_job_used'].map((code) => [code, true]),
  ...['safe_job_taken', 'safe_rules_change', 'safe_grant_left'].map((code) => [code, true]),
  ['safe_empty', false],
])('a finding needs a confirmation if it can cost money without a failed call: %s', (code, isAsked) => {
  const warnings = findingWarnings({ reviews: [{ account, findings: [{ code, message: 'A finding.', remedy: '' }] }] })
  expect(warnings.some(({ needsConfirmation }) => needsConfirmation)).toBe(isAsked)
})
