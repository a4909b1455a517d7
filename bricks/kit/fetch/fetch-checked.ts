import { Fault, type HttpReply, type HttpRequest, hostOf, type Json, keysOfPath, writeJson } from '..'
import { findErrorBody, withoutEmptyErrors } from '../http/error-body'
import { parseJsonReply } from '../http/json-reply'
import { withValueAt } from '../json/json-fields'
import { parseResponse } from '../json-text/parse-response'
import type { Reading } from '../reading'
import { asWarning } from '../warning'
import { type HttpFetchConfig, pageLimit } from './config'
import { findIncompleteSign, findMoreFlag, findMorePages } from './more-pages'
import { readList } from './read-list'
import { readReply } from './reply'

/** A reply. It has no `body` if it is read as text, and no `text` if it was read in pages. */
type Fetched = { body?: Json; status: string; text?: string }

type Send = (request: HttpRequest) => Promise<HttpReply>

/**
 * Fetches a reply or all its pages, and refuses error bodies and partial lists.
 * @throws {Fault} `http_error_body`, `more_pages`, `list_incomplete`, and the faults of `readList`.
 */
export async function fetchChecked(config: HttpFetchConfig, request: HttpRequest, send: Send, reading: Reading): Promise<Fetched> {
  if ((config.pages ?? 'one') !== 'one') return fetchPages(config, request, send, reading)
  const reply = await send({ ...request, keepPagingHeaders: true })
  const body = config.expect === 'json' ? readChecked(config, request, reply) : undefined
  const pagingEvidence = config.partialList === 'accept' ? undefined : findMorePages(request, reply, body)
  if (pagingEvidence)
    throw new Fault('more_pages', `${hostOf(request.url)} sent only part of a list: ${pagingEvidence.evidence}.`, {
      remedy: 'Set “Pagination” to read all pages. If you need only the first page, choose that in “If there are more pages”.',
      fixes: [
        ...(pagingEvidence.settings ? [{ title: 'Read all pages', settings: pagingEvidence.settings }] : []),
        { title: 'Use the first page only', settings: { partialList: 'accept' } },
      ],
    })
  const sign = config.partialList === 'accept' ? undefined : findIncompleteSign(body)
  if (sign)
    reading.explain(
      asWarning(`The response may hold only part of a list: ${sign}. If that means something else, set “If there are more pages”.`),
    )
  return { ...(body === undefined ? {} : { body }), status: String(reply.status), text: reply.body }
}

async function fetchPages(config: HttpFetchConfig, first: HttpRequest, send: Send, reading: Reading): Promise<Fetched> {
  const { items, last } = await readList(config, first, {
    send,
    reading,
    parse: (request, reply, page) => readChecked(config, request, reply, page),
    checkEnd(bodies) {
      const flag = findMoreFlag(bodies.at(-1) ?? null)
      if (config.morePages === 'stop' && bodies.length === pageLimit(config))
        reading.explain(`stopped at the limit of ${bodies.length} pages, so the list may be incomplete`)
      else if (flag !== undefined)
        throw new Fault('list_incomplete', `Page ${bodies.length} leads to no next page, although ${flag}.`, {
          remedy: 'Compare “Pagination” and “Next page path” with the source’s documentation.',
        })
    },
  })
  const keys = config.pagedBody === 'reply' ? keysOfPath(config.itemsPath || '$') : undefined
  return { body: keys ? withValueAt(last.body, keys, items) : items, status: String(last.status) }
}

function readChecked(config: HttpFetchConfig, { url }: HttpRequest, reply: HttpReply, page?: number): Json {
  const parse = page === undefined ? (text: string) => parseJsonReply(text, 'Response format') : parseResponse
  const body = readReply(config, url, reply, parse)
  const error = config.errorBody === 'accept' ? undefined : findErrorBody(withoutEmptyErrors(body))
  if (!error) return body
  const where = page === undefined ? '' : ` on page ${page}`
  throw new Fault('http_error_body', `${hostOf(url)} answered ${reply.status} with an error${where}: ${writeJson(error).slice(0, 200)}.`, {
    remedy: 'Look up the error in the source’s documentation. If this field is ordinary data, set “If the body reports an error”.',
  })
}
