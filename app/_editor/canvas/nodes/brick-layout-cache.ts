import { type BrickLayout, brickLayoutOf } from '@/app/_graph/brick-layout'
import { type Catalogue, findBrick, type Graph, type GraphNode, type NodeView } from '@/engine/core'
import { usedPorts } from '../../edit/used-ports'
import type { Compiled } from '../../state/compiled'

/** A cached brick layout with the inputs that it was computed from. */
interface CachedBrickLayout {
  node: GraphNode
  view: NodeView | undefined
  used: string
  ran: boolean
  brickLayout: BrickLayout
}

/** Computes the brick layouts of successive graphs, and reuses those that did not change. */
export class BrickLayoutCache {
  private brickLayouts: Map<string, BrickLayout> = new Map()
  private entries = new Map<string, CachedBrickLayout>()
  private lastInputs: { graph: Graph; views: Compiled['views']; ran: boolean } | undefined

  constructor(private readonly catalogue: Catalogue) {}

  /** Returns the layouts of a graph’s bricks by node id. It returns the same map as long as no layout changes. */
  brickLayoutsOf(graph: Graph, compiled: Compiled, ran: boolean): Map<string, BrickLayout> {
    const last = this.lastInputs
    this.lastInputs = { graph, views: compiled.views, ran }
    if (last && last.views === compiled.views && last.ran === ran && last.graph.wires === graph.wires && sameBricks(last.graph, graph))
      return this.brickLayouts
    const used = usedPorts(graph.wires)
    const entries = new Map<string, CachedBrickLayout>()
    let changed = graph.nodes.length !== this.entries.size
    for (const node of graph.nodes) {
      const view = compiled.views[node.id]
      const ports = used(node.id)
      const key = `${ports.inputs.join()}/${ports.outputs.join()}`
      const cached = this.entries.get(node.id)
      if (cached && sameBrick(cached.node, node) && cached.view === view && cached.used === key && cached.ran === ran)
        entries.set(node.id, cached)
      else {
        const brickLayout = brickLayoutOf(node, findBrick(this.catalogue, node.brick, node.version), view, ports, ran)
        entries.set(node.id, { node, view, used: key, ran, brickLayout })
        changed = true
      }
    }
    this.entries = entries
    if (changed) this.brickLayouts = new Map([...entries].map(([id, { brickLayout }]) => [id, brickLayout]))
    return this.brickLayouts
  }
}

/** Whether two versions of a node look the same, ignoring their position. */
export const sameBrick = (a: GraphNode, b: GraphNode): boolean =>
  a === b || (a.id === b.id && a.name === b.name && a.config === b.config && a.brick === b.brick && a.version === b.version)

const sameBricks = (a: Graph, b: Graph): boolean =>
  a.nodes === b.nodes ||
  (a.nodes.length === b.nodes.length &&
    a.nodes.every((node, at) => {
      const other = b.nodes[at]
      return other !== undefined && sameBrick(node, other)
    }))
