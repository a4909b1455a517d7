// Resolves a path and assembles a file from verified UnixFS blocks. Fault messages never quote a decoder’s error, because that text differs
// between JavaScript engines, and a replay in a browser must produce the same fault.

import { decode, type PBLink } from '@ipld/dag-pb'
import { bytesToHex, utf8ToBytes } from '@noble/hashes/utils.js'
import { UnixFS } from 'ipfs-unixfs'
import type { CID } from 'multiformats/cid'
import type { Fault } from '../fault'
import { formatCount } from '../settings'
import { DAG_PB, type IpfsAddress } from './read-address'
import { type GetBlock, MAX_BLOCKS } from './read-car'
import { ContentFault, tooLargeFault } from './read-gateway'
import { murmur3 } from './read-murmur3'

const SHARD = 'hamt-sharded-directory'
const HASH_BITS = 64

interface UnixFsNode {
  type: string
  data: Uint8Array
  links: readonly PBLink[]
  /** The size of the file according to the node itself. */
  declaredSize: bigint
  fanout: number
}

type GetNode = (cid: CID) => UnixFsNode

/**
 * Returns the content of the file at an address.
 * @throws {Fault} `path_not_found`, `not_a_file`, `content_malformed`, `http_too_large`, and the faults of `getBlock`.
 */
export function readUnixFsFile(getBlock: GetBlock, { cid, path }: IpfsAddress, maxBytes: number): Uint8Array {
  const getNode = cacheNodes(getBlock)
  const nameOf = (depth: number) => [cid, ...path.slice(0, depth)].join('/')
  let node = getNode(cid)
  for (const [depth, name] of path.entries()) {
    const link = findEntry(getNode, node, name)
    if (!link)
      throw new ContentFault(
        'path_not_found',
        `${nameOf(depth)} ${isFolder(node) ? 'has' : 'is not a folder, so it has'} no entry “${name}”.`,
        {
          remedy: 'Check the path with “ipfs ls”. Names are case-sensitive.',
        },
      )
    node = getNode(link.Hash)
  }
  if (isFile(node)) return assembleFile(getNode, node, maxBytes)
  const kind = isFolder(node) ? 'a folder' : node.type === 'symlink' ? 'a symbolic link' : 'metadata'
  throw new ContentFault('not_a_file', `${nameOf(path.length)} is ${kind}, not a file.`, {
    remedy: 'Enter the path of a file, as in CID/file.json.',
  })
}

const isFile = ({ type }: UnixFsNode): boolean => type === 'file' || type === 'raw'
const isFolder = ({ type }: UnixFsNode): boolean => type === 'directory' || type === SHARD

/** Hashes and decodes each block once, however often it is linked. */
function cacheNodes(getBlock: GetBlock): GetNode {
  const nodes = new Map<string, UnixFsNode>()
  const keys = new WeakMap<CID, string>()
  return (cid) => {
    const key = keys.get(cid) ?? bytesToHex(cid.bytes)
    keys.set(cid, key)
    const node = nodes.get(key) ?? decodeNode(cid, getBlock(cid))
    nodes.set(key, node)
    return node
  }
}

function decodeNode(cid: CID, block: Uint8Array): UnixFsNode {
  if (cid.code !== DAG_PB) return { type: 'raw', data: block, links: [], declaredSize: BigInt(block.length), fanout: 0 }
  try {
    const { Data, Links } = decode(block)
    if (!Data) throw new Error('The node has no UnixFS data.')
    const entry = UnixFS.unmarshal(Data)
    const { type, data = new Uint8Array(), fanout = 0n } = entry
    return { type, data, links: Links, declaredSize: entry.fileSize(), fanout: Number(fanout) }
  } catch (cause) {
    throw malformedFault(`The block ${cid} is not a UnixFS file or folder.`, cause)
  }
}

function findEntry(getNode: GetNode, folder: UnixFsNode, name: string): PBLink | undefined {
  if (folder.type === SHARD) return findInShards(getNode, folder, name)
  return folder.type === 'directory' ? folder.links.find(({ Name }) => Name === name) : undefined
}

/** Looks a name up in a HAMT. Each level uses the next bits of the name’s hash, and prefixes its links with them in hex. */
function findInShards(getNode: GetNode, root: UnixFsNode, name: string): PBLink | undefined {
  const hash = murmur3(utf8ToBytes(name))
  for (let shard = root, usedBits = 0; ; ) {
    const bits = 31 - Math.clz32(shard.fanout)
    usedBits += bits
    if (shard.type !== SHARD || bits < 1 || 2 ** bits !== shard.fanout || usedBits > HASH_BITS)
      throw malformedFault('A sharded folder on the path is invalid.')
    const index = BigInt.asUintN(bits, hash >> BigInt(HASH_BITS - usedBits))
    const prefix = index
      .toString(16)
      .toUpperCase()
      .padStart(Math.ceil(bits / 4), '0')
    const link = shard.links.find(({ Name }) => Name === prefix || Name === prefix + name)
    if (link?.Name !== prefix) return link
    shard = getNode(link.Hash)
  }
}

/** Concatenates a file’s blocks depth first. The limits apply to the expanded file, because a small DAG can link one block many times. */
function assembleFile(getNode: GetNode, root: UnixFsNode, maxBytes: number): Uint8Array {
  const parts: Uint8Array[] = []
  const pending: CID[] = []
  let size = 0
  let blocks = 1
  for (let node: UnixFsNode | undefined = root; node; ) {
    if (!isFile(node)) throw malformedFault('The file links to a block that is not part of a file.')
    size += node.data.length
    blocks += node.links.length
    if (size > maxBytes) throw tooLargeFault(maxBytes)
    if (blocks > MAX_BLOCKS) throw malformedFault(`The file has more than ${formatCount(MAX_BLOCKS)} blocks.`)
    parts.push(node.data)
    for (const link of node.links.toReversed()) pending.push(link.Hash)
    const next = pending.pop()
    node = next && getNode(next)
  }
  // Other readers cut such a file at its declared size, and would show different content.
  if (root.declaredSize !== BigInt(size)) throw malformedFault(`The file declares ${root.declaredSize} bytes, but contains ${size}.`)
  const file = new Uint8Array(size)
  let offset = 0
  for (const part of parts) {
    file.set(part, offset)
    offset += part.length
  }
  return file
}

const malformedFault = (message: string, cause?: unknown): Fault =>
  new ContentFault('content_malformed', message, { remedy: 'Add the file again with the defaults of “ipfs add”, and use that CID.', cause })
