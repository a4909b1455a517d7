/**
 * A key change is an act that adds, changes or removes a deployment’s approvers, or replaces its owner. A deployment’s key changes form a
 * hash chain, from which anyone can tell who had to sign each of its acts.
 */

import { keccak_256 } from '@noble/hashes/sha3.js'
import { bytesToHex, utf8ToBytes } from '@noble/hashes/utils.js'
import type { Approvers, OwnerAct, SignedAct } from '../act'
import { actHash } from '../transfer'

/** A deployment’s key changes, oldest first. A deployment that never had approvers has none. */
export type KeyChanges = readonly SignedAct[] | undefined

/**
 * How far an act’s nonce may be above that of the last key change. The owner alone may pause, and members refuse what is older than the
 * newest act. Without this limit, a thief could end the deployment by pausing it with the highest possible nonce.
 */
export const NONCE_WINDOW = 10_000_000

/** Whether an act is a key change. */
export const isKeyChange = (act: OwnerAct): boolean =>
  act.action === 'deploy' ? act.terms.approvers !== undefined : act.action === 'upgrade' && act.keyChange !== undefined

/** Returns the owner that an act replaces, if it replaces one. */
export const formerOwnerOf = (act: OwnerAct) => (act.action === 'upgrade' ? act.keyChange?.formerOwner : undefined)

/** Returns the approvers that are in force after these key changes. */
export function approversOf(keyChanges: KeyChanges): Approvers | undefined {
  const act = keyChanges?.at(-1)?.act
  return act && 'terms' in act ? act.terms.approvers : undefined
}

/** Returns the highest nonce that the current owner may use while there are approvers. A new owner’s first nonce is above it. */
export const nonceLimitOf = (keyChanges: KeyChanges): number => (keyChanges?.at(-1)?.act.nonce ?? 0) + NONCE_WINDOW

/** Returns the hash of the last key change, which commits to all of them, or null if there is none. */
export function headOf(keyChanges: KeyChanges): `0x${string}` | null {
  const last = keyChanges?.at(-1)
  return last ? actHash(last.act) : null
}

/** Whether one verified list of key changes is the start of another, or equals it. */
export const isPrefixOf = (start: KeyChanges = [], whole: KeyChanges = []): boolean =>
  start.length <= whole.length && headOf(start) === headOf(whole.slice(0, start.length))

/** Returns the key changes that precede the act with this nonce. */
export const keyChangesBefore = (keyChanges: KeyChanges = [], nonce: number): SignedAct[] =>
  keyChanges.filter(({ act }) => act.nonce < nonce)

/** Returns the owner and the key changes of a deployment as they were once a version had been signed. */
export function keysOfVersion(keyChanges: KeyChanges, { act }: SignedAct): { owner: `0x${string}`; keyChanges?: SignedAct[] } {
  const upTo = keyChangesBefore(keyChanges, act.nonce + 1)
  return { owner: act.owner, ...(upTo.length > 0 && { keyChanges: upTo }) }
}

/**
 * Returns the hash by which a key change vouches for an earlier act. It covers the signature, so that an installation cannot list an act
 * that it means to sign once it has stolen the key.
 */
export const pinOf = ({ act, signature }: SignedAct): `0x${string}` =>
  `0x${bytesToHex(keccak_256(utf8ToBytes(`phat.pin/1\n${actHash(act)}\n${signature}`)))}`
