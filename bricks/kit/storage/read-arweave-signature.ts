import { ed25519 } from '@noble/curves/ed25519.js'
import { secp256k1 } from '@noble/curves/secp256k1.js'
import { keccak_256 } from '@noble/hashes/sha3.js'
import { bytesToHex, concatBytes, utf8ToBytes } from '@noble/hashes/utils.js'
import { type DataItem, deepHash, signedMessageOf } from './data-item'
import { dataRootsOf } from './read-data-root'
import { verifyRsaPss } from './read-rsa-pss'

/** A signature and the fields that it covers besides the data. Only base-layer transactions sign `reward` and `quantity`. */
export interface SignedFields extends Pick<DataItem, 'owner' | 'target' | 'anchor' | 'tags'> {
  signature: Uint8Array
  reward: string
  quantity: string
}

/** GraphQL does not report the signature type, so it is inferred from the lengths of the key and the signature. */
function keyTypeOf({ owner, signature }: SignedFields): 'rsa' | 'ed25519' | 'ethereum' | undefined {
  if (owner.length === 32 && signature.length === 64) return 'ed25519'
  if (owner.length === 65 && signature.length === 65) return 'ethereum'
  return owner.length >= 256 && owner.length <= 512 && signature.length === owner.length ? 'rsa' : undefined
}

/**
 * Whether the key has a supported type. Base-layer ECDSA transactions do not: their key is recovered from the signature instead of being
 * signed, so their id fits any data.
 */
export const isSupportedKey = (fields: SignedFields): boolean => keyTypeOf(fields) !== undefined

/**
 * Checks a signature as that of a data item of type 1 to 4, or of a base-layer transaction. A signature of format 1 proves nothing, because
 * it covers the fields without their lengths, so that a gateway could move bytes between the data and its neighbours.
 */
export function checkSignature(fields: SignedFields, data: Uint8Array): 'valid' | 'invalid' | 'format 1' {
  const { signature, owner } = fields
  const itemMessage = (signatureType: number) => signedMessageOf({ ...fields, signatureType, data })
  switch (keyTypeOf(fields)) {
    case 'ed25519': {
      // Strict verification rejects small-order keys, for which one signature is valid for any data. Type 4 signs the message in hex.
      const verify = (message: Uint8Array) => ed25519.verify(signature, message, owner, { zip215: false })
      return verify(itemMessage(2)) || verify(utf8ToBytes(bytesToHex(itemMessage(4)))) ? 'valid' : 'invalid'
    }
    case 'ethereum': {
      const message = itemMessage(3)
      const digest = keccak_256(concatBytes(utf8ToBytes(`\x19Ethereum Signed Message:\n${message.length}`), message))
      return secp256k1.verify(signature.subarray(0, 64), digest, owner, { prehash: false, lowS: false }) ? 'valid' : 'invalid'
    }
    case 'rsa': {
      const verify = (message: Uint8Array) => verifyRsaPss(signature, message, owner)
      if (verify(itemMessage(1)) || dataRootsOf(data).some((root) => verify(format2Message(fields, data.length, root)))) return 'valid'
      return verify(format1Message(fields, data)) ? 'format 1' : 'invalid'
    }
    case undefined:
      return 'invalid'
  }
}

const tagPairs = ({ tags }: SignedFields): Uint8Array[][] => tags.map(({ name, value }) => [utf8ToBytes(name), utf8ToBytes(value)])

function format2Message(fields: SignedFields, size: number, dataRoot: Uint8Array): Uint8Array {
  const { owner, target, quantity, reward, anchor } = fields
  const text = utf8ToBytes
  return deepHash([text('2'), owner, target, text(quantity), text(reward), anchor, tagPairs(fields), text(String(size)), dataRoot])
}

function format1Message(fields: SignedFields, data: Uint8Array): Uint8Array {
  const { owner, target, quantity, reward, anchor } = fields
  return concatBytes(owner, target, data, utf8ToBytes(quantity), utf8ToBytes(reward), anchor, ...tagPairs(fields).flat())
}
