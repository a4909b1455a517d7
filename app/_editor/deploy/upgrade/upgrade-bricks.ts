import { preserveParameterBindings } from '@/app/_editor/edit/preserve-parameter-bindings'
import { catalogue, contentOf, listOverrulingRanges, loosenRange, type OverrulingRange } from '@/engine/analysis/consequences'
import { applyUpgrades, compile, type Graph, upgradeFixOf } from '@/engine/core'
import { placeLoosenedRange } from '@/engine/workflow/source'

/**
 * Applies every brick upgrade that the compiler offers for a graph. None of them loosens a range: `ask` returns the bricks whose ranges the
 * owner wants loosened, or null to cancel.
 */
export async function upgradeBricks(graph: Graph, ask: (ranges: OverrulingRange[]) => Promise<string[] | null>): Promise<Graph | null> {
  const { diagnostics } = compile(graph, catalogue)
  const upgraded = applyUpgrades(
    graph,
    diagnostics.flatMap((diagnostic) => upgradeFixOf(diagnostic) ?? []),
  )
  const content = contentOf(upgraded)
  const ranges = (content ? listOverrulingRanges(content) : []).filter(({ node }) => graph.nodes.some(({ id }) => id === node))
  const chosen = ranges.length > 0 ? await ask(ranges) : []
  return chosen && preserveParameterBindings(graph, { graph: chosen.reduce((edited, id) => loosen(edited, id) ?? edited, upgraded) }).graph
}

const loosen = (graph: Graph, id: string): Graph | undefined =>
  placeLoosenedRange({ ...graph, nodes: graph.nodes.map((node) => (node.id === id ? loosenRange(node) : node)) }, id)
