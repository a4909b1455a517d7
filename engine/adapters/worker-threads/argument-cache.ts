/**
 * Deduplicates the arguments of calls to a worker thread. The tasks for the members of one run share most of their fields, so each object
 * or long string is sent to a thread once and referred to by id afterwards. In the thread, all those calls then share one object.
 */

/** One field of an argument: a plain value, a value to cache under the id `lend`, or a reference to the cached id `lent`. */
type Part = { value: unknown } | { lend: number; value: unknown } | { lent: number }

/** An argument in transit. An object is packed field by field; an array or a primitive is sent whole. */
export type Packed = { whole: unknown } | { fields: Record<string, Part> }

/** The number of cached values. Sender and receiver both evict the oldest id first, so their caches stay in step. */
const MAX_CACHED_VALUES = 1_000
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
      texts.set(value, lastId)
      for (const [text, id] of texts) {
        if (id > lastId - MAX_CACHED_VALUES) break
        texts.delete(text)
      }
    }
    return lastId
  }
  const packPart = (value: unknown): Part => {
    if ((typeof value !== 'object' || value === null) && (typeof value !== 'string' || value.length < MIN_CACHED_STRING_LENGTH))
      return { value }
    const known = typeof value === 'string' ? texts.get(value) : objects.get(value)
    return known !== undefined && known > lastId - MAX_CACHED_VALUES ? { lent: known } : { lend: remember(value), value }
  }
  return (args) =>
    args.map((arg) =>
      typeof arg === 'object' && arg !== null && !Array.isArray(arg)
        ? { fields: Object.fromEntries(Object.entries(arg).map(([name, value]) => [name, packPart(value)])) }
        : { whole: arg },
    )
}

/** Creates the receiving side: a function that unpacks a call’s arguments. It must see the calls in the order in which they were packed. */
export function createArgumentUnpacker(): (args: readonly Packed[]) => unknown[] {
  const parts = new Map<number, unknown>()
  const unpackPart = (part: Part): unknown => {
    if ('lent' in part) return parts.get(part.lent)
    if ('lend' in part) {
      parts.set(part.lend, part.value)
      parts.delete(part.lend - MAX_CACHED_VALUES)
    }
    return part.value
  }
  return (args) =>
    args.map((arg) =>
      'whole' in arg ? arg.whole : Object.fromEntries(Object.entries(arg.fields).map(([name, part]) => [name, unpackPart(part)])),
    )
}
