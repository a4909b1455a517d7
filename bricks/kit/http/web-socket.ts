/** Explains a ws:// or wss:// URL where only HTTP works. Returns undefined for any other value. */
export const explainWebSocket = (url: unknown): string | undefined =>
  typeof url === 'string' && /^\s*wss?:/i.test(url)
    ? 'WebSockets are not supported. Use the provider’s https:// endpoint instead.'
    : undefined
