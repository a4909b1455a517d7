import { manualPages } from '@/app/_docs/manual/pages'
import { bricks } from '@/bricks'

/** The routes beside `/docs/[page]`. */
const OTHER_PAGES = ['bricks', 'errors', 'ui']
const pages = new Set<string>([...OTHER_PAGES, ...manualPages.map(({ id }) => id), ...bricks.map(({ id }) => `bricks/${id}`)])

/** Whether a path has the form of a manual page or a brick’s help, but names none. A name with a dot is a file, such as a screenshot. */
export function isMissingDocsPage(path: string): boolean {
  const page = /^\/docs\/((?:bricks\/)?[^/.]+)$/.exec(path)?.[1]
  return page !== undefined && !pages.has(page)
}
