import { parseXml, XmlElement, XmlError, XmlText } from '@rgrove/parse-xml'
import { Fault } from '../fault'
import type { Json } from '../json/json'
import { textTooLarge } from '../text-fields'
import { sniffFormat, suggestReader } from '../text-format'

/** An element, or an attribute if `name` starts with `@`. `name` has no prefix, and `order` is the position in the document. */
export interface XmlNode {
  name: string
  /** The names from the root to this node, such as `/Doc/Point/position`. */
  path: string
  prefix: string
  namespace: string
  text: string
  order: number
  parent: XmlNode | undefined
  /** The attributes, followed by the child elements. */
  children: XmlNode[]
}

const MAX_DEPTH = 64
const MAX_NODES = 200_000
const MAX_PATH_LENGTH = 2000

/** Parses a document. The result is the parent of the root element. @throws {Fault} `not_xml`, `too_deep`, `text_too_large`. */
export function readDocument(text: string): XmlNode {
  const root = parseRoot(text.trimStart())
  let count = 0
  const add = (parent: XmlNode, qualified: string, namespace: (prefix: string) => string, content: string, marker = ''): XmlNode => {
    if (++count > MAX_NODES) throw textTooLarge(`${MAX_NODES} elements and attributes`)
    const colon = qualified.indexOf(':')
    const prefix = qualified.slice(0, Math.max(colon, 0))
    const name = marker + qualified.slice(colon + 1)
    const node = {
      name,
      path: `${parent.path}/${name}`,
      prefix,
      namespace: namespace(prefix),
      text: content.trim(),
      order: count,
      parent,
      children: [],
    }
    if (node.path.length > MAX_PATH_LENGTH) throw textTooLarge(`${MAX_PATH_LENGTH} characters in the names that lead to one element`)
    parent.children.push(node)
    return node
  }
  const visit = (element: XmlElement, parent: XmlNode, outer: (prefix: string) => string, depth: number): void => {
    if (depth > MAX_DEPTH) throw tooDeep()
    const namespace = (prefix: string) => element.attributes[prefix === '' ? 'xmlns' : `xmlns:${prefix}`] ?? outer(prefix)
    const content = element.children.map((child) => (child instanceof XmlText ? child.text : '')).join('')
    const node = add(parent, element.name, namespace, content)
    for (const [name, value] of Object.entries(element.attributes))
      if (!/^xmlns(?::|$)/.test(name)) add(node, name, (prefix) => prefix && namespace(prefix), value, '@')
    for (const child of element.children) if (child instanceof XmlElement) visit(child, node, namespace, depth + 1)
  }
  const document: XmlNode = { name: '', path: '', prefix: '', namespace: '', text: '', order: 0, parent: undefined, children: [] }
  if (root) visit(root, document, (prefix) => prefix, 1)
  return document
}

function parseRoot(text: string): XmlElement | null {
  const format = sniffFormat(text)
  if (format !== 'xml')
    throw new Fault('not_xml', `The text is ${format === 'html' ? 'a web page, ' : ''}not XML: “${text.slice(0, 80)}”.`, {
      remedy: suggestReader(text) ?? 'Open the URL in a browser: the source may have returned an error or a login page.',
    })
  try {
    return parseXml(text).root
  } catch (cause) {
    // The parser is recursive, so its only other failure is a stack overflow.
    if (!(cause instanceof XmlError)) throw tooDeep()
    const [reason = ''] = cause.message.split('\n')
    throw new Fault('not_xml', `The XML is malformed: ${reason.slice(0, 200)}.`, {
      remedy: /entity/i.test(reason)
        ? 'Only the five predefined entities and numeric references are read. Entities from a DTD are never expanded.'
        : 'Check the source: the document may be truncated.',
      cause,
    })
  }
}

const tooDeep = (): Fault =>
  new Fault('too_deep', `The XML is nested more than ${MAX_DEPTH} levels deep.`, { remedy: 'Request a flatter document from the source.' })

/** Whether a node is an attribute. */
export const isAttribute = ({ name }: XmlNode): boolean => name.startsWith('@')

/** Returns the text of a node's first child with this name. */
export const childText = (node: XmlNode | undefined, name: string): string | undefined =>
  node?.children.find((child) => child.name === name)?.text

/** Returns a node and its ancestors, the nearest first. */
export const lineage = (node: XmlNode): XmlNode[] => (node.parent ? [node, ...lineage(node.parent)] : [node])

/** Returns a node and all nodes below it, in document order. */
export function subtree(node: XmlNode, into: XmlNode[] = []): XmlNode[] {
  into.push(node)
  for (const child of node.children) subtree(child, into)
  return into
}

/** Converts an element to JSON. Child elements are always lists, so that one and many have the same shape. */
export function toJson(node: XmlNode): Json {
  const fields = new Map<string, string | Json[]>(node.text === '' ? [] : [['#text', node.text]])
  for (const child of node.children) {
    const known = fields.get(child.name)
    if (isAttribute(child)) fields.set(known === undefined ? child.name : `@${child.prefix}:${child.name.slice(1)}`, child.text)
    else if (Array.isArray(known)) known.push(toJson(child))
    else fields.set(child.name, [toJson(child)])
  }
  return Object.fromEntries(fields)
}
