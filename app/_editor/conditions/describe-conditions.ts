import {
  brickLabel,
  type Catalogue,
  expandGraph,
  findBrick,
  type Graph,
  instanceName,
  instancesAround,
  type PortRef,
  portLabel,
} from '@/engine/core'
import { conditionTexts as texts } from '../texts/conditions'
import { PASS } from './brick-decisions'
import type { LostCondition } from './lost-conditions'

function brickAt(graph: Graph, catalogue: Catalogue, id: string) {
  const hasId = (node: { id: string }) => node.id === id
  const node = graph.nodes.find(hasId) ?? expandGraph(graph).graph.nodes.find(hasId)
  return node && { node, brick: findBrick(catalogue, node.brick, node.version) }
}

/** Names a brick as its card does. One inside a custom brick comes after that brick’s name: “Price feed › Feed write”. */
export function describeBrick(graph: Graph, catalogue: Catalogue, id: string): string {
  const found = brickAt(graph, catalogue, id)
  const expansion = expandGraph(graph)
  const around = instancesAround(expansion, id).map((instance) => instanceName(expansion, instance))
  return [...around, found ? brickLabel(found.node, found.brick) : id].join(' › ')
}

/** Names a condition by its branch, its brick and that card’s subtitle: `“True” of Condition (is above 9000)`. */
export function describeCondition(graph: Graph, catalogue: Catalogue, { node: id, branch }: LostCondition): string {
  const { node, brick } = brickAt(graph, catalogue, id) ?? {}
  const parsed = brick?.config.safeParse(node?.config)
  // The subtitles of other bricks do not say what they test.
  const hasTellingSubtitle = brick?.kind === 'flow' || brick?.state?.writesOnce
  const detail = parsed?.success && hasTellingSubtitle ? brick.editor?.subtitle?.(parsed.data) : undefined
  return texts.condition(
    describeBrick(graph, catalogue, id),
    branch === undefined || branch === PASS ? undefined : portLabel(branch),
    detail,
  )
}

/** Names the condition that a signal stands for. A trigger’s signal is named by its brick. */
export const describeSignal = (graph: Graph, catalogue: Catalogue, { node, port }: PortRef): string =>
  describeCondition(graph, catalogue, port === 'run' ? { node } : { node, branch: port })
