import { Fault } from '../../../bricks/kit'
import type { NodeAbout, Signer } from '../../interfaces'
import type { Operator } from '../deploy/act'
import { recoverSigner } from '../observe/signature'
import { type Hex, hashOf } from '../observe/witness'

type SignedSealingKey = NonNullable<NodeAbout['sealingKey']>

/** An operator, with the sealing key that its node has signed. */
export interface Recipient extends Operator {
  sealingKey: Hex
}

const digestOf = (address: Hex, sealingKey: Hex): Hex => hashOf('phat.sealing-key/1', { address, sealingKey })

/** Signs a node’s sealing key with its address, so that the installation that relays it cannot replace it. */
export const signSealingKey = (signer: Signer, publicKey: Hex): SignedSealingKey => ({
  publicKey,
  signature: signer.sign(digestOf(signer.address, publicKey)),
})

/** What an installation reports of its operators. Nothing in it is trusted. */
export type ReportedOperators = readonly { address: string; about: Pick<NodeAbout, 'sealingKey'> | null }[]

/**
 * Returns everybody to whom a secret is sealed: all of `operators`, in their order. One node is enough to reveal a secret, so `operators`
 * must come from the owner, never from the installation.
 * @throws {Fault} `sealing_key_invalid`.
 */
export const verifyRecipients = (operators: readonly Operator[], reported: ReportedOperators): Recipient[] =>
  operators.map((operator) => {
    const { name, address } = operator
    const key = reported.find((one) => one.address.toLowerCase() === address)?.about?.sealingKey
    if (!key)
      throw new Fault('sealing_key_invalid', `The installation has no sealing key of ${name} (${address}), so nothing was sealed.`, {
        remedy: 'Check the address. Its operator must upgrade Phat Bricks, and connect the node to this installation once.',
      })
    if (!isSignedBy(address, key))
      throw new Fault('sealing_key_invalid', `The sealing key of ${name} was not signed by ${address}, so nothing was sealed.`, {
        remedy: 'The installation is faulty or dishonest. Check its URL, and tell its admin.',
      })
    return { ...operator, sealingKey: key.publicKey }
  })

function isSignedBy(address: Hex, { publicKey, signature }: SignedSealingKey): boolean {
  try {
    return recoverSigner(digestOf(address, publicKey), signature) === address
  } catch {
    return false
  }
}
