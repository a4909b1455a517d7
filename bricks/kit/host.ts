import type { HMAC_ENCODINGS, HMAC_HASHES, HMAC_KEY_ENCODINGS } from './access/hmac-parts'
import type { Json } from './json/json'
import type { ItemTag } from './storage/data-item'

/** The exchanges whose request signing is supported. */
export type SigningExchange = 'binance' | 'bybit' | 'coinbase' | 'kraken' | 'okx'

/**
 * Authentication that the worker computes for a request, because it needs secret values that bricks never see. The strings may contain
 * `{secret:NAME}` references.
 * - `basic`: HTTP Basic authentication (RFC 7617).
 * - `aws4`: AWS Signature Version 4 for an S3-compatible store, signing the whole body.
 * - `exchange`: the named exchange’s own signing scheme.
 */
export type HttpSignature =
  | { kind: 'basic'; user: string; password: string }
  | { kind: 'aws4'; region: string; accessKey: string; secretKey: string }
  | { kind: 'exchange'; exchange: SigningExchange; key: string; secret: string; passphrase: string }

/** An HTTP request, as a brick makes it and as the run’s evidence records it. */
export interface HttpRequest {
  method: 'GET' | 'POST' | 'PUT' | 'PATCH' | 'DELETE' | 'HEAD'
  url: string
  headers: Record<string, string>
  body?: string
  /** Marks a binary body, which is decoded before it is sent. Only effects use it, together with `rawBody`. */
  bodyEncoding?: 'base64'
  timeoutMs: number
  maxBytes: number
  /** The backoff to wait before sending a retry. It also distinguishes the attempts of one request in recordings. */
  delayMs?: number
  /**
   * How long the request may wait for its turn at a rate-limited host, and be sent again when the host refuses it. The worker sets it for
   * the requests of an observation. A request without it is sent once.
   */
  maxQueueMs?: number
  /** The request carries a nonce, so it may wait for its turn but is not sent again. The brick’s retry signs a new one. */
  sendOnce?: boolean
  /** For GET and HEAD, accept this worker’s cached response if it is at most this old. Absent or 0 bypasses the cache. */
  maxAgeMs?: number
  /** Disables secret substitution in the body. Set it when the body holds untrusted data, which could otherwise reference a secret. */
  rawBody?: boolean
  /** For requests with side effects: a redirect is returned instead of followed, and an unreadable body is empty. */
  statusOnly?: boolean
  /** With `statusOnly`, still follows a 307 or 308 on the same host. These redirects keep the method and the body. */
  repeatOnRedirect?: boolean
  /** Asks for the reply's `bytes`, for bricks that hash the content. */
  keepBytes?: boolean
  /** Asks for the reply's `bytes` alone. The body is not decoded, so it may be binary, and `body` is empty. */
  bytesOnly?: boolean
  /** Decodes the body in the encoding of its XML declaration, unless a byte-order mark or the Content-Type header names one (RFC 7303). */
  readXmlDeclaration?: boolean
  /** Decodes a web page in the charset of its `<meta>` tag, if nothing else names one and the page is not UTF-8. */
  readMetaCharset?: boolean
  /** Asks that the recorded reply also has the headers that describe pages, such as X-Total-Count. */
  keepPagingHeaders?: boolean
  /** The signature to add as the request leaves the worker. Recordings never contain it. */
  sign?: HttpSignature
  /** OAuth2 client credentials, with which the worker obtains a bearer token. Neither they nor the token request are recorded. */
  oauth?: { tokenUrl: string; clientId: string; clientSecret: string; fields: Record<string, string>; inBody: boolean }
  /** With `oauth`: how the brick recognises an error in a response’s body. The worker then takes such an error for a rejected token too. */
  errorRules?: { expectsJson: boolean; findsErrors: boolean; errorField: string }
  /** An HMAC that the worker adds. `text`, `headers` and `query` are templates. */
  hmac?: {
    key: string
    text: string
    headers: Record<string, string>
    query: string
    hash: (typeof HMAC_HASHES)[number]
    keyEncoding: (typeof HMAC_KEY_ENCODINGS)[number]
    encoding: (typeof HMAC_ENCODINGS)[number]
  }
  /** The client certificate with its chain and its key, as PEM text or references to secrets. */
  certificate?: string
  /** Reports a server’s demand for a client certificate as `http_client_certificate`, and not as `http_unreachable`. */
  detectMutualTls?: boolean
  /** Patterns of other hosts to which the worker follows a redirect, without any credentials. */
  redirectHosts?: string[]
  /** Sends the body inside an Arweave data item (ANS-104), which the worker signs. `key` may reference a secret. Only effects use it. */
  dataItem?: { key: string; tags: readonly ItemTag[] }
}

/** A complete HTTP response, decoded to text. Header names are lower case. */
export interface HttpReply {
  status: number
  headers: Record<string, string>
  body: string
  /** The body before it was decoded to text, in base64. Present with `bytesOnly`, or with `keepBytes` if it differs from `body` in UTF-8. */
  bytes?: string
  /** When the last byte arrived, in Unix ms by the worker’s clock. */
  receivedAtMs: number
  /** How long the request waited for its turn at a rate-limited host. It is not recorded, and bricks never see it. */
  queuedMs?: number
  /** The id of the request’s `dataItem`. It comes from the signature, not from the server. */
  itemId?: string
}

/** One JSON-RPC request to a chain, such as `eth_call`. */
export interface ChainRequest {
  /** The chain’s CAIP-2 id, such as `eip155:31337`. It must be listed in the bundle’s `chainsRead`. */
  chain: string
  method: string
  params: readonly Json[]
  timeoutMs: number
  maxBytes: number
  /** The backoff to wait before sending a retry, as in {@link HttpRequest}. */
  delayMs?: number
}

/** A user’s script to run in the sandbox as a pure function, with its inputs. */
export interface ScriptRequest {
  /** Either `function main(inputs) { … }`, or a function body with `return`. */
  code: string
  /** TypeScript is first stripped of its types, under a separate gas budget. */
  language: 'javascript' | 'typescript'
  /** The script’s argument. Numbers that a double cannot represent exactly arrive as strings. */
  inputs: Json
  /** The script’s budget, in units of metered work. */
  gas: number
  /** The time on the script’s clock, in Unix ms. */
  nowMs: number
  /** The seed of the script’s `Math.random`. It is the same for every worker. */
  seed: string
}

/** A script’s return value and the gas it used. Both are deterministic across machines. */
export interface ScriptReply {
  value: Json
  gasUsed: number
}

/** An email to send by SMTP. `user` and `password` may contain `{secret:NAME}` references. */
export interface MailRequest {
  /** The SMTP server as `host:port`. It must be one of the bundle’s permitted hosts. */
  server: string
  /** `tls`: implicit TLS (port 465). `starttls`: mandatory STARTTLS, failing if it is unavailable (port 587). `none`: unencrypted. */
  security: 'tls' | 'starttls' | 'none'
  /** Empty if the server requires no authentication. */
  user: string
  password: string
  from: string
  /** The recipients in the To header. */
  to: readonly string[]
  /** The recipients that this attempt delivers to. Defaults to `to`. */
  envelopeTo?: readonly string[]
  subject: string
  text: string
  /** The Message-ID. It is the same for every attempt, so mail clients can hide duplicates. */
  messageId: string
  timeoutMs: number
}

/** A recipient that a mail server did not accept: permanently (5xx), or for now (4xx). */
export interface MailRejection {
  address: string
  reply: string
  isPermanent: boolean
}

/** A mail server’s decision for each recipient. A server may accept a message for some of them only. */
export interface MailResult {
  accepted: string[]
  rejected: MailRejection[]
}

/** All capabilities that can be injected into a brick. A brick receives only those listed in its `needs`. */
export interface Host {
  /**
   * Sends HTTP requests.
   * @throws {Fault} `http_timeout`, `http_unreachable`, `http_refused_address`, `http_too_large`, `http_truncated`, `http_redirect`,
   * `http_scheme`, `http_credentials`, `http_encoding`, `http_rate_limited_locally`.
   */
  http: { request(request: HttpRequest): Promise<HttpReply> }
  /**
   * Reads from chains, with requests recorded like HTTP requests. Returns the JSON-RPC `result`. A block is reduced to its header, without
   * lists such as its transactions.
   * @throws {Fault} `chain_unknown`, `chain_not_permitted`, `chain_method_refused`, `chain_unreachable`, `rpc_error`, and the faults of
   * `http`.
   */
  chain: { request(request: ChainRequest): Promise<Json> }
  /**
   * Runs a script in the metered sandbox.
   * @throws {Fault} `script_gas`, `script_memory`, `script_stack`, `script_timeout`, `script_error`.
   */
  script: { run(request: ScriptRequest): Promise<ScriptReply> }
  /** Sends email, for effect bricks. @throws {Fault} `mail_refused`, `mail_unreachable`, `http_refused_address`, `host_not_permitted`. */
  mail: { send(message: MailRequest): Promise<MailResult> }
}

/** The name of a host capability. */
export type Need = keyof Host
