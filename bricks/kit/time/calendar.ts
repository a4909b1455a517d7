import { parseDate } from '../standards/time-zones/parse-date'

/**
 * Parses an ISO 8601 date and time with a time zone into Unix ms. Returns NaN for invalid input, including a nonexistent day such as 30
 * February, which `Date.parse` would roll over into March.
 */
export function parseCalendar(text: string): number {
  const day = text.slice(0, 10)
  const midnight = parseDate(`${day}T00:00:00Z`)
  return !Number.isNaN(midnight) && new Date(midnight).toISOString().startsWith(day) ? parseDate(text) : Number.NaN
}
