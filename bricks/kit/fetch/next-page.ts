import { compilePath, decimalLiteral, Fault, type HttpReply, type HttpRequest, type Json } from '..'
import { withPlainNumbers } from '../json/plain-numbers'
import type { Query } from '../standards/url/query'
import { parseUrl, tryParseUrl, withQuery } from '../standards/url/url'
import type { HttpFetchConfig } from './config'
import { buildPageRequest } from './page-request'

interface Page {
  body: Json
  headers: HttpReply['headers']
  isFirst: boolean
}

/** Returns the link or cursor of the next page, or undefined at the end of the list. @throws {Fault} `next_page_unknown`. */
export function nextPage(config: HttpFetchConfig, page: Page): string | undefined {
  const nextPointer = config.pages === 'header' ? nextLinkInHeader(page.headers.link) : nextPointerInBody(config.nextPath ?? '', page.body)
  if (nextPointer !== undefined) return nextPointer === '' || nextPointer === config.endCursor ? undefined : nextPointer
  if (!page.isFirst || config.noNext === 'whole') return undefined
  const place = config.pages === 'header' ? 'The reply has no Link header' : `Nothing is at “${config.nextPath}” of the first page`
  throw new Fault('next_page_unknown', `${place}, so this may be a part of the list.`, {
    remedy:
      'Compare “Next page path” with a response that has several pages. If the source omits it for a single page, set “If page 1 has no next page”.',
  })
}

/** Returns an empty string if the source says that there is no next page, and undefined if it says nothing. */
function nextPointerInBody(path: string, body: Json): string | undefined {
  const found = compilePath(path).select(body)
  const [next] = found
  if (next === undefined) return undefined
  if (found.length === 1 && (next === null || next === false)) return ''
  const text = found.length === 1 ? decimalLiteral(withPlainNumbers(next)) : undefined
  // A numeric cursor of 0 marks the end.
  if (text !== undefined) return text === '0' ? '' : text
  throw new Fault('next_page_unknown', `What is at “${path}” of the page is neither one link nor one cursor.`, {
    remedy: 'Point “Next page path” at the text or number itself, such as $.links.next.',
  })
}

/** Whether a cursor is a usual mark for the end of a list. `LTE=` is −1 in Base64, which Polymarket sends. */
export const isUsualEndCursor = (cursor: string): boolean =>
  /^(?:LTE=?|[-_<[]*(?:end|eof|eol|done|none|null|nil|last|stop|false|finished|no[-_ ]?more\w*|end[-_ ]of[-_ ]\w+)[-_>\]]*|-1)$/i.test(
    cursor,
  )

const LINK = /<([^>]*)>([^<]*)/g
const REL = /;\s*rel\s*=\s*(?:"([^"]*)"|([^\s;,"]+))/i

/** The target with the relation “next” of a Link header (RFC 8288). */
export function nextLinkInHeader(header: string | undefined): string | undefined {
  if (header === undefined) return undefined
  for (const [, target = '', attributes = ''] of header.matchAll(LINK)) {
    const [, quoted, bare = ''] = REL.exec(attributes) ?? []
    if ((quoted ?? bare).toLowerCase().split(/\s+/).includes('next')) return target
  }
  return ''
}

/** The request of the page that `next` names. @throws {Fault} `page_elsewhere`. */
export function linkedPage(config: HttpFetchConfig, request: HttpRequest, next: string | undefined): HttpRequest | undefined {
  if (next === undefined) return undefined
  if (config.pages === 'cursor') return buildPageRequest(config, request, next)
  const from = parseUrl(request.url)
  const url = tryParseUrl(next, from)
  if (!url || url.origin !== from.origin || url.username !== '' || url.password !== '')
    throw new Fault('page_elsewhere', `The next page of ${from.host} is said to be at “${next.slice(0, 100)}”.`, {
      remedy: 'The brick may only reach the host of its URL. Use a cursor or a page number, if the source has one.',
    })
  // The next page’s link rarely includes the API key, so it is added again.
  const key: Query = config.auth === 'query' && config.authName ? [[config.authName, config.authValue ?? '']] : []
  return { ...request, url: withQuery(url, key).href }
}
