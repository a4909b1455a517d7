import { referenceGroups } from './reference-pages'
import { taskGroups } from './task-pages'

const taskPages = taskGroups.flatMap(({ pages }) => [...pages])

/** The app generates these pages from the code. In the repository, each has a generated Markdown file for the manual to link to. */
const GENERATED_PAGES = ['bricks', 'errors']

/** The Markdown pages of the manual in reading order. A page’s first heading must equal its title. */
export const manualPages = [...taskPages, ...referenceGroups.flatMap(({ pages }) => pages)].filter(
  ({ id }) => !GENERATED_PAGES.includes(id),
)

export type ManualId = (typeof manualPages)[number]['id']

/** Returns the path of a page’s file within `docs/`. The app serves the pages of both folders at `/docs/ID`. */
export const pageFileOf = (id: string): string => (taskPages.some((page) => page.id === id) ? `${id}.md` : `reference/${id}.md`)

const PAGE_LINK = /^(?:\.\.\/|reference\/)?([a-z-]+)\.md(#.*)?$/
const BRICK_LINK = /^(?:\.\.\/){1,2}bricks(\/[a-z0-9-]+)?\/README\.md(#.*)?$/

/** Converts a link in a Markdown page to its URL in the app. Returns undefined for a file that the app does not show. */
export function hrefOf(link: string): string | undefined {
  if (/^(?:https?:|#)/.test(link)) return link
  const [, page, anchor = ''] = PAGE_LINK.exec(link) ?? []
  if (page === 'errors' || manualPages.some(({ id }) => id === page)) return `/docs/${page}${anchor}`
  const brick = BRICK_LINK.exec(link)
  return brick ? `/docs/bricks${brick[1] ?? ''}${brick[2] ?? ''}` : undefined
}
