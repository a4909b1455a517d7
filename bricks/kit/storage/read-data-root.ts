// The Merkle root by which a base-layer Arweave transaction commits to its data.
import { numberToBytesBE } from '@noble/curves/utils.js'
import { sha256 } from '@noble/hashes/sha2.js'
import { concatBytes } from '@noble/hashes/utils.js'

const CHUNK_BYTES = 262_144
const MIN_CHUNK_BYTES = 32_768

interface MerkleNode {
  id: Uint8Array
  /** The offset at which the node’s data ends. */
  end: number
}

/**
 * Returns the roots that clients compute for this data. Chunks have 256 KiB, and the last one may be empty. If it would be under 32 KiB,
 * arweave-js splits the last two chunks evenly, so such data has two possible roots.
 */
export function dataRootsOf(data: Uint8Array): Uint8Array[] {
  if (data.length === 0) return [new Uint8Array()]
  const fullEnds = Array.from({ length: Math.floor(data.length / CHUNK_BYTES) }, (_, index) => (index + 1) * CHUNK_BYTES)
  const rest = data.length % CHUNK_BYTES
  const layouts = [[...fullEnds, data.length]]
  if (fullEnds.length > 0 && rest > 0 && rest < MIN_CHUNK_BYTES)
    layouts.unshift([...fullEnds.slice(0, -1), data.length - Math.floor((CHUNK_BYTES + rest) / 2), data.length])
  return layouts.map((ends) => rootOf(ends.map((end, index) => leafOf(data.subarray(ends[index - 1] ?? 0, end), end))))
}

const hashParts = (...parts: Uint8Array[]): Uint8Array => sha256(concatBytes(...parts.map((part) => sha256(part))))

const leafOf = (chunk: Uint8Array, end: number): MerkleNode => ({ id: hashParts(sha256(chunk), numberToBytesBE(end, 32)), end })

function rootOf(nodes: readonly MerkleNode[]): Uint8Array {
  const [first, second] = nodes
  if (first && !second) return first.id
  const parents = nodes.flatMap((left, index) => {
    if (index % 2 === 1) return []
    const right = nodes[index + 1]
    return right ? { id: hashParts(left.id, right.id, numberToBytesBE(left.end, 32)), end: right.end } : left
  })
  return rootOf(parents)
}
