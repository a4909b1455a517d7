import { createLruCache } from '@/engine/server'

/** Returns the cached result for a key, or else starts `load`. */
export type ShortCache<Value> = (key: string, load: () => Promise<Value>) => Promise<Value>

/**
 * Creates a cache whose entries expire `ttlMs` after they have loaded. Concurrent callers share one load. A failure is cached like a value,
 * so that anonymous requests cannot multiply the work during an outage.
 */
export function createShortCache<Value>({ ttlMs, maxSize }: { ttlMs: number; maxSize: number }): ShortCache<Value> {
  // Loads in progress are never evicted. Otherwise requests for more than `maxSize` keys would start the same load again and again.
  const loading = new Map<string, Promise<Value>>()
  const loaded = createLruCache<{ result: Promise<Value>; loadedMs: number }>(maxSize)
  return (key, load) => {
    const known = loaded.get(key)
    // The distance is absolute, so that an entry also expires if the clock is set back.
    if (known && Math.abs(Date.now() - known.loadedMs) < ttlMs) return known.result
    const result: Promise<Value> =
      loading.get(key) ??
      load().finally(() => {
        loading.delete(key)
        loaded.set(key, { result, loadedMs: Date.now() })
      })
    loading.set(key, result)
    return result
  }
}
