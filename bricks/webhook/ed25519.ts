import { ed25519 } from '@noble/curves/ed25519.js'
import { toBase64 } from './bytes'

/** Checks a signature over a message. It may throw if the signature is malformed. */
export type Verify = (signature: Uint8Array, message: Uint8Array) => boolean

/**
 * Creates a verifier for an Ed25519 public key. Its result is that of noble’s strict mode everywhere, because workers and a replay in the
 * browser must agree on every signature.
 *
 * On Node.js, OpenSSL is tried first, which is many times faster. It uses the cofactorless equation, so for a canonical key of large order
 * it accepts a subset of what noble accepts. Noble decides on all other keys, and on every signature that OpenSSL rejects.
 */
export function createEd25519Verifier(key: Uint8Array): Verify {
  const verifyNatively = createNativeVerifier(key)
  return (signature, message) => verifyNatively?.(signature, message) || ed25519.verify(signature, message, key, { zip215: false })
}

function createNativeVerifier(key: Uint8Array): Verify | undefined {
  // This is not an import, because bricks also run in browsers.
  const crypto = globalThis.process?.getBuiltinModule?.('node:crypto')
  if (!crypto || !ed25519.utils.isValidPublicKey(key, false) || ed25519.Point.fromBytes(key).isSmallOrder()) return undefined
  try {
    const publicKey = crypto.createPublicKey({ format: 'jwk', key: { kty: 'OKP', crv: 'Ed25519', x: toBase64Url(key) } })
    return (signature, message) => signature.length === 64 && crypto.verify(null, message, publicKey, signature)
  } catch {
    // OpenSSL may be built without Ed25519, for example in FIPS mode.
    return undefined
  }
}

const toBase64Url = (bytes: Uint8Array): string => toBase64(bytes).replaceAll('+', '-').replaceAll('/', '_').replaceAll('=', '')
