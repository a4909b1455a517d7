import { createLruCache } from '@/engine/server'

/** Returns the cached result for a key, or else starts `load`. */
export type ShortCache<Value> = (key: string, load: () => Promise<Value>) => Promise<Value>

/**
 * Creates a cache whose entries expire `ttlMs` after they have loaded. Concurrent callers share one load. A failure is cached like a value,
 * so that anonymous requests cannot multiply the work during an outage.
 */
export function createShortCache<Value>({ ttlMs, maxSize }: { ttlMs: number; maxSize: number }): ShortCache<Value> {
  const entries = createLruCache<{ result: Promise<Value>; loadedMs?: number }>(maxSize)
  return (key, load) => {
    const known = entries.get(key)
    // The distance is absolute, so that an entry also expires if the clock is set back.
    if (known && (known.loadedMs === undefined || Math.abs(Date.now() - known.loadedMs) < ttlMs)) return known.result
    const entry: NonNullable<typeof known> = {
      result: load().finally(() => {
        entry.loadedMs = Date.now()
      }),
    }
    entries.set(key, entry)
    return entry.result
  }
}
