import { fieldName } from '../../../../bricks/kit/confirmed/describe'
import { formatPath, type Step, stepsOf } from '../../../../bricks/kit/confirmed/path'
import type { Confirmed } from '../../../../bricks/kit/confirmed/schema'
import type { Location } from '../../../../bricks/kit/confirmed/source'
import type { TextType } from '../../../../bricks/kit/confirmed/text-types'
import type { Graph, GraphNode } from '../../graph/graph'
import { proposeSource } from '../confirm-source'
import { attempt, fieldsBelow } from '../fields'
import { findReader } from '../find-reader'
import { openResponse } from '../open-response'
import { choicesOfReader } from '../reader-choices'
import { readsOnly } from './propose-field'

/** Returns the reader after the brick `source` that already reads the field at `location` of its response. */
export function findFieldReader(graph: Graph, source: string, text: string, location: Location, nowMs: number): GraphNode | undefined {
  const readers = graph.wires.flatMap(({ from, to }) => (from.node === source ? (findReader(graph, to.node) ?? []) : []))
  return readers.find(({ node, format, confirmed }) => {
    // An empty field gives no result to compare, so its path has to match.
    if (node.config.mayBeEmpty && confirmed?.value.path === formatPath(location)) return true
    const choices = choicesOfReader(format, node.config, text)
    return choices.value !== undefined && readsOnly(proposeSource(text, choices, { nowMs }), location)
  })?.node
}

/** Field names that say nothing without the object that has them. */
const GENERIC_NAME = /^(?:id|name|value|val|code|type|text|data|result|raw)$/i

const keysOf = (steps: readonly Step[]): string[] => steps.filter((step) => typeof step === 'string')

/**
 * Names a value after the label of its row and the end of its path. The path is as long as it takes to say what the value is, and to tell
 * it from the other fields of the response `text`: `total.value`, or `flight.status` beside another `status`.
 */
export function nameOfField({ value, rows }: Confirmed, text: string, nowMs: number): string {
  const labels = Object.values(rows?.where ?? {})
  const keys = keysOf(stepsOf(value.path))
  const firstItem = (list: readonly unknown[]) => list.slice(0, 1).keys()
  const fields = attempt(() => fieldsBelow(openResponse(text, {}, { nowMs }).source, [], undefined, firstItem)) ?? []
  // The rows of an object have keys where this path has none, and the label already tells them apart.
  const others = labels.length > 0 ? [] : fields.map(({ steps }) => keysOf(steps)).filter((other) => formatPath(other) !== formatPath(keys))
  function isClear(length: number): boolean {
    const end = keys.slice(-length)
    const saysWhat = labels.length > 0 || end.some((key) => !GENERIC_NAME.test(key))
    return saysWhat && !others.some((other) => formatPath(other.slice(-length)) === formatPath(end))
  }
  const length = keys.map((_, at) => at + 1).find(isClear) ?? keys.length
  const own = fieldName(value.path)
  const ownLength = own.startsWith(`${keys.at(-2)}.`) ? 2 : 1
  return [...labels, [...keys.slice(-length, -ownLength), own].join('.')].join(' ')
}

/** Returns the setting that gives a confirmed text its type, where the reader has one. */
export function textTypeSetting(
  { format, confirmed }: { format: string; confirmed: Confirmed },
  textAs: TextType | GraphNode['config'][string] | undefined,
): GraphNode['config'] {
  const readsOneText = confirmed.value.as === 'text' && confirmed.rows?.take !== 'all'
  return textAs && format === 'json' && readsOneText ? { textAs } : {}
}
