import { MAX_DEPTH } from '../../../../bricks/kit'
import { type Field, type Layout, removal, type Span, textFieldAt } from './layout'

interface JsonNode extends Span {
  /** Where the member begins, which is at its key in an object. */
  memberStart: number
  key: string
  kind: 'object' | 'array' | 'scalar'
  children: JsonNode[]
}

const TOKEN = /"[^"\\]*(?:\\.[^"\\]*)*"|[{}[\]]|[^\s\uFEFF{}[\],:"]+/g
/** An array of at most this many scalars may be a tuple, such as `[time, open, close]`, in which each position is a field of its own. */
const MAX_TUPLE_LENGTH = 12
/** A text or a number in JSON that is itself inside a string. The colon marks a key. */
const EMBEDDED_TOKEN = /\\"([^\\"]*)\\"(\s*:)?|-?\d[\d.e+-]*/gi
const ABI_DATA = /^0x(?:[0-9a-f]{64})+$/i

/** Locates the fields and lists of a JSON text. Returns undefined if the text is not JSON. */
export function jsonLayout(body: string): Layout | undefined {
  const root = parseTree(body)
  if (!root) return undefined
  const records: Span[] = []
  const layout: Layout = { fields: [], lists: [], format: 'json', records }
  const visit = (node: JsonNode, path: string, pattern: string, member?: Span) => {
    if (node.kind === 'scalar') {
      for (const field of fieldsOf(body, node, path, pattern, member)) layout.fields.push(field)
      return
    }
    const { children } = node
    const members = children.map((child, index) => withSeparator(child, children[index - 1], children[index + 1]))
    if (node.kind === 'array' && children.length > 0)
      layout.lists.push({ start: node.start + 1, end: node.end - 1, path, pattern, items: members })
    if (node.kind === 'array') for (const { start, end } of children) records.push({ start, end })
    const isTuple = children.length <= MAX_TUPLE_LENGTH && children.every(({ kind }) => kind === 'scalar')
    for (const [index, child] of children.entries()) {
      if (node.kind === 'object') visit(child, path + selector(child.key), pattern + selector(child.key), members[index])
      else visit(child, `${path}[${index}]`, `${pattern}[${isTuple ? index : '*'}]`)
    }
  }
  visit(root, '$', '$')
  return layout
}

const selector = (key: string): string => (/^[A-Za-z_]\w*$/.test(key) ? `.${key}` : `["${key}"]`)

function withSeparator({ memberStart, end }: JsonNode, previous: JsonNode | undefined, next: JsonNode | undefined): Span {
  return previous ? { start: previous.end, end } : { start: memberStart, end: next?.memberStart ?? end }
}

function fieldsOf(body: string, node: JsonNode, path: string, pattern: string, member: Span | undefined): Field[] {
  const quote = body[node.start] === '"' ? 1 : 0
  const [start, end] = [node.start + quote, node.end - quote]
  const text = body.slice(start, end)
  const embedded = /^[[{]/.test(text) && isJson(JSON.parse(`"${text}"`)) ? embeddedFields(text, start, path, pattern) : []
  if (embedded.length > 0) return embedded
  const edits = { nullify: { start: node.start, end: node.end, text: 'null' }, ...(member ? { remove: removal(member) } : {}) }
  if (!['result', 'data'].includes(node.key) || !ABI_DATA.test(text)) return [{ start, end, text, path, pattern, ...edits }]
  return Array.from({ length: (text.length - 2) / 64 }, (_, index): Field => {
    const from = start + 2 + 64 * index
    const word = `, word ${index + 1}`
    return {
      start: from,
      end: from + 64,
      text: body.slice(from, from + 64),
      path: path + word,
      pattern: pattern + word,
      isWord: true,
      ...edits,
    }
  })
}

const embeddedFields = (text: string, offset: number, path: string, pattern: string): Field[] =>
  [...text.matchAll(EMBEDDED_TOKEN)]
    .filter(([, , colon]) => colon === undefined)
    .flatMap(({ 0: token, 1: quoted, index }, at) =>
      textFieldAt(
        quoted ?? token,
        offset + index + (quoted === undefined ? 0 : 2),
        `${path}, value ${at + 1}`,
        `${pattern}, value ${at + 1}`,
      ),
    )

function parseTree(body: string): JsonNode | undefined {
  if (!isJson(body)) return undefined
  const top: JsonNode = { start: 0, end: 0, memberStart: 0, key: '', kind: 'array', children: [] }
  const open = [top]
  let key: { name: string; start: number } | undefined
  for (const { 0: token, index: start } of body.matchAll(TOKEN)) {
    const parent = open.at(-1) ?? top
    if (token === '}' || token === ']') {
      parent.end = start + 1
      open.pop()
    } else if (parent.kind === 'object' && !key) key = { name: token.slice(1, -1), start }
    else {
      const kind = token === '{' ? 'object' : token === '[' ? 'array' : 'scalar'
      const node: JsonNode = {
        start,
        end: start + token.length,
        memberStart: key?.start ?? start,
        key: key?.name ?? '',
        kind,
        children: [],
      }
      parent.children.push(node)
      key = undefined
      if (kind !== 'scalar' && open.push(node) > MAX_DEPTH + 1) return undefined
    }
  }
  return top.children[0]
}

function isJson(body: string): boolean {
  try {
    JSON.parse(body.replace(/^\uFEFF/, ''))
    return true
  } catch {
    // A reply that is not JSON is read as text.
    return false
  }
}
