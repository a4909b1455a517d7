import { edgesOf, isCommonText, rangesOf, usesUnicode15, warnOfCharacter } from './ranges'
import { CLASSES_15, CLASSES_17 } from './tables.gen'

const PROPERTY = /\\p\{(\w+)\}/g

function classEdges(classes: typeof CLASSES_17, name: string): number[] {
  const table = classes[name]
  if (table === undefined) throw new Error(`The Unicode class ${name} is not pinned. Add it to scripts/standards/write-unicode.mjs.`)
  return edgesOf(table)
}

function expand({ source, flags }: RegExp, classes: typeof CLASSES_17): RegExp {
  if (source.includes('\\P{')) throw new Error('Write a negated class such as [^\\p{L}], because \\P is not pinned.')
  const expanded = source.replace(/\\p\{\w+\}|\\.|\[(?:\\.|[^\\\]])*\]/g, (token) => {
    const ranges = token.replace(PROPERTY, (_, name: string) => rangesOf(classEdges(classes, name)))
    return token.startsWith('\\p') ? `[${ranges}]` : ranges
  })
  return new RegExp(expanded, flags)
}

/** Returns a pattern for the characters that joined or left one of a pattern’s classes between the two versions. */
function changedCharacters({ source }: RegExp): RegExp {
  const ranges = [...new Set([...source.matchAll(PROPERTY)].map(([, name = '']) => name))].map((name) => {
    // The edges that only one list has are the inversion list of the symmetric difference.
    const edges = [...classEdges(CLASSES_15, name), ...classEdges(CLASSES_17, name)].sort((a, b) => a - b)
    return rangesOf(edges.filter((edge, at) => edge !== edges[at - 1] && edge !== edges[at + 1]))
  })
  return new RegExp(`[${ranges.join('')}]`, 'u')
}

const expansions = new Map<string, { pinned: RegExp; changed: RegExp }>()

/**
 * Returns a pattern whose `\p{…}` classes match `text` as in Unicode 17.0 on every host. It scans the text, so call it once before a loop.
 * The pattern must be a constant, because its expansion is cached for ever.
 */
function pinnedFor(pattern: RegExp, text: string): RegExp {
  if (isCommonText(text)) return pattern
  const key = `${usesUnicode15()}${pattern}`
  const expansion = expansions.get(key) ?? {
    pinned: expand(pattern, usesUnicode15() ? CLASSES_15 : CLASSES_17),
    changed: changedCharacters(pattern),
  }
  expansions.set(key, expansion)
  const changed = expansion.changed.exec(text)
  if (changed) warnOfCharacter(changed[0])
  return expansion.pinned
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
