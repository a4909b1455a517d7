import { defineBrick, type ExecuteContext, formatDuration, type HttpRequest, hostOf, orFallback, type PortValues } from '../kit'
import { checkCount, checkSettings } from '../kit/fetch/check'
import { fetchConditions } from '../kit/fetch/conditions'
import { checkedFetchConfig, type HttpFetchConfig, httpFetchConfig, pageLimit, version1Config } from '../kit/fetch/config'
import { fetchChecked } from '../kit/fetch/fetch-checked'
import type { readPages } from '../kit/fetch/pages'
import { readList } from '../kit/fetch/read-list'
import { readReply } from '../kit/fetch/reply'
import { buildRequest } from '../kit/fetch/request'
import { fetchLimits, fetchPermissions, senderOf } from '../kit/fetch/send'
import { type Reading, releasedTwice } from '../kit/releases/reader-rules'
import { identityOfUrl } from '../kit/sources/identity'
import { parseUrl } from '../kit/standards/url/url'

/** Defines one version of the brick. Version 2 changed how pages are read, and version 3 refuses error bodies and partial lists. */
export const httpFetchAt = (version: 1 | 2 | 3, pagesOf: typeof readPages) =>
  defineBrick({
    id: 'http-fetch',
    version,
    kind: 'observe',
    title: 'HTTP fetch',
    summary: 'Each worker sends an HTTP request and outputs the response.',
    keywords: [
      'api',
      'rest',
      'url',
      'request',
      'get',
      'post',
      'web',
      'json',
      'pagination',
      'retry',
      'curl',
      'download',
      'api key',
      'csv',
      'http request',
    ],
    icon: 'globe',
    needs: ['http'],
    config: version === 1 ? version1Config : version === 2 ? httpFetchConfig : checkedFetchConfig,
    settingConditions: fetchConditions,
    inputs: {
      path: { title: 'Path', accepts: ['text'], optional: true },
      query: { title: 'Query', accepts: ['json'], optional: true },
      headers: { title: 'Headers', accepts: ['json'], optional: true },
      body: { title: 'Body', accepts: ['text', 'json'], optional: true },
    },
    outputs: ({ config }) => {
      if (isPaged(config)) return { body: 'json', status: 'decimal' }
      return config.expect === 'json' ? { body: 'json', status: 'decimal', text: 'text' } : { text: 'text', status: 'decimal' }
    },
    check: ({ config, inputs }) => [...checkSettings(config, inputs.body !== undefined), ...(version === 1 ? [] : checkCount(config))],
    source: {
      identity: ({ url }) => identityOfUrl(url),
      plainTextSetting: ({ expect }) => (expect === 'json' ? { path: 'expect', value: 'text' } : undefined),
      endpoints: ({ url }) => [{ url }],
      cacheMs: ({ method, maxAgeMs }) => (method === 'GET' ? maxAgeMs : undefined),
    },
    permissions: fetchPermissions,
    limits: fetchLimits,
    data: { origins: () => ({ body: 'whole', text: 'whole', status: 'constant' }) },
    summaryPhrase: (config) => `read ${hostOf(config.url)}`,
    editor: {
      autoWireHints: { aside: ['status'] },
      document: { origin: 'request', setting: 'url', json: 'body', text: 'text' },
      subtitle: (config) => hostOf(config.url),
      rows: (config) => [
        { label: config.method, value: parseUrl(config.url).pathname },
        ...(isPaged(config) ? [{ label: 'Pages', value: `at most ${pageLimit(config)}` }] : []),
        { label: 'Timeout', value: formatDuration(config.timeoutMs), unlessDefault: 'timeoutMs' },
        { label: 'Retries', value: String(config.retries), unlessDefault: 'retries' },
      ],
    },
    codes: {
      http_error_body: {
        title: 'The response body reports an error',
        cause: 'The status is 2xx, but the body reports an error in a common error field or at “Error path”.',
        remedy:
          'Look up the error in the source’s documentation. If the body is ordinary data and not an error, correct “Error path” or set “If the body reports an error”.',
      },
      more_pages: {
        title: 'The response is only the first page',
        cause: 'A Link header, a flag such as has_more, a cursor or a total shows that the list has more items than the response contains.',
        remedy: 'Choose “Read all pages” after a dry run, or “Use the first page only” if that is all you need.',
      },
      too_many_pages: {
        title: 'The list exceeds the page limit',
        cause: 'The brick has read as many pages as “Max pages” allows, but the source has more, so the list would be incomplete.',
        remedy: 'Raise “Max pages”, request larger pages, or set “At the page limit” to stop.',
      },
      page_without_items: {
        title: 'A page has no list',
        cause: '“Items path” matches no list in one of the pages, or matches several.',
        remedy: 'Compare the path with the response.',
      },
      page_repeated: {
        title: 'A page was repeated',
        cause:
          'The source returned the same items for another page, or linked to a page that was already read. It probably ignores the page parameter.',
        remedy: 'Compare “Pagination” and “Page parameter” with the source’s documentation.',
      },
      item_repeated: {
        title: 'An item is on two pages',
        cause: 'The list changed while it was read, has no stable order, or comes in pages that overlap.',
        remedy: 'Request a stable order or larger pages. If the pages always overlap, set “If an item is on two pages”.',
      },
      list_incomplete: {
        title: 'The number of items is wrong',
        cause:
          'Some items may be missing. The source’s total or page count changed between pages, or differs from what was received. This also happens if the source counts its pages from 0, or if a page before the last had fewer items than “Offset step”.',
        remedy:
          'Compare the pagination settings with the source’s documentation. If the list changed while it was read, the next run may succeed.',
      },
      next_page_unknown: {
        title: 'The list may have more pages',
        cause: 'The first page has no next cursor or link. Either the list has only one page, or the path is wrong.',
        remedy:
          'Compare “Next page path” with a response that has several pages. If the path is correct, set “If page 1 has no next page”.',
      },
      pages_by_offset: {
        title: 'Items would be read twice',
        cause: 'The page parameter is an item offset, but “Pagination” increases it by 1 per page.',
        remedy: 'Set “Pagination” to offset, which increases the parameter by the number of items received.',
      },
      page_elsewhere: {
        title: 'The next page is on another host',
        cause: 'The next page’s link points to another host. The brick may only reach the host of its URL, which the owner signed for.',
        remedy: 'Use a cursor or a page number, if the source has one.',
      },
      bad_pages: {
        title: 'The pagination settings are incomplete',
        cause: '“Pagination” is set, but the path of the next page or the page parameter is missing.',
        remedy: 'Fill in “Next page path”, and for a cursor also “Page parameter”.',
      },
      needs_json: {
        title: 'The response must be JSON',
        cause: 'A setting has a path into the response, but “Response format” is text.',
        remedy: 'Set “Response format” to JSON, or remove the path.',
      },
      bad_json_body: {
        title: 'The body is not JSON',
        cause: '“Body format” is JSON, but “Body” is not valid JSON.',
        remedy: 'Correct the text, or send it as text.',
      },
    },
    ...releasedTwice('http-fetch', fetcherAt(version, pagesOf)),
  })

/** Returns the function with which a version fetches its reply. `decoding` is added to each of its requests. */
export const fetcherAt =
  (version: 1 | 2 | 3, pagesOf: typeof readPages, decoding: Pick<HttpRequest, 'readXmlDeclaration' | 'readMetaCharset'> = {}) =>
  (context: ExecuteContext<HttpFetchConfig, 'http'>, rules: Reading) => {
    const { config, inputs, host } = context
    const reading: Reading = { exponents: 'warn', ...rules }
    const fetchReply = async (): Promise<PortValues> => {
      const request = buildRequest(config, inputs, reading)
      const send = senderOf(host.http, config, decoding)
      if (version === 3) return fetchChecked(config, request, send, reading)
      if (isPaged(config)) {
        const { items, last } = await readList(config, request, { readPages: pagesOf, send, reading })
        return { body: items, status: String(last.status) }
      }
      const reply = await send(request)
      const status = String(reply.status)
      return config.expect === 'json'
        ? { body: readReply(config, request.url, reply), status, text: reply.body }
        : { text: reply.body, status }
    }
    return orFallback(context, config.expect === 'json' ? { body: 'json' } : { text: 'text' }, fetchReply, reading)
  }

/** Whether the settings read a list in pages. */
export const isPaged = ({ pages = 'one' }: HttpFetchConfig): boolean => pages !== 'one'
