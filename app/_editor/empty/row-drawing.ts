import { brickLayoutOf } from '@/app/_graph/brick-layout'
import type { Point } from '@/app/_graph/geometry'
import { type Catalogue, findBrick, type Graph, type GraphNode, newestBrick, type PortRef } from '@/engine/core'
import type { AddBrick } from '@/engine/workflow/source'
import { addNode, connect } from '../edit/nodes'

const GAP = { x: 64, y: 48 }
const NO_WIRES = { inputs: [], outputs: [] }

/** Adds bricks in rows. A brick goes to the right of those that feed it, and level with their middle. */
export class RowDrawing {
  constructor(
    public graph: Graph,
    private readonly catalogue: Catalogue,
  ) {}

  /** Returns a function that adds bricks, of which the first begins a new row below all others, centred under the brick `below`. */
  newRow(below: string): AddBrick {
    let above = this.graph.nodes.find(({ id }) => id === below)
    const y = Math.max(0, ...this.graph.nodes.map((node) => this.cornerOf(node).y)) + GAP.y
    return (brick, config, inputs) => {
      if (!above) return this.add(brick, config, inputs)
      const added = { ...above, brick, version: newestBrick(this.catalogue, brick)?.version ?? 1, config }
      const x = above.position.x + (this.cornerOf(above).x - this.cornerOf(added).x) / 2
      above = undefined
      return this.addAt({ x, y }, brick, config, inputs)
    }
  }

  readonly add: AddBrick = (brick, config, inputs) => this.addAt(this.placeAfter(Object.values(inputs)), brick, config, inputs)

  private addAt(position: Point, ...[name, config, inputs]: Parameters<AddBrick>): ReturnType<AddBrick> {
    const brick = newestBrick(this.catalogue, name)
    if (!brick) throw new Error(`The catalogue has no brick “${name}”.`)
    const { graph, id } = addNode(this.graph, brick, position, config)
    this.graph = Object.entries(inputs).reduce((wired, [port, from]) => connect(wired, from, { node: id, port }).graph, graph)
    return { id, port: (port) => ({ node: id, port }) }
  }

  private placeAfter(inputs: readonly PortRef[]): Point {
    const before = this.graph.nodes.filter(({ id }) => inputs.some(({ node }) => node === id))
    const ys = before.map(({ position }) => position.y)
    return { x: Math.max(...before.map((node) => this.cornerOf(node).x)) + GAP.x, y: (Math.min(...ys) + Math.max(...ys)) / 2 }
  }

  /** The bottom right corner of a brick, with room for the footer that a dry run adds. */
  private cornerOf(node: GraphNode): Point {
    const { width, height } = brickLayoutOf(node, findBrick(this.catalogue, node.brick, node.version), undefined, NO_WIRES, true)
    return { x: node.position.x + width, y: node.position.y + height }
  }
}
