/** Where to go after signing in: a path of this site, never another site. */
export function safeNext(next: string): string {
  try {
    const url = new URL(next, 'http://here.invalid')
    // `/.//other.example` parses as a local URL, but its normalised path is a protocol-relative URL of another site.
    const isSameOrigin = url.origin === 'http://here.invalid' && next.startsWith('/') && !url.pathname.startsWith('//')
    return isSameOrigin ? url.pathname + url.search + url.hash : '/'
  } catch {
    return '/'
  }
}
