import { expandGraph } from '../../workflow/graph/custom/expand'
import { type Graph, withReusables } from '../../workflow/graph/graph'
import { ROWS } from '../../workflow/graph/rows'
import type { Gap } from './gaps'

/**
 * Cuts each table on the canvas to its first row, and returns what that leaves untested. Every case runs the whole workflow, so the time
 * would grow with the square of the rows, while each row has the same bricks. A graph whose tables have errors is returned as it is.
 */
export function withFirstRows(graph: Graph): { graph: Graph; gaps: Gap[] } {
  const { instances, diagnostics } = expandGraph(graph)
  if (diagnostics.some(({ severity }) => severity === 'error')) return { graph, gaps: [] }
  const gaps: Gap[] = []
  const nodes = graph.nodes.map((node) => {
    const instance = instances.get(node.id)
    const [first, ...others] = instance?.rows?.values() ?? []
    if (!instance || !first || others.length === 0 || node.disabled) return node
    const note = `Only the row “${first.key}” of “${instance.definition.name}” was tested. Its other rows have the same bricks, with other values.`
    gaps.push({ subject: 'the other rows of a table', note })
    return { ...node, config: { ...node.config, [ROWS]: [first.values] } }
  })
  return { graph: gaps.length === 0 ? graph : withReusables({ ...graph, nodes }, { parameters: [] }), gaps }
}
