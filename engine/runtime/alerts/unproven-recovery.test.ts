import { expect, test } from 'vitest'
import { isRecoveryUnproven } from './unproven-recovery'

const removed = { findings: [{ cause: 'chain_removed', chain: 'eip155:1' }] }

test.each([
  ['a message that was given up', { code: 'effect_retrying' }, {}, undefined, true],
  ['a message that was delivered', { code: 'effect_retrying' }, null, undefined, false],
  ['the funds on a removed chain', { subject: '(funds) eip155:1' }, null, removed, true],
  ['the funds on another chain', { subject: '(funds) eip155:10' }, null, removed, false],
  [
    'a chain that still has a finding',
    { subject: '(funds) eip155:1' },
    null,
    { findings: [{ cause: 'chain_down', chain: 'eip155:1' }] },
    false,
  ],
])('whether the recovery of %s is held back', async (_, alert, failing, health, isUnproven) => {
  expect(await isRecoveryUnproven({}, { failing }, health, { state: 'over', ...alert })).toBe(isUnproven)
})
