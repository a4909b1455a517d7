import { sha256 } from '@noble/hashes/sha2.js'
import { bytesToHex, concatBytes } from '@noble/hashes/utils.js'

/** The format of a file’s leaf blocks: raw bytes, or each wrapped as a small UnixFS file. */
type Leaves = 'raw' | 'file'

/** How a file was chunked when it was added to IPFS. */
interface Chunking {
  size: number
  leaves: Leaves
  /** The version of the file’s own CID, which the links to UnixFS leaves use too. */
  cidVersion: 0 | 1
}

/**
 * Common chunk sizes: that of kubo and most tools, that of Helia and upload services, and a usual choice for large files. Each further size
 * costs another hash of the whole file.
 */
const CHUNK_SIZES = [262_144, 1_048_576, 524_288]

/**
 * Whether `digest` is the SHA-256 hash of this content’s root block, either as a single block or chunked as common tools do. A block links
 * up to 174 others, so a file of at most 4 MB is a tree with one level.
 */
export const isFileOf = (bytes: Uint8Array, digest: string, cidVersion: 0 | 1): boolean =>
  bytesToHex(sha256(fileBlock(bytes))) === digest ||
  CHUNK_SIZES.filter((size) => bytes.length > size).some((size) =>
    (['raw', 'file'] as const).some((leaves) => bytesToHex(sha256(treeBlock(bytes, { size, leaves, cidVersion }))) === digest),
  )

/** Encodes a single-block file in UnixFS and DAG-PB: Data { Type: File, Data, filesize } in a node without links. */
function fileBlock(bytes: Uint8Array): Uint8Array {
  const size = varint(bytes.length)
  const data = bytes.length === 0 ? [] : [Uint8Array.of(0x12), size, bytes]
  return field(0x0a, concatBytes(Uint8Array.of(0x08, 0x02), ...data, Uint8Array.of(0x18), size))
}

/** Encodes the root block of a chunked file: links to its chunks, then Data { Type: File, filesize, blocksizes }. */
export function treeBlock(bytes: Uint8Array, { size, leaves, cidVersion }: Chunking): Uint8Array {
  const chunks = Array.from({ length: Math.ceil(bytes.length / size) }, (_, index) => bytes.subarray(index * size, (index + 1) * size))
  const codec = leaves === 'raw' ? [0x01, 0x55] : cidVersion === 1 ? [0x01, 0x70] : []
  const links = chunks.map((chunk) => {
    const block = leaves === 'raw' ? chunk : fileBlock(chunk)
    const cid = concatBytes(Uint8Array.of(...codec, 0x12, 0x20), sha256(block))
    return field(0x12, concatBytes(field(0x0a, cid), Uint8Array.of(0x12, 0x00, 0x18), varint(block.length)))
  })
  const sizes = chunks.flatMap((chunk) => [Uint8Array.of(0x20), varint(chunk.length)])
  return concatBytes(...links, field(0x0a, concatBytes(Uint8Array.of(0x08, 0x02, 0x18), varint(bytes.length), ...sizes)))
}

/** Encodes a length-delimited Protobuf field. */
const field = (tag: number, bytes: Uint8Array): Uint8Array => concatBytes(Uint8Array.of(tag), varint(bytes.length), bytes)

function varint(value: number): Uint8Array {
  const bytes: number[] = []
  let rest = value
  for (; rest > 0x7f; rest >>>= 7) bytes.push((rest & 0x7f) | 0x80)
  return Uint8Array.from([...bytes, rest])
}
