import { Fault } from '../../../bricks/kit'
import type { SealingKeyPair } from '../../protocol/sealing/hpke'

/** Decrypts with a node’s sealing key, unless this process would send the value to a server whose certificate it has not verified. */
export const decryptWith =
  ({ decrypt }: Pick<SealingKeyPair, 'decrypt'>, env: NodeJS.ProcessEnv = process.env): SealingKeyPair['decrypt'] =>
  async (ciphertext, associatedData) => {
    if (env.NODE_TLS_REJECT_UNAUTHORIZED !== '0') return decrypt(ciphertext, associatedData)
    throw new Fault('task_refused', 'This node does not verify TLS certificates, so it opens no sealed secret.', {
      remedy: 'Its operator must start it without NODE_TLS_REJECT_UNAUTHORIZED=0.',
    })
  }
