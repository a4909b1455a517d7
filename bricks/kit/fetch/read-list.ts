import { compilePath, decimalLiteral, Fault, type HttpReply, type HttpRequest, type Json } from '..'
import { joinPages } from '../http/join-pages'
import type { Reading } from '../reading'
import type { HttpFetchConfig } from './config'
import { checkComplete } from './list-complete'
import { isUsualEndCursor } from './next-page'
import { type Page, readPages } from './pages'

interface ListReader {
  send(request: HttpRequest): Promise<HttpReply>
  reading: Reading
  parse(request: HttpRequest, reply: HttpReply, page: number): Json
  /** Checks the bodies of all pages before they are joined. */
  checkEnd(bodies: Json[]): void
}

/**
 * Reads all pages of a list and checks that they add up.
 * @throws {Fault} `item_repeated`, `list_incomplete`, and the faults of `readPages` and the reader.
 */
export async function readList(config: HttpFetchConfig, first: HttpRequest, reader: ListReader): Promise<{ items: Json[]; last: Page }> {
  const replies: Page[] = []
  let last: Page = { status: 0, headers: {}, body: null }
  async function read(request: HttpRequest): Promise<Page> {
    const reply = await reader.send({ ...request, keepPagingHeaders: true })
    const body = reader.parse(request, reply, replies.length + 1)
    last = { status: reply.status, headers: reply.headers, body }
    replies.push(last)
    return last
  }
  try {
    const list = await readPages(config, first, read)
    reader.checkEnd(replies.map(({ body }) => body))
    const items = joinPages(list.pages, config, { code: 'item_repeated', explain: reader.reading.explain })
    checkComplete(config, { ...list, first, replies, items }, reader.reading)
    return { items, last }
  } catch (error) {
    throw error instanceof Fault ? withEndCursorRemedy(error, config, replies) : error
  }
}

/**
 * Points to “End cursor” if the list failed behind a cursor that may mark its end. Only a usual mark gets a one-click fix, because an
 * ordinary cursor in that setting would cut the list short.
 */
function withEndCursorRemedy(fault: Fault, { pages, nextPath, endCursor }: HttpFetchConfig, replies: readonly Page[]): Fault {
  if ((pages !== 'cursor' && pages !== 'link') || !nextPath || endCursor) return fault
  const cursors = replies.map(({ body }) => decimalLiteral(compilePath(nextPath).select(body)[0] ?? null) ?? '')
  const mark = cursors.find(isUsualEndCursor)
  const cursor = mark ?? (/^http_(?:status|not_found|error_body)$/.test(fault.code) ? cursors.at(-1) : undefined)
  if (!cursor) return fault
  const advice = `Page ${cursors.indexOf(cursor) + 1} names “${cursor.slice(0, 100)}” as the next page. If the source’s documentation says that this marks the end of the list, enter it as “End cursor”.`
  return new Fault(fault.code, fault.message, {
    retry: fault.retry,
    ...(fault.retryAfterMs === undefined ? {} : { retryAfterMs: fault.retryAfterMs }),
    remedy: mark ? advice : `${fault.remedy} ${advice}`,
    fixes: mark ? [{ title: `End the list at “${mark}”`, settings: { endCursor: mark } }] : fault.fixes,
    cause: fault,
  })
}
