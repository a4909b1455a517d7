/**
 * Deduplicates the arguments of calls to a worker thread. The tasks for the members of one run share most of their fields, so each object
 * or long string is sent to a thread once and referred to by id afterwards. In the thread, all those calls then share one object.
 */

/**
 * A value in transit: the id of a cached value, a plain value, a value to cache under `id`, a cached value that gets the newer `id`, or an
 * object that is packed field by field. An id is a bare number, because it is the most frequent case and structured cloning pays for every
 * object.
 */
export type Packed = number | { value: unknown; id?: number } | { oldId: number; id: number } | { fields: Record<string, Packed> }

/** The number of cached values. Sender and receiver both evict the oldest id first, so their caches stay in step. */
const MAX_CACHED_VALUES = 1_000
/**
 * A value that is used again after this many newer ones gets a new id, which postpones its eviction. So the terms of a busy deployment stay
 * one object in the thread, and what members have derived from that object stays cached.
 */
const RENEW_AFTER_VALUES = MAX_CACHED_VALUES / 2
/** Strings shorter than this are not cached, and are sent with every call. */
const MIN_CACHED_STRING_LENGTH = 500

/** Creates the sending side: a function that packs a call’s arguments, replacing values that were already sent with their ids. */
export function createArgumentPacker(): (args: readonly unknown[]) => Packed[] {
  const objects = new WeakMap<object, number>()
  const texts = new Map<string, number>()
  let lastId = 0
  const remember = (value: object | string) => {
    lastId++
    if (typeof value !== 'string') objects.set(value, lastId)
    else {
      // The loop relies on the order of insertion, in which a renewed text must be the last.
      texts.delete(value)
      texts.set(value, lastId)
      for (const [text, id] of texts) {
        if (id > lastId - MAX_CACHED_VALUES) break
        texts.delete(text)
      }
    }
    return lastId
  }
  /** Objects that were sent field by field. They are packed that way again as a field of another argument, to reuse their cached parts. */
  const splitObjects = new WeakSet<object>()
  const packFields = (object: object): Packed => ({ fields: mapFields(object, packField) })
  const packField = (value: unknown): Packed => {
    const isObject = typeof value === 'object' && value !== null
    if (isObject && splitObjects.has(value)) return packFields(value)
    if (!isObject && (typeof value !== 'string' || value.length < MIN_CACHED_STRING_LENGTH)) return { value }
    const cachedId = typeof value === 'string' ? texts.get(value) : objects.get(value)
    if (cachedId === undefined || lastId - cachedId >= MAX_CACHED_VALUES) return { value, id: remember(value) }
    return lastId - cachedId < RENEW_AFTER_VALUES ? cachedId : { oldId: cachedId, id: remember(value) }
  }
  return (args) =>
    args.map((arg) => {
      if (typeof arg !== 'object' || arg === null || Array.isArray(arg)) return { value: arg }
      splitObjects.add(arg)
      return packFields(arg)
    })
}

/** Creates the receiving side: a function that unpacks a call’s arguments. It must see the calls in the order in which they were packed. */
export function createArgumentUnpacker(): (args: readonly Packed[]) => unknown[] {
  const cache = new Map<number, unknown>()
  const unpack = (packed: Packed): unknown => {
    if (typeof packed === 'number') return cache.get(packed)
    if ('fields' in packed) return mapFields(packed.fields, unpack)
    const value = 'oldId' in packed ? cache.get(packed.oldId) : packed.value
    if (packed.id !== undefined) {
      cache.set(packed.id, value)
      cache.delete(packed.id - MAX_CACHED_VALUES)
    }
    return value
  }
  return (args) => args.map(unpack)
}

function mapFields<From, To>(object: Record<string, From> | object, map: (value: From) => To): Record<string, To> {
  const mapped: Record<string, To> = {}
  for (const name of Object.keys(object)) mapped[name] = map(Reflect.get(object, name))
  return mapped
}
