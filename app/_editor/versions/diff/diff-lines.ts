import { diffArrays } from 'diff'

/** A piece of text that is in both compared texts, only in the old text, or only in the new text. */
export interface DiffSpan {
  kind: 'same' | 'removed' | 'added'
  text: string
}

/** Myers' algorithm takes quadratic time in the number of edits. Giving up beyond this many keeps a large paste from freezing the page. */
const MAX_EDIT_LENGTH = 2_000
/** The work is also bounded by the product of both lengths. Up to this product, any number of edits is cheap. */
const MAX_CHEAP_PRODUCT = 1_000_000

/** Compares two texts line by line. Each span is one line. */
export const diffLines = (before: string, after: string): DiffSpan[] => diffTokens(before.split('\n'), after.split('\n'))

/** Compares two lines word by word. Concatenating the spans of one side gives that side’s text. */
export const diffWords = (before: string, after: string): DiffSpan[] => mergeSpans(diffTokens(splitWords(before), splitWords(after)))

/** A number is one word with its sign, separators, exponent and suffix, because a part of it would read as another number. */
const NUMBER = /(?:(?<![\p{L}\p{N}_])[-−]?\.?)?\d+(?:\.\d+|,\d{3})*(?:[eE][-−+]\d)?[\p{L}\p{N}_]*/u
const WORD = new RegExp(String.raw`${NUMBER.source}|[\p{L}\p{N}_]+|\s+|[^\p{L}\p{N}_\s]`, 'gu')

const splitWords = (text: string): string[] => text.match(WORD) ?? []

const mark = (kind: DiffSpan['kind'], tokens: string[]): DiffSpan[] => tokens.map((text) => ({ kind, text }))

function diffTokens(before: string[], after: string[]): DiffSpan[] {
  const maxEditLength = before.length * after.length <= MAX_CHEAP_PRODUCT ? before.length + after.length : MAX_EDIT_LENGTH
  const changes = diffArrays(before, after, { maxEditLength })
  if (!changes) return replaceMiddle(before, after)
  return changes.flatMap(({ added, removed, value }) => mark(added ? 'added' : removed ? 'removed' : 'same', value))
}

/** The fallback beyond MAX_EDIT_LENGTH: everything between the common prefix and the common suffix counts as replaced. */
function replaceMiddle(before: string[], after: string[]): DiffSpan[] {
  const shorter = Math.min(before.length, after.length)
  let prefix = 0
  while (prefix < shorter && before[prefix] === after[prefix]) prefix++
  let suffix = 0
  while (prefix + suffix < shorter && before.at(-1 - suffix) === after.at(-1 - suffix)) suffix++
  return [
    ...mark('same', before.slice(0, prefix)),
    ...mark('removed', before.slice(prefix, before.length - suffix)),
    ...mark('added', after.slice(prefix, after.length - suffix)),
    ...mark('same', before.slice(before.length - suffix)),
  ]
}

function mergeSpans(spans: readonly DiffSpan[]): DiffSpan[] {
  const joined: DiffSpan[] = []
  for (const { kind, text } of spans) {
    const last = joined.at(-1)
    if (last?.kind === kind) last.text += text
    else joined.push({ kind, text })
  }
  return joined
}
