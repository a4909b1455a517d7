import { blake2b } from '@noble/hashes/blake2.js'
import { bytesToHex, concatBytes, hexToBytes, utf8ToBytes } from '@noble/hashes/utils.js'
import { base58btc } from 'multiformats/bases/base58'
import { type ChainFamily, familyOf } from './chain-id'
import type { Hex } from './hex'

const CHECKSUM_BYTES = 2
/** The SS58 prefix that names no particular chain. */
const GENERIC_PREFIX = 42

/**
 * Like `decodeAnySs58`, but refuses an address of fewer than 40 characters, which no real key has. Some bricks pass a refused text on as it
 * is, so accepting more would change their values.
 */
export function decodeSs58(address: string): Hex | undefined {
  return address.length < 40 ? undefined : decodeAnySs58(address)
}

/**
 * Returns the 32-byte account of an SS58 address under any prefix, or undefined if it is none or its checksum is wrong. Under Polkadot’s
 * prefix 0, an account that starts with many zero bytes has a short address.
 */
export function decodeAnySs58(address: string): Hex | undefined {
  if (!/^[1-9A-HJ-NP-Za-km-z]{35,60}$/.test(address)) return undefined
  const bytes = base58btc.baseDecode(address)
  const prefixBytes = (bytes[0] ?? 0) & 0b0100_0000 ? 2 : 1
  const body = bytes.subarray(0, bytes.length - CHECKSUM_BYTES)
  const isAccount = bytes.length === prefixBytes + 32 + CHECKSUM_BYTES && (bytes[0] ?? 255) < 128
  if (!isAccount || bytesToHex(checksum(body)) !== bytesToHex(bytes.subarray(-CHECKSUM_BYTES))) return undefined
  return `0x${bytesToHex(body.subarray(prefixBytes))}`
}

/**
 * Formats a 32-byte account as an SS58 address with a chain’s prefix, from 0 to 16,383.
 * @example encodeSs58('0xd43593c7…a27d', 0) // => '15oF4uVJwmo4TdGW7VfQxNLavjCXviqxT9S1MgbjMNHr6Sp5'
 */
export function encodeSs58(account: string, prefix = GENERIC_PREFIX): string {
  const head = prefix < 64 ? [prefix] : [((prefix & 0b1111_1100) >> 2) | 0b0100_0000, (prefix >> 8) | ((prefix & 0b11) << 6)]
  const body = concatBytes(Uint8Array.from(head), hexToBytes(account.slice(2)))
  return base58btc.baseEncode(concatBytes(body, checksum(body)))
}

const ACCOUNT_FORMATS: Record<ChainFamily, typeof encodeSs58> = { evm: (account) => account, substrate: encodeSs58 }

/** Formats an account as its chain’s users write it. */
export const formatAccount = (chain: string, account: string, ss58Prefix?: number): string =>
  ACCOUNT_FORMATS[familyOf(chain)](account, ss58Prefix)

const checksum = (body: Uint8Array): Uint8Array => blake2b(concatBytes(utf8ToBytes('SS58PRE'), body)).subarray(0, CHECKSUM_BYTES)
