/** The parts of a request that an HMAC’s templates can name in braces. Headers and query parameters can also name `signature`. */
export const HMAC_PARTS = [
  'timestamp',
  'timestampMs',
  'isoTime',
  'httpDate',
  'expires',
  'nonce',
  'method',
  'host',
  'path',
  'query',
  'pathAndQuery',
  'body',
  'bodyHash',
  'bodyHashBase64',
] as const

export const HMAC_HASHES = ['sha256', 'sha384', 'sha512', 'sha1'] as const
export const HMAC_KEY_ENCODINGS = ['text', 'base64', 'hex'] as const
export const HMAC_ENCODINGS = ['hex', 'upperHex', 'base64', 'base64url'] as const
