import { Fault } from '@/bricks/kit'
import { createLruCache } from '@/engine/server'

/** A page waits this long for such a read. A slower one still fills the cache for the page’s next poll. */
const MAX_WAIT_MS = 1_500
/** While a value is being refreshed, the cache serves the stale one if it expired at most this long ago. */
const MAX_STALE_MS = 15_000

interface Entry<T> {
  value: T | undefined
  waited: Promise<unknown>
  /** Absent while the read is in flight. */
  untilMs?: number
  earlier?: { value: T | undefined; untilMs: number }
}

/**
 * Creates a cache for chain reads that only improve what a page shows, so a slow or unreachable chain gives undefined. Callers share a read.
 * `maxAgeMs` says how long its outcome is kept.
 */
export function createRecentReads<T>(maxSize: number) {
  const entries = createLruCache<Entry<T>>(maxSize)
  return async (key: string, read: () => Promise<T | undefined>, maxAgeMs: (value: T | undefined) => number): Promise<T | undefined> => {
    const known = entries.get(key)
    const entry = known && (known.untilMs === undefined || Date.now() < known.untilMs) ? known : startRead(read, maxAgeMs)
    if (entry !== known && known?.untilMs !== undefined) entry.earlier = { value: known.value, untilMs: known.untilMs + MAX_STALE_MS }
    entries.set(key, entry)
    await entry.waited
    const { value, untilMs, earlier } = entry
    return untilMs === undefined && earlier && Date.now() < earlier.untilMs ? earlier.value : value
  }
}

function startRead<T>(read: () => Promise<T | undefined>, maxAgeMs: (value: T | undefined) => number): Entry<T> {
  const timedOut = new Promise((resolve) => setTimeout(resolve, MAX_WAIT_MS).unref())
  const done = read()
    .then(
      (value) => {
        entry.value = value
      },
      (error: unknown) => {
        if (!(error instanceof Fault)) throw error
      },
    )
    .finally(() => {
      entry.untilMs = Date.now() + maxAgeMs(entry.value)
    })
  const entry: Entry<T> = { value: undefined, waited: Promise.race([done, timedOut]) }
  return entry
}
