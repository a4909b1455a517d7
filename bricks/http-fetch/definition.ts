import {
  authTexts,
  defineBrick,
  formatDuration,
  hostOf,
  ioLimits,
  onlySecretsOf,
  orFallback,
  requestWithRetries,
  secretNames,
  signedAuthOnly,
} from '../kit'
import { checkCount, checkSettings } from './check'
import { checkedFetchConfig, firstConfig, type HttpFetchConfig, httpFetchConfig, pageLimit } from './config'
import { fetchChecked } from './fetch-checked'
import { pagesOnly } from './page-settings'
import type { readPages } from './pages'
import { readReply } from './reply'
import { buildRequest } from './request'

/** The brick at a version. Version 2 changed how pages are read, and version 3 refuses error bodies and partial lists. */
export const httpFetchAt = (version: 1 | 2 | 3, pagesOf: typeof readPages) =>
  defineBrick({
    id: 'http-fetch',
    version,
    kind: 'observe',
    title: 'HTTP fetch',
    summary: 'Each worker calls a URL and hands on the reply.',
    keywords: ['api', 'rest', 'url', 'request', 'get', 'post', 'web', 'json'],
    icon: 'globe',
    needs: ['http'],
    config: version === 1 ? firstConfig : version === 2 ? httpFetchConfig : checkedFetchConfig,
    only: {
      form: { bodyAs: ['form'] },
      ...signedAuthOnly,
      ...pagesOnly,
      pagedBody: pagesOnly.itemsPath,
      fallback: { onFailure: ['value'] },
    },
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
    onward: { aside: ['status'] },
    check: ({ config, inputs }) => [...checkSettings(config, inputs.body !== undefined), ...(version === 1 ? [] : checkCount(config))],
    unparsedText: ({ expect }) => (expect === 'json' ? { path: 'expect', value: 'text' } : undefined),
    asks: ({ url }) => [{ url }],
    permissions(config) {
      const secrets = secretNames(textsOf(config))
      return {
        hosts: Array.from({ length: pageLimit(config) }, () => hostOf(config.url)),
        ...(secrets.length > 0 ? { secrets } : {}),
      }
    },
    limits: (config) => ioLimits(config, pageLimit(config)),
    words: (config) => `read ${hostOf(config.url)}`,
    subtitle: (config) => hostOf(config.url),
    rows: (config) => [
      { label: config.method, value: new URL(config.url).pathname },
      ...(isPaged(config) ? [{ label: 'Pages', value: `at most ${pageLimit(config)}` }] : []),
      { label: 'Wait at most', value: formatDuration(config.timeoutMs) },
      { label: 'Retries', value: String(config.retries) },
    ],
    codes: {
      http_error_body: {
        title: 'An error in a good reply',
        cause: 'The status is good, but the reply reports an error in a common field, or at the path of “Error at”.',
        remedy: 'Look the error up at the source. If it is none, correct the path or set “If the reply reports an error”.',
      },
      more_pages: {
        title: 'The reply is only the first page',
        cause: 'A Link header, a flag such as has_more, a cursor or a total shows that the list has more items than the reply holds.',
        remedy: 'Choose “Read all pages” after a dry run, or “Use the first page only” if that is all you need.',
      },
      too_many_pages: {
        title: 'The list does not end',
        cause: 'The last page allowed still names a next one, so the list would be a part taken for the whole.',
        remedy: 'Allow more pages, ask for larger ones, or choose to stop there.',
      },
      page_without_items: {
        title: 'A page without a list',
        cause: 'The path of “Items of a page” leads to no list in one of the pages, or to several.',
        remedy: 'Compare the path with the reply.',
      },
      page_repeated: {
        title: 'A page came twice',
        cause:
          'The source gave the same items for another page, or named a page that was read before: it ignores the field that asks for pages.',
        remedy: 'Compare “Pages” and “Page field” with the source’s documentation.',
      },
      list_incomplete: {
        title: 'Items of the list are missing, or too many',
        cause:
          'At “Count of all at” the source says another number of items than came, or no number. Or a page held fewer items than “Offset grows by”, and the list went on.',
        remedy:
          'Compare how pages are asked for with the source’s documentation. A list that changes while it is read may be right the next time.',
      },
      next_page_unknown: {
        title: 'It is not known whether there are more pages',
        cause:
          'The first page names no next one where it was looked for. That is so when one page is all, and also when the path is wrong.',
        remedy:
          'Compare “Next page at” with a reply that has several pages. If the path is right, choose that such a page is the whole list.',
      },
      pages_by_offset: {
        title: 'Items would be read twice',
        cause: 'The query field counts items, and “Pages” adds 1 for each page.',
        remedy: 'Read pages by offset, which adds what a page held.',
      },
      page_elsewhere: {
        title: 'The next page is on another host',
        cause: 'The reply names a next page that the brick may not reach: its own host is all that the owner signs for.',
        remedy: 'Use a cursor or a page number, if the source has one.',
      },
      bad_pages: {
        title: 'The next page cannot be found',
        cause: '“Pages” is set, but not where the next page is named, or which field carries it.',
        remedy: 'Fill in “Next page at”, and for a cursor “Page field”.',
      },
      needs_json: {
        title: 'The reply must be JSON',
        cause: 'A path into the reply is set, and the reply is read as plain text.',
        remedy: 'Read the reply as JSON, or take the path out.',
      },
      bad_json_body: {
        title: 'The body is not JSON',
        cause: '“Body as” is JSON, and the text in the settings is not.',
        remedy: 'Correct the text, or send it as text.',
      },
    },
    execute: (context) => {
      const { config, inputs, host } = context
      return orFallback(context, config.expect === 'json' ? { body: 'json' } : { text: 'text' }, async () => {
        const request = buildRequest(config, inputs)
        const send = (each: typeof request) => requestWithRetries(host.http, onlySecretsOf(textsOf(config), each), config)
        if (version === 3) return fetchChecked(config, request, send, context.explain)
        if (isPaged(config)) {
          const { items, status } = await pagesOf(config, request, send)
          return { body: items, status: String(status) }
        }
        const reply = await send(request)
        const status = String(reply.status)
        return config.expect === 'json'
          ? { body: readReply(config, request.url, reply), status, text: reply.body }
          : { text: reply.body, status }
      })
    },
  })

const isPaged = ({ pages = 'one' }: HttpFetchConfig): boolean => pages !== 'one'

/** Every setting that may hold the name of a secret. */
const textsOf = (config: HttpFetchConfig): string[] => [
  config.url,
  config.body,
  ...[config.query, config.headers, config.form ?? {}].flatMap((fields) => Object.values(fields)),
  ...authTexts(config),
]
