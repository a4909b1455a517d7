import type { HttpReply } from '../host'
import { parseDate } from '../standards/time-zones/parse-date'

/** Returns the time at which a service ends according to the reply’s `Sunset` header (RFC 8594), in Unix ms, or NaN if there is none. */
export function sunsetMs({ headers: { sunset = '' } }: HttpReply): number {
  const value = sunset.trim()
  // A time without a zone is ambiguous, so it is ignored.
  return /^\d{4}-\d\d-\d\d$|\d{4}.*(?:GMT|UTC|Z|[+-]\d\d:?\d\d)$/.test(value) ? parseDate(value) : Number.NaN
}

/** Whether the reply’s `Sunset` date has passed. Services send the header for months before that date, while they still work. */
export const hasEnded = (reply: HttpReply): boolean => sunsetMs(reply) <= reply.receivedAtMs
