import { brickLabel, type Catalogue, type CompileResult, findBrick, type Graph, type GraphNode } from '@/engine/core'
import type { GraphContext } from '../add-after'

/** What each step of the plumbing knows about the user’s edit. */
export interface PlumbingContext {
  /** The graph before the edit. */
  before: Graph
  /** The undo history up to `before`, oldest first. It shows what the user has deleted. */
  past: readonly Graph[]
  catalogue: Catalogue
  compile: (graph: Graph) => CompileResult
}

/** A graph after a step, and a sentence for each change that the user should know of. */
export interface Plumbed {
  graph: Graph
  notices: readonly string[]
}

export type PlumbingStep = (graph: Graph, context: PlumbingContext) => Plumbed

/** The editor’s own bricks are recognised by their ids, which survive a reload and need no field in the graph file. */
export const AUTO_TRIGGER_ID = 'auto-trigger'
export const AUTO_AGREEMENT_ID = 'auto-agree'

export const isAutoAgreement = (id: string): boolean => id.replace(/-\d+$/, '') === AUTO_AGREEMENT_ID

export const nodeAt = ({ nodes }: Graph, id: string): GraphNode | undefined => nodes.find((node) => node.id === id)

export const newNodesOf = ({ nodes }: Graph, before: Graph): GraphNode[] => nodes.filter(({ id }) => !nodeAt(before, id))

export const brickOf = (node: GraphNode | undefined, catalogue: Catalogue) => node && findBrick(catalogue, node.brick, node.version)

export function labelOf(graph: Graph, id: string, catalogue: Catalogue): string {
  const node = nodeAt(graph, id)
  return node ? brickLabel(node, brickOf(node, catalogue)) : id
}

export const withViews = (graph: Graph, { catalogue, compile }: PlumbingContext): GraphContext => ({
  graph,
  catalogue,
  views: compile(graph).nodes,
})
