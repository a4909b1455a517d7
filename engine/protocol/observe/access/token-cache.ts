/** An access token, and the period in which it is reused, in Unix ms. */
export interface Token {
  value: string
  fromMs: number
  untilMs: number
}

/** The tokens of one set of credentials. */
export interface Grant {
  current?: Token | undefined
  /** The token request in progress, which concurrent requests share (single flight). */
  pending?: Promise<Token> | undefined
  /** The newest tokens, which are masked even after they were replaced. */
  issued: string[]
}

/** The access tokens of one worker in one deployment, or of one dry run. They exist only in memory. */
export interface Tokens {
  grantOf(credentials: string): Grant
  issued(): string[]
}

const MAX_GRANTS = 64

/** Returns an entry of an LRU cache, and adds `initial` if there is none. A Map’s first key is its least recently used. */
function touch<Value>(entries: Map<string, Value>, key: string, initial: Value, maxSize: number): Value {
  const value = entries.get(key) ?? initial
  entries.delete(key)
  const [oldest = ''] = entries.keys()
  if (entries.size >= maxSize) entries.delete(oldest)
  entries.set(key, value)
  return value
}

/** Returns a function that gives each scope its own tokens. A scope takes no memory until it signs in. */
export function createTokenCache(maxScopes: number): (scope: string) => Tokens {
  const scopes = new Map<string, Map<string, Grant>>()
  return (scope) => ({
    grantOf: (credentials) => touch(touch(scopes, scope, new Map<string, Grant>(), maxScopes), credentials, { issued: [] }, MAX_GRANTS),
    issued: () => [...(scopes.get(scope)?.values() ?? [])].flatMap(({ issued }) => issued),
  })
}
