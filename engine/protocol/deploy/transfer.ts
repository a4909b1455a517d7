import { keccak_256 } from '@noble/hashes/sha3.js'
import { bytesToHex, utf8ToBytes } from '@noble/hashes/utils.js'
import { canonicalJson } from '../../../bricks/kit'
import type { OwnerAct, TransferAct } from './act'

/** Returns the hash of a whole act, without its signature. */
export const actHash = (act: OwnerAct): `0x${string}` => `0x${bytesToHex(keccak_256(utf8ToBytes(`phat.act/1\n${canonicalJson(act)}`)))}`

/** Returns the `termsAct` by which a transfer names the deploy or upgrade act that stays in force. */
export const termsActRef = (act: OwnerAct): TransferAct['termsAct'] => ({ nonce: act.nonce, hash: actHash(act) })

/** Whether `act` is the terms act that a transfer keeps in force. */
export const isKeptBy = ({ termsAct }: TransferAct, act: OwnerAct): boolean =>
  'terms' in act && act.nonce === termsAct.nonce && actHash(act) === termsAct.hash

/** Whether an act leaves its deployment paused. */
export const isPausing = (act: OwnerAct): boolean => act.action === 'pause' || (act.action === 'transfer' && act.status === 'paused')
