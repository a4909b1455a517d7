import { compilePath, decimalLiteral, Fault, type HttpRequest, type Json } from '../../kit'
import { type HttpFetchConfig, pageLimit } from '../../kit/fetch/config'
import type { PagedList, Page as Reply } from '../../kit/fetch/pages'
import type { Query } from '../../kit/standards/url/query'
import { parseUrl, tryParseUrl, withQuery } from '../../kit/standards/url/url'

/** All pages of a list, as version 1 read them. @throws {Fault} `page_elsewhere`, `too_many_pages`, `page_without_items`. */
export async function readPages(
  config: HttpFetchConfig,
  first: HttpRequest,
  read: (request: HttpRequest) => Promise<Reply>,
): Promise<PagedList> {
  const pages: Json[][] = []
  const requestedPages = new Set<string>()
  let request = numbered(config, first, 0)
  for (let page = 1; ; page++) {
    requestedPages.add(request.url)
    const { body } = await read(request)
    const found = itemsOf(config, body)
    pages.push(found)
    const next = nextPage(config, request, { body, found, page })
    if (!next) return { pages }
    // A link to a page that was already read ends the list.
    if (requestedPages.has(next.url)) return { pages }
    if (page >= pageLimit(config)) {
      if (config.morePages === 'stop') return { pages, isCut: true }
      throw new Fault('too_many_pages', `The list does not end within ${page} page${page === 1 ? '' : 's'}.`, {
        remedy: 'Raise “Max pages”, request larger pages, or set “At the page limit” to stop.',
      })
    }
    request = next
  }
}

function itemsOf({ itemsPath = '$' }: HttpFetchConfig, body: Json): Json[] {
  const found = compilePath(itemsPath).select(body)
  const [list] = found
  if (found.length === 1 && Array.isArray(list)) return list
  throw new Fault('page_without_items', `There is no list at “${itemsPath}” of the page.`, {
    remedy: 'Compare “Items path” with the response: it must match exactly one list.',
  })
}

interface Page {
  body: Json
  found: readonly Json[]
  /** Counted from 1. */
  page: number
}

function nextPage(config: HttpFetchConfig, request: HttpRequest, { body, found, page }: Page): HttpRequest | undefined {
  if (config.pages === 'number') return found.length === 0 ? undefined : numbered(config, request, page)
  const [next] = compilePath(config.nextPath ?? '').select(body)
  const text = next === undefined || next === false ? '' : (decimalLiteral(next) ?? '')
  if (text === '' || text === config.endCursor) return undefined
  if (config.pages === 'cursor') return withParameter(request, config.pageParam ?? '', text)
  const from = parseUrl(request.url)
  const url = tryParseUrl(text, from)
  if (!url || url.origin !== from.origin || url.username !== '' || url.password !== '')
    throw new Fault('page_elsewhere', `The next page of ${from.host} is said to be at “${text.slice(0, 100)}”.`, {
      remedy: 'The brick may only reach the host of its URL. Use a cursor or a page number, if the source has one.',
    })
  // The next page’s link rarely includes the API key, so it is added again.
  const key: Query = config.auth === 'query' && config.authName ? [[config.authName, config.authValue ?? '']] : []
  return { ...request, url: withQuery(url, key).href }
}

function numbered(config: HttpFetchConfig, request: HttpRequest, offset: number): HttpRequest {
  return config.pages === 'number' ? withParameter(request, config.pageParam ?? 'page', String((config.firstPage ?? 1) + offset)) : request
}

function withParameter(request: HttpRequest, name: string, value: string): HttpRequest {
  const url = withQuery(parseUrl(request.url), [[name, value]])
  return { ...request, url: url.href }
}
