import { isDeepStrictEqual } from 'node:util'
import { JsonReader, type JsonSpan } from '../../../bricks/kit/json-text/reader'

const COMMENTS = /\/\*[\s\S]*?\*\/|(?:\/\/|#).*/g

type Edit = { from: number; to: number; text: string }

const isContainer = (value: unknown): value is object => typeof value === 'object' && value !== null

/**
 * Applies a change to a JSON text that a person wrote, and keeps its comments and layout. `before` is the text’s value, and may have
 * defaults that the text leaves out. `after` may replace values, add fields and append items, but must not remove any.
 * @example patchJson('{"a": [1] // One\n}', { a: [1] }, { a: [1, 2] }) // => '{"a": [1, 2] // One\n}'
 */
export function patchJson(text: string, before: object, after: object): string {
  const spans: JsonSpan[] = []
  const rules = { number: Number, repeated() {}, maxDepth: Number.POSITIVE_INFINITY, located: (span: JsonSpan) => spans.push(span) }
  new JsonReader(text, rules).read()
  const indentAt = (at: number) => /^[ \t]*/.exec(text.slice(text.lastIndexOf('\n', at) + 1))?.[0] ?? ''

  function patch(span: JsonSpan, old: unknown, value: unknown): Edit[] {
    if (!isContainer(old) || !isContainer(value)) return [replace(span, value)]
    const children = spans.filter(({ depth, from, to }) => depth === span.depth + 1 && from > span.from && to < span.to)
    const oldValues = new Map(Object.entries(old))
    const changed = Object.entries(value).filter(([key, one]) => !isDeepStrictEqual(oldValues.get(key), one))
    const added = changed
      .filter(([key]) => !children.some((child) => child.key === key))
      .map(([key, one]) => `${Array.isArray(value) ? '' : `${JSON.stringify(key)}: `}${JSON.stringify(one)}`)
    return [
      ...changed.flatMap(([key, one]) => children.flatMap((child) => (child.key === key ? patch(child, oldValues.get(key), one) : []))),
      ...(added.length > 0 ? append(span, children.at(-1), added) : []),
    ]
  }

  /** A replaced list that has comments is commented out, because they describe its items. */
  function replace({ from, to }: JsonSpan, value: unknown): Edit {
    const old = text.slice(from, to)
    const kept = old.search(COMMENTS) < 0 ? '' : `// ${old.replace(/\n[ \t]*/g, '$&// ')}\n${indentAt(from)}`
    return { from, to, text: kept + JSON.stringify(value) }
  }

  /** New entries go after the comments that follow the last one. */
  function append(parent: JsonSpan, last: JsonSpan | undefined, entries: string[]): Edit[] {
    const from = last?.to ?? parent.from + 1
    const gap = text.slice(from, parent.to - 1)
    const comma = last && !gap.replace(COMMENTS, '').includes(',') ? ',' : ''
    const newLine = `\n${last ? indentAt(last.from) : `${indentAt(parent.from)}  `}`
    const added = /[\r\n]/.test(gap) ? newLine + entries.join(`,${newLine}`) : `${last ? ' ' : ''}${entries.join(', ')}`
    return [{ from, to: from + gap.trimEnd().length, text: comma + gap.trimEnd() + added }]
  }

  return spans
    .flatMap((span) => (span.depth === 0 ? patch(span, before, after) : []))
    .sort((a, b) => b.from - a.from)
    .reduce((result, edit) => result.slice(0, edit.from) + edit.text + result.slice(edit.to), text)
}
