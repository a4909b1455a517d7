import { preserveParameterBindings } from '@/app/_editor/edit/preserve-parameter-bindings'
import { contentOf, listOverrulingRanges, loosenRange, type OverrulingRange } from '@/engine/analysis/consequences'
import type { Graph } from '@/engine/core'
import { placeLoosenedRange } from '@/engine/workflow/source'

/** Loosens ranges that overrule agreeing sources. `ask` returns the bricks whose ranges the owner wants loosened, or null to cancel. */
export async function loosenRanges(graph: Graph, ask: (ranges: OverrulingRange[]) => Promise<string[] | null>): Promise<Graph | null> {
  const content = contentOf(graph)
  const ranges = (content ? listOverrulingRanges(content) : []).filter(({ node }) => graph.nodes.some(({ id }) => id === node))
  const chosen = ranges.length > 0 ? await ask(ranges) : []
  return chosen && preserveParameterBindings(graph, { graph: chosen.reduce((edited, id) => loosen(edited, id) ?? edited, graph) }).graph
}

const loosen = (graph: Graph, id: string): Graph | undefined =>
  placeLoosenedRange({ ...graph, nodes: graph.nodes.map((node) => (node.id === id ? loosenRange(node) : node)) }, id)
