import { fieldName } from '../../../../bricks/kit/confirmed/describe'
import type { Confirmed } from '../../../../bricks/kit/confirmed/schema'
import type { Location } from '../../../../bricks/kit/confirmed/source'
import type { TextType } from '../../../../bricks/kit/confirmed/text-types'
import type { Graph, GraphNode } from '../../graph/graph'
import { proposeSource } from '../confirm-source'
import { findReader } from '../find-reader'
import { choicesOfReader } from '../reader-choices'
import { readsOnly } from './propose-field'

/** Returns the reader after the brick `source` that already reads the field at `location` of its response. */
export function findFieldReader(graph: Graph, source: string, text: string, location: Location, nowMs: number): GraphNode | undefined {
  const readers = graph.wires.flatMap(({ from, to }) => (from.node === source ? (findReader(graph, to.node) ?? []) : []))
  return readers.find(({ node, format }) => {
    const choices = choicesOfReader(format, node.config, text)
    return choices.value !== undefined && readsOnly(proposeSource(text, choices, { nowMs }), location)
  })?.node
}

/** Names a value after its field, and after the row that has it, because several rows have a field of that name. */
export function nameOfField({ value, rows }: Confirmed): string {
  return [...Object.values(rows?.where ?? {}), fieldName(value.path)].join(' ')
}

/** Returns the setting that gives a confirmed text its type, where the reader has one. */
export function textTypeSetting(
  { format, confirmed }: { format: string; confirmed: Confirmed },
  textAs: TextType | GraphNode['config'][string] | undefined,
): GraphNode['config'] {
  const readsOneText = confirmed.value.as === 'text' && confirmed.rows?.take !== 'all'
  return textAs && format === 'json' && readsOneText ? { textAs } : {}
}
