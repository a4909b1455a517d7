/** HPKE (RFC 9180) in base mode, with P-256, HKDF-SHA256 and AES-256-GCM. Import this module on demand, because it loads the library. */

import { Aes256Gcm, CipherSuite, DhkemP256HkdfSha256, HkdfSha256 } from '@hpke/core'
import { bytesToHex, concatBytes, hexToBytes, utf8ToBytes } from '@noble/hashes/utils.js'
import type { Hex } from '../observe/witness'

const suite = new CipherSuite({ kem: new DhkemP256HkdfSha256(), kdf: new HkdfSha256(), aead: new Aes256Gcm() })
const info = utf8ToBytes('phat.sealed-secret/1')

const toHex = (...parts: ArrayBuffer[]): Hex => `0x${parts.map((part) => bytesToHex(new Uint8Array(part))).join('')}`
const toBytes = (hex: Hex) => hexToBytes(hex.slice(2))

/** A node’s key pair for sealed secrets. */
export interface SealingKeyPair {
  /** An uncompressed P-256 point. */
  publicKey: Hex
  /** Decrypts what `encrypt` returned. Returns null if it was altered, or encrypted to another key or with other associated data. */
  decrypt(ciphertext: Hex, associatedData: string): Promise<string | null>
}

/** Derives a node’s sealing key from the 32 bytes of its private key, so that there is nothing more to back up. It must never change. */
export async function deriveSealingKeyPair(nodeKey: Hex): Promise<SealingKeyPair> {
  const recipientKey = await suite.kem.deriveKeyPair(concatBytes(info, toBytes(nodeKey)))
  return {
    publicKey: toHex(await suite.kem.serializePublicKey(recipientKey.publicKey)),
    decrypt(ciphertext, associatedData) {
      const bytes = toBytes(ciphertext)
      const enc = bytes.slice(0, suite.kem.encSize)
      return suite.open({ recipientKey, enc, info }, bytes.slice(enc.length), utf8ToBytes(associatedData)).then(
        (plaintext) => new TextDecoder('utf-8', { ignoreBOM: true }).decode(plaintext),
        () => null,
      )
    },
  }
}

/** Encrypts a value to a sealing key. The result is the encapsulated key, followed by the AES-GCM ciphertext. */
export async function encrypt(value: string, associatedData: string, publicKey: Hex): Promise<Hex> {
  const recipientPublicKey = await suite.kem.deserializePublicKey(toBytes(publicKey))
  const { enc, ct } = await suite.seal({ recipientPublicKey, info }, utf8ToBytes(value), utf8ToBytes(associatedData))
  return toHex(enc, ct)
}
