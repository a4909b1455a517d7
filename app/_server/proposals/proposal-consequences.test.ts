import { expect, test, vi } from 'vitest'
import * as core from '@/engine/core'
import * as grants from '../safe-grants/check-grants'
import * as jobs from '../safe-grants/other-jobs'
import { safeConsequencesOf } from './proposal-consequences'

test('an approver must accept a repeated payment and a costly finding, but not a note or a balance', async () => {
  const findings = [{ code: 'safe_too_wide', message: 'Too wide.' }]
  vi.spyOn(core, 'readBundle').mockImplementation((content) => ({ content }))
  vi.spyOn(grants, 'checkDraftGrants').mockResolvedValue({ reviews: [{ account: { safe: 'S' }, balances: ['1 ETH'], findings }] })
  const repeats = vi
    .spyOn(jobs, 'otherJobWarnings')
    .mockResolvedValue([{ message: 'Pays again.', needsConfirmation: true }, { message: 'A note.' }])
  const act = { action: 'upgrade', terms: { targets: { pay: [{ contract: 'safe' }] } } }
  const consequences = await safeConsequencesOf({ signed: { act } }, { before: { bundle: 'old' }, after: { bundle: 'new' } })
  expect(repeats).toHaveBeenCalledWith('new', 'old')
  expect(consequences.map(({ result, needsAcceptance }) => [result, needsAcceptance])).toEqual([
    ['Pays again.', true],
    ['A note.', false],
    ['Too wide.', true],
    ['The Safe S holds 1 ETH.', false],
  ])
})
