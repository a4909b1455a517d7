import { type Field, type Layout, listOf, type Span, textFieldAt } from './layout'
import { tableLayout } from './table-layout'

/** Locates the fields and lists of a reply that is not JSON: XML or HTML, CSV, or plain text. */
export const textLayout = (body: string): Layout => (/^\s*</.test(body) ? markupLayout(body) : tableLayout(body))

const MARKUP = /<!\[CDATA\[([\s\S]*?)\]\]>|<[?!][^<>]*>|<(\/?)([^\s<>/]+)(?=[\s/>])([^<>]*)>|[^<]+/g
const ATTRIBUTE = /(?<=\s)([^\s=]+)\s*=\s*["']([^"']*)["']/g

function markupLayout(body: string): Layout {
  const fields: Field[] = []
  const elements = new Map<string, Span[]>()
  const open: { name: string; start: number }[] = []
  const close = (name: string, start: number, end: number) => {
    const spans = elements.get(name) ?? []
    elements.set(name, spans)
    spans.push({ start, end })
  }
  // The cells of a table in a web page all have one name, so their column tells them apart.
  let column = 0
  const add = (raw: string, offset: number, name: string, suffix = '') =>
    fields.push(
      ...textFieldAt(
        raw,
        offset,
        `${name}[${(elements.get(name)?.length ?? 0) + 1}]${suffix}`,
        `${name}${suffix}${column > 0 ? `, column ${column}` : ''}`,
      ),
    )
  for (const { 0: token, 1: cdata, 2: slash, 3: name, 4: attributes = '', index } of body.matchAll(MARKUP)) {
    if (/^(?:tr|table)$/i.test(name ?? '')) column = 0
    else if (!slash && /^t[dh]$/i.test(name ?? '')) column++
    const parent = open.at(-1)?.name ?? 'text'
    if (cdata !== undefined) add(cdata, index + '<![CDATA['.length, parent)
    else if (!token.startsWith('<')) add(token, index, parent)
    else if (name !== undefined && slash) {
      const depth = open.findLastIndex((element) => element.name === name)
      const [element] = depth < 0 ? [] : open.splice(depth)
      if (element) close(name, element.start, index + token.length)
    } else if (name !== undefined) {
      for (const { 0: whole, 1: attribute, 2: value = '', index: at } of token.matchAll(ATTRIBUTE))
        add(value, index + at + whole.length - 1 - value.length, name, `/@${attribute}`)
      if (attributes.endsWith('/')) close(name, index, index + token.length)
      else open.push({ name, start: index })
    }
  }
  // Elements of one name form a list, without those that only wrap others of that name.
  const lists = [...elements].flatMap(([name, spans]) => {
    const innermost = spans.filter(({ start }, index) => start >= (spans[index - 1]?.end ?? 0))
    return innermost.length > 1 ? listOf(innermost, `${name} elements`).map((list) => ({ ...list, isScattered: true as const })) : []
  })
  return { fields, lists, format: 'markup', records: [...elements.values()].flat() }
}
