import { canonicalJson, Fault, type HttpReply, type HttpRequest } from '../../../bricks/kit'
import { NEXT_PAGE_HEADERS, TOTAL_HEADERS } from '../../../bricks/kit/http/paging-headers'
import { tryParseUrl } from '../../../bricks/kit/standards/url/url'
import type { Exchange } from './observation'

/** The HTTP client that a brick’s host uses. */
interface HttpLike {
  request(request: HttpRequest): Promise<HttpReply>
}

const KEPT_HEADERS = ['content-type', 'date', 'link', 'retry-after', 'sunset']

function recordedHeaders(headers: Record<string, string>, { keepPagingHeaders }: HttpRequest): Record<string, string> {
  const names = keepPagingHeaders ? [...KEPT_HEADERS, ...TOTAL_HEADERS, ...NEXT_PAGE_HEADERS] : KEPT_HEADERS
  return Object.fromEntries(names.flatMap((name) => (headers[name] === undefined ? [] : [[name, headers[name]]])))
}

const keyOf = ({ method, url, headers, body }: Exchange['request']): string => canonicalJson({ method, url, headers, body: body ?? null })

/** Releases up to 0.3.0 recorded a URL as their version of Node.js wrote it, such as `^` for `%5E`. Parsing it again gives today’s form. */
const canonicalKeyOf = (request: Exchange['request']): string => keyOf({ ...request, url: tryParseUrl(request.url)?.href ?? request.url })

const toRecordedRequest = ({ method, url, headers, body }: HttpRequest): Exchange['request'] => ({
  method,
  url,
  headers,
  ...(body === undefined ? {} : { body }),
})

/**
 * Wraps a worker’s HTTP client to record each completed exchange, in the order in which they started. A replay answers identical requests
 * in that order. A brick sees only the recorded parts of a reply, so a replay gives it the same data.
 */
export function recordExchanges(http: HttpLike): { http: HttpLike; exchanges: Exchange[] } {
  const exchanges: Exchange[] = []
  const startOrder: number[] = []
  let count = 0
  const insertInStartOrder = (number: number, exchange: Exchange) => {
    // The search starts at the end, because requests tend to complete in the order in which they started.
    const at = startOrder.findLastIndex((other) => other < number) + 1
    startOrder.splice(at, 0, number)
    exchanges.splice(at, 0, exchange)
  }
  return {
    exchanges,
    http: {
      async request(request) {
        const number = count++
        try {
          const { status, headers, body, bytes, receivedAtMs } = await http.request(request)
          const reply = {
            status,
            headers: recordedHeaders(headers, request),
            body: body.toWellFormed(),
            ...(bytes === undefined ? {} : { bytes }),
            receivedAtMs,
          }
          insertInStartOrder(number, { request: toRecordedRequest(request), reply })
          return reply
        } catch (error) {
          const fault = Fault.from(error)
          insertInStartOrder(number, { request: toRecordedRequest(request), fault: fault.toJSON() })
          throw fault
        }
      },
    },
  }
}

/**
 * Returns an HTTP client that answers only from a recording. Identical requests get their replies in the recorded order. @throws {Fault}
 * `not_recorded`.
 */
export const replayExchanges = (exchanges: readonly Exchange[]): HttpLike => openRecording(exchanges)

/** Like {@link replayExchanges}, with `has`, which tells whether an unused reply to a request is left, and the requests that had none. */
export function openRecording(exchanges: readonly Exchange[]): HttpLike & { has(request: HttpRequest): boolean; misses: HttpRequest[] } {
  const waiting = new Map<string, Exchange[]>()
  for (const exchange of exchanges) {
    const key = keyOf(exchange.request)
    const list = waiting.get(key)
    if (list) list.push(exchange)
    else waiting.set(key, [exchange])
  }
  const repliesTo = (request: HttpRequest): Exchange[] | undefined => {
    const exact = waiting.get(keyOf(request))
    if (exact?.length) return exact
    const key = canonicalKeyOf(request)
    return [...waiting.values()].find(([next]) => next && canonicalKeyOf(next.request) === key)
  }
  const misses: HttpRequest[] = []
  return {
    misses,
    has: (request) => repliesTo(request) !== undefined,
    async request(request) {
      const exchange = repliesTo(request)?.shift()
      if (!exchange) {
        misses.push(request)
        throw new Fault('not_recorded', `${request.method} ${request.url} was not recorded.`, {
          remedy: 'Replay with the recording of the same graph.',
        })
      }
      if (exchange.reply) return exchange.reply
      const fault = exchange.fault
      throw new Fault(fault?.code ?? 'not_recorded', fault?.message ?? 'The recording holds no reply.', {
        remedy: fault?.remedy ?? '',
        retry: fault?.retry ?? false,
      })
    },
  }
}
