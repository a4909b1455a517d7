import { edgesOf, isCommonText, rangesOf } from './ranges'
import { CLASSES_17 } from './tables.gen'

const PROPERTY = /\\p\{(\w+)\}/g

function classEdges(name: string): number[] {
  const table = CLASSES_17[name]
  if (table === undefined) throw new Error(`The Unicode class ${name} is not pinned. Add it to scripts/standards/write-unicode.mjs.`)
  return edgesOf(table)
}

function expand({ source, flags }: RegExp): RegExp {
  if (source.includes('\\P{')) throw new Error('Write a negated class such as [^\\p{L}], because \\P is not pinned.')
  const expanded = source.replace(/\\p\{\w+\}|\\.|\[(?:\\.|[^\\\]])*\]/g, (token) => {
    const ranges = token.replace(PROPERTY, (_, name: string) => rangesOf(classEdges(name)))
    return token.startsWith('\\p') ? `[${ranges}]` : ranges
  })
  return new RegExp(expanded, flags)
}

const expansions = new Map<string, RegExp>()

/**
 * Returns a pattern whose `\p{…}` classes match `text` as in Unicode 17.0 on every host. It scans the text, so call it once before a loop.
 * The pattern must be a constant, because its expansion is cached for ever.
 */
function pinnedFor(pattern: RegExp, text: string): RegExp {
  if (isCommonText(text)) return pattern
  const key = String(pattern)
  const pinned = expansions.get(key) ?? expand(pattern)
  expansions.set(key, pinned)
  return pinned
}

/**
 * Wraps a pattern, so that each use goes through {@link pinnedFor}.
 *
 * @example
 * const CURRENCY = unicodePattern(/\p{Sc}/u)
 * CURRENCY.test('\u20c1') // => true, although Node.js 22.12 does not know the riyal sign
 */
export const unicodePattern = (pattern: RegExp) => ({
  for: (text: string) => pinnedFor(pattern, text),
  test: (text: string) => pinnedFor(pattern, text).test(text),
  exec: (text: string) => pinnedFor(pattern, text).exec(text),
})

/** Whether a text contains a letter of any script. */
export const hasLetter = (text: string): boolean => pinnedFor(/\p{L}/u, text).test(text)
