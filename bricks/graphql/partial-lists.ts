import type { Json } from '../kit'
import { isJsonObject, type JsonObject } from '../kit/json-fields'
import { findFields, integerArgument } from './field-arguments'

/** A list in a reply that is, or probably is, cut off. `value` is the list itself, or the Relay connection that holds it. */
export interface PartialList {
  keys: (string | number)[]
  value: Json[] | JsonObject
  evidence: string
}

/** The number of entities that a subgraph returns for a field without `first`. */
const DEFAULT_PAGE_SIZE = 100

/** Finds the lists in `data` that have more items than the reply holds. */
export function findPartialLists(data: Json, query: string, variables: JsonObject): PartialList[] {
  const limits = new Map<string, { size: number | undefined; isOrdered: boolean }[]>()
  function limitsOf(key: string) {
    const known =
      limits.get(key) ??
      findFields(query, key).map((field) => ({
        size: integerArgument(query, field, 'first|last|limit|take', variables),
        isOrdered: /\b(?:order|sort|last\s*:)/i.test(field.args),
      }))
    limits.set(key, known)
    return known
  }
  function evidenceOf(key: string, value: Json[] | JsonObject): string | undefined {
    if (Array.isArray(value)) {
      // A short ordered list is a deliberate “top ten”.
      const full = limitsOf(key).find(
        ({ size = DEFAULT_PAGE_SIZE, isOrdered }) => size === value.length && size > 1 && (!isOrdered || size >= DEFAULT_PAGE_SIZE),
      )
      return (
        full &&
        `has exactly ${value.length} items, ${full.size === undefined ? 'the default limit of a subgraph' : 'the limit in the query'}`
      )
    }
    const items = value.nodes ?? value.edges ?? value.items
    if (Array.isArray(items) && items.length <= 1 && limitsOf(key).some(({ size }) => size === 1)) return undefined
    const info = isJsonObject(value.pageInfo) ? value.pageInfo : value
    if (info.hasNextPage === true && Object.values(value).some(Array.isArray)) return 'has hasNextPage: true'
    const isShort =
      info.hasNextPage === undefined && Array.isArray(items) && typeof value.totalCount === 'number' && value.totalCount > items.length
    return isShort ? `has ${items.length} of ${value.totalCount} items` : undefined
  }
  function visit(value: Json, keys: (string | number)[], isInConnection: boolean): PartialList[] {
    if (!Array.isArray(value) && !isJsonObject(value)) return []
    const key = keys.at(-1)
    const evidence = typeof key === 'string' && !(isInConnection && Array.isArray(value)) ? evidenceOf(key, value) : undefined
    const inner = Array.isArray(value)
      ? value.flatMap((item, at) => visit(item, [...keys, at], false))
      : Object.entries(value).flatMap(([name, field]) => visit(field, [...keys, name], 'pageInfo' in value || 'totalCount' in value))
    return evidence === undefined ? inner : [{ keys, value, evidence }, ...inner]
  }
  return visit(data, [], false)
}
