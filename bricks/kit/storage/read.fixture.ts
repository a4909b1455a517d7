// Builds IPFS blocks and CARs, and gateways that serve them.
import { CarBufferWriter } from '@ipld/car'
import { encode, prepare } from '@ipld/dag-pb'
import { sha256 } from '@noble/hashes/sha2.js'
import { utf8ToBytes } from '@noble/hashes/utils.js'
import { UnixFS } from 'ipfs-unixfs'
import { CID } from 'multiformats/cid'
import { create } from 'multiformats/hashes/digest'
import type { HttpReply, HttpRequest } from '../host'
import { fakeHttp } from '../run-brick.fixture'
import { rawCidOf } from './cid'
import { type ReadOptions, readDocument } from './read-document'

export interface Block {
  cid: CID
  bytes: Uint8Array
  /** The size of the file that the block is the root of. */
  size: bigint
}

export function rawBlock(text: string): Block {
  const bytes = utf8ToBytes(text)
  return { cid: rawCidOf(bytes), bytes, size: BigInt(bytes.length) }
}

/** Builds a DAG-PB block. `links` are pairs of a name and a block. */
export function nodeBlock(entry: UnixFS, links: readonly [string, Block][]): Block {
  const bytes = encode(prepare({ Data: entry.marshal(), Links: links.map(([Name, { cid }]) => ({ Name, Hash: cid })) }))
  return { cid: CID.createV1(0x70, create(0x12, sha256(bytes))), bytes, size: entry.fileSize() }
}

export const fileNode = (parts: readonly Block[], blockSizes = parts.map(({ size }) => size)): Block =>
  nodeBlock(
    new UnixFS({ type: 'file', blockSizes }),
    parts.map((part) => ['', part]),
  )

export const folderNode = (entries: Record<string, Block>): Block => nodeBlock(new UnixFS({ type: 'directory' }), Object.entries(entries))

/** Writes a CAR whose root is the first block. */
export function carOf(...blocks: Block[]): Uint8Array {
  const roots = blocks.slice(0, 1).map(({ cid }) => cid)
  const size = blocks.reduce((sum, block) => sum + CarBufferWriter.blockLength(block), CarBufferWriter.headerLength({ roots }))
  const writer = CarBufferWriter.createWriter(new ArrayBuffer(size), { roots })
  for (const block of blocks) writer.write(block)
  return writer.close()
}

/** A reply with a binary body, as the HTTP client returns it for `bytesOnly`. */
export const binaryReply = (body: Uint8Array | string, status = 200): Partial<HttpReply> => ({
  status,
  bytes: Buffer.from(body).toString('base64'),
})

/** Reads an address through fake gateways, and returns the content as text with the requests that were sent. */
export async function readThrough(
  uri: string,
  respond: (request: HttpRequest) => Partial<HttpReply> | Error,
  options: Partial<ReadOptions> = {},
) {
  const { http, asked: requests } = fakeHttp(respond)
  const result = await readDocument(http, uri, { gateways: ['https://a.example'], timeoutMs: 1000, maxBytes: 1000, ...options })
  return { ...result, text: new TextDecoder().decode(result.bytes), requests }
}
