import { type FilterFunction, FunctionExpressionType, JSONPathEnvironment, JSONPathError, type JSONValue } from 'json-p3'
import { RE2JS } from 're2js'
import { Fault } from '../fault'
import { suggestJsonPath } from '../fixes/json-paths'
import { isLosslessNumber, type Json } from './json'
import { type AbsentField, absentFieldsOf } from './json-path-absent'
import { filteredFieldsOf, selectsItemsByName, unfilteredPathOf } from './json-path-filters'
import { type PathGap, queryWithGaps } from './json-path-gaps'
import { keysOf } from './key-order'

/** A selected value, with the keys and indices that lead to it. */
export interface PathMatch {
  value: Json
  location: readonly (string | number)[]
}

/** A compiled JSONPath query (RFC 9535). */
export interface CompiledPath {
  /** Returns the selected values in order, with numbers kept exact. @throws {Fault} `path_too_deep`, `path_too_costly`. */
  select(value: Json): Json[]
  /** Like `select`, but wildcards visit an object’s members in source order, even with integer-like keys such as “10”. */
  selectInOrder(value: Json): Json[]
  /** Like `selectInOrder`, but also returns the places where the path finds nothing. */
  selectWithGaps(value: Json): (PathMatch | PathGap)[]
  /** Returns the fields that the query’s filters read from an item. */
  filteredFields(): string[]
  /** Whether the query selects whole items of a list, and looks at nothing but those fields. */
  selectsItemsByName(): boolean
  /** Returns the fields whose absence lets an item pass one of those filters. */
  absentFields(): AbsentField[]
  /** Returns a text that is equal for queries which differ only in their notation, or in the filter that selects their matches. */
  unfilteredPath(): string
  /** Whether the query has only names and indices, and so has at most one match. */
  isSingular(): boolean
}

const MAX_PATH_LENGTH = 2000
/**
 * The maximum number of array and object accesses per query, which is a few seconds in the worst case. The budget is counted instead of
 * timed, so that every worker stops at the same point.
 */
const MAX_ACCESSES = 2_000_000

/**
 * Compiles a JSONPath query, with caching.
 * @throws {Fault} `bad_path`, with the position of the error.
 *
 * @example
 * compilePath('$.data[*].price').select({ data: [{ price: '1.5' }, { price: '2' }] }) // => ['1.5', '2']
 */
export function compilePath(path: string): CompiledPath {
  if (path.length > MAX_PATH_LENGTH) throw badPath(`The path is longer than ${MAX_PATH_LENGTH} characters.`)
  const known = compiled.get(path)
  if (known) return known
  const result = bind(path)
  if (compiled.size >= 256) compiled.clear()
  compiled.set(path, result)
  return result
}

const compiled = new Map<string, CompiledPath>()

function bind(path: string): CompiledPath {
  const query = parseQuery(path)
  const needsBudget = mayRevisitNodes(path)
  const run = <T>(value: Json, keys: (value: object) => string[], evaluate: (shadow: JSONValue) => T): T => {
    const shadow = shadowOf(value, needsBudget ? countAccesses(path) : undefined, keys)
    try {
      return evaluate(shadow)
    } catch (cause) {
      if (!(cause instanceof JSONPathError)) throw cause
      throw new Fault('path_too_deep', `“${path}” cannot be followed: ${cause.message}.`, { remedy: 'Use a narrower path.', cause })
    }
  }
  const select = (value: Json, keys: (value: object) => string[]): Json[] =>
    run(value, keys, (shadow) => query.query(shadow).nodes.map(({ location }) => valueAt(value, location)))
  return {
    select: (value) => select(value, Object.keys),
    selectInOrder: (value) => select(value, keysOf),
    selectWithGaps: (value) =>
      run(value, keysOf, (shadow) => queryWithGaps(query, shadow)).map((entry) =>
        'gap' in entry ? entry : { value: valueAt(value, entry.location), location: entry.location },
      ),
    filteredFields: () => filteredFieldsOf(query),
    selectsItemsByName: () => selectsItemsByName(query),
    unfilteredPath: () => unfilteredPathOf(query),
    isSingular: () => query.singularQuery(),
    absentFields: () => absentFieldsOf(query, path, (item, evaluate) => run(item, Object.keys, evaluate)),
  }
}

function parseQuery(path: string) {
  try {
    return environment().compile(path)
  } catch (cause) {
    const message = cause instanceof Error ? cause.message : String(cause)
    const at = cause instanceof JSONPathError ? cause.token.index : undefined
    const detail = at === undefined ? `“${path}”: ${message}` : `${message}\n  ${path}\n  ${' '.repeat(at)}^`
    throw badPath(detail, cause, suggestPath(path))
  }
}

/** Suggests the JSONPath equivalent of a path written in another tool’s syntax. Returns undefined if there is no valid suggestion. */
function suggestPath(path: string): string | undefined {
  const [[suggestion] = []] = suggestJsonPath(path)
  if (typeof suggestion?.value !== 'string') return undefined
  try {
    environment().compile(suggestion.value)
    return suggestion.value
  } catch {
    return undefined
  }
}

const badPath = (message: string, cause?: unknown, suggestion = 'a JSONPath such as $.data.price or $.items[0].value'): Fault =>
  new Fault('bad_path', message, { remedy: `Write ${suggestion}.`, cause })

/**
 * Whether a query may visit a node more than once: through a subquery in a filter, several `..` segments, or several selectors in one
 * bracket. Only such queries need an access budget.
 */
const mayRevisitNodes = (path: string): boolean => /\?.*(?:\$|\.\.|\*)/s.test(path) || /\.\..*\.\./s.test(path) || path.includes(',')

/** Wraps an array or object, so that accesses to it can be counted. */
type Wrapper = <T extends object>(value: T) => T

const identity: Wrapper = (value) => value

/** Returns a wrapper that counts the accesses of one query evaluation, and throws when they exceed `MAX_ACCESSES`. */
function countAccesses(path: string): Wrapper {
  let left = MAX_ACCESSES
  const countAccess = () => {
    if (--left < 0)
      throw new Fault('path_too_costly', `“${path}” looks at this JSON too many times.`, {
        remedy: 'Use a narrower path: one descent (..) at most, and no query with .. or * in a filter.',
      })
  }
  return (value) =>
    new Proxy(value, {
      get(target, key, receiver) {
        countAccess()
        return Reflect.get(target, key, receiver)
      },
      getOwnPropertyDescriptor(target, key) {
        countAccess()
        return Reflect.getOwnPropertyDescriptor(target, key)
      },
    })
}

/**
 * Builds the copy of `value` that the query runs on. The copy has doubles in place of lossless numbers, because RFC 9535 filters compare
 * doubles. The caller then reads the exact values from the original, at the locations found.
 */
function shadowOf(value: Json, wrap: Wrapper = identity, keys: (value: object) => string[] = Object.keys): JSONValue {
  if (isLosslessNumber(value)) return Number(value.toString())
  if (Array.isArray(value)) return wrap(value.map((item) => shadowOf(item, wrap, keys)))
  if (typeof value !== 'object' || value === null) return value
  const copy: Record<string, JSONValue> = Object.create(null)
  for (const [key, item] of Object.entries(value)) copy[key] = shadowOf(item, wrap, keys)
  const order = keys(value)
  const ordered = Object.keys(copy).every((key, at) => key === order[at])
  return wrap(ordered ? copy : new Proxy(copy, { ownKeys: () => order }))
}

function valueAt(value: Json, location: readonly (string | number)[]): Json {
  let at: Json = value
  for (const key of location) {
    const next: Json | undefined = Array.isArray(at)
      ? at[Number(key)]
      : typeof at === 'object' && at !== null && !isLosslessNumber(at)
        ? at[key]
        : undefined
    if (next === undefined) throw new TypeError(`No value at ${location.join('.')}`)
    at = next
  }
  return at
}

let sharedEnvironment: JSONPathEnvironment | undefined

function environment(): JSONPathEnvironment {
  if (sharedEnvironment) return sharedEnvironment
  sharedEnvironment = new JSONPathEnvironment()
  sharedEnvironment.functionRegister.set(
    'match',
    regexFunction((regex, text) => regex.matches(text)),
  )
  sharedEnvironment.functionRegister.set(
    'search',
    regexFunction((regex, text) => regex.matcher(text).find()),
  )
  return sharedEnvironment
}

/** Implements `match` or `search` with RE2, in linear time. The library’s versions use the backtracking RegExp, which allows ReDoS. */
function regexFunction(test: (regex: RE2JS, text: string) => boolean): FilterFunction {
  const compiled = new Map<string, RE2JS | null>()
  return {
    argTypes: [FunctionExpressionType.ValueType, FunctionExpressionType.ValueType],
    returnType: FunctionExpressionType.LogicalType,
    call(text: unknown, pattern: unknown): boolean {
      if (typeof text !== 'string' || typeof pattern !== 'string') return false
      let regex = compiled.get(pattern)
      if (regex === undefined) {
        regex = compileRegex(pattern)
        if (compiled.size >= 64) compiled.clear()
        compiled.set(pattern, regex)
      }
      return regex !== null && test(regex, text)
    },
  }
}

/** Returns null for an invalid pattern, which per RFC 9535 §2.4.6 matches nothing. */
function compileRegex(pattern: string): RE2JS | null {
  if (pattern.length > 1000) return null
  try {
    return RE2JS.compile(dotAsInIRegexp(pattern))
  } catch {
    return null
  }
}

/** Rewrites `.` outside character classes for RE2. In I-Regexp (RFC 9485) it excludes both `\n` and `\r`, but in RE2 only `\n`. */
function dotAsInIRegexp(pattern: string): string {
  let out = ''
  let inClass = false
  for (let i = 0; i < pattern.length; i++) {
    const c = pattern.charAt(i)
    if (c === '\\') out += c + pattern.charAt(++i)
    else {
      if (c === '[') inClass = true
      else if (c === ']') inClass = false
      out += c === '.' && !inClass ? '[^\\n\\r]' : c
    }
  }
  return out
}
