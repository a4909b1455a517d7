import { ed25519 } from '@noble/curves/ed25519.js'
import { secp256k1 } from '@noble/curves/secp256k1.js'
import { blake2b } from '@noble/hashes/blake2.js'
import { keccak_256 } from '@noble/hashes/sha3.js'
import * as sr25519 from '@scure/sr25519'
import { bytesToHex, concatHex, numberToHex } from 'viem'
import { privateKeyToAccount } from 'viem/accounts'
import { expect, test } from 'vitest'
import { ownerKeyOf } from './owner-key'
import { signerKind } from './signature'
import { textBytes, verifyText } from './verify-act'

const bytes = new TextEncoder().encode('A text')
const seed = new Uint8Array(32).fill(7)
const blake = (data) => blake2b(data, { dkLen: 32 })

/** Signs with secp256k1, and appends the recovery id plus `offset`. */
function signRecoverable(digest, offset) {
  const [recovery, ...compact] = secp256k1.sign(digest, seed, { prehash: false, format: 'recovered' })
  return bytesToHex(Uint8Array.of(...compact, recovery + offset))
}

const srSecret = sr25519.secretFromSeed(seed)
const ethereumOwner = keccak_256(secp256k1.getPublicKey(seed, false).subarray(1)).subarray(12)
const KEYS = {
  ed25519: { owner: ed25519.getPublicKey(seed), signature: bytesToHex(ed25519.sign(bytes, seed)) },
  sr25519: { owner: sr25519.getPublicKey(srSecret), signature: bytesToHex(sr25519.sign(srSecret, bytes)) },
  ecdsa: { owner: blake(secp256k1.getPublicKey(seed)), signature: signRecoverable(blake(bytes), 0) },
  ethereum: { owner: ethereumOwner, signature: signRecoverable(keccak_256(bytes), 0) },
}

test.each([
  ['ed25519', 0],
  ['sr25519', 1],
  ['ecdsa', 2],
  ['ethereum', undefined],
])('a signature by a key of the kind %s verifies only behind its own type byte, %s', (kind, ownType) => {
  const { owner, signature } = KEYS[kind]
  const kinds = [0, 1, 2].map((type) => signerKind(bytes, concatHex([numberToHex(type, { size: 1 }), signature]), bytesToHex(owner)))
  expect(kinds).toEqual([0, 1, 2].map((type) => (type === ownType ? kind : undefined)))
})

test.each(Object.keys(KEYS))('a signature by a key of the kind %s does not verify with bytes after it', (kind) => {
  const { owner, signature } = KEYS[kind]
  expect(signerKind(bytes, signature, bytesToHex(owner))).toBe(kind)
  for (const more of ['00', '000000']) expect(signerKind(bytes, signature + more, bytesToHex(owner))).toBeUndefined()
})

test('a recovery id may be written as 27 or 28', () => {
  const texts = ['a', 'b', 'c', 'd', 'e', 'f'].map((text) => new TextEncoder().encode(text))
  const signatures = texts.map((text) => signRecoverable(keccak_256(text), 27))
  expect(new Set(signatures.map((signature) => signature.slice(-2)))).toEqual(new Set(['1b', '1c']))
  expect(texts.map((text, at) => signerKind(text, signatures[at], bytesToHex(ethereumOwner)))).toEqual(texts.map(() => 'ethereum'))
})

test('an ed25519 key of small order, for which anyone can sign, owns nothing', () => {
  const identity = `01${'00'.repeat(31)}`
  expect(signerKind(bytes, `0x00${identity}${'00'.repeat(32)}`, `0x${identity}`)).toBeUndefined()
})

// The vector was captured from a device for https://github.com/TalismanSociety/siws/pull/14.
test('a real Ledger’s signature verifies, and only for its text', async () => {
  const address = '13TtFyPPgw2ZU4TmH8bmR27Q1qTiT6XPTAprUbkgsJEWEjJx'
  const text = `siws.xyz wants you to sign in with your Polkadot account:
${address}

Welcome to SIWS! Sign in to see how it works.

URI: https://siws.xyz
Version: 1.0.0
Nonce: 6fdc70db-e2b8-4c54-880b-91908df961e5
Issued At: 2026-07-06T07:48:58.645Z
Expiration Time: 2026-07-06T07:50:58.645Z`
  const signature =
    '1d883bbf527b8483959e5a61effbee330ff85d820901ca0081a4d4876b9adbef9f27b90d5e01d1d96222d037fa9fa591b88f6eb3faac3186f53023a674ed6b0e'
  for (const prefix of ['0x', '0x00']) await verifyText(text, prefix + signature, ownerKeyOf(address))
  await expect(verifyText(`${text}.`, `0x${signature}`, ownerKeyOf(address))).rejects.toMatchObject({ code: 'act_altered' })
})

test('a signed hash counts only for a wrapped text of more than 256 bytes', () => {
  const kindOf = (signed) => signerKind(signed, bytesToHex(ed25519.sign(blake(signed), seed)), bytesToHex(KEYS.ed25519.owner))
  const wrapped = (length) => textBytes('a'.repeat(length - textBytes('').length))
  expect(kindOf(wrapped(257))).toBe('ledger')
  for (const other of [wrapped(256), wrapped(300).subarray(1), wrapped(300).subarray(0, -1)]) expect(kindOf(other)).toBeUndefined()
})

test('an Ethereum wallet’s personal_sign is valid only for its own text and key', async () => {
  const wallet = privateKeyToAccount(bytesToHex(seed))
  const owner = ownerKeyOf(wallet.address)
  for (const message of ['A text', 'Zürich €']) {
    const signature = await wallet.signMessage({ message })
    await verifyText(message, signature, owner)
    await expect(verifyText(`${message}.`, signature, owner)).rejects.toMatchObject({ code: 'act_altered' })
    for (const other of [`0x${'0c'.repeat(20)}`, bytesToHex(KEYS.ecdsa.owner)])
      await expect(verifyText(message, signature, other)).rejects.toMatchObject({ code: 'act_altered' })
  }
})
