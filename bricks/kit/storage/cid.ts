import { sha256 } from '@noble/hashes/sha2.js'
import { bytesToHex } from '@noble/hashes/utils.js'
import { CID } from 'multiformats/cid'
import { create } from 'multiformats/hashes/digest'
import { isFileOf } from './unixfs'

const RAW = 0x55
const DAG_PB = 0x70
const SHA2_256 = 0x12

/** The largest block that IPFS nodes exchange. */
export const MAX_BLOCK_BYTES = 1_048_576

/** Returns the CID of content that is stored as one raw block (`bafkrei…`). It follows from the SHA-256 hash alone. */
export const rawCidOf = (bytes: Uint8Array): CID => CID.create(1, RAW, create(SHA2_256, sha256(bytes)))

/** Parses a CID of any version. Returns undefined for any other text. */
export function parseCid(text: string): CID | undefined {
  try {
    return CID.parse(text)
  } catch {
    return undefined
  }
}

/** Whether a CID provably refers to these bytes, as one raw block or as a file with a common chunk size. */
export const isCidOf = (bytes: Uint8Array, cid: CID): boolean =>
  cid.code === DAG_PB && cid.multihash.code === SHA2_256
    ? isFileOf(bytes, bytesToHex(cid.multihash.digest), cid.version)
    : cid.equals(rawCidOf(bytes))
