import type { Catalogue, Graph } from '@/engine/core'
import { samePort } from '../edit/nodes'
import { brickOf } from '../edit/plumbing/step'
import type { Problem } from '../state/problems'
import { mayBeWithheld } from './key-values'
import { frequencyTexts as texts } from './texts'

/**
 * Warns of a value that enters Only once and does not leave it, because its author probably expects one call for each value. The editor
 * itself wires the value that the brick before it tests or withholds, so that one says nothing about the author.
 */
export function findIgnoredValues(graph: Graph, catalogue: Catalogue): Problem[] {
  const { nodes, wires } = graph
  return nodes.flatMap((node): Problem[] => {
    if (node.disabled || !brickOf(node, catalogue)?.state?.writesOnce) return []
    const sourceAt = (port: string) => wires.find(({ to }) => samePort(to, { node: node.id, port }))?.from
    const [value, run] = [sourceAt('value'), sourceAt('run')]
    const usedOutputs = wires.filter(({ from }) => from.node === node.id).map(({ from }) => from.port)
    if (!value || usedOutputs.length === 0 || usedOutputs.includes('value')) return []
    const isTested = wires.some(({ from, to }) => to.node === run?.node && samePort(from, value))
    if (isTested || mayBeWithheld(value, graph, catalogue)) return []
    return [{ kind: 'warning', severity: 'warning', code: 'value_not_compared', node: node.id, port: 'value', message: texts.ignoredValue }]
  })
}
