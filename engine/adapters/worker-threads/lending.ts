/** Members of one run are shown much the same. A thread is sent each part once, and then told only which it is; there it is one object for all. */

/** A part of an argument as it travels. */
type Part = { value: unknown } | { lend: number; value: unknown } | { lent: number }

/** An argument as it travels: an object by its fields, anything else whole. */
export type Packed = { whole: unknown } | { fields: Record<string, Part> }

/** So many parts are kept; both sides count alike. */
const maxLent = 1_000
/** Shorter texts are sent whole. */
const longText = 500

/** The side that sends. */
export function createLender(): (args: readonly unknown[]) => Packed[] {
  const objects = new WeakMap<object, number>()
  const texts = new Map<string, number>()
  let last = 0
  const remember = (value: object | string) => {
    last++
    if (typeof value !== 'string') objects.set(value, last)
    else {
      texts.set(value, last)
      for (const [text, id] of texts) {
        if (id > last - maxLent) break
        texts.delete(text)
      }
    }
    return last
  }
  const packPart = (value: unknown): Part => {
    if ((typeof value !== 'object' || value === null) && (typeof value !== 'string' || value.length < longText)) return { value }
    const known = typeof value === 'string' ? texts.get(value) : objects.get(value)
    return known !== undefined && known > last - maxLent ? { lent: known } : { lend: remember(value), value }
  }
  return (args) =>
    args.map((arg) =>
      typeof arg === 'object' && arg !== null && !Array.isArray(arg)
        ? { fields: Object.fromEntries(Object.entries(arg).map(([name, value]) => [name, packPart(value)])) }
        : { whole: arg },
    )
}

/** The side that receives. */
export function createBorrower(): (args: readonly Packed[]) => unknown[] {
  const parts = new Map<number, unknown>()
  const unpackPart = (part: Part): unknown => {
    if ('lent' in part) return parts.get(part.lent)
    if ('lend' in part) {
      parts.set(part.lend, part.value)
      parts.delete(part.lend - maxLent)
    }
    return part.value
  }
  return (args) =>
    args.map((arg) =>
      'whole' in arg ? arg.whole : Object.fromEntries(Object.entries(arg.fields).map(([name, part]) => [name, unpackPart(part)])),
    )
}
