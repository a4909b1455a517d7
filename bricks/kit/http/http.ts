import { backoffDelayMs } from '../backoff'
import { Fault } from '../fault'
import type { Host, HttpReply, HttpRequest } from '../host'
import { parseDate } from '../standards/time-zones/parse-date'
import { refuseStatus } from './http-status'

/** Exponential backoff: up to `retries` retries, the first after `backoffMs`, and each later one after twice the previous delay. */
export interface RetryPolicy {
  retries: number
  backoffMs: number
}

/** If a server’s Retry-After is longer than this, the request fails instead of being retried. */
const MAX_RETRY_AFTER_MS = 5000

/**
 * Sends a request and resolves with a 2xx response. Transient failures (timeouts, 429, 5xx) are retried with exponential backoff.
 * @throws {Fault} the faults of {@link refuseStatus} and of `host.http`.
 *
 * @example
 * async function fetchJson(host: Pick<Host, 'http'>, url: string) {
 *   const request: HttpRequest = { method: 'GET', url, headers: {}, timeoutMs: 5000, maxBytes: 65_536 }
 *   const reply = await requestWithRetries(host.http, request, { retries: 2, backoffMs: 250 })
 *   return parseLossless(reply.body)
 * }
 */
export async function requestWithRetries(http: Host['http'], request: HttpRequest, policy: RetryPolicy): Promise<HttpReply> {
  let delayMs = 0
  for (let attempt = 0; ; attempt++) {
    const outcome = await attemptOnce(http, delayMs > 0 ? { ...request, delayMs } : request)
    if (outcome.ok) return outcome.reply
    const { fault, retryAfterMs } = outcome
    if (!fault.retry || attempt >= policy.retries || retryAfterMs > MAX_RETRY_AFTER_MS) throw fault
    delayMs = Math.max(backoffDelayMs(attempt, policy.backoffMs), retryAfterMs)
  }
}

type Outcome = { ok: true; reply: HttpReply } | { ok: false; fault: Fault; retryAfterMs: number }

async function attemptOnce(http: Host['http'], request: HttpRequest): Promise<Outcome> {
  try {
    const reply = await http.request(request)
    const fault = refuseStatus(request.url, reply)
    return fault ? { ok: false, fault, retryAfterMs: retryAfterMs(reply) } : { ok: true, reply }
  } catch (error) {
    return { ok: false, fault: Fault.from(error), retryAfterMs: 0 }
  }
}

/** Converts a Retry-After header, given in seconds or as an HTTP date, to a delay in ms. Returns 0 if there is no valid header. */
export function retryAfterMs(reply: HttpReply): number {
  const value = reply.headers['retry-after']?.trim() ?? ''
  if (/^\d{1,9}$/.test(value)) return Number(value) * 1000
  // The obsolete asctime date format has no time zone. It means GMT.
  const dated = /(?:GMT|UTC|Z|[+-]\d{2}:?\d{2})$/i.test(value) ? value : `${value} GMT`
  const dateMs = /[A-Za-z]/.test(value) ? parseDate(dated) : Number.NaN
  return Number.isNaN(dateMs) ? 0 : Math.max(0, dateMs - reply.receivedAtMs)
}
