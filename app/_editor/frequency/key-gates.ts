import { type Catalogue, findBrick, type Graph, newestBrick, type PortRef } from '@/engine/core'
import { reaches } from '../edit/compatible'
import { avoidOverlap } from '../edit/layout/avoid-overlap'
import { connect, removeNodes, samePort, spliceNode } from '../edit/nodes'
import { frequencyTexts as texts } from './texts'

const GATE = 'when-present'

const sourceOf = ({ wires }: Graph, node: string, port: string): PortRef | undefined =>
  wires.find(({ to }) => samePort(to, { node, port }))?.from

/**
 * Makes a Dedupe wait for each value that its call waits for, because it would otherwise use up a key while that value is empty. A value
 * cannot start a brick, so the key passes through a When present, which is called a gate here.
 */
export function withKeyGates(graph: Graph, catalogue: Catalogue, dedupe: string, call: string): Graph {
  const gate = newestBrick(catalogue, GATE)
  if (!gate) return graph
  const waits = graph.nodes.filter(({ id, brick, version }) => {
    const isBeside = reaches(graph, id, call) && !reaches(graph, id, dedupe) && !reaches(graph, dedupe, id)
    return isBeside && findBrick(catalogue, brick, version)?.flow?.awaitedInput
  })
  return waits.reduce((now, { id }) => {
    const config = { waitFor: 'condition', reason: texts.awaitsArgument }
    const spliced = spliceNode(now, gate, { node: dedupe, port: 'value' }, { in: 'value', out: 'value' }, config)
    const [added] = spliced.selection ?? []
    if (added === undefined) return now
    return connect(avoidOverlap(now, spliced, catalogue).graph, { node: id, port: 'value' }, { node: added, port: 'condition' }).graph
  }, graph)
}

/** Returns the key that enters the gate with this output. A When present is no gate if only it makes the call wait. */
function inputOfGate(graph: Graph, output: PortRef, call: string): PortRef | undefined {
  const isWaiting = graph.nodes.some(({ id, brick }) => id === output.node && brick === GATE)
  const awaited = isWaiting ? sourceOf(graph, output.node, 'condition') : undefined
  const hasOneUser = graph.wires.filter(({ from }) => from.node === output.node).length === 1
  if (!awaited || !hasOneUser || !graph.nodes.some(({ id, brick }) => id === awaited.node && brick === GATE)) return undefined
  const waitsAnyway = graph.wires.some(
    ({ from, to }) => samePort(from, awaited) && to.node !== output.node && reaches(graph, to.node, call),
  )
  return waitsAnyway ? sourceOf(graph, output.node, 'value') : undefined
}

/** Follows a key back through its gates. */
export function keyBeforeGates(graph: Graph, key: PortRef, call: string): PortRef {
  const input = inputOfGate(graph, key, call)
  return input ? keyBeforeGates(graph, input, call) : key
}

/** Removes the gates before a Dedupe. */
export function withoutKeyGates(graph: Graph, dedupe: string, call: string): Graph {
  const key = sourceOf(graph, dedupe, 'value')
  const input = key && inputOfGate(graph, key, call)
  if (!key || !input) return graph
  const bypassed = connect(graph, input, { node: dedupe, port: 'value' }).graph
  return withoutKeyGates(removeNodes(bypassed, new Set([key.node])).graph, dedupe, call)
}
