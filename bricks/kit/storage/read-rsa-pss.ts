import { pow } from '@noble/curves/abstract/modular.js'
import { bitLen, bytesToNumberBE, equalBytes, numberToBytesBE } from '@noble/curves/utils.js'
import { sha256 } from '@noble/hashes/sha2.js'
import { concatBytes } from '@noble/hashes/utils.js'

const EXPONENT = 65_537n
const HASH_BYTES = 32
const MIN_MODULUS_BITS = 2040

/**
 * Verifies an RSA-PSS signature with SHA-256 (RFC 8017, section 8.1.2). Arweave wallets use different salt lengths, so the length is read
 * from the signature. WebCrypto cannot do that, and pages that are served over plain HTTP do not have it.
 */
export function verifyRsaPss(signature: Uint8Array, message: Uint8Array, modulus: Uint8Array): boolean {
  const n = bytesToNumberBE(modulus)
  const s = bytesToNumberBE(signature)
  if (bitLen(n) < MIN_MODULUS_BITS || s >= n) return false
  const bits = bitLen(n) - 1
  const value = pow(s, EXPONENT, n)
  if (bitLen(value) > bits) return false
  const encoded = numberToBytesBE(value, Math.ceil(bits / 8))
  if (encoded.at(-1) !== 0xbc) return false
  const hash = encoded.subarray(-HASH_BYTES - 1, -1)
  const masked = encoded.subarray(0, -HASH_BYTES - 1)
  const unmasked = bytesToNumberBE(masked) ^ bytesToNumberBE(mgf1(hash, masked.length))
  // The block is zeros, a one and the salt. Its bits beyond the modulus are not part of it.
  const block = numberToBytesBE(BigInt.asUintN(bits - 8 * (HASH_BYTES + 1), unmasked), masked.length)
  const separator = block.findIndex((byte) => byte !== 0)
  if (block[separator] !== 1) return false
  return equalBytes(hash, sha256(concatBytes(new Uint8Array(8), sha256(message), block.subarray(separator + 1))))
}

function mgf1(seed: Uint8Array, length: number): Uint8Array {
  const blocks = Array.from({ length: Math.ceil(length / HASH_BYTES) }, (_, counter) =>
    sha256(concatBytes(seed, numberToBytesBE(counter, 4))),
  )
  return concatBytes(...blocks).subarray(0, length)
}
