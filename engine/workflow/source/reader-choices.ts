import * as z from 'zod'
import { formatPath, ROW, type Step } from '../../../bricks/kit/confirmed/path'
import { confirmedSchema } from '../../../bricks/kit/confirmed/schema'
import { lineage, readDocument, type XmlNode } from '../../../bricks/kit/documents/xml-document'
import { documentText } from '../../../bricks/kit/text-fields'
import { followPath, parsePath as parseXmlPath } from '../../../bricks/xml/path'
import type { GraphNode } from '../graph/graph'
import { choicesOf, type SourceChoices, sourceChoicesSchema } from './choices'
import type { ConfirmedSource } from './draw-sources'
import { attempt, readPath } from './fields'
import { openResponse } from './open-response'

type Format = ConfirmedSource['format']

const { shape } = sourceChoicesSchema
const text = z.string().catch('')
/** The settings of JSON select, CSV and XML. A value such as `auto`, which is no choice, is left to the proposal. */
const settingsSchema = z.object({
  path: text,
  column: text,
  timeColumn: text,
  timePath: text,
  unit: text,
  empty: text,
  fillValues: text,
  ifMissing: text,
  where: z.record(z.string(), z.string()).catch({}),
  as: shape.as.unwrap().default('decimal').optional().catch(undefined),
  take: z.enum(['one', 'first', 'last', 'all']).catch('one'),
  delimiter: shape.delimiter.catch(undefined),
  headerRow: shape.headerRow.catch(undefined),
  decimalMark: shape.decimalMark.catch(undefined),
  dateOrder: shape.dateOrder.catch(undefined),
})
type Settings = z.output<typeof settingsSchema>

/**
 * Returns the choices from which confirming a reader starts: its confirmation, or else what its settings say. With a `response`, names
 * are spelled as the response spells them. An XML path can only be translated with one, and is otherwise reduced to its words.
 *
 * @example
 * choicesOfReader('csv', { column: 'Balance', take: 'all' }) // => { value: '$[*].Balance', take: 'all', … }
 */
export function choicesOfReader(format: Format, config: GraphNode['config'], response?: string): SourceChoices {
  const { data: confirmed } = confirmedSchema.safeParse(config.confirmed)
  // A draft that never saw a response has only a path and a condition, so everything else is still to be proposed.
  if (confirmed && Object.keys({ ...confirmed, ...confirmed.value }).every((name) => ['value', 'when', 'path', 'as'].includes(name)))
    return { format, value: confirmed.value.path, as: confirmed.value.as, when: confirmed.when }
  if (confirmed) return { format, ...choicesOf(confirmed) }
  const settings = settingsSchema.parse(config)
  const { as, unit, delimiter, headerRow, decimalMark, dateOrder, take } = settings
  const layout = { format, delimiter, headerRow }
  if (settings.path === '' && settings.column === '') return layout
  const skipMissing = settings.empty === 'skip' || settings.ifMissing === 'skip' || settings.fillValues === 'leave-out'
  const fields = { json: jsonFields, csv: csvFields, xml: xmlFields }[format](settings, response)
  return { ...layout, as, unit, decimalMark, dateOrder, take, skipMissing, ...fields }
}

function csvFields({ column, where, timeColumn, delimiter, headerRow }: Settings, response: string | undefined): SourceChoices {
  const opened = response === undefined ? undefined : attempt(() => openResponse(response, { format: 'csv', delimiter, headerRow }))
  const columns = opened?.format === 'csv' ? opened.source.columns : []
  const spell = (name: string) =>
    columns.find((each) => each === name) ?? columns.find((each) => each.toLowerCase() === name.trim().toLowerCase())
  const pathOf = (name: string) => formatPath([ROW, spell(name) ?? name])
  const timeParts = timeColumn.split(/\s+/)
  return {
    value: pathOf(column),
    where: Object.fromEntries(Object.entries(where).map(([name, wanted]) => [pathOf(name), wanted])),
    ...(timeColumn && { time: (!spell(timeColumn) && timeParts.every(spell) ? timeParts : [timeColumn]).map(pathOf) }),
  }
}

function jsonFields({ path, take }: Settings): SourceChoices {
  const plain = path.replace(/\[\?\((.*?)\)\]/g, '[?$1]').replace(/\.\*(?=[.[]|$)/g, '[*]')
  const steps = attempt(() => readPath(plain))
  // A path beyond the subset stays as it is, so that the proposal names it instead of reading something else.
  if (!steps) return { value: path }
  // An index or a filter already picks one item, and is proposed as a click on it would be.
  if (take === 'one') return { value: formatPath(steps), ...(!steps.includes(ROW) && { take: undefined }) }
  const at = steps.includes(ROW) ? -1 : steps.findLastIndex((step) => typeof step === 'object')
  const filter = steps[at]
  if (typeof filter !== 'object') return { value: formatPath(steps), ...(steps.includes(ROW) ? { where: {} } : { take: undefined }) }
  const where = filter.where.map(([field, wanted]) => [formatPath([...steps.slice(0, at), ROW, field]), wanted])
  return { value: formatPath(steps.with(at, ROW)), where: Object.fromEntries(where) }
}

function xmlFields({ path, take, timePath }: Settings, response: string | undefined): SourceChoices {
  if (response === undefined)
    return {
      words:
        path
          .match(/[\p{L}\d_.-]+/gu)
          ?.reverse()
          .slice(0, 100) ?? [],
    }
  const found = attempt(() => followPath(readDocument(documentText(response)), parseXmlPath(path)).matches) ?? []
  const [first, last] = [found[0], found.at(-1)].map((node) => node && stepsTo(node))
  if (!first || !last) return { value: formatPath([path]) }
  const time = xmlTime(found[0], timePath)
  const differs = first.findIndex((step, at) => step !== last[at])
  const rowAt = differs >= 0 ? differs : take === 'one' ? -1 : first.findLastIndex((step) => typeof step === 'number')
  if (rowAt < 0) return { value: formatPath(first), ...time, ...(take !== 'all' && { take: undefined }) }
  const column = first.with(rowAt, ROW)
  const filters = parseXmlPath(path).find(({ name }) => name.split(':').at(-1) === first[rowAt - 1])?.filters ?? []
  const where = filters.flatMap((each) => ('name' in each ? [[formatPath([...column.slice(0, rowAt + 1), each.name]), each.equals]] : []))
  return { value: formatPath(column), ...time, where: Object.fromEntries(where) }
}

/** Finds the time as the XML brick does: in the match’s own element, or else in the nearest one around it. */
function xmlTime(match: XmlNode | undefined, timePath: string): Pick<SourceChoices, 'time'> {
  const steps = timePath === '' ? undefined : attempt(() => parseXmlPath(timePath))
  if (!match || !steps) return {}
  const [node] = lineage(match).flatMap((around) => followPath(around, steps).matches.slice(0, 1))
  return { time: [node ? formatPath(stepsTo(node)) : timePath] }
}

/** Returns the place of an XML node in the tree of `openXml`. */
function stepsTo(node: XmlNode): Step[] {
  if (!node.parent) return []
  const siblings = node.parent.children.filter(({ name }) => name === node.name)
  return [...stepsTo(node.parent), node.name, ...(siblings.length > 1 ? [siblings.indexOf(node)] : [])]
}
