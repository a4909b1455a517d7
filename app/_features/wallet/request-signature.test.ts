import { expect, test } from 'vitest'
import { requestSignature } from './request-signature'
import { openEmptyProfile, selectNewKey } from './wallet.fixture'

test.each([
  ['the named account signs', () => {}, 'signed'],
  ['another account is selected', selectNewKey, 'wallet_account_gone'],
  // The account stays selected, but its seed is lost, so a new key signs.
  ['another key signs', openEmptyProfile, 'act_altered'],
])('a signature is returned only if it is the owner’s: %s', async (_, change, expected) => {
  const { owner } = await selectNewKey()
  await change()
  const result = await requestSignature(owner, 'A text', new AbortController().signal).then(
    () => 'signed',
    ({ code }) => code,
  )
  expect(result).toBe(expected)
})
