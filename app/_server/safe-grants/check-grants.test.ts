import { expect, test, vi } from 'vitest'
import * as server from '@/engine/server'
import { stubInstallation } from '../testing/stand-ins.fixture'
import { checkDraftGrants, findingWarnings, presentGrants } from './check-grants'

const account = { chain: 'c', safe: 'real', job: 'a', jobName: 'A' }
const terms = { targets: { pay: [{ contract: 'safe' }] }, committee: { n: 4 } }

function check(accounts, review = {}) {
  stubInstallation({
    chains: new Map([['c', { settings: {} }]]),
    readSafeJob: async () => 'read',
    isTestSafe: (_, safe) => safe === 'test',
  })
  vi.spyOn(server, 'listAccounts').mockReturnValue(accounts)
  vi.spyOn(server, 'countSafeReads').mockReturnValue(server.MAX_SAFE_READS / 2)
  vi.spyOn(server, 'reviewGrants').mockImplementation((jobs) => jobs.map((job) => ({ ...job, findings: [], files: ['file'], ...review })))
  return checkDraftGrants(null, terms, () => ({}))
}

test.each([
  [['a', 'b'], ['read', 'read'], false],
  [['a', 'b', 'c'], ['read', 'read', null], true],
])('the jobs %j are read only up to the limit', async (jobs, facts, isOver) => {
  const { reviews, isOverReadLimit } = await check(jobs.map((job) => ({ ...account, job })))
  expect([reviews.map((review) => review.facts), isOverReadLimit]).toEqual([facts, isOver])
})

test.each([
  ['real', { code: 'safe_invalid' }, true, 'safe_invalid', 'Own remedy'],
  ['test', { code: 'safe_invalid' }, true, 'safe_setup_needed', 'Once this is deployed, choose “Use a test Safe”'],
  ['test', { code: 'safe_empty' }, true, 'safe_empty', 'Use a test Safe'],
  ['test', { code: 'other', file: 'move' }, true, 'other', 'keeps the used ids'],
  ['test', { code: 'other', file: 'revoke' }, false, 'other', 'Revoke the job'],
  ['test', { code: 'other', file: 'approvals' }, true, 'other', 'Own remedy'],
  ['test', { code: 'other' }, true, 'other', 'Own remedy'],
])('only a test Safe has buttons in place of files: a %s Safe with %j', async (safe, finding, isInUse, code, remedy) => {
  const [grant] = presentGrants(await check([{ ...account, safe }], { isInUse, findings: [{ ...finding, remedy: 'Own remedy' }] }))
  expect(grant.findings).toMatchObject([{ code, remedy: expect.stringContaining(remedy) }])
  expect([grant.isTestSafe, grant.files]).toEqual(safe === 'test' ? [true, []] : [undefined, ['file']])
})

test.each([
  ...['safe_setting_wrong', 'safe_decimals_unknown', 'safe_too_wide', 'safe_job_used'].map((code) => [code, true]),
  ...['safe_job_taken', 'safe_rules_change', 'safe_grant_left'].map((code) => [code, true]),
  ['safe_empty', false],
])('a finding needs a confirmation if it can cost money without a failed call: %s', (code, isAsked) => {
  const warnings = findingWarnings({ reviews: [{ account, findings: [{ code, message: 'A finding.', remedy: '' }] }] })
  expect(warnings.some(({ needsConfirmation }) => needsConfirmation)).toBe(isAsked)
})
