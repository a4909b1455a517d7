import * as z from 'zod'
import { HMAC_ENCODINGS, HMAC_HASHES, HMAC_KEY_ENCODINGS } from '@/bricks/kit/access/hmac-parts'
import { graphInput } from './ids'

const text = z.string().max(200_000)

/**
 * A brick’s request that the server proxies for a dry run in the browser or elsewhere outside the server. A request to `chain:<CAIP-2>`
 * reads a chain.
 */
export const outsideRequestSchema = z.object({
  method: z.enum(['GET', 'POST', 'PUT', 'PATCH', 'DELETE', 'HEAD']),
  url: z.string().max(20_000),
  headers: z.record(z.string().max(200), z.string().max(20_000)),
  body: text.exactOptional(),
  timeoutMs: z.number().min(1).max(600_000),
  maxBytes: z.int().min(0),
  maxQueueMs: z.int().min(0).exactOptional(),
  maxAgeMs: z.number().exactOptional(),
  keepBytes: z.boolean().exactOptional(),
  bytesOnly: z.boolean().exactOptional(),
  readMetaCharset: z.boolean().exactOptional(),
  readXmlDeclaration: z.boolean().exactOptional(),
  keepPagingHeaders: z.boolean().exactOptional(),
  rawBody: z.boolean().exactOptional(),
  oauth: z
    .object({ tokenUrl: text, clientId: text, clientSecret: text, fields: z.record(text, text), inBody: z.boolean() })
    .exactOptional(),
  errorRules: z.object({ expectsJson: z.boolean(), findsErrors: z.boolean(), errorField: text }).exactOptional(),
  hmac: z
    .object({
      key: text,
      text,
      headers: z.record(text, text),
      query: text,
      hash: z.enum(HMAC_HASHES),
      keyEncoding: z.enum(HMAC_KEY_ENCODINGS),
      encoding: z.enum(HMAC_ENCODINGS),
    })
    .exactOptional(),
  certificate: text.exactOptional(),
  detectMutualTls: z.boolean().exactOptional(),
  redirectHosts: z.array(text).exactOptional(),
  sign: z
    .discriminatedUnion('kind', [
      z.object({ kind: z.literal('basic'), user: text, password: text }),
      z.object({ kind: z.literal('aws4'), region: text, accessKey: text, secretKey: text }),
      z.object({
        kind: z.literal('exchange'),
        exchange: z.enum(['binance', 'bybit', 'coinbase', 'kraken', 'okx']),
        key: text,
        secret: text,
        passphrase: text,
      }),
    ])
    .exactOptional(),
})

/** The most requests of one batch: every worker of the largest committee asking sixteen sources at once. */
export const MAX_OUTSIDE_REQUESTS = 512
/** The most bytes that a batch may have: the largest graph, and its requests. */
export const MAX_OUTSIDE_BYTES = 3_000_000

/** `POST dry-runs/requests`: a batch of requests from the bricks of a dry run in the browser. */
export const outsideBatchSchema = z.object({
  /** Identifies the dry run. Its batches share one quota and its connections. */
  rehearsal: z.uuid(),
  /** Only requests that this graph’s permissions allow are sent. */
  graph: graphInput,
  /** With no requests, the response holds only the server’s time. */
  requests: z
    .array(z.object({ id: z.int().min(0), worker: z.string().max(64).exactOptional(), request: outsideRequestSchema }))
    .max(MAX_OUTSIDE_REQUESTS),
})
export type OutsideBatch = z.input<typeof outsideBatchSchema>

/** A source’s reply to one request. */
export const outsideReplySchema = z.object({
  status: z.int(),
  headers: z.record(z.string(), z.string()),
  body: z.string(),
  bytes: z.string().exactOptional(),
  receivedAtMs: z.number(),
  queuedMs: z.number().exactOptional(),
})

/** One line of the response: first the server’s time, then each reply as it arrives. */
export const outsideLineSchema = z.union([
  z.strictObject({ nowMs: z.number() }),
  z.strictObject({ id: z.int(), reply: outsideReplySchema }),
  z.strictObject({ id: z.int(), fault: z.object({ code: z.string(), message: z.string(), remedy: z.string(), retry: z.boolean() }) }),
])
export type OutsideLine = z.output<typeof outsideLineSchema>
