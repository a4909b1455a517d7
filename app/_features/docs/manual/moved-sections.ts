import moved from './moved-sections.json'
import { type ManualId, manualPages } from './pages'

/**
 * For each current or removed page, its former anchors with the `page` or `page#anchor` that has their content.
 * The empty anchor is the top of a removed page.
 */
const MOVED = new Map<string, Record<string, string>>(Object.entries(moved))

/** The page that a removed page redirects to. */
function successorOf(page: string): ManualId | undefined {
  const id = MOVED.get(page)?.['']?.split('#')[0]
  return manualPages.find((one) => one.id === id)?.id
}

/**
 * Returns the URL that a removed page redirects to. It has no fragment, so that the browser keeps the one of the link.
 * `from` tells the new page whose fragment that is, because both pages may have had the same anchor.
 */
export function movedPageHref(page: string): string | undefined {
  const successor = successorOf(page)
  return successor && `/docs/${successor}?from=${page}`
}

/** Returns the redirects of one page by URL fragment. After a redirect `from` a removed page, they are those of that page. */
export function movedSectionsOf(page: ManualId, from?: string): Record<string, string> {
  const source = from !== undefined && successorOf(from) === page ? from : page
  return Object.fromEntries(Object.entries(MOVED.get(source) ?? {}).map(([anchor, target]) => [`#${anchor}`, `/docs/${target}`]))
}
