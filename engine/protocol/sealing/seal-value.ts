import type { DeploymentTerms, Seal } from '../deploy/act'
import type { Hex } from '../observe/witness'
import { associatedDataOf, bindingOf, hashCiphertexts, type SealCiphertexts } from './ciphertexts'
import { encrypt } from './hpke'
import type { Recipient } from './sealing-key'

/** Encrypts a value for a version of a deployment. `terms` must be final, apart from `sealed`. */
export async function sealValue(
  value: string,
  { deployment, terms, name, hosts }: Pick<Seal, 'name' | 'hosts'> & { deployment: Hex; terms: DeploymentTerms },
  to: readonly Recipient[],
): Promise<{ seal: Seal; ciphertexts: SealCiphertexts }> {
  const boundTo = bindingOf(terms)
  const recipients = await Promise.all(
    to.map(async ({ address, sealingKey }) => ({
      operator: address,
      ciphertext: await encrypt(value, associatedDataOf({ deployment, name, hosts, boundTo }, address), sealingKey),
    })),
  )
  const ciphertexts = { name, boundTo, recipients }
  return { seal: { name, hosts, hash: hashCiphertexts(deployment, { hosts }, ciphertexts) }, ciphertexts }
}
