import { keccak_256 } from '@noble/hashes/sha3.js'
import { bytesToHex, concatBytes, hexToBytes, utf8ToBytes } from '@noble/hashes/utils.js'
import { canonicalJson } from '../../../bricks/kit'
import type { SignedAct } from './act'
import type { OwnerKey } from './owner-key'

type Hex = `0x${string}`

/** The fields of a `deploy` act that a deployment’s id is derived from. */
export interface DeploymentOrigin {
  instance: string
  owner: OwnerKey
  nonce: number
  /** Ascending. Only a second-generation deployment has founders. */
  founders?: readonly Hex[] | undefined
  /** If approvers have replaced the owner, the id keeps the first one, which signed the first of these acts. */
  keyChanges?: readonly SignedAct[] | undefined
}

/** Returns the owner that created a deployment. */
export const firstOwnerOf = ({ owner, keyChanges }: Pick<DeploymentOrigin, 'owner' | 'keyChanges'>): OwnerKey =>
  keyChanges?.[0]?.act.owner ?? owner

/**
 * Returns a deployment’s id. It is known before signing, and so are the feeds’ addresses, and it survives upgrades. In the second generation
 * it commits to the founders, which is how the anchor knows who may register the first signer set.
 */
export function deploymentIdOf(origin: DeploymentOrigin): Hex {
  const { owner, nonce, founders } = origin
  if (!founders) return hashBytes(utf8ToBytes(`phat.deployment/1\n${canonicalJson({ nonce, owner })}`))
  const foundersHash = keccak_256(concatBytes(...founders.map((address) => hexToBytes(address.slice(2)))))
  return hashBytes(concatBytes(hexToBytes(deploymentSaltOf(origin).slice(2)), foundersHash))
}

/** Returns the salt from which the second-generation anchor’s `open` derives a deployment’s id, together with the founders. */
export const deploymentSaltOf = ({ instance, nonce, ...keys }: DeploymentOrigin): Hex =>
  hashBytes(utf8ToBytes(`phat.deployment/2\n${canonicalJson({ instance, nonce, owner: firstOwnerOf(keys) })}`))

const hashBytes = (bytes: Uint8Array): Hex => `0x${bytesToHex(keccak_256(bytes))}`
