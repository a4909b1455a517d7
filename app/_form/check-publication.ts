import { type Catalogue, compile, type Diagnostic, emptyGraph, expandGraph, findBrick, type Graph, type GraphNode } from '@/engine/core'
import { brickTitle } from '../_deploy/brick-title'

/** Returns a workflow’s first compile error, and the titles of the bricks that hold a plain-text key anywhere in its file. */
export function checkPublication(graph: Graph, catalogue: Catalogue): { error: Diagnostic | undefined; keyHolders: string[] } {
  const used = withKeys(expandGraph(graph).graph.nodes, catalogue).map(({ id }) => brickTitle(graph, catalogue, id) ?? id)
  // A custom brick’s definition keeps its own values, also where every instance overrides them.
  const stored = (graph.meta.definitions ?? []).flatMap(({ name, nodes }) =>
    withKeys(nodes, catalogue).map(({ brick, version }) => `${name} › ${findBrick(catalogue, brick, version)?.title ?? brick}`),
  )
  return {
    error: compile(graph, catalogue, { deploying: true }).diagnostics.find(({ severity }) => severity === 'error'),
    keyHolders: [...new Set([...used, ...stored])],
  }
}

/** The compiler skips disabled bricks, but their settings are published too. */
function withKeys(nodes: readonly GraphNode[], catalogue: Catalogue): GraphNode[] {
  const { diagnostics } = compile({ ...emptyGraph(''), nodes: nodes.map(({ disabled: _, ...node }) => node) }, catalogue)
  return nodes.filter(({ id }) => diagnostics.some(({ code, node }) => code === 'plain_key' && node === id))
}
