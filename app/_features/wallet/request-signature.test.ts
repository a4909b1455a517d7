import { numberToHex } from 'viem'
import { privateKeyToAccount } from 'viem/accounts'
import { expect, test, vi } from 'vitest'
import { requestSignature } from './request-signature'
import * as throwaway from './throwaway'
import { useWallet } from './wallet-store'

const [own, other] = [1, 2].map((n) => privateKeyToAccount(numberToHex(n, { size: 32 })))

test.each([
  ['the named account signs', own, own, 'signed'],
  ['another account is selected', other, other, 'wallet_account_gone'],
  ['another key signs', own, other, 'act_altered'],
])('a signature is returned only if it is the owner’s: %s', async (_, selected, signer, expected) => {
  const account = { owner: selected.address.toLowerCase(), source: 'throwaway' }
  vi.spyOn(useWallet, 'getState').mockReturnValue({ account, reach: async () => {} })
  vi.spyOn(throwaway, 'signWithThrowaway').mockImplementation(() => signer.signMessage({ message: 'A text' }))
  const result = await requestSignature(own.address.toLowerCase(), 'A text').then(
    () => 'signed',
    ({ code }) => code,
  )
  expect(result).toBe(expected)
})
