import { sha256 } from '@noble/hashes/sha2.js'
import { bytesToHex } from '@noble/hashes/utils.js'
import { badInput, type ConfigIssue, Fault, type PortValues, wiredText } from '../kit'
import { parseJsonReply } from '../kit/http/json-reply'
import type { StorageReadConfig } from './config'

const HASH = /^(?:0x)?[0-9a-fA-F]{64}$/

/** Returns the expected SHA-256 hash from the wire or the settings, or an empty text. @throws {Fault} `bad_input`. */
export function hashExpected(config: StorageReadConfig, inputs: PortValues): string {
  if (inputs.sha256 === undefined) return config.sha256
  const text = wiredText('sha256', inputs.sha256)
  if (HASH.test(text)) return text
  throw badInput('sha256', 'it is not 64 hex digits')
}

export const checkHashSetting = ({ sha256: hash }: StorageReadConfig): ConfigIssue[] =>
  hash === '' || HASH.test(hash) ? [] : [{ code: 'bad_hash', path: 'sha256', message: 'A SHA-256 hash must have 64 hex digits.' }]

/** Returns the SHA-256 hash of some bytes, in hex without 0x. */
export const hashOf = (bytes: Uint8Array): string => bytesToHex(sha256(bytes))

/** Checks a file against the `expected` hash unless that is empty, and returns the brick’s outputs. @throws {Fault} `hash_mismatch`, `not_json`. */
export function outputsOf({ expect }: StorageReadConfig, bytes: Uint8Array, expected: string, decode: () => string): PortValues {
  const found = hashOf(bytes)
  const wanted = expected.toLowerCase().replace(/^0x/, '')
  if (expected !== '' && found !== wanted)
    throw new Fault('hash_mismatch', `The content was changed. Its hash is ${found}, and ${wanted} was expected.`, {
      remedy: 'Try another gateway or store. If the content was changed on purpose, update the hash or CID.',
    })
  if (expect === 'hash') return { sha256: `0x${found}` }
  return { value: expect === 'json' ? parseJsonReply(decode(), 'Content') : decode(), sha256: `0x${found}` }
}

/** Builds the fault for a file that cannot be decoded as text. */
export const notTextFault = (message: string, charsetRemedy: string, cause: unknown): Fault =>
  new Fault('http_encoding', message, {
    remedy: `For a binary file, set “Content” to hash only. ${charsetRemedy}`,
    fixes: [{ title: 'Read only the hash', settings: { expect: 'hash' } }],
    cause,
  })
