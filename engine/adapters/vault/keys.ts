import { keccak_256 } from '@noble/hashes/sha3.js'
import secp256k1 from 'secp256k1'
import { type Hex, hexToBytes } from 'viem'
import type { OwnSignature, RecoverSigner, Signer } from '../../interfaces'

/** Half the curve order. Signatures with a higher s are rejected, because each is a malleable copy of a low-s signature (EIP-2). */
const MAX_S = '7fffffffffffffffffffffffffffffff5d576e7357a4501ddfe92f46681b20a0'
const DIGEST = /^0x[0-9a-fA-F]{64}$/
const SIGNATURE = /^0x[0-9a-f]{128}1[bc]$/
const SIGNATURES_PER_GENERATION = 1_000

/**
 * The newest signatures that this process has made. Recovering exactly such a signature with its digest can only give its signer, so the
 * curve arithmetic is skipped. Any other signature, or the same one for another digest, is recovered. The cache has two generations,
 * because dropping the older one is cheaper than evicting entries one by one.
 */
let [newer, older] = [new Map<Hex, OwnSignature>(), new Map<Hex, OwnSignature>()]
let onSigned: ((made: OwnSignature) => void) | undefined

/** Caches a signature for `recoverSigner`. It must come from `watchSignatures` in a thread of this process, never from outside. */
export function rememberSignature(made: OwnSignature): void {
  if (newer.size >= SIGNATURES_PER_GENERATION) [newer, older] = [new Map(), newer]
  newer.set(made.signature, made)
}

/** Calls `listener` with every signature that this thread makes from now on. */
export function watchSignatures(listener: (made: OwnSignature) => void): void {
  onSigned = listener
}

const toDigits = (bytes: Uint8Array): string => Buffer.from(bytes).toString('hex')
const addressOfPoint = (uncompressed: Uint8Array): Hex => `0x${toDigits(keccak_256(uncompressed.subarray(1))).slice(24)}`

/** `Buffer` decodes hex much faster than viem, but stops silently at an invalid digit. */
const digestBytes = (digest: Hex): Uint8Array => (DIGEST.test(digest) ? Buffer.from(digest.slice(2), 'hex') : hexToBytes(digest))

/** Creates a `Signer` for a private key, using the native secp256k1 library. */
export function signerOf(privateKey: Hex): Signer {
  const key = hexToBytes(privateKey)
  const address = addressOfPoint(secp256k1.publicKeyCreate(key, false))
  return {
    address,
    sign(digest) {
      const { signature: bytes, recid } = secp256k1.ecdsaSign(digestBytes(digest), key, undefined, Buffer.allocUnsafe(64))
      const signature: Hex = `0x${toDigits(bytes)}${(27 + recid).toString(16)}`
      const made = { address, digest, signature }
      rememberSignature(made)
      onSigned?.(made)
      return signature
    },
  }
}

/** Recovers the address that signed a digest. Returns null for a malformed or high-s signature. */
export const recoverSigner: RecoverSigner = (digest, signature) => {
  const own = newer.get(signature) ?? older.get(signature)
  if (own?.digest === digest) return own.address
  if (!SIGNATURE.test(signature) || signature.slice(66, 130) > MAX_S) return null
  try {
    const bytes = Buffer.from(signature.slice(2, 130), 'hex')
    const recid = signature.endsWith('b') ? 0 : 1
    return addressOfPoint(secp256k1.ecdsaRecover(bytes, recid, digestBytes(digest), false, Buffer.allocUnsafe(65)))
  } catch {
    return null
  }
}
