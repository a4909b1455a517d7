import { applyUpgrades, type Graph, type GraphNode, INPUT_VALUES, type Json, pathIn, valueAt, withValueAt } from '@/engine/core'
import type { Edit } from './nodes'
import { syncUpkeepTarget } from './upkeep-target'

export { type Json, pathIn, valueAt, withValueAt } from '@/engine/core'

/** Sets one field of a brick’s settings without validating it. Half-typed values are kept, and the compiler reports what is wrong. */
export const setConfig = (graph: Graph, id: string, path: readonly (string | number)[], next: Json | undefined): Edit =>
  changeConfig(graph, id, (config) => withValueAt(config, path, next))

/** Sets a setting by its dotted path, as a diagnostic names it. Undefined removes the setting. */
export const setNamed = (graph: Graph, id: string, path: string, next: Json | undefined): Edit =>
  changeConfig(graph, id, (config) => withValueAt(config, pathIn(config, path), next))

/** Sets the literal value of an input. Undefined removes it. */
export function setInputValue(graph: Graph, id: string, port: string, text: string | undefined): Edit {
  return changeConfig(graph, id, (config) => {
    const next = withValueAt(config, [INPUT_VALUES, port], text)
    const remaining = valueAt(next, [INPUT_VALUES])
    return typeof remaining === 'object' && remaining !== null && Object.keys(remaining).length === 0
      ? withValueAt(next, [INPUT_VALUES], undefined)
      : next
  })
}

/** Renames a setting within its parent object. It keeps its value unless `value` is given. */
export function renameSetting(graph: Graph, id: string, dotted: string, to: string, value?: Json): Edit {
  return changeConfig(graph, id, (config) => {
    const path = pathIn(config, dotted)
    return withValueAt(withValueAt(config, path, undefined), [...path.slice(0, -1), to], value ?? valueAt(config, path))
  })
}

function changeConfig(graph: Graph, id: string, change: (config: Json) => Json | undefined): Edit {
  const nodes = graph.nodes.map((node) => {
    const config = node.id === id ? change(node.config) : undefined
    return typeof config === 'object' && config !== null && !Array.isArray(config) ? { ...node, config: withOwnRange(node, config) } : node
  })
  return { graph: syncUpkeepTarget(graph, { ...graph, nodes }) }
}

/** A proposed range of a Jump limit becomes the user’s own once it is edited, so that adding a source no longer removes it. */
function withOwnRange({ brick, config: before }: GraphNode, config: GraphNode['config']): GraphNode['config'] {
  const { proposed: _, ...own } = config
  return brick === 'jump-limit' && (config.expectedMin !== before.expectedMin || config.expectedMax !== before.expectedMax) ? own : config
}

/** Changes a node to another version of its brick, with the settings for that version. Literal input values are kept. */
export function upgradeNode(graph: Graph, id: string, version: number, settings: GraphNode['config']): Edit {
  return { graph: applyUpgrades(graph, [{ node: id, version, config: settings }]), selection: [id] }
}
