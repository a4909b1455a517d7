import { Fault } from '../fault'
import { type Json, MAX_DEPTH, parseLossless } from '../json/json'
import { isJsonObject } from '../json/json-fields'
import { keysOf, withOrder } from '../json/key-order'
import { textTooLarge } from '../text-fields'
import type { Source } from './source'

/** Each text that fails to parse costs an exception. */
const MAX_MALFORMED = 10_000

/** Replaces each text that holds a JSON list or object by that value. Parts without such a text keep their identity. @throws {Fault} `text_too_large`. */
export function withJsonInText(source: Source): Source {
  let malformed = 0
  function parse(text: string): Json {
    try {
      return /^\s*(?:\{\s*["}]|\[)/.test(text) && /[\]}]$/.test(text.trimEnd()) ? parseLossless(text) : text
    } catch (error) {
      if (!(error instanceof Fault)) throw error
      if (++malformed > MAX_MALFORMED) throw textTooLarge(`${MAX_MALFORMED} texts with malformed JSON`)
      return text
    }
  }
  function expand(given: Json, depth: number): Json {
    if (depth > MAX_DEPTH) return given
    const value = typeof given === 'string' ? parse(given) : given
    if (Array.isArray(value)) {
      const items = value.map((item) => expand(item, depth + 1))
      return items.every((item, at) => item === value[at]) ? value : items
    }
    if (!isJsonObject(value)) return value
    const fields = Object.entries(value).map(([key, field]) => [key, expand(field, depth + 1)] as const)
    return fields.every(([key, field]) => field === value[key]) ? value : withOrder(Object.fromEntries(fields), keysOf(value))
  }
  return { ...source, tree: expand(source.tree, 0) }
}
