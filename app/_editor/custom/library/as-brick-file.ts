import { brickFile, brickOfFile, type Graph, ID_PREFIX } from '@/engine/core'

/**
 * Returns a graph as a plain brick file, or undefined if it is a workflow. A lone instance with values of its own counts as a workflow,
 * because the library would drop those values.
 */
export function asBrickFile(graph: Graph): Graph | undefined {
  const definition = brickOfFile(graph)
  const hasValues = graph.nodes.some(({ config }) => Object.keys(config).some((key) => key !== ID_PREFIX))
  return definition && !hasValues ? brickFile(definition, graph.meta.definitions) : undefined
}
