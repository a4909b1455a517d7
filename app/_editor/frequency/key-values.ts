import type { Catalogue, Graph, PortRef } from '@/engine/core'
import { decisionsOf } from '../conditions/brick-decisions'
import type { GraphContext } from '../edit/add-after'
import { reaches } from '../edit/compatible'
import { samePort } from '../edit/nodes'
import { brickOf, isAutoAgreement, labelOf, nodeAt } from '../edit/plumbing/step'
import { valueNameOf } from './condition-subject'
import { keyBeforeGates } from './key-gates'

/** A value for each of which a call could happen once. */
export interface KeyValue {
  from: PortRef
  name: string
}

const ID_NAME = /(?:^|[_\W])(?:id|ID|uuid)_?$|[a-z](?:Id|ID)_?$/

/** Names a value after the call’s parameter that gets it, or else as a run does. */
export function keyNameOf(output: PortRef, call: string, graph: Graph, catalogue: Catalogue): string {
  const parameter = graph.wires.find(({ from, to }) => to.node === call && samePort(from, output))?.to.port
  if (parameter !== undefined && parameter !== 'value') return parameter
  return valueNameOf(output, graph, catalogue) ?? labelOf(graph, output.node, catalogue)
}

/** Returns the call’s arguments, the values that Conditions test, and the values that lead nowhere yet, if their agreement is or can become exact. */
export function keyValuesOf({ graph, views, catalogue }: GraphContext, call: string): KeyValue[] {
  const brickAt = (id: string) => brickOf(nodeAt(graph, id), catalogue)
  const valueWires = graph.wires.filter(({ from }) => views[from.node]?.outputs[from.port] !== 'signal')
  const inputsOf = (id: string) => valueWires.filter(({ to }) => to.node === id).map(({ from }) => from)
  const tested = graph.nodes
    .filter(({ id }) => brickAt(id)?.flow?.condition || brickAt(id)?.state?.storedKeys)
    .flatMap(({ id }) => inputsOf(id))
  const loose = graph.nodes
    .filter(({ id }) => views[id]?.outputs.value !== undefined && !graph.wires.some(({ from }) => from.node === id))
    .map(({ id }) => ({ node: id, port: 'value' }))
  function isExact({ node }: PortRef): boolean {
    const origins = new Set([node])
    for (const id of origins) for (const from of inputsOf(id)) origins.add(from.node)
    return [...origins].every((id) => brickAt(id)?.kind !== 'agree' || isAutoAgreement(id) || brickAt(id)?.agreement?.isExact)
  }
  const limitsRepeats = ({ node }: PortRef) => brickAt(node)?.state?.writesOnce || brickAt(node)?.state?.storedKeys
  // Dedupe would take null for a new value.
  const mayBeEmpty = ({ node, port }: PortRef) => views[node]?.outputs[port]?.endsWith('?')
  return [...inputsOf(call), ...tested, ...loose]
    .flatMap((output) => (limitsRepeats(output) ? inputsOf(output.node) : [output]))
    .map((output) => keyBeforeGates(graph, output, call))
    .filter((output, index, all) => all.findIndex((other) => samePort(other, output)) === index)
    .filter((output) => output.node !== call && !reaches(graph, call, output.node) && isExact(output) && !mayBeEmpty(output))
    .map((from) => ({ from, name: keyNameOf(from, call, graph, catalogue) }))
}

/** Returns the only value that is named like an id. Any other is for the user to choose. */
export function proposeKey(values: readonly KeyValue[]): KeyValue | undefined {
  const [only, ...others] = values.filter(({ name }) => ID_NAME.test(name))
  return others.length === 0 ? only : undefined
}

/** Whether an output can be empty in a run that succeeds, so that a wire from it is a condition as well. */
export function mayBeWithheld({ node: id, port }: PortRef, graph: Graph, catalogue: Catalogue): boolean {
  const node = nodeAt(graph, id)
  const brick = brickOf(node, catalogue)
  if (!node || !brick) return false
  const { branchOf, failsInstead } = decisionsOf(brick, node.config)
  return !failsInstead && branchOf(port) !== undefined
}
