/**
 * An LRU cache: it holds values up to a total size, and evicts the least recently used first. A value’s `size` is 1 by default. The newest
 * value always stays.
 */
export interface LruCache<T> {
  get(key: string): T | undefined
  set(key: string, value: T, size?: number): void
  delete(key: string): void
  clear(): void
  /**
   * Returns the cached value, or else caches and returns the result of `make`, which must depend on the key alone. If `make` throws or its
   * promise rejects, nothing stays cached.
   */
  once(key: string, make: () => T, size?: number): T
}

export function createLruCache<T>(maxSize: number): LruCache<T> {
  // A Map iterates in insertion order, so its first key is the least recently used.
  const entries = new Map<string, { value: T; size: number }>()
  let totalSize = 0
  const cache: LruCache<T> = {
    get(key) {
      const entry = entries.get(key)
      if (!entry) return undefined
      entries.delete(key)
      entries.set(key, entry)
      return entry.value
    },
    set(key, value, size = 1) {
      cache.delete(key)
      totalSize += size
      if (totalSize > maxSize)
        for (const oldest of entries.keys()) {
          cache.delete(oldest)
          if (totalSize <= maxSize) break
        }
      entries.set(key, { value, size })
    },
    delete(key) {
      totalSize -= entries.get(key)?.size ?? 0
      entries.delete(key)
    },
    clear() {
      entries.clear()
      totalSize = 0
    },
    once(key, make, size) {
      const known = cache.get(key)
      if (known !== undefined) return known
      const created = make()
      cache.set(key, created, size)
      if (created instanceof Promise) created.catch(() => entries.get(key)?.value === created && cache.delete(key))
      return created
    },
  }
  return cache
}

/** Returns a function that gives each set of dependencies, store or similar object its own LRU cache, so that installations never share entries. */
export function createLruCachePerDeps<T>(maxSize: number): (deps: object) => LruCache<T> {
  const caches = new WeakMap<object, LruCache<T>>()
  return (deps) => {
    const cache = caches.get(deps) ?? createLruCache<T>(maxSize)
    caches.set(deps, cache)
    return cache
  }
}
