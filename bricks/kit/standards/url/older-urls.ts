/** Rewrites a URL’s host as Node.js 20 and 22 read it, where “ẞ” meant “ss” and not “ß”. Any other text is returned unchanged. */
export const withOlderDomain = (text: string): string =>
  text.replace(/^https?:[/\\]+[^/\\?#]*/i, (start) => start.replace(/ẞ|%e1%ba%9e/gi, 'ss'))

/** Whether Node.js 20 and 22 may have sent another path: they did not escape “^”, and missed dot segments after a name such as `.a`. */
export const pathDependedOnHost = (path: string): boolean =>
  path.includes('^') || (/\/\.(?!\.?(?:\/|$))/.test(path) && /\/\.\.?(?:\/|$)/.test(path))

/** Whether a text is a URL that Node.js 20 and 22 may have read differently from Node.js 24. */
export function urlDependedOnHost(text: string): boolean {
  const [start] = /^https?:\/\/[^?#]*/i.exec(text) ?? []
  return start !== undefined && (withOlderDomain(start) !== start || pathDependedOnHost(start))
}
