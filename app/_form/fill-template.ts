import {
  applyParameters,
  type Graph,
  type Parameter,
  type ParameterValues,
  type ParsedGraph,
  withoutPins,
  withParameters,
} from '@/engine/core'
import { followPair } from '../_editor/edit/follow-pair'

/** A template as the API returns it. `graph` has neither parameters nor custom bricks. */
export interface TemplateSource {
  graph: Graph
  parameters: Parameter[]
  packedGraph?: Graph | undefined
}

/** A template’s graph with its parameters. Pins are removed, because they would replace live responses in the form’s dry run. */
export const graphOfTemplate = ({ graph, parameters, packedGraph }: TemplateSource): Graph =>
  withoutPins(packedGraph ?? withParameters(graph, parameters))

/** Fills in a template. As in the editor, a name and summary that mention the pair follow it: “ETH/USD feed” becomes “BTC/USD feed”. */
export function fillTemplate(template: Graph, values: ParameterValues): ParsedGraph {
  const filled = applyParameters(template, values)
  if (!filled.ok) return filled
  const pairOf = (id: string) => template.nodes.find((node) => node.id === id)?.config.pair
  const changed = filled.graph.nodes.find(({ id, config }) => config.pair !== pairOf(id))
  return changed ? { ok: true, graph: followPair([template], filled.graph, changed.id) } : filled
}
