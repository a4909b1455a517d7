import { Fault, formatDuration } from '..'
import { ageOf, formatAge, formatTimestamp, isInFuture, type Timestamp } from './timestamp'

/**
 * Refuses a timestamp that is too old or in the future. `zoneAdvice` says what to do if a time without a zone is not UTC.
 * @throws {Fault} `stale_value`, `timestamp_in_future`.
 */
export function assertFresh(timestamp: Timestamp, maxAgeMs: number, nowMs: number, zoneAdvice: string): void {
  const dated = `The value is dated ${formatTimestamp(timestamp)}`
  const zoneHint = timestamp.kind === 'local' ? ` The timestamp has no time zone: if it is not UTC, ${zoneAdvice}.` : ''
  if (isInFuture(timestamp, nowMs))
    throw new Fault('timestamp_in_future', `${dated}, which is ${formatAge(timestamp.timeMs - nowMs)} in the future.`, {
      remedy: `Check that this is the time of the last update.${zoneHint}`,
    })
  const ageMs = ageOf(timestamp, nowMs)
  if (ageMs > maxAgeMs)
    throw new Fault('stale_value', `${dated} and is ${formatAge(ageMs)} old. The max age is ${formatDuration(maxAgeMs)}.`, {
      remedy: `Check that the source still updates, or raise “Max age”.${zoneHint}`,
      retry: true,
    })
}
