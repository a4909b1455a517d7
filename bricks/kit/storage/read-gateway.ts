// Requests to one gateway, and the faults that all reads share.

import { utf8ToBytes } from '@noble/hashes/utils.js'
import { Fault } from '../fault'
import type { Host, HttpReply, HttpRequest } from '../host'
import { hostOf } from '../http/host-of'
import { retryAfterMs } from '../http/http'
import { refuseStatus } from '../http/http-status'
import { formatCount } from '../settings'
import { decodeUtf8 } from '../standards/encoding/utf'
import { parseUrl } from '../standards/url/url'

/** How much of an error response is decoded for the error message. */
const MAX_ERROR_BYTES = 2048

/** One attempt to read from one gateway. `maxBytes` limits the content, not the response that carries it. */
export interface GatewayRead {
  http: Host['http']
  gateway: string
  timeoutMs: number
  maxBytes: number
}

/** A fault in the verified content itself. Every honest gateway would cause it, so no other gateway is tried. */
export class ContentFault extends Fault {}

/** The largest response that is read for content of `maxBytes`. A CAR also holds the folders on the path, and the links between blocks. */
export const maxResponseBytes = (maxBytes: number): number => maxBytes + Math.ceil(maxBytes / 8) + 524_288

/** Returns the bytes of a reply as the server sent them. */
export function bytesOfReply({ body, bytes }: HttpReply): Uint8Array {
  if (bytes === undefined) return utf8ToBytes(body)
  const binary = atob(bytes)
  const decoded = new Uint8Array(binary.length)
  for (let at = 0; at < binary.length; at++) decoded[at] = binary.charCodeAt(at)
  return decoded
}

/** The parts of a request that differ between routes. `route` is appended to the gateway’s path, and `query` to its query. */
export type GatewayRequest = { route: string; query?: string } & Partial<Pick<HttpRequest, 'method' | 'headers' | 'body' | 'rawBody'>>

/** Sends a request to the gateway. An error status is returned as `fault`. @throws {Fault} the faults of `host.http`. */
export async function requestGateway(
  { http, gateway, timeoutMs, maxBytes }: GatewayRead,
  { route, query, ...request }: GatewayRequest,
): Promise<{ status: number; bytes: Uint8Array; fault?: Fault }> {
  const { origin, pathname, search } = parseUrl(gateway)
  const fullQuery = [search.slice(1), query].filter(Boolean).join('&')
  const url = `${origin}${pathname.replace(/(?:\/ipfs)?\/*$/, '')}/${route}${fullQuery && `?${fullQuery}`}`
  const reply = await http
    .request({ method: 'GET', url, headers: {}, ...request, timeoutMs, maxBytes: maxResponseBytes(maxBytes), bytesOnly: true })
    .catch((cause: unknown) => {
      if (!(cause instanceof Fault && cause.code === 'http_too_large')) throw cause
      const message = `${hostOf(gateway)} sent a response that is too large for a file of at most ${formatBytes(maxBytes)}.`
      throw new Fault(cause.code, message, { remedy: TOO_LARGE_REMEDY, cause })
    })
  const { status } = reply
  const bytes = bytesOfReply(reply)
  const refusal = refuseStatus(url, { ...reply, body: decodeUtf8(bytes.subarray(0, MAX_ERROR_BYTES)) })
  if (!refusal) return { status, bytes }
  const { code, message, retry } = refusal
  const remedy = code === 'http_not_found' ? NOT_FOUND_REMEDY : refusal.remedy
  return { status, bytes, fault: new Fault(code, message, { remedy, retry, retryAfterMs: retryAfterMs(reply) }) }
}

export const NOT_FOUND_REMEDY = 'Check the id and the path. If they are right, use a gateway of the service that stores the content.'
const TOO_LARGE_REMEDY = 'Read a smaller file, or raise “Max response size”.'

const formatBytes = (count: number): string => `${formatCount(count)} bytes`

/** Builds the fault for verified content that exceeds the size limit. */
export const tooLargeFault = (maxBytes: number): Fault =>
  new ContentFault('http_too_large', `The file is larger than ${formatBytes(maxBytes)}.`, { remedy: TOO_LARGE_REMEDY })

/** Builds the fault for a gateway that sent something other than the requested content. */
export const wrongContentFault = (gateway: string, what: string): Fault =>
  new Fault('hash_mismatch', `${hostOf(gateway)} sent ${what}.`, { remedy: 'The gateway is faulty or dishonest. Use another gateway.' })
