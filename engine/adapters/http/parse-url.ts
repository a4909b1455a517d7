/** Parses a URL, or returns undefined if it is invalid. `URL.canParse` followed by `new URL` would parse it twice. */
export function parseUrl(text: string): URL | undefined {
  try {
    return new URL(text)
  } catch {
    return undefined
  }
}
