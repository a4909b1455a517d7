import { expect, test } from 'vitest'
import { describeSafes } from './proposal-consequences'

test('an approver must accept a repeated payment and a costly finding, but not a note or a balance', () => {
  const findings = [{ code: 'safe_too_wide', message: 'Too wide.' }]
  const grants = { reviews: [{ account: { safe: 'S' }, balances: ['1 ETH'], findings }] }
  const consequences = describeSafes(grants, [{ message: 'Pays again.', needsConfirmation: true }, { message: 'A note.' }])
  expect(consequences.map(({ result, needsAcceptance }) => [result, needsAcceptance])).toEqual([
    ['Pays again.', true],
    ['A note.', false],
    ['Too wide.', true],
    ['The Safe S holds 1 ETH.', false],
  ])
})
