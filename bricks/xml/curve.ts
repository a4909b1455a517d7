import { Fault } from '../kit'
import { childText, type XmlNode } from '../kit/documents/xml-document'
import { parseDate } from '../kit/standards/time-zones/parse-date'
import { textTooLarge } from '../kit/text-fields'

const MAX_POSITIONS = 200_000

/**
 * Repeats values for the positions that an IEC 62325 time series (ENTSO-E) of curve type A03 omits. Such a series lists a point only where
 * the value changes, so the mean of the listed points is not the mean of the period. Other nodes, and a selection of only some of a
 * period's points, are returned unchanged.
 * @throws {Fault} `not_xml`, `text_too_large`.
 */
export function expandCurves(nodes: readonly XmlNode[]): XmlNode[] {
  const selected = new Set(nodes.map(({ parent }) => parent))
  const periods = new Set(nodes.flatMap(({ name, parent }) => (parent?.name === 'Point' && name !== 'position' && parent.parent) || []))
  const spans = new Map<XmlNode | undefined, number>()
  let total = 0
  for (const period of periods) {
    const points = period.children.filter(({ name }) => name === 'Point')
    const curveType = childText(period, 'curveType') ?? childText(period.parent, 'curveType')
    if (curveType !== 'A03' || !points.every((point) => selected.has(point))) continue
    const positions = points.map((point) => Number(childText(point, 'position')))
    positions.push((countSlots(period) ?? positions.at(-1) ?? 0) + 1)
    for (const [at, point] of points.entries()) {
      const span = (positions[at + 1] ?? 0) - (positions[at] ?? 0)
      if (!Number.isInteger(span) || span < 1 || positions[0] !== 1)
        throw new Fault('not_xml', 'The positions of a time series of curve type A03 do not rise from 1 to the end of its period.', {
          remedy: 'Check the source: points are missing or out of order.',
        })
      total += span
      if (total > MAX_POSITIONS) throw textTooLarge(`${MAX_POSITIONS} positions`)
      spans.set(point, span)
    }
  }
  return nodes.flatMap((node) => Array.from({ length: spans.get(node.parent) ?? 1 }, () => node))
}

/** Returns the number of positions in a period, if its resolution is in minutes or hours. */
function countSlots(period: XmlNode): number | undefined {
  const interval = period.children.find(({ name }) => name === 'timeInterval')
  const [start = Number.NaN, end = Number.NaN] = ['start', 'end'].map((name) => {
    const text = childText(interval, name) ?? ''
    return /^\d{4}-\d\d-\d\dT\d\d:\d\d(?::\d\d)?Z$/.test(text) ? parseDate(text) : Number.NaN
  })
  const [, count, unit] = /^PT(\d+)([MH])$/.exec(childText(period, 'resolution') ?? '') ?? []
  const slots = (end - start) / (Number(count) * (unit === 'H' ? 3_600_000 : 60_000))
  return Number.isInteger(slots) ? slots : undefined
}
