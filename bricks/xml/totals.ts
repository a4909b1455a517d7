import { isAttribute, lineage, type XmlNode } from '../kit/documents/xml-document'
import type { Reading } from '../kit/reading'
import { splitWords } from '../kit/tables/total-labels'
import { warnOfUnconfirmedRows } from '../kit/tables/unconfirmed-rows'
import { withoutTotals } from '../kit/tables/without-totals'
import type { TextFieldConfig } from '../kit/text-fields'

const MAX_DETAILS = 12
/** A row starts with the names of the match and of its parent. */
const VALUE_COLUMN = 2

/**
 * Leaves out the matches whose item is a total, such as `<Account><Name>Total</Name>…` or `<Total>…`. `column` are the nodes with the path
 * of the matches, including those that a filter leaves out.
 * @throws {Fault} `total_row`.
 */
export function withoutTotalItems<Field extends { node: XmlNode; text: string; place: string }>(
  fields: readonly Field[],
  column: readonly XmlNode[],
  config: TextFieldConfig,
  reading: Reading,
): readonly Field[] {
  if (fields.length < 2) return fields
  const matched = new Set(fields.map(({ node }) => node))
  const others = column.filter((node) => !matched.has(node))
  const nodes = [...matched, ...others]
  // The fields beside a match describe it only if their element holds no other match.
  const hasOwnItem = new Set(nodes.map(({ parent }) => parent)).size === nodes.length
  // The value of an element that holds other items, such as a group, is often their sum.
  const groups = new Set(hasOwnItem ? nodes.flatMap((node) => lineage(node).slice(2)) : [])
  const rowOf = (node: XmlNode, text: string, field?: Field) => {
    const item = hasOwnItem ? node.parent : undefined
    const near = [...node.children.slice(0, MAX_DETAILS), ...(item?.children.slice(0, MAX_DETAILS) ?? [])]
    const details = near.filter((other) => other !== node && other.children.every(isAttribute))
    const names = [splitWords(node.name), item && groups.has(item) ? 'group subtotal' : splitWords(item?.name ?? '')]
    // A flag such as isTotal="true" has its label in its name.
    const texts = details.map((detail) => (detail.text === 'true' ? detail.name : detail.text))
    return { field, order: node.order, cells: [...names, text, ...texts] }
  }
  const rows = fields.map((field) => rowOf(field.node, field.text, field))
  const table = [...rows, ...others.map((node) => rowOf(node, node.text))].sort((a, b) => a.order - b.order)
  const describe = ({ field, cells }: (typeof rows)[number]) =>
    `${field?.place} (“${[...cells.slice(VALUE_COLUMN + 1), field?.text].join(' ').slice(0, 60)}”)`
  const data = withoutTotals({ rows, pickable: rows, table, column: VALUE_COLUMN, describe, skipsTotal: false }, config, reading)
  const kept = new Set(data)
  const totals = rows.filter((row) => !kept.has(row))
  if (totals.length > 0) reading.explain(`Left out as totals: ${totals.slice(0, 12).map(describe).join(', ')}.`)
  if (config.take === 'all')
    warnOfUnconfirmedRows(data, ({ cells }) => [...cells.slice(VALUE_COLUMN + 1), cells[VALUE_COLUMN]].join(' '), reading)
  return data.flatMap(({ field }) => field ?? [])
}
