import { autoWirePortsOf, hasKind } from '@/app/_graph/custom-bricks'
import type { Brick } from '@/bricks/kit'
import { findBrick, type GraphNode, type PortRef, type Wire } from '@/engine/core'
import { decisionsOf } from '../conditions/brick-decisions'
import { connectAfter, type GraphContext, startOf, testedWireOf, type WireOrigin } from './add-after'
import { placeWired } from './layout/place-next'
import { connect, type Edit, moveNodes } from './nodes'
import { spliceExistingNode, splicePortsOfNode } from './splice'

const BESIDE_WRITE_PX = 264

/** An edit that adds a brick, and the brick that it now follows. */
type Joined = Edit & { after?: string }

/**
 * Wires a brick that was added from the palette, and places it accordingly. It follows the selected brick, or with no selection the
 * workflow’s only loose end. A write or a message ends the flow, so a brick that decides on it or changes its value goes before it, and
 * another write or message goes beside it. Only a message can wait for the result of a call.
 */
export function joinFlow(context: GraphContext, id: string, selected: string | undefined): Joined {
  const { graph } = context
  const brick = brickAt(context, id)
  const anchor = brick && (selected ?? looseEndFor(context, id, brick))
  if (!brick) return { graph }
  if (anchor === undefined) return placeNearWrite(context, id, brick)
  const follow = (origin: WireOrigin = { node: anchor }) => joinAfter(context, id, brick, origin)
  if (!isOutput(brickAt(context, anchor))) return follow()
  if (isOutput(brick)) {
    const waitsForResult = brick.kind === 'effect' && Object.keys(context.views[anchor]?.outputs ?? {}).length > 0
    const origin = waitsForResult ? { node: anchor } : siblingOrigin(context, anchor)
    if (!origin) return { graph }
    const isMessageBeside = brick.kind === 'effect' && !waitsForResult
    return isMessageBeside ? withValueOf(context, anchor, id, follow(origin)) : follow(origin)
  }
  if (!graph.wires.some(({ to }) => to.node === anchor)) return joinBeforeUnwired(context, id, brick, anchor)
  return spliceBefore(context, id, anchor) ?? joinBeforeStarted(context, id, brick, anchor) ?? follow()
}

/** A message beside a write reports the value that is written, which may not be the one that their condition tests. */
function withValueOf(context: GraphContext, write: string, message: string, joined: Joined): Joined {
  const written = mainWireOf(context, write)?.from
  const input = joined.graph.wires.find(({ to }) => to.node === message && to.port !== 'run')?.to
  return written && input ? { ...joined, graph: connect(joined.graph, written, input).graph } : joined
}

/** A brick that decides will be wired before a write or message, so it waits to the left of the newest one. */
function placeNearWrite(context: GraphContext, id: string, brick: Brick): Joined {
  const { graph } = context
  const write = graph.nodes.findLast((node) => isOutput(brickAt(context, node.id)))
  if (!write || !hasKind(brick, 'flow', 'state')) return { graph }
  return { graph: moveNodes(graph, new Map([[id, { x: write.position.x - BESIDE_WRITE_PX, y: write.position.y }]])).graph }
}

function joinAfter(context: GraphContext, id: string, brick: Brick, origin: WireOrigin): Joined {
  const { graph } = context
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

/** Returns the wire with the value that a write is about. A computed value goes before one that the trigger hands on, such as a request. */
function mainWireOf(context: GraphContext, end: string): Wire | undefined {
  const { graph, views } = context
  const computed = graph.wires.filter(({ from }) => brickAt(context, from.node)?.kind !== 'trigger')
  return testedWireOf({ ...graph, wires: computed }, views, end) ?? testedWireOf(graph, views, end)
}

function spliceBefore(context: GraphContext, id: string, end: string): Joined | undefined {
  const { graph, views, catalogue } = context
  const wire = mainWireOf(context, end)
  const through = wire && splicePortsOfNode(graph, id, wire, views, catalogue)
  return through && { ...spliceExistingNode(graph, id, wire, through), after: wire.from.node }
}

/** A write that is not wired yet has no wire to splice into. The new brick continues the flow instead, and its signal starts the write. */
function joinBeforeUnwired(context: GraphContext, id: string, brick: Brick, end: string): Joined {
  const joined = joinFlow(context, id, undefined)
  if (joined.after === undefined) return joined
  const control = controlWireOf(context, id, brick, end)
  const wired = control ? connect(joined.graph, control.from, control.to).graph : joined.graph
  return { ...joined, graph: moveNodes(wired, new Map([[end, placeWired({ ...context, graph: wired }, id, end, brick)]])).graph }
}

/**
 * A write that only a signal starts, such as `payout()`, has no value to splice into either. A deciding brick follows that signal, or the
 * flow if the signal is the trigger’s, and adds its condition to the write.
 */
function joinBeforeStarted(context: GraphContext, id: string, brick: Brick, end: string): Joined | undefined {
  const pendingWire = controlWireOf(context, id, brick, end)
  if (!pendingWire || testedWireOf(context.graph, context.views, end)) return undefined
  const condition = conditionOf(context, end)
  const joined = condition ? joinAfter(context, id, brick, condition) : joinFlow(context, id, undefined)
  return { ...joined, pendingWire }
}

/** Returns the wire by which a new brick decides whether `end` runs, if it is a brick that decides. */
function controlWireOf({ graph, views }: GraphContext, id: string, brick: Brick, end: string): Wire | undefined {
  const node = graph.nodes.find((one) => one.id === id)
  const { gate } = autoWirePortsOf(brick, decisionsOf(brick, node?.config ?? {}).outputs)
  const canStart = gate !== undefined && views[end]?.inputs.run !== undefined
  return canStart ? { from: { node: id, port: gate }, to: { node: end, port: 'run' } } : undefined
}

/** Returns the signal that a brick waits for, unless that is the trigger’s. An Only once counts for that brick alone, so it is passed over. */
function conditionOf(context: GraphContext, id: string): PortRef | undefined {
  const signal = signalInto(context, id)
  const isOnlyOnce = signal && brickAt(context, signal.node)?.state?.writesOnce
  const condition = isOnlyOnce ? signalInto(context, signal.node) : signal
  return condition && brickAt(context, condition.node)?.kind !== 'trigger' ? condition : undefined
}

const signalInto = ({ graph }: GraphContext, id: string): PortRef | undefined =>
  graph.wires.find(({ to }) => to.node === id && to.port === 'run')?.from

/** Returns where a write or message gets its condition from, or else its value or its start. */
function siblingOrigin(context: GraphContext, end: string): WireOrigin | undefined {
  const start = signalInto(context, end) && startOf(context.graph, context.catalogue)
  return conditionOf(context, end) ?? mainWireOf(context, end)?.from ?? start
}
