import { expandGraph } from '../graph/custom/expand'
import type { Binding, Graph, GraphNode, Parameter } from '../graph/graph'
import { readBinding, sameJson } from '../graph/parameters/write-parameters'
import { applyUpgrades } from '../graph/upgrade'
import type { Catalogue } from './catalogue'
import { isOutdated, migrateNodes, type NodeMigration } from './migrate-nodes'

/** Lists the migration of each brick of an earlier version, by its id in the bundle. A disabled brick is judged as if it were enabled. */
export function listMigrations(packed: Graph, catalogue: Catalogue): NodeMigration[] {
  const { graph } = expandGraph(packed)
  const migrations = migrateNodes(graph, catalogue)
  const disabled = new Set(graph.nodes.flatMap((node) => (node.disabled && isOutdated(node, catalogue) ? node.id : [])))
  if (disabled.size === 0) return migrations
  const ifEnabled = migrateNodes({ ...graph, nodes: graph.nodes.map(({ disabled: _, ...node }) => node) }, catalogue)
  return [...migrations.filter(({ node }) => !disabled.has(node)), ...ifEnabled.filter(({ node }) => disabled.has(node))]
}

/**
 * Gives a stored workflow today’s brick versions, or only the bricks that `isChosen` accepts. Returns the same graph if nothing changes.
 *
 * A brick keeps its version if its owner must confirm the change, or if a parameter fills a setting that would change. So do the bricks inside
 * a custom brick, whose settings depend on each instance. `compile` migrates all of these, and `upgradeGraph` rewrites them.
 */
export function migrateGraph(graph: Graph, catalogue: Catalogue, isChosen = (_node: GraphNode) => true): Graph {
  const outdated = new Set(graph.nodes.flatMap((node) => (isOutdated(node, catalogue) && isChosen(node) ? node.id : [])))
  if (outdated.size === 0) return graph
  const safe = listMigrations(graph, catalogue).filter(({ node, needsConfirmation }) => outdated.has(node) && !needsConfirmation)
  const migrated = applyUpgrades(graph, safe)
  const changed = new Set(
    graph.meta.parameters?.flatMap((parameter) => changedBindings(parameter, graph, migrated).map(({ node }) => node)),
  )
  const applied = safe.filter(({ node }) => !changed.has(node))
  return applied.length === 0 ? graph : applyUpgrades(graph, applied)
}

/** Reads what a binding’s setting holds in a graph. */
export const valueIn = ({ nodes, meta: { targets } }: Graph, binding: Binding) => readBinding({ nodes, targets }, binding)

/** Returns the bindings whose value a migration has changed. A former default that it has only written out is no change. */
export const changedBindings = ({ settings }: Parameter, before: Graph, after: Graph) =>
  settings.filter((binding) => valueIn(before, binding) !== undefined && !sameJson(valueIn(before, binding), valueIn(after, binding)))
