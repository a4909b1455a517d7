import type { TextType } from '@/bricks/kit/confirmed/text-types'
import { type Catalogue, findBrick, type Graph, newestBrick, type PortRef, toBrickName } from '@/engine/core'
import { type AddBrick, type ConfirmedSource, drawReader, nameOfField, textTypeSetting, withRoomFor } from '@/engine/workflow/source'
import type { Point } from '../../_graph/geometry'
import { setConfig } from '../edit/config'
import { placeBeside } from '../edit/layout/place-next'
import { addNode, connect } from '../edit/nodes'
import { withSample } from '../source/samples'
import type { ResponseField } from './response-field'

/** How a field is read. */
export interface FieldReading {
  source: Omit<ConfirmedSource, 'request'>
  textAs: TextType | undefined
  mayBeEmpty?: true
}

/** Adds the reader of a field and its guards, beside the source or at `position`. The reader is named after the field. */
export function addValue(
  before: Graph,
  catalogue: Catalogue,
  field: ResponseField,
  { source, textAs, mayBeEmpty }: FieldReading,
  position?: Point,
): { graph: Graph; value: PortRef; name: string } {
  let graph = fitRequest(before, catalogue, field, source.format)
  let last = field.node
  const add: AddBrick = (id, config, inputs) => {
    const brick = newestBrick(catalogue, id)
    if (!brick) throw new Error(`The catalogue has no brick “${id}”.`)
    const isReader = last === field.node
    const at = (isReader && position) || placeBeside(graph, catalogue, last, brick)
    const settings = { ...config, ...(isReader && textTypeSetting(source, textAs)), ...(isReader && mayBeEmpty && { mayBeEmpty }) }
    const added = addNode(graph, { id, version: brick.version }, at, settings)
    graph = Object.entries(inputs).reduce((now, [port, from]) => connect(now, from, { node: added.id, port }).graph, added.graph)
    last = added.id
    return { id: added.id, port: (port) => ({ node: added.id, port }) }
  }
  const { json, text = json } = field.ports
  const { value, reader } = drawReader(add, { node: field.node, port: source.format === 'json' ? json : text }, source)
  const name = unusedName(before, nameOfField(source.confirmed, field.text, Date.now()))
  const nodes = graph.nodes.map((node) => (node.id === reader ? { ...node, name } : node))
  return { graph: withSample({ ...graph, nodes }, reader, field.text), value, name }
}

/** Numbers a name that a brick has already, as when two sources both have a `price`. */
function unusedName({ nodes }: Graph, wanted: string): string {
  const candidates = [wanted, ...nodes.map((_, at) => `${wanted} ${at + 2}`)].map((text) => toBrickName(text) ?? 'value')
  return candidates.find((candidate) => !nodes.some(({ name }) => name === candidate)) ?? toBrickName(wanted) ?? 'value'
}

/** Gives a brick that requests its document the format and the size limit with which a run gets this response. */
function fitRequest(
  graph: Graph,
  catalogue: Catalogue,
  { node: id, text, ports }: ResponseField,
  format: ConfirmedSource['format'],
): Graph {
  const node = graph.nodes.find((each) => each.id === id)
  const hints = node && findBrick(catalogue, node.brick, node.version)?.editor?.document
  if (!node || hints?.origin !== 'request') return graph
  const { maxBytes } = withRoomFor(text, node.config)
  const sized = maxBytes === node.config.maxBytes ? graph : setConfig(graph, id, ['maxBytes'], maxBytes).graph
  const needsText = format !== 'json'
  if (ports.text === undefined || needsText === (node.config.expect === 'text')) return sized
  return setConfig(sized, id, ['expect'], needsText ? 'text' : undefined).graph
}
