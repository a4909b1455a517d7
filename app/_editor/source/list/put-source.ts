import { type Graph, sampleKeyOf } from '@/engine/core'
import { type ConfirmedSource, withSource } from '@/engine/workflow/source'
import { listedIn } from '../refusals'
import { withSample } from '../samples'
import { rememberAmount } from './peers'

/** Adds a source and its sample to a Sources brick, or replaces the one at `entry`, whose name it keeps. */
export function putSource(graph: Graph, id: string, source: ConfirmedSource, sample: string, entry?: number): Graph {
  rememberAmount(source, sample)
  const nodes = graph.nodes.map((node) => {
    if (node.id !== id) return node
    const name = listedIn(node).find((each) => each.entry === entry)?.name
    return { ...node, config: withSource(node.config, { ...source, ...(name && { name }) }, entry) }
  })
  return withSample({ ...graph, nodes }, sampleKeyOf(source), sample)
}
