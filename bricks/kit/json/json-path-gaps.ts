import { JSONPathNode, type JSONPathQuery, type JSONValue, jsonpath } from 'json-p3'
import { findUndecidedField, type UndecidedField } from './json-path-filters'

type Location = readonly (string | number)[]

/** A place where a JSONPath query finds nothing. RFC 9535 drops such places silently. */
export interface PathGap {
  /**
   * `item`: a list item lacks the rest of the path. `member`: one of several names in a bracket is absent. `filter`: a filter cannot decide
   * on a list item. `path`: anything else.
   */
  gap: 'item' | 'member' | 'filter' | 'path'
  /** The path of the value that is absent, such as `$.data[1].balance`. */
  at: string
  problem?: UndecidedField['problem']
  /** For a missing name or index: the location of the value that lacks it. */
  parent?: Location
}

type Entry = JSONPathNode | PathGap
type Segment = JSONPathQuery['segments'][number]
type Selector = Segment['selectors'][number]

const { FilterSelector, IndexSelector, NameSelector } = jsonpath.selectors

/** Evaluates a query one segment at a time, and returns its matches and its gaps in document order. */
export function queryWithGaps(query: JSONPathQuery, root: JSONValue): Entry[] {
  let entries: Entry[] = [new JSONPathNode(root, [], root)]
  let kind: 'path' | 'item' | 'search' = 'path'
  for (const [at, segment] of query.segments.entries()) {
    const isDescent = segment.toString().startsWith('..')
    const current = kind
    entries = entries.flatMap((entry) => {
      if ('gap' in entry) return [entry]
      if (isDescent) return descend(segment, entry, current === 'item')
      // After `..`, most nodes are not meant to match.
      return current === 'search'
        ? segment.resolve([entry])
        : [...step(segment, entry, current), ...filterGaps(segment, entry, query.segments[at + 1])]
    })
    if (isDescent) kind = segment.selectors.some((selector) => selector instanceof FilterSelector) ? 'item' : 'search'
    else if (!segment.selectors.every(isSingular)) kind = 'item'
  }
  return entries
}

/** Writes a location as a JSONPath, such as `$.data[1]['24h']`. */
export const formatLocation = (location: Location): string =>
  `$${location.map((key) => (typeof key === 'number' ? `[${key}]` : /^[A-Za-z_]\w*$/.test(key) ? `.${key}` : `['${key.slice(0, 80)}']`)).join('')}`

const isSingular = (selector: Selector): boolean => selector instanceof NameSelector || selector instanceof IndexSelector

const isContainer = (value: JSONValue): boolean => typeof value === 'object' && value !== null

function step(segment: Segment, node: JSONPathNode, kind: 'path' | 'item'): Entry[] {
  if (kind === 'item' && isNumericMember(node)) return []
  const results = segment.selectors.map((selector) => ({ selector, found: selector.resolve(node) }))
  const gap = results.some(({ found }) => found.length > 0) ? 'member' : kind
  return results.flatMap(({ selector, found }): Entry[] => {
    if (found.length > 0) return found
    const key = selector instanceof NameSelector ? selector.name : selector instanceof IndexSelector ? selector.index : undefined
    if (key !== undefined) return [{ gap, at: formatLocation([...node.location, key]), parent: node.location }]
    // An empty list, or a filter without a match, is no gap.
    return isContainer(node.value) ? [] : [{ gap, at: `${formatLocation(node.location)}[*]` }]
  })
}

/** Returns the items of a list that a filter rejects only because the field that it compares has no usable value. */
function filterGaps({ selectors: [filter, ...others] }: Segment, node: JSONPathNode, next: Segment | undefined): PathGap[] {
  if (!(filter instanceof FilterSelector) || others.length > 0 || !Array.isArray(node.value)) return []
  return node.value.flatMap((item: JSONValue, index): PathGap[] => {
    const location = [...node.location, index]
    const hasValue = !next || next.resolve([new JSONPathNode(item, location, node.root)]).length > 0
    const field = findUndecidedField(filter, node, item, hasValue)
    return field ? [{ gap: 'filter', at: formatLocation(location) + field.path, problem: field.problem }] : []
  })
}

/** A number beside the items of an object is metadata, such as `last` in Kraken's `{"XETHZUSD": […], "last": 1688671200}`. */
const isNumericMember = ({ value, location }: JSONPathNode): boolean =>
  typeof location.at(-1) === 'string' && (typeof value === 'number' || (typeof value === 'string' && /^\d+$/.test(value)))

/** Resolves a `..` segment. If it finds a field in some items of a list, the items without any match are gaps. */
function descend(segment: Segment, node: JSONPathNode, isItem: boolean): Entry[] {
  const found = segment.resolve([node])
  const [selector] = segment.selectors
  if (segment.selectors.length > 1 || !(selector instanceof NameSelector)) return found
  if (found.length === 0) return isItem ? [{ gap: 'item', at: `${formatLocation(node.location)}..${selector.name}` }] : []
  const withMatch = new Set(found.flatMap(({ location }) => location.map((_, end) => JSON.stringify(location.slice(0, end)))))
  const visited = new Set<string>()
  const gaps = found.flatMap(({ location, root }): PathGap[] => {
    const list = location.slice(0, -2)
    if (typeof location.at(-2) !== 'number' || list.length < node.location.length || visited.has(JSON.stringify(list))) return []
    visited.add(JSON.stringify(list))
    return Array.from({ length: lengthAt(root, list) }, (_, index) => [...list, index])
      .filter((item) => !withMatch.has(JSON.stringify(item)))
      .map((item) => ({ gap: 'item', at: formatLocation([...item, selector.name]) }))
  })
  return [...found, ...gaps]
}

function lengthAt(root: JSONValue, location: Location): number {
  let value: unknown = root
  for (const key of location) value = typeof value === 'object' && value !== null ? Reflect.get(value, key) : undefined
  return Array.isArray(value) ? value.length : 0
}
