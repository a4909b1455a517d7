// Converts between the values that bricks handle and plain JSON. What JSON cannot hold is tagged as `{ "$": kind, "of": … }`.
// Nothing here uses the kit, because the kit is under test, and each release has classes of its own.

/** @typedef {import('./load-release.mjs').Release} Release */
/** @typedef {any} Stored plain JSON with tags */

/** @param {string} kind @param {Stored} [of] */
const tag = (kind, of) => (of === undefined ? { $: kind } : { $: kind, of })

/** The kit keeps the source order of an object’s keys under a symbol. @param {object} value @returns {string[] | undefined} */
const sourceOrder = (value) =>
  Object.getOwnPropertySymbols(value)
    .map((symbol) => Reflect.get(value, symbol))
    .find(Array.isArray)

/**
 * Returns a value as plain JSON, without functions and undefined fields. Of an error, it keeps what can reach a result.
 * @param {any} value @param {boolean} [sortKeys] @returns {Stored}
 */
export function encode(value, sortKeys = false) {
  if (value === undefined || typeof value === 'function') return tag('undefined')
  if (typeof value === 'bigint') return tag('bigint', String(value))
  if (typeof value === 'number' && (!Number.isFinite(value) || Object.is(value, -0))) return tag('double', value === 0 ? '-0' : `${value}`)
  if (typeof value !== 'object' || value === null) return value
  if (Array.isArray(value)) return Array.from(value, (item) => encode(item, sortKeys))
  if (value instanceof Error) return encodeError(value)
  if (value.isLosslessNumber === true && !Object.is(Object.getPrototypeOf(value), Object.prototype)) return tag('number', String(value))
  const order = sortKeys ? undefined : sourceOrder(value)
  const keys = order ?? (sortKeys ? Object.keys(value).sort() : Object.keys(value))
  const entries = keys
    .filter((key) => value[key] !== undefined && typeof value[key] !== 'function')
    .map((key) => [key, encode(value[key], sortKeys)])
  return order || keys.includes('$') ? tag('object', entries) : Object.fromEntries(entries)
}

/** The message of an error that is no Fault is left out, because it depends on the JavaScript engine. @param {any} error */
function encodeError({ name, code, message, retry, retryAfterMs, recipients }) {
  return name === 'Fault' ? tag('fault', encode({ code, message, retry, retryAfterMs, recipients }, true)) : tag('error')
}

/** Returns the inverse of `encode`, which builds values with the classes of one release. @param {Release} release */
export function createDecoder({ Fault, parseLossless }) {
  const LosslessNumber = parseLossless('12345678901234567890.1').constructor
  const [ORDER] = Object.getOwnPropertySymbols(parseLossless('{"b":0,"1":0}'))

  /** @param {[string, Stored][]} entries */
  function decodeObject(entries) {
    const value = Object.fromEntries(entries.map(([key, field]) => [key, decode(field)]))
    const isReordered = Object.keys(value).some((key, at) => key !== entries[at]?.[0])
    return ORDER && isReordered ? Object.defineProperty(value, ORDER, { value: entries.map(([key]) => key) }) : value
  }

  /** @param {Stored} stored @returns {any} */
  function decode(stored) {
    if (typeof stored !== 'object' || stored === null) return stored
    if (Array.isArray(stored)) return stored.map(decode)
    switch (stored.$) {
      case 'undefined':
        return undefined
      case 'bigint':
        return BigInt(stored.of)
      case 'double':
        return Number(stored.of)
      case 'number':
        return new LosslessNumber(stored.of)
      case 'fault':
        return new Fault(stored.of.code, stored.of.message, { ...stored.of, remedy: 'Try again.' })
      case 'error':
        return new Error('The host failed.')
      default:
        return decodeObject(stored.$ === 'object' ? stored.of : Object.entries(stored))
    }
  }
  return decode
}
