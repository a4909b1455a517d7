import { autoWirePortsOf, hasKind } from '@/app/_graph/custom-bricks'
import type { Brick } from '@/bricks/kit'
import { findBrick, type GraphNode } from '@/engine/core'
import { connectAfter, type GraphContext, testedWireOf, type WireOrigin } from './add-after'
import { placeWired } from './layout/place-next'
import { connect, type Edit, moveNodes } from './nodes'
import { spliceExistingNode, splicePortsOfNode } from './splice'

/**
 * Wires a brick that was added from the palette, and places it accordingly. It follows the selected brick, or with no selection the
 * workflow’s only loose end. A write or a message ends the flow, so a brick that tests or changes its value goes before it, and another
 * write or message goes beside one that has no outputs. `after` is the brick that it now follows.
 */
export function joinFlow(context: GraphContext, id: string, selected: string | undefined): Edit & { after?: string } {
  const { graph } = context
  const brick = brickAt(context, id)
  const anchor = brick && (selected ?? looseEndFor(context, id, brick))
  if (!brick || anchor === undefined) return { graph }
  const isAtEnd = isOutput(brickAt(context, anchor))
  const spliced = isAtEnd && !isOutput(brick) ? spliceBefore(context, id, anchor) : undefined
  if (spliced) return spliced
  const isWaiting = isAtEnd && !isOutput(brick) && !graph.wires.some(({ to }) => to.node === anchor)
  if (isWaiting) return joinBeforeUnwired(context, id, brick, anchor)
  const origin = (isAtEnd && isOutput(brick) ? siblingOrigin(context, anchor) : undefined) ?? { node: anchor }
  const wired = connectAfter(context, origin, brick, id)
  if (wired === graph) return { graph }
  const place = placeWired({ ...context, graph: wired }, origin.node, id, brick)
  return { graph: moveNodes(wired, new Map([[id, place]])).graph, after: origin.node }
}

function brickAt({ graph, catalogue }: GraphContext, id: string): Brick | undefined {
  const node = graph.nodes.find((one) => one.id === id)
  return node && findBrick(catalogue, node.brick, node.version)
}

const isOutput = (brick: Brick | undefined): boolean => hasKind(brick, 'settle', 'effect')

/**
 * Returns the only brick that leads nowhere yet, if `id` may follow it. A source begins a flow of its own, and only the user wires a write
 * or a message to the trigger.
 */
export function looseEndFor(context: GraphContext, id: string, brick: Brick): string | undefined {
  if (brick.kind === 'observe' || brick.kind === 'trigger') return undefined
  const { nodes, wires } = context.graph
  const isLoose = (node: GraphNode) =>
    node.id !== id && !node.disabled && !isOutput(brickAt(context, node.id)) && !wires.some(({ from }) => from.node === node.id)
  const [only, ...more] = nodes.filter(isLoose)
  if (!only || more.length > 0) return undefined
  return isOutput(brick) && brickAt(context, only.id)?.kind === 'trigger' ? undefined : only.id
}

function spliceBefore({ graph, views, catalogue }: GraphContext, id: string, end: string): (Edit & { after: string }) | undefined {
  const wire = testedWireOf(graph, views, end)
  const through = wire && splicePortsOfNode(graph, id, wire, views, catalogue)
  return through && { ...spliceExistingNode(graph, id, wire, through), after: wire.from.node }
}

/** A write that is not wired yet has no wire to splice into. The new brick continues the flow instead, and its signal starts the write. */
function joinBeforeUnwired(context: GraphContext, id: string, brick: Brick, end: string): Edit & { after?: string } {
  const joined = joinFlow(context, id, undefined)
  const { gate } = autoWirePortsOf(brick, typeof brick.outputs === 'function' ? {} : brick.outputs)
  if (joined.after === undefined) return joined
  const canStart = gate !== undefined && context.views[end]?.inputs.run !== undefined
  const wired = canStart ? connect(joined.graph, { node: id, port: gate }, { node: end, port: 'run' }).graph : joined.graph
  return { ...joined, graph: moveNodes(wired, new Map([[end, placeWired({ ...context, graph: wired }, id, end, brick)]])).graph }
}

/** Returns where a brick without outputs gets its condition from, or else its value. */
function siblingOrigin(context: GraphContext, end: string): WireOrigin | undefined {
  const { graph, views } = context
  if (Object.keys(views[end]?.outputs ?? {}).length > 0) return undefined
  const signal = graph.wires.find(({ to }) => to.node === end && to.port === 'run')?.from
  const isConditional = signal && brickAt(context, signal.node)?.kind !== 'trigger'
  return isConditional ? signal : (testedWireOf(graph, views, end)?.from ?? signal)
}
