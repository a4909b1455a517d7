import { type Diagnostic, type Fix, fixesOf } from './diagnostic'
import type { Graph, GraphNode } from './graph'
import { INPUT_VALUES } from './input-values'

/** A fix that moves a brick to a newer version. */
type UpgradeFix = Extract<Fix, { kind: 'upgrade-node' }>

/** Returns the fix of a diagnostic that upgrades a brick to a newer version, if it has one. */
export const upgradeFixOf = (diagnostic: Diagnostic): UpgradeFix | undefined =>
  fixesOf(diagnostic).find((fix) => fix.kind === 'upgrade-node')

/** Sets the version and settings of each node that an upgrade names. Values typed into the node’s inputs are kept. */
export function applyUpgrades(graph: Graph, upgrades: readonly Pick<UpgradeFix, 'node' | 'version' | 'config'>[]): Graph {
  const upgraded = (node: GraphNode): GraphNode => {
    const upgrade = upgrades.find((one) => one.node === node.id)
    if (!upgrade) return node
    const typed = node.config[INPUT_VALUES]
    const config = typed === undefined ? upgrade.config : { ...upgrade.config, [INPUT_VALUES]: typed }
    return { ...node, version: upgrade.version, config }
  }
  return { ...graph, nodes: graph.nodes.map(upgraded) }
}
