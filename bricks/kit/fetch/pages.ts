import {
  compilePath,
  decimalLiteral,
  Fault,
  type HttpReply,
  type HttpRequest,
  isLosslessNumber,
  type Json,
  type SettingsFix,
  writeJson,
} from '..'
import { withoutRepeats } from '../http/repeated-items'
import { type HttpFetchConfig, pageLimit } from './config'
import { linkedPage, nextPage } from './next-page'
import { buildPageRequest } from './page-request'

/** A reply with its body parsed. */
export interface Page extends Pick<HttpReply, 'status' | 'headers'> {
  body: Json
}

/** The items of each page. `isCut` says that reading stopped at the page limit. */
export interface PagedList {
  pages: Json[][]
  isCut?: boolean
}

/**
 * Reads all pages in sequence. A list that may be incomplete is rejected.
 * @throws {Fault} `too_many_pages`, `page_without_items`, `page_repeated`, `list_incomplete`, `next_page_unknown`, `page_elsewhere`.
 */
export async function readPages(
  config: HttpFetchConfig,
  first: HttpRequest,
  read: (request: HttpRequest) => Promise<Page>,
): Promise<PagedList> {
  const pages: Json[][] = []
  let received = 0
  // Finding repeats takes a pass over all items, so they are only counted where the list may end.
  const countOf = (list: Json[][]) => (config.repeatedItems === 'drop' ? withoutRepeats(list) : list.flat()).length
  const requestedPages = new Set<string>()
  const seen = new Set<string>()
  let isShort = false
  let request = indexedPageRequest(config, first, { page: 0, items: 0 })
  for (let page = 1; ; page++) {
    requestedPages.add(keyOf(request))
    const { body, headers } = await read(request)
    const found = itemsOf(config, body)
    // A repeated page is detected by its content. A page with a single scalar is exempt, because that can legitimately repeat.
    if (isPagedByIndex(config) && (found.length > 1 || found.some(isObjectOrArray))) {
      const text = writeJson(found)
      if (seen.has(text)) throw repeatedPageFault(page)
      seen.add(text)
    }
    if (isShort && found.length > 0) throw skippedItemsFault(received, config.pageStep)
    isShort = config.pages === 'offset' && found.length < (config.pageStep ?? 0)
    pages.push(found)
    received += found.length
    const total = totalOf(config, body)
    const count = total !== undefined && received >= total ? countOf(pages) : received
    if (total !== undefined && count >= total) return count === total ? { pages } : throwCountMismatch(config, total, count)
    const next = isPagedByIndex(config)
      ? found.length > 0 && indexedPageRequest(config, request, { page, items: received })
      : linkedPage(config, request, nextPage(config, { body, headers, isFirst: page === 1 }))
    // A page without new items whose cursor was already requested marks the end of the list.
    if (!next || (requestedPages.has(keyOf(next)) && countOf(pages) === countOf(pages.slice(0, -1))))
      return total === undefined ? { pages } : throwCountMismatch(config, total, countOf(pages))
    if (requestedPages.has(keyOf(next))) throw repeatedPageFault(page + 1)
    if (page >= pageLimit(config)) {
      if (config.morePages === 'stop') return { pages, isCut: true }
      throw new Fault('too_many_pages', `The list does not end within ${page} page${page === 1 ? '' : 's'}.`, {
        remedy: 'Raise “Max pages”, request larger pages, or set “At the page limit” to stop.',
      })
    }
    request = next
  }
}

const keyOf = ({ url, body = '' }: HttpRequest): string => `${url}\n${body}`

const isObjectOrArray = (item: Json): boolean => typeof item === 'object' && item !== null && !isLosslessNumber(item)

/** Whether pages are requested by number or offset, instead of by a link or cursor from the source. */
export const isPagedByIndex = ({ pages }: HttpFetchConfig): boolean => pages === 'number' || pages === 'offset'

/** Builds the request for the next page by number or offset, after `page` pages with `items` items in total. */
function indexedPageRequest(config: HttpFetchConfig, request: HttpRequest, { page, items }: { page: number; items: number }): HttpRequest {
  const { pages, firstPage, pageStep } = config
  if (!isPagedByIndex(config)) return request
  if (pages === 'number') return buildPageRequest(config, request, (firstPage ?? 1) + page)
  // After a page that held less than the step, the next one shows whether the list ends there.
  return buildPageRequest(config, request, (firstPage ?? 0) + (pageStep === undefined ? items : Math.min(items, page * pageStep)))
}

function itemsOf({ itemsPath }: HttpFetchConfig, body: Json): Json[] {
  const path = itemsPath || '$'
  const found = compilePath(path).select(body)
  const [list] = found
  if (found.length === 1 && Array.isArray(list)) return list
  throw new Fault('page_without_items', `There is no list at “${path}” of the page.`, {
    remedy: 'Compare “Items path” with the response: it must match exactly one list.',
  })
}

/** Returns the total number of items that the source reports, or undefined if the settings do not ask for that check. */
export function totalOf(config: HttpFetchConfig, body: Json): number | undefined {
  const { totalPath } = config
  if (!totalPath) return undefined
  const found = compilePath(totalPath).select(body)
  const [first] = found
  const text = first === undefined ? undefined : decimalLiteral(first)
  if (found.length === 1 && text !== undefined && /^\d{1,15}$/.test(text)) return Math.max(0, Number(text) - itemsBefore(config))
  throw new Fault('list_incomplete', `There is no whole number at “${totalPath}” of the page.`, {
    remedy: 'Compare “Total count path” with the response, or leave it empty.',
  })
}

/** Returns how many items the first offset skips. An offset of 1 skips none, because such a source counts from 1. */
export const itemsBefore = ({ pages, firstPage = 0 }: HttpFetchConfig): number => (pages === 'offset' && firstPage > 1 ? firstPage : 0)

/** Returns the fix for a source that may count its pages or offsets from 0, if the settings start at 1. */
export const startAtZeroFixes = ({ pages, firstPage }: HttpFetchConfig): SettingsFix[] =>
  (pages === 'number' && (firstPage ?? 1) === 1) || (pages === 'offset' && firstPage === 1)
    ? [{ title: `Start at ${pages === 'number' ? 'page' : 'offset'} 0`, settings: { firstPage: 0 } }]
    : []

function throwCountMismatch(config: HttpFetchConfig, total: number, items: number): never {
  throw new Fault('list_incomplete', `By the source’s count ${total} items should come, and ${items} came.`, {
    remedy:
      'Compare the pagination settings with the source’s documentation. If the list changed while it was read, the next run may succeed.',
    retry: true,
    fixes: items < total ? startAtZeroFixes(config) : [],
  })
}

const skippedItemsFault = (items: number, step = 0): Fault =>
  new Fault(
    'list_incomplete',
    `The list goes on after ${items} items, where a page held fewer than the ${step} by which the offset grows.`,
    {
      remedy: 'Leave “Offset step” empty, or set it to the source’s page size.',
    },
  )

const repeatedPageFault = (page: number): Fault =>
  new Fault('page_repeated', `Page ${page} of the list is one that came before.`, {
    remedy:
      'The source ignores the page parameter, or counts differently. Compare “Pagination” and “Page parameter” with its documentation.',
  })
