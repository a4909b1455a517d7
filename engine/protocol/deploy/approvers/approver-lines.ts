/** The lines that approvers add to version 3 of the signed text. Members rebuild them, so they must never change. */

import { keccak_256 } from '@noble/hashes/sha3.js'
import { bytesToHex, utf8ToBytes } from '@noble/hashes/utils.js'
import type { Approvers, TermsAct } from '../act'
import { addressOf } from '../owner-key'

const hashLines = (hash: string): string[] => [hash.slice(0, 34), hash.slice(34)]

/** Returns the lines that name the approvers. */
export const approverLines = (approvers: Approvers | undefined): string[] =>
  approvers ? [`Changes need ${approvers.threshold} of these ${approvers.keys.length} approvers:`, ...approvers.keys.map(addressOf)] : []

/** Returns the lines that place an upgrade in its deployment’s history. */
export function historyLines(act: TermsAct): string[] {
  if (act.action !== 'upgrade') return []
  const { replaces, lastKeyChange, keyChange } = act
  return [
    ...(keyChange?.formerOwner ? ['New owner:', addressOf(act.owner), 'Former owner:', addressOf(keyChange.formerOwner)] : []),
    ...(keyChange && !act.terms.approvers ? ['No approvers: the owner alone can change it'] : []),
    ...(replaces ? [`It replaces the terms of act ${replaces.nonce}, whose hash is:`, ...hashLines(replaces.hash)] : []),
    ...(lastKeyChange ? ['The last change of its keys has the hash:', ...hashLines(lastKeyChange)] : []),
    ...(keyChange ? earlierActLines(keyChange.earlierActs) : []),
  ]
}

const earlierActLines = (pins: readonly string[]): string[] => [
  `Earlier acts that stay valid: ${pins.length}, with the hash:`,
  ...hashLines(`0x${bytesToHex(keccak_256(utf8ToBytes(pins.join())))}`),
]

/** Returns the action in the text’s first line, which a wallet shows without scrolling. */
export function titleOf(act: TermsAct): string {
  if (act.action === 'deploy') return 'deploy a workflow'
  if (!act.keyChange) return 'new version of a deployment'
  return act.keyChange.formerOwner ? 'new version, with a NEW OWNER' : 'new version, with OTHER APPROVERS'
}
