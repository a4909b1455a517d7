import { hasKind } from '@/app/_graph/custom-bricks'
import type { Brick } from '@/bricks/kit'
import { findBrick, type Graph, type GraphNode, type PortRef, type Wire } from '@/engine/core'
import type { GraphContext } from './add-after'
import { avoidOverlap } from './layout/avoid-overlap'
import { makeRoomAfter } from './layout/make-room'
import { placeInRow } from './layout/place-next'
import { addNode, connect, samePort } from './nodes'

/** An agree brick to add, and the id to base its own on. */
interface NewAgreement {
  brick: Brick
  config?: GraphNode['config'] | undefined
  id?: string
  /** Accepts an existing agree brick whatever its rule is, because the caller then changes that. */
  isAdaptable?: (id: string) => boolean
}

/**
 * Routes the wire into `to` through an agree brick, together with the other readers of the same output, so that they all get one value. A
 * brick that already agrees on that output is used instead of a new one. Returns undefined if no wire ends at `to`.
 */
export function shareAgreement(context: GraphContext, to: PortRef, agreement: NewAgreement): { graph: Graph; id: string } | undefined {
  const { graph, catalogue } = context
  const source = graph.wires.find((wire) => samePort(wire.to, to))?.from
  if (!source) return undefined
  const readers = graph.wires.filter((wire) => samePort(wire.from, source))
  const moving = readers.filter((wire) => samePort(wire.to, to) || mayReadAgreedValue(context, wire))
  const existing = graph.nodes.find(
    (node) => !node.disabled && readers.some((wire) => samePort(wire.to, valuePortOf(node.id))) && canStandIn(context, node, agreement),
  )
  const shared = existing ? { graph, id: existing.id } : addAgreement(context, source, agreement)
  const wires = shared.graph.wires.map((wire) => (moving.includes(wire) ? { ...wire, from: valuePortOf(shared.id) } : wire))
  const roomy = makeRoomAfter({ ...context, graph: { ...shared.graph, wires } }, shared.id)
  return { graph: avoidOverlap(graph, { graph: roomy }, catalogue, context.views).graph, id: shared.id }
}

/** Every agree brick has one input and one output of this name. */
export const valuePortOf = (node: string): PortRef => ({ node, port: 'value' })

/** Any rule that a quorum backs will do, unless the value must be exact. */
function canStandIn({ catalogue }: GraphContext, node: GraphNode, { brick: wanted, isAdaptable }: NewAgreement): boolean {
  const traits = findBrick(catalogue, node.brick, node.version)?.agreement
  if (!traits || traits.isUnverified) return false
  return traits.isExact || !wanted.agreement?.isExact || isAdaptable?.(node.id) === true
}

function addAgreement(context: GraphContext, source: PortRef, { brick, config, id }: NewAgreement): { graph: Graph; id: string } {
  const added = addNode(context.graph, brick, placeInRow(context, source.node), { ...config }, id)
  return { graph: connect(added.graph, source, valuePortOf(added.id)).graph, id: added.id }
}

/**
 * Sources and agree bricks cannot run after an agreement, and nor can what leads to them. A brick that takes a document apart stays too,
 * because the workers may agree on the part although their documents differ.
 */
function mayReadAgreedValue({ graph, catalogue, views }: GraphContext, { from, to }: Wire): boolean {
  const brickAt = (id: string) => {
    const node = graph.nodes.find((one) => one.id === id)
    return node && findBrick(catalogue, node.brick, node.version)
  }
  const isDocument = /^(?:json|text)\??$/.test(views[from.node]?.outputs[from.port] ?? '')
  if (isDocument && brickAt(to.node)?.kind === 'transform') return false
  const downstream = new Set([to.node])
  for (const id of downstream) for (const wire of graph.wires) if (wire.from.node === id) downstream.add(wire.to.node)
  return ![...downstream].some((id) => hasKind(brickAt(id), 'observe', 'agree'))
}
