import type { DeploymentNotice } from '@/app/_schemas'
import type { Graph } from '@/engine/core'

/**
 * Applies an alert’s suggested fix to a graph: it changes one brick’s settings, and removes those that are `null`. Returns undefined if the
 * brick no longer exists.
 */
export function applyAlertFix(
  graph: Graph,
  { node: id, settings }: Omit<NonNullable<DeploymentNotice['mend']>, 'title'>,
): Graph | undefined {
  if (!graph.nodes.some((node) => node.id === id)) return undefined
  const change = (config: Graph['nodes'][number]['config']) =>
    Object.fromEntries(Object.entries({ ...config, ...settings }).filter(([, value]) => value !== null))
  return { ...graph, nodes: graph.nodes.map((node) => (node.id === id ? { ...node, config: change(node.config) } : node)) }
}
