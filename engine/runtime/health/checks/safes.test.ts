import { zeroAddress, zeroHash } from 'viem'
import { expect, test, vi } from 'vitest'
import * as samples from '../../../contracts/sample-addresses'
import { chainSubjectOf } from '../../../protocol/health/findings/finding'
import * as grants from '../../../protocol/settle/safe-grant/grant-findings'
import * as load from '../../runs/load'
import * as readSafe from '../../runs/safe/read-safe'
import * as running from '../../runs/safe/review-running'
import { safeExcessCheck, safeGrantsCheck } from './safes'

const CHAIN = 'eip155:8453'
const GRACE_MS = 600_000

/** Runs a check on a version that was signed at time 0, and returns each problem’s cause with the time of its alert, if that is set. */
async function scan(check, change, previous = []) {
  vi.spyOn(load, 'loadVersion').mockResolvedValue({ bundle: {} })
  const chains = new Map([[CHAIN, { settings: { id: CHAIN, name: 'Base' } }]])
  const terms = { targets: { pay: [{ chain: CHAIN, contract: 'safe' }] } }
  const [{ read }] = await check.plan({ chains }, [{ id: `0x${'d1'.repeat(32)}`, version: 1, changedMs: 0, terms, ...change }], 'full')
  return (await read(previous)).map(({ cause, alertMs }) => (alertMs === undefined ? cause : [cause, alertMs]))
}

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
])('the problems of jobs that are %s', async (_, keys, activity, previous, expected) => {
  vi.spyOn(running, 'accountsOn').mockResolvedValue(keys.map((key) => ({ key, safe: zeroAddress })))
  vi.spyOn(readSafe, 'readGrantState').mockResolvedValue({})
  vi.spyOn(grants, 'compareGrant').mockImplementation(({ key }) => [{ key, blocks: key !== 'allowance' }])
  expect(await scan(safeGrantsCheck, activity, previous)).toEqual(expected)
})

test.each([
  [['approval a', 'approval b'], 1, ['safe_too_wide']],
  [['approval a', 'signers foreign'], 1, ['safe_too_wide', 'safe_too_wide']],
  [['left a'], 2, [['safe_too_wide', GRACE_MS]]],
  [['signers earlier'], 1, []],
])('the excesses %j of version %i', async (keys, version, expected) => {
  vi.spyOn(running, 'readExcesses').mockResolvedValue(keys.map((key) => ({ key })))
  expect(await scan(safeExcessCheck, { version })).toEqual(expected)
})

test.each([
  ['a test Safe that has not granted the job', true, { key: 'missing' }, { fix: { kind: 'test_safe' }, alertMs: GRACE_MS }],
  ['a test Safe that does not exist yet', true, { key: 'invalid' }, { fix: { kind: 'test_safe' }, alertMs: GRACE_MS }],
  ['a test Safe whose job another deployment has', true, { key: 'taken' }, { remedy: expect.stringContaining('stops the other') }],
  ['an address that is no Safe', false, { key: 'invalid', remedy: 'Correct it.' }, { remedy: 'Correct it.' }],
  ['a Safe whose signers can grant the job', false, { key: 'revoked', remedy: 'Sign it.', file: 'setup' }, {}],
])('the button, the time of the alert and the own remedy of %s', async (_, isTestSafe, difference, expected) => {
  vi.spyOn(samples, 'isTestSafe').mockReturnValue(isTestSafe)
  vi.spyOn(load, 'loadVersion').mockResolvedValue({ bundle: {} })
  vi.spyOn(running, 'accountsOn').mockResolvedValue([{}])
  vi.spyOn(readSafe, 'readGrantState').mockResolvedValue({})
  vi.spyOn(grants, 'compareGrant').mockReturnValue([{ ...difference, blocks: true }])
  const activity = { id: zeroHash, version: 1, changedMs: 0, terms: { targets: { pay: [{ chain: CHAIN, contract: 'safe' }] } } }
  const [{ read }] = await safeGrantsCheck.plan({ chains: new Map([[CHAIN, { settings: { id: CHAIN } }]]) }, [activity], 'full')
  const [{ fix, alertMs, remedy }] = await read([])
  expect({ fix, alertMs, remedy: fix ? undefined : remedy }).toEqual(expected)
})
