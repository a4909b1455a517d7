// Serves the browser's chunks from the pack that scripts/build/pack-chunks.mjs writes. A browser receives the same bytes as from the files.
import { createHash } from 'node:crypto'
import { openSync, read, readFileSync } from 'node:fs'
import type { IncomingMessage, ServerResponse } from 'node:http'
import path from 'node:path'
import { promisify } from 'node:util'
import { gzip } from 'node:zlib'

export type PackIndex = {
  /** Part `n` of the pack runs from `offsets[n]` to `offsets[n + 1]`. */
  offsets: number[]
  /** The numbers of each chunk's parts, by its file name. */
  chunks: Record<string, number[]>
}

type ReadChunk = () => Promise<Buffer>

/** The function that reads each chunk, by the path of its URL. */
export type PackedChunks = ReadonlyMap<string, ReadChunk>

/** Matches an Accept-Encoding header that lists gzip, unless it gives it the weight 0. */
const ACCEPTS_GZIP = /\bgzip\b(?!\s*;\s*q=0(?!\.\d*[1-9]))/i

/** @param web the folder of the built web app */
export function openPackedChunks(web: string): PackedChunks {
  const pack = path.join(web, '.next/packed-chunks')
  const { offsets, chunks }: PackIndex = JSON.parse(readFileSync(path.join(pack, 'index.json'), 'utf8'))
  // The file stays open, so that it still matches the index after a new build has replaced the folder.
  const file = openSync(path.join(pack, 'parts.txt'), 'r')
  async function readPart(part: number): Promise<Buffer> {
    const [start = 0, end = 0] = offsets.slice(part, part + 2)
    const bytes = Buffer.alloc(end - start)
    const { bytesRead } = await promisify(read)(file, bytes, 0, bytes.length, start)
    if (bytesRead < bytes.length) throw new Error(`${pack} is incomplete. Install or build Phat Bricks again.`)
    return bytes
  }
  const readChunk = async (parts: number[]) => Buffer.concat(await Promise.all(parts.map(readPart)))
  return new Map(Object.entries(chunks).map(([name, parts]) => [`/_next/static/chunks/${name}`, () => readChunk(parts)]))
}

/** Responds with a chunk, which is cached and compressed like the static files that Next.js serves. It never rejects. */
export async function sendChunk(request: IncomingMessage, response: ServerResponse, readChunk: ReadChunk): Promise<void> {
  if (request.method !== 'GET' && request.method !== 'HEAD') return void response.writeHead(405, { allow: 'GET, HEAD' }).end()
  try {
    const script = await readChunk()
    const etag = `W/"${createHash('sha256').update(script).digest('base64url')}"`
    const caching = { 'cache-control': 'public, max-age=31536000, immutable', etag, vary: 'Accept-Encoding' }
    if (request.headers['if-none-match']?.includes(etag)) return void response.writeHead(304, caching).end()
    const acceptsGzip = ACCEPTS_GZIP.test(String(request.headers['accept-encoding']))
    const body = acceptsGzip ? await promisify(gzip)(script) : script
    response.writeHead(200, {
      ...caching,
      'content-type': 'application/javascript; charset=UTF-8',
      'content-length': body.length,
      ...(acceptsGzip && { 'content-encoding': 'gzip' }),
    })
    response.end(body)
  } catch (error) {
    console.error('A script for browsers could not be read:', error)
    response.writeHead(500, { 'cache-control': 'no-store' }).end()
  }
}
