import type { Hex } from 'viem'

/** Signs 32-byte digests with a secp256k1 key. A signature is 65 bytes, r‖s‖v, with a low s and a v of 27 or 28. */
export interface Signer {
  readonly address: Hex
  sign(digest: Hex): Hex
}

/** A signature that a `Signer` of this process has made, with exactly the digest that it signed. */
export interface OwnSignature {
  address: Hex
  digest: Hex
  signature: Hex
}

/** Recovers the lower-case address that signed a digest. Returns null if the signature is malformed. */
export type RecoverSigner = (digest: Hex, signature: Hex) => Hex | null
