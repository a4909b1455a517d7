import { canonicalJson } from '../../../bricks/kit'
import type { HttpCache, HttpReply, HttpRequest } from '../../interfaces/http'

interface CacheEntry {
  reply: HttpReply
  bytes: number
}

/** The capacity of the cache, shared by all workers that use it. */
export interface CacheSize {
  entries: number
  bytes: number
}

const DEFAULT_SIZE: CacheSize = { entries: 1000, bytes: 16_777_216 }

/** Creates an in-memory LRU cache of 2xx responses. The key includes the scope and everything that the request sends. */
export function createHttpCache(nowMs: () => number, size: CacheSize = DEFAULT_SIZE): HttpCache {
  const entries = new Map<string, CacheEntry>()
  let bytes = 0

  function evict(key: string) {
    const entry = entries.get(key)
    if (!entry) return
    entries.delete(key)
    bytes -= entry.bytes
  }
  function find(key: string, maxAgeMs: number): HttpReply | undefined {
    const entry = entries.get(key)
    if (!entry) return undefined
    evict(key)
    // A negative age means that the clock was set back, so the entry’s real age is unknown.
    const ageMs = nowMs() - entry.reply.receivedAtMs
    if (ageMs < 0 || ageMs > maxAgeMs) return undefined
    put(key, entry.reply)
    return entry.reply
  }
  function put(key: string, reply: HttpReply) {
    evict(key)
    const entry = { reply, bytes: 2 * (key.length + reply.body.length + (reply.bytes?.length ?? 0)) }
    entries.set(key, entry)
    bytes += entry.bytes
    for (const oldest of entries.keys()) {
      if (entries.size <= size.entries && bytes <= size.bytes) return
      evict(oldest)
    }
  }

  return {
    of: (scope, http) => ({
      async request(request) {
        const { maxAgeMs = 0, method } = request
        if (maxAgeMs <= 0 || (method !== 'GET' && method !== 'HEAD')) return http.request(request)
        const key = keyOf(scope, request)
        const found = find(key, maxAgeMs)
        if (found) return found
        const reply = await http.request(request)
        if (reply.status >= 200 && reply.status < 300) put(key, reply)
        return reply
      },
    }),
  }
}

function keyOf(scope: string, request: HttpRequest): string {
  const { method, url, headers, body, sign, maxBytes, keepBytes = false, bytesOnly = false, readXmlDeclaration = false } = request
  const access = [sign, request.oauth, request.hmac, request.certificate, request.redirectHosts].map((part) => part ?? null)
  return canonicalJson([
    scope,
    method,
    url,
    headers,
    body ?? null,
    access,
    maxBytes,
    keepBytes,
    bytesOnly,
    readXmlDeclaration,
    request.readMetaCharset ?? false,
  ])
}
