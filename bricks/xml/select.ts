import { describeNearest, Fault, type PortValues } from '../kit'
import { isAttribute, subtree, toJson, type XmlNode } from '../kit/documents/xml-document'
import { declaredFills } from '../kit/numbers/fill-values'
import { detectDecimalMarks, isDottedDate } from '../kit/numbers/written-number'
import type { Reading } from '../kit/reading'
import { type FieldContext, takeFields } from '../kit/tables/take-fields'
import type { MarkContext } from '../kit/text-fields'
import type { XmlConfig } from './config'
import { expandCurves } from './curve'
import { checkWholeList } from './more-pages'
import { followPath, parsePath } from './path'
import { guessTimes, timesAt } from './times'
import { withoutTotalItems } from './totals'

/** The names under which a document declares its fill value. */
const FILL_NAME = /^@?_?(?:(?:missing|fill|no_?data)_?val(?:ue)?|no_?data)$/i

/** Returns the values at the path, or the document as JSON if no path is set. */
export function selectFromDocument(document: XmlNode, config: XmlConfig, reading: Reading): PortValues {
  const { path, take } = config
  const needsWholeList = config.partialList !== 'accept' && (path === '' || take === 'all' || take === 'last' || path.includes('last()'))
  if (path === '') {
    if (needsWholeList) checkWholeList(document, [], false, reading)
    return { value: toJson(document) }
  }
  const steps = parsePath(path)
  const name = steps.at(-1)?.name ?? ''
  const { matches, lacking } = followPath(document, steps)
  if (matches.length === 0) throw pathMissing(document, path, name)
  refuseUnclearMatches(matches, path)
  if (needsWholeList) checkWholeList(document, matches, take !== 'all', reading)
  const expanded = take === 'all' ? expandCurves(matches) : matches
  if (expanded.length > matches.length)
    reading.explain(`Repeated values for ${expanded.length - matches.length} positions that curve type A03 omits.`)
  const found = [
    ...expanded.map((node) => ({ node, text: node.text, path: node.path })),
    ...(take === 'one' ? [] : lacking).map((node) => ({ node, text: '', path: `${node.path}/${name}` })),
  ].sort((a, b) => a.node.order - b.node.order)
  const fields = found.map(({ node, text, path }, at) => ({ node, text, place: found.length > 1 ? `${path} (item ${at + 1})` : path }))
  const nodes = subtree(document)
  const column = nodes.filter((node) => node.path === matches[0]?.path)
  const context: FieldContext<(typeof fields)[number]> = {
    name,
    declaredFills: declaredFills(nodes.filter((node) => FILL_NAME.test(node.name)).map(({ text }) => `missing ${text}`)),
    marks: marksOf(matches, nodes),
    column: () => column.map(({ text }) => text),
    times: config.timePath ? timesAt(document, matches, config.timePath) : undefined,
    guessTimes: ({ node }) => guessTimes(document, node),
  }
  return takeFields(withoutTotalItems(fields, column, config, reading), config, context, reading)
}

/** A decimal comma anywhere in a document makes 1.234 ambiguous. So does a date such as 20.11.2026, unless another number has a point. */
function marksOf(matches: readonly XmlNode[], nodes: readonly XmlNode[]): MarkContext {
  const texts = nodes.map(({ text }) => text)
  const related = [() => matches.map(({ text }) => text)]
  const lacksComma = !detectDecimalMarks(texts.filter((text) => text.includes(','))).includes('comma')
  const hasPoint = () => texts.some((text) => !isDottedDate(text) && detectDecimalMarks([text]).includes('point'))
  return { related, pointIsUsual: lacksComma && (!texts.some(isDottedDate) || hasPoint()) }
}

function refuseUnclearMatches(matches: readonly XmlNode[], path: string): void {
  const elementIn = (node: XmlNode) => node.children.find((child) => !isAttribute(child))
  const [inner] = matches.flatMap((node) => elementIn(node) ?? [])
  if (inner)
    throw new Fault('path_type', `“${path}” selects an element that contains other elements, not a value.`, {
      remedy: `Extend the path, for example with /${inner.name}.`,
    })
  const [first] = matches
  const other = matches.find(({ name, namespace }) => name === first?.name && namespace !== first.namespace)
  if (other)
    throw new Fault('path_ambiguous', `“${path}” matches in two namespaces: “${first?.namespace}” and “${other.namespace}”.`, {
      remedy: 'Write the name with the prefix that it has in the document, or select it by position.',
    })
}

/** The message quotes the document's text, because an error document states its reason there. */
function pathMissing(document: XmlNode, path: string, name: string): Fault {
  const nodes = subtree(document)
  const names = [...new Set(nodes.map((node) => node.name))]
  const reason = nodes.find((node) => node.text !== '' && /^@?(?:text|message|faultstring|error|description)$/i.test(node.name))
  const hint = reason ? ` The document reads: “${reason.text.slice(0, 160)}”.` : names.includes(name) ? '' : describeNearest(name, names)
  return new Fault('path_missing', `Nothing matches “${path}” in <${document.children[0]?.name}>.${hint}`, {
    remedy: 'Compare the path with the response. The source may have changed its format or returned an error.',
  })
}
