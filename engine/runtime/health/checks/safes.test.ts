import { zeroAddress } from 'viem'
import { expect, test } from 'vitest'
import { testSafeAddress } from '../../../contracts/sample-addresses'
import { chainSubjectOf } from '../../../protocol/health/findings/finding'
import { excessProblemsOf } from './safe-watch'
import { grantProblemsOf } from './safes'

const CHAIN = 'eip155:31337'
const GRACE_MS = 600_000

/** Returns a version that was signed at time 0. */
const versionWith = (change, previous = []) => ({
  activity: { version: 1, changedMs: 0, ...change },
  chain: { settings: { id: CHAIN, name: 'Local', local: true } },
  previous,
})

/** Returns each problem’s cause, with the time of its alert if that is set. */
const causesOf = (problems) => problems.map(({ cause, alertMs }) => (alertMs === undefined ? cause : [cause, alertMs]))

const [BLOCKED, DIFFERS] = ['safe_not_granted', 'safe_allowance_differs']
const known = (cause, alertMs) => [{ cause, subject: chainSubjectOf(cause, CHAIN), alertMs }]

test.each([
  ['granted', [], {}, [], []],
  ['with another allowance', ['allowance'], {}, [], [DIFFERS]],
  ['one with another allowance, and a revoked one', ['allowance', 'revoked'], {}, [], [BLOCKED]],
  ['not granted yet', ['missing'], {}, [], [[BLOCKED, GRACE_MS]]],
  ['not granted while runs fail', ['missing'], { failures: 1 }, [], [BLOCKED]],
  ['with other rules after an upgrade', ['rules'], { version: 2 }, [], [[BLOCKED, GRACE_MS]]],
  ['still not granted after an upgrade', ['missing'], { version: 2 }, known(BLOCKED, 5), [[BLOCKED, 5]]],
  ['revoked after an upgrade', ['revoked'], { version: 2 }, [], [BLOCKED]],
  ['revoked while their allowance differed', ['revoked'], {}, known(DIFFERS), [BLOCKED, DIFFERS]],
])('the problems of jobs that are %s', (_, keys, activity, previous, expected) => {
  const differences = keys.map((key) => ({ key, safe: zeroAddress, blocks: key !== 'allowance' }))
  expect(causesOf(grantProblemsOf(versionWith(activity, previous), differences))).toEqual(expected)
})

test.each([
  [['approval a', 'approval b'], 1, ['safe_too_wide']],
  [['approval a', 'signers foreign'], 1, ['safe_too_wide', 'safe_too_wide']],
  [['left a'], 2, [['safe_too_wide', GRACE_MS]]],
  [['rules'], 2, [['safe_too_wide', GRACE_MS]]],
  [['signers earlier'], 1, []],
])('the excesses %j of version %i', (keys, version, expected) => {
  const findings = keys.map((key) => ({ key }))
  expect(causesOf(excessProblemsOf(versionWith({ version }), findings))).toEqual(expected)
})

test.each(['signers foreign', 'module', 'allowance', 'decimals', 'wider', 'rules'])('a covered %s only keeps its problem open', (key) => {
  const previous = excessProblemsOf(versionWith({}), [{ key }])
  const after = (known) => causesOf(excessProblemsOf(versionWith({ status: 'closed' }, known), [{ key, isCovered: true }]))
  expect([after([]), after(previous)]).toEqual([[], ['safe_too_wide']])
})

test.each([
  ['a test Safe that has not granted the job', true, { key: 'missing' }, { fix: { kind: 'test_safe' }, alertMs: GRACE_MS }],
  ['a test Safe that does not exist yet', true, { key: 'invalid' }, { fix: { kind: 'test_safe' }, alertMs: GRACE_MS }],
  ['a test Safe whose job another deployment has', true, { key: 'taken' }, { remedy: expect.stringContaining('stops the other') }],
  ['an address that is no Safe', false, { key: 'invalid', remedy: 'Correct it.' }, { remedy: 'Correct it.' }],
  ['a Safe whose signers can grant the job', false, { key: 'revoked', remedy: 'Sign it.', file: 'setup' }, {}],
])('the button, the time of the alert and the own remedy of %s', (_, isTestSafe, difference, expected) => {
  const safe = isTestSafe ? testSafeAddress(1) : zeroAddress
  const [{ fix, alertMs, remedy }] = grantProblemsOf(versionWith({}), [{ ...difference, safe, blocks: true }])
  expect({ fix, alertMs, remedy: fix ? undefined : remedy }).toEqual(expected)
})
