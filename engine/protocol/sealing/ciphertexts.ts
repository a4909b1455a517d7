/**
 * The ciphertexts of a sealed secret. Terms hold only their hash, because evidence publishes terms for ever and sealing keys never rotate.
 * The signed hash stops the installation from substituting a value, and the associated data stops a stolen owner key from reusing one.
 */

import { zeroHash } from 'viem'
import * as z from 'zod'
import { canonicalJson } from '../../../bricks/kit'
import { MAX_PEM_LENGTH } from '../../../bricks/kit/access/pem'
import { hexSchema } from '../../../bricks/kit/chains/hex'
import { type DeploymentTerms, operatorSchema, type Seal, type SignedAct, sealSchema, type TermsAct } from '../deploy/act'
import { termsHash } from '../deploy/terms'
import { type Hex, hashOf } from '../observe/witness'

/**
 * The length of the random token that precedes the value in a plaintext. Anyone can encrypt to a node, and seals cannot name each other’s
 * hashes, so only this shared token shows that seals were made together.
 */
export const TOKEN_LENGTH = 32

/** The longest value, at three bytes for each character, with its token, its encapsulated key and its tag, in 0x-hex. */
const MAX_CIPHERTEXT_LENGTH = 2 + 2 * (3 * MAX_PEM_LENGTH + TOKEN_LENGTH + 65 + 16)

/** One secret, encrypted once for each operator. */
export const sealCiphertextsSchema = z.strictObject({
  name: sealSchema.shape.name,
  /** The hashes of the approvers and of the terms of the version that sealed it. Null if that version has no approvers. */
  boundTo: z.strictObject({ approvers: hexSchema(32), terms: hexSchema(32) }).nullable(),
  /** In the order of the terms’ operators. */
  recipients: z
    .array(
      z.strictObject({
        operator: operatorSchema.shape.address,
        ciphertext: hexSchema().refine(({ length }) => length <= MAX_CIPHERTEXT_LENGTH, 'The ciphertext is too long.'),
      }),
    )
    .min(1)
    .max(31),
})
export type SealCiphertexts = z.output<typeof sealCiphertextsSchema>

type Scope = Pick<Seal, 'name' | 'hosts'> & Pick<SealCiphertexts, 'boundTo'> & { deployment: Hex }

/** The owner and the installation are left out, so that a seal survives the replacement of either. */
export const associatedDataOf = ({ deployment, name, hosts, boundTo }: Scope, operator: Hex): string =>
  canonicalJson({ deployment, name, hosts, boundTo, operator })

/** Returns the hash that terms name as a seal’s `hash`. */
export const hashCiphertexts = (deployment: Hex, { hosts }: Pick<Seal, 'hosts'>, ciphertexts: SealCiphertexts): Hex =>
  hashOf('phat.seal/1', { deployment, hosts, ciphertexts })

const approversHash = ({ approvers }: DeploymentTerms) => approvers && hashOf('phat.seal-approvers/1', approvers)

/** Returns the `boundTo` of the seals `names`, which are made together for these terms. It covers all terms except those seals’ hashes. */
export function bindingOf(terms: DeploymentTerms, names: readonly string[]): SealCiphertexts['boundTo'] {
  const approvers = approversHash(terms)
  return approvers ? { approvers, terms: termsHash(withoutSealHashes(terms, names)) } : null
}

/** Returns terms in which the seals `names` have a zero hash. */
export const withoutSealHashes = (terms: DeploymentTerms, names: readonly string[]): DeploymentTerms =>
  terms.sealed ? { ...terms, sealed: terms.sealed.map((seal) => (names.includes(seal.name) ? { ...seal, hash: zeroHash } : seal)) } : terms

/**
 * Whether a verified act may use ciphertexts that are bound to approvers. A deployment’s id does not commit to its terms, so a thief with
 * the owner’s key can show a node without history another first version. The act must therefore have the very terms that were sealed, or
 * follow a verified key change with those approvers, who have then approved it. `names` are the act’s seals with this `boundTo`, whose
 * tokens the caller must compare.
 */
export function isApprovedUse(
  { boundTo }: SealCiphertexts,
  names: readonly string[],
  act: TermsAct,
  keyChanges: readonly SignedAct[],
): boolean {
  if (!boundTo || boundTo.terms === bindingOf(act.terms, names)?.terms) return true
  return keyChanges.some(
    ({ act: change }) => change.nonce < act.nonce && 'terms' in change && approversHash(change.terms) === boundTo.approvers,
  )
}
