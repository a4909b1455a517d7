/** What this process need not look up or work out again. It holds up to a number of things, and forgets the least recently used first. */
export interface LruCache<T> {
  get(key: string): T | undefined
  set(key: string, value: T): void
  delete(key: string): void
  clear(): void
  /** What is held, else what `make` gives, which must follow from the key alone. What throws or rejects is not held. */
  once(key: string, make: () => T): T
}

export function createLruCache<T>(most: number): LruCache<T> {
  // A Map keeps the order in which its keys came: the first is the least recently used.
  const held = new Map<string, T>()
  const memory: LruCache<T> = {
    get(key) {
      const value = held.get(key)
      if (value === undefined) return undefined
      held.delete(key)
      held.set(key, value)
      return value
    },
    set(key, value) {
      held.delete(key)
      held.set(key, value)
      const oldest = held.keys().next()
      if (held.size > most && !oldest.done) held.delete(oldest.value)
    },
    delete: (key) => void held.delete(key),
    clear: () => held.clear(),
    once(key, make) {
      const known = memory.get(key)
      if (known !== undefined) return known
      const made = make()
      memory.set(key, made)
      if (made instanceof Promise) made.catch(() => held.get(key) === made && held.delete(key))
      return made
    },
  }
  return memory
}

/** A memory for each world, store or the like that its things come from. */
export function createLruCachePerWorld<T>(most: number): (world: object) => LruCache<T> {
  const memories = new WeakMap<object, LruCache<T>>()
  return (world) => {
    const memory = memories.get(world) ?? createLruCache<T>(most)
    memories.set(world, memory)
    return memory
  }
}
