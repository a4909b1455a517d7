import { preserveParameterBindings } from '@/app/_editor/edit/preserve-parameter-bindings'
import { catalogue, contentOf, listOverrulingRanges, loosenRange, type OverrulingRange } from '@/engine/analysis/consequences'
import { applyUpgrades, compile, type Graph, upgradeFixOf } from '@/engine/core'

/**
 * Applies every brick upgrade that the compiler offers for a graph. None of them loosens a range: `ask` returns the bricks whose ranges the
 * owner wants loosened, or null to cancel.
 */
export async function upgradeBricks(graph: Graph, ask: (ranges: OverrulingRange[]) => Promise<string[] | null>): Promise<Graph | null> {
  const upgrades = compile(graph, catalogue).diagnostics.flatMap((diagnostic) => upgradeFixOf(diagnostic) ?? [])
  const upgraded = applyUpgrades(graph, upgrades)
  const content = contentOf(upgraded)
  const ranges = (content ? listOverrulingRanges(content) : []).filter(({ node }) => graph.nodes.some(({ id }) => id === node))
  const chosen = ranges.length > 0 ? await ask(ranges) : []
  if (!chosen) return null
  const nodes = upgraded.nodes.map((node) => (chosen.includes(node.id) ? loosenRange(node) : node))
  return preserveParameterBindings(graph, { graph: { ...upgraded, nodes } }).graph
}
