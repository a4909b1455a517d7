import { bytesToHex } from 'viem'
import type { DeploymentTerms, Seal } from '../deploy/act'
import type { Hex } from '../observe/witness'
import { associatedDataOf, bindingOf, hashCiphertexts, type SealCiphertexts, TOKEN_LENGTH } from './ciphertexts'
import { encrypt } from './hpke'
import type { Recipient } from './sealing-key'

/**
 * Encrypts values, by their names, for a version of a deployment. `terms` must be final, apart from the hashes of those names’ seals.
 * Returns the final `terms.sealed`, and the new ciphertexts.
 */
export async function sealValues(
  values: ReadonlyMap<string, string>,
  { deployment, terms }: { deployment: Hex; terms: DeploymentTerms },
  to: readonly Recipient[],
): Promise<{ sealed: Seal[]; ciphertexts: SealCiphertexts[] }> {
  const boundTo = bindingOf(terms, [...values.keys()])
  const token = bytesToHex(crypto.getRandomValues(new Uint8Array(TOKEN_LENGTH / 2))).slice(2)
  const made = await Promise.all(
    (terms.sealed ?? []).map(async (seal) => {
      const { name, hosts } = seal
      const value = values.get(name)
      if (value === undefined) return { seal }
      const recipients = await Promise.all(
        to.map(async ({ address, sealingKey }) => ({
          operator: address,
          ciphertext: await encrypt(token + value, associatedDataOf({ deployment, name, hosts, boundTo }, address), sealingKey),
        })),
      )
      const ciphertexts = { name, boundTo, recipients }
      return { seal: { name, hosts, hash: hashCiphertexts(deployment, seal, ciphertexts) }, ciphertexts }
    }),
  )
  return { sealed: made.map(({ seal }) => seal), ciphertexts: made.flatMap(({ ciphertexts }) => ciphertexts ?? []) }
}
