import { readDocument, type XmlNode } from '../documents/xml-document'
import type { Json } from '../json/json'
import type { Source } from './source'

/**
 * Opens an XML document as a tree. Attributes start with `@`, an element that repeats is a list, and an element without attributes or
 * children is its text. @throws {Fault} `not_xml`, `too_deep`, `text_too_large`.
 */
export const openXml = (text: string): Source => ({ tree: treeOf(readDocument(text)), isXml: true })

function treeOf({ text, children }: XmlNode): Json {
  if (children.length === 0) return text
  const fields = new Map<string, Json[]>(text === '' ? [] : [['#text', [text]]])
  for (const child of children) {
    const known = fields.get(child.name)
    if (known) known.push(treeOf(child))
    else fields.set(child.name, [treeOf(child)])
  }
  return Object.fromEntries([...fields].map(([name, items]) => [name, items.length === 1 ? (items[0] ?? '') : items]))
}
