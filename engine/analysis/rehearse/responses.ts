import { canonicalJson, Fault, type Host, type HttpReply, type HttpRequest } from '../../../bricks/kit'
import type { ChainFinality } from '../../../bricks/kit/chains/chain-finality'
import { declaredXmlEncoding } from '../../../bricks/kit/http/xml-declaration'
import { openRecording } from '../../protocol/observe/exchanges'
import { chainOfFinalityRequest, finalityReply } from '../../protocol/observe/finality-request'
import type { Exchange } from '../../protocol/observe/observation'

/** A request of the old version, with all its options, and the recorded response or fault. */
export interface ServedExchange {
  request: HttpRequest
  result: Promise<HttpReply | Fault>
}

/** An HTTP client that sends nothing, and lists the requests for which it had no response. */
export interface OfflineHttp {
  http: Host['http']
  misses: HttpRequest[]
}

/** Serves the old version from a member’s recording. A recording omits options such as the request’s signature, so `served` adds them. */
export function serveRecording(exchanges: readonly Exchange[]): OfflineHttp & { served: ServedExchange[] } {
  const recording = openRecording(exchanges)
  const served: ServedExchange[] = []
  const request = (one: HttpRequest) => {
    const reply = recording.request(one)
    served.push({ request: one, result: reply.catch(Fault.from) })
    return reply
  }
  return { http: { request }, misses: recording.misses, served }
}

/** Returns what “Chain default” means on a chain now. */
export type FinalityOf = (chain: string) => ChainFinality

/**
 * Serves the new version the responses that the old one received. Each is used once. `startMs` is when the member began. A chain’s finality
 * is a setting, so `finalityOf` supplies it if the old version did not ask for it.
 */
export function replayServed(served: readonly ServedExchange[], startMs: number, finalityOf?: FinalityOf): OfflineHttp {
  const waiting = new Map<string, ServedExchange[]>()
  for (const one of served) {
    const key = keyOf(one.request)
    waiting.set(key, [...(waiting.get(key) ?? []), one])
  }
  const misses: HttpRequest[] = []
  async function request(one: HttpRequest): Promise<HttpReply> {
    const found = waiting.get(keyOf(one))?.shift()
    const chain = chainOfFinalityRequest(one)
    if (!found && chain && finalityOf) return finalityReply(finalityOf(chain), startMs)
    const result = await found?.result
    if (
      !found ||
      !result ||
      [dependsOnLimits, lacksHeaders, decodesDifferently].some((differs) => differs(one, found.request, result, startMs))
    ) {
      misses.push(one)
      throw new Fault('not_recorded', `${one.method} ${one.url} was not recorded.`, { remedy: 'Use a dry run to try the new request.' })
    }
    if (result instanceof Fault) throw result
    return result
  }
  return { http: { request }, misses }
}

/** Everything that a request sends or that shapes its response, apart from its backoff and the options that the checks below compare. */
function keyOf(request: HttpRequest): string {
  const {
    timeoutMs: _timeout,
    maxBytes: _size,
    delayMs: _delay,
    keepPagingHeaders: _headers,
    readXmlDeclaration: _xml,
    readMetaCharset: _meta,
    // This option only changes how a failed connection is reported.
    detectMutualTls: _tls,
    // This option only changes when a token is replaced.
    errorRules: _errors,
    ...rest
  } = request
  return canonicalJson(rest)
}

/** Whether a text has characters that windows-1252 decodes differently from Latin-1, or is UTF-16 that was read as UTF-8. */
const mayBeMisdecoded = (text: string): boolean => /[\u0080-\u009f]/.test(text) || text.slice(0, 2).includes('\0')

/** Whether only one of the versions reads XML declarations or meta tags, and that could have changed the recorded result. */
const decodesDifferently = (next: HttpRequest, old: HttpRequest, result: HttpReply | Fault): boolean =>
  (next.readMetaCharset !== old.readMetaCharset && result instanceof Fault && result.code === 'http_encoding') ||
  (next.readXmlDeclaration !== old.readXmlDeclaration &&
    (result instanceof Fault
      ? result.code === 'http_encoding'
      : declaredXmlEncoding(result.body) !== undefined || mayBeMisdecoded(result.body)))

/** Whether the new version needs paging headers that the old one did not record. They only matter for a response that has a JSON list. */
const lacksHeaders = (next: HttpRequest, old: HttpRequest, result: HttpReply | Fault): boolean =>
  next.keepPagingHeaders === true && !old.keepPagingHeaders && !(result instanceof Fault) && result.body.includes('[')

/** Whether another timeout or size limit could have changed the recorded result. */
function dependsOnLimits(next: HttpRequest, old: HttpRequest, result: HttpReply | Fault, startMs: number): boolean {
  if (result instanceof Fault) return next.timeoutMs !== old.timeoutMs || next.maxBytes !== old.maxBytes
  // A recording has no start time for each request, so the time since the member began is the upper bound of its duration.
  if (next.timeoutMs < old.timeoutMs && result.receivedAtMs - startMs > next.timeoutMs) return true
  return next.maxBytes < old.maxBytes && sizeOf(result) > next.maxBytes
}

const sizeOf = ({ bytes, body }: HttpReply): number => (bytes ? atob(bytes).length : new TextEncoder().encode(body).length)
