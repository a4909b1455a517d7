import { definitionOf, hasKind } from '@/app/_graph/custom-bricks'
import { type Brick, readSettings } from '@/bricks/kit'
import { type Graph, type GraphNode, newestBrick, type Wire } from '@/engine/core'
import { plumbingTexts as texts } from '../../texts/plumbing'
import { adaptAddedBrick } from '../adapt-added-brick'
import { startOf } from '../add-after'
import { avoidOverlap } from '../layout/avoid-overlap'
import { placeAbove } from '../layout/place-next'
import { addNode, connect, moveNodes, removeNodes } from '../nodes'
import { AUTO_TRIGGER_ID, brickOf, labelOf, newNodesOf, nodeAt, type Plumbed, type PlumbingContext, withViews } from './step'

const DEFAULT_TRIGGER = 'interval'

/**
 * Gives a workflow a trigger with its first brick, and never later, so that a deleted trigger stays deleted. The editor’s trigger gives way
 * to one that the user adds, or that a new brick requires.
 */
export function provideTrigger(graph: Graph, context: PlumbingContext): Plumbed {
  const { before, catalogue } = context
  const unchanged = { graph, notices: [] }
  const added = newNodesOf(graph, before)
  const automatic = nodeAt(before, AUTO_TRIGGER_ID) && nodeAt(graph, AUTO_TRIGGER_ID)
  const own = added.find((node) => hasKind(brickOf(node, catalogue), 'trigger'))
  if (own) return automatic ? replaceTrigger(graph, own.id, context) : unchanged

  const [need] = added.flatMap((node) => requiredTriggerOf(node, context) ?? [])
  const [first] = added
  const isFirstBrick = before.nodes.length === 0
  const needsOther = automatic !== undefined && need !== undefined && need.brick !== automatic.brick
  const brick = newestBrick(catalogue, need?.brick ?? DEFAULT_TRIGGER)
  if (!first || !brick || !(isFirstBrick || needsOther)) return unchanged

  const provided = automatic ? swapTrigger(graph, brick, need?.config, context) : addTrigger(graph, brick, need?.config, first.id, context)
  if (!need) return { graph: provided.graph, notices: [texts.triggerAdded(brick.title)] }
  return {
    graph: adaptAddedBrick(provided.graph, context.compile(provided.graph).nodes, need.by),
    notices: [texts.triggerRequired(brick.title, labelOf(graph, need.by, catalogue)), ...provided.notices],
  }
}

/**
 * Wires the trigger to each new source that nothing starts, and a new trigger to all such sources. No other brick is started this way: a
 * write or a message would then happen in every run, although its condition may be the next thing that the user adds.
 */
export function startSources(graph: Graph, { before, catalogue }: PlumbingContext): Plumbed {
  const start = startOf(graph, catalogue)
  if (!start) return { graph, notices: [] }
  const candidates = nodeAt(before, start.node) ? newNodesOf(graph, before) : graph.nodes
  const idle = candidates.filter((node) => isIdleSource(graph, node, brickOf(node, catalogue)))
  return { graph: idle.reduce((wired, { id }) => connect(wired, start, { node: id, port: 'run' }).graph, graph), notices: [] }
}

/** A custom brick is left to the user, because it may also write, and may have no input that starts it. */
const isIdleSource = ({ wires }: Graph, { id }: GraphNode, brick: Brick | undefined): boolean =>
  brick?.kind === 'observe' && !definitionOf(brick) && !wires.some(({ to }) => to.node === id)

function requiredTriggerOf(node: GraphNode, { catalogue }: PlumbingContext) {
  const brick = brickOf(node, catalogue)
  const settings = brick?.editor?.requiredTrigger && readSettings(brick, node.config)
  const required = settings?.success ? brick?.editor?.requiredTrigger?.(settings.data) : undefined
  return required && { ...required, by: node.id }
}

type Settings = GraphNode['config'] | undefined

function addTrigger(graph: Graph, brick: Brick, config: Settings, above: string, context: PlumbingContext): Plumbed {
  const added = addNode(graph, brick, { x: 0, y: 0 }, config, AUTO_TRIGGER_ID)
  return { graph: moveAbove(added.graph, added.id, above, context), notices: [] }
}

/** Changes the editor’s trigger to another brick, which is still the editor’s. */
function swapTrigger(graph: Graph, brick: Brick, config: Settings, context: PlumbingContext): Plumbed {
  const position = nodeAt(graph, AUTO_TRIGGER_ID)?.position ?? { x: 0, y: 0 }
  const swapped = addNode(removeNodes(graph, new Set([AUTO_TRIGGER_ID])).graph, brick, position, config, AUTO_TRIGGER_ID)
  return takeOverWires(graph, swapped.graph, swapped.id, context)
}

function replaceTrigger(graph: Graph, id: string, context: PlumbingContext): Plumbed {
  const position = nodeAt(graph, AUTO_TRIGGER_ID)?.position ?? { x: 0, y: 0 }
  const moved = moveNodes(removeNodes(graph, new Set([AUTO_TRIGGER_ID])).graph, new Map([[id, position]])).graph
  const replaced = takeOverWires(graph, moved, id, context)
  const notice = texts.triggerReplaced(labelOf(graph, id, context.catalogue), labelOf(graph, AUTO_TRIGGER_ID, context.catalogue))
  return { graph: replaced.graph, notices: [notice, ...replaced.notices] }
}

/** Gives the trigger `id` the wires that the editor’s trigger had in `old`. A value is only taken over from an output of the same name and type. */
function takeOverWires(old: Graph, graph: Graph, id: string, context: PlumbingContext): Plumbed {
  const start = startOf(graph, context.catalogue)
  const oldOutputs = context.compile(old).nodes[AUTO_TRIGGER_ID]?.outputs ?? {}
  const outputs = context.compile(graph).nodes[id]?.outputs ?? {}
  const sourceFor = ({ from: { port } }: Wire) => {
    if (port === 'run') return start
    return outputs[port] !== undefined && outputs[port] === oldOutputs[port] ? { node: id, port } : undefined
  }
  const leaving = old.wires.filter(({ from }) => from.node === AUTO_TRIGGER_ID)
  const taken = leaving.flatMap((wire) => {
    const from = sourceFor(wire)
    return from ? [{ ...wire, from }] : []
  })
  const wired = { ...graph, wires: [...graph.wires, ...taken] }
  const lost = leaving.filter((wire) => !sourceFor(wire))
  return {
    graph: moveAbove(wired, id, taken[0]?.to.node, context),
    notices: lost.map(({ from, to }) => texts.triggerOutputLost(from.port, labelOf(old, to.node, context.catalogue))),
  }
}

/** Triggers differ in size, so each is placed by its own. Without a brick `above` which to go, it only moves out of the way of others. */
function moveAbove(graph: Graph, id: string, above: string | undefined, context: PlumbingContext): Graph {
  const graphContext = withViews(graph, context)
  const position = above === undefined ? undefined : placeAbove(graphContext, id, above)
  const moved = position ? moveNodes(graph, new Map([[id, position]])).graph : graph
  const others = { ...moved, nodes: moved.nodes.filter((node) => node.id !== id) }
  return avoidOverlap(others, { graph: moved }, context.catalogue, graphContext.views).graph
}
