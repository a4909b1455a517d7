import { ed25519 } from '@noble/curves/ed25519.js'
import { secp256k1 } from '@noble/curves/secp256k1.js'
import { blake2b } from '@noble/hashes/blake2.js'
import { keccak_256 } from '@noble/hashes/sha3.js'
import { bytesToHex, concatBytes, hexToBytes, utf8ToBytes } from '@noble/hashes/utils.js'
import * as sr25519 from '@scure/sr25519'
import type { OwnerKey } from './owner-key'

/** The kinds of key that may own a deployment. */
export type KeyKind = 'sr25519' | 'ed25519' | 'ecdsa' | 'ethereum'

/**
 * Returns the kind of key with which the owner signed exactly these bytes, or undefined if the signature is invalid. `signature` is 0x-hex,
 * with or without Substrate’s one-byte type prefix. `ledger` is an ed25519 key that signed their hash: see `isLedgerSignature`.
 */
export function signerKind(bytes: Uint8Array, signature: string, owner: OwnerKey): KeyKind | 'ledger' | undefined {
  const signed = hexToBytes(signature.slice(2))
  const key = hexToBytes(owner.slice(2))
  const kind = candidates(signed, key).find((candidate) => verifies(bytes, candidate, key))?.kind
  return kind ?? (isLedgerSignature(bytes, signature, owner) ? 'ledger' : undefined)
}

const MAX_UNHASHED_BYTES = 256
const OPENING_TAG = utf8ToBytes('<Bytes>')
const CLOSING_TAG = utf8ToBytes('</Bytes>')

/**
 * Whether an ed25519 key signed the BLAKE2b-256 hash of a text, as Ledger’s Polkadot app does above 256 bytes. The text must be in
 * `<Bytes>` tags, because long transactions are hashed in the same way.
 */
function isLedgerSignature(bytes: Uint8Array, signature: string, owner: OwnerKey): boolean {
  const isWrapped =
    bytesEqual(bytes.subarray(0, OPENING_TAG.length), OPENING_TAG) && bytesEqual(bytes.subarray(-CLOSING_TAG.length), CLOSING_TAG)
  if (!isWrapped || bytes.length <= MAX_UNHASHED_BYTES) return false
  const key = hexToBytes(owner.slice(2))
  return candidates(hexToBytes(signature.slice(2)), key).some(
    (candidate) => candidate.kind === 'ed25519' && verifies(blake2b(bytes, { dkLen: 32 }), candidate, key),
  )
}

/** Whether an Ethereum key signed a text with `personal_sign` (EIP-191), which is how browser wallets sign. It takes no `<Bytes>` tags. */
export function isPersonalSignature(text: string, signature: string, owner: OwnerKey): boolean {
  if (owner.length !== 42) return false
  const bytes = utf8ToBytes(text)
  return signerKind(concatBytes(utf8ToBytes(`\x19Ethereum Signed Message:\n${bytes.length}`), bytes), signature, owner) !== undefined
}

function verifies(bytes: Uint8Array, { kind, signature }: Candidate, key: Uint8Array): boolean {
  try {
    return verifiers[kind](bytes, signature, key)
  } catch {
    // An invalid point, scalar or recovery id means that this kind of key did not make the signature.
    return false
  }
}

interface Candidate {
  kind: KeyKind
  signature: Uint8Array
}

function candidates(signature: Uint8Array, key: Uint8Array): Candidate[] {
  if (key.length === 20) return signature.length === 65 ? [{ kind: 'ethereum', signature }] : []
  const [type] = signature
  const untyped = signature.subarray(1)
  switch (signature.length) {
    case 64:
      return [
        { kind: 'sr25519', signature },
        { kind: 'ed25519', signature },
      ]
    case 65:
      return [
        ...(type === 0 ? [{ kind: 'ed25519', signature: untyped } as const] : []),
        ...(type === 1 ? [{ kind: 'sr25519', signature: untyped } as const] : []),
        { kind: 'ecdsa', signature },
      ]
    case 66:
      return type === 2 ? [{ kind: 'ecdsa', signature: untyped }] : []
    default:
      return []
  }
}

const verifiers: Record<KeyKind, (bytes: Uint8Array, signature: Uint8Array, key: Uint8Array) => boolean> = {
  sr25519: (bytes, signature, key) => sr25519.verify(bytes, signature, key),
  ed25519: (bytes, signature, key) => ed25519.verify(signature, bytes, key, { zip215: false }),
  ecdsa: (bytes, signature, key) =>
    bytesEqual(blake2b(recover(blake2b(bytes, { dkLen: 32 }), signature).toBytes(true), { dkLen: 32 }), key),
  ethereum: (bytes, signature, key) =>
    bytesEqual(keccak_256(recover(keccak_256(bytes), signature).toBytes(false).subarray(1)).subarray(12), key),
}

function recover(digest: Uint8Array, signature: Uint8Array) {
  const last = signature[64] ?? 255
  return secp256k1.Signature.fromBytes(signature.subarray(0, 64), 'compact')
    .addRecoveryBit(last >= 27 ? last - 27 : last)
    .recoverPublicKey(digest)
}

const bytesEqual = (a: Uint8Array, b: Uint8Array): boolean => bytesToHex(a) === bytesToHex(b)
