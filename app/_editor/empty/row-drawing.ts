import { brickLayoutOf } from '@/app/_graph/brick-layout'
import { type Point, snap } from '@/app/_graph/geometry'
import { type Catalogue, findBrick, type Graph, type GraphNode, newestBrick, type PortRef } from '@/engine/core'
import type { AddBrick } from '@/engine/workflow/source'
import { addNode, connect, moveNodes } from '../edit/nodes'

const GAP = { x: 64, y: 48 }
const NO_WIRES = { inputs: [], outputs: [] }

/** Returns a brick of the graph in the form in which `AddBrick` returns a new one. */
export const portsOf = (id: string): ReturnType<AddBrick> => ({ id, port: (port) => ({ node: id, port }) })

/** Adds bricks in rows. A brick goes to the right of those that feed it, and level with their middle. */
export class RowDrawing {
  constructor(
    public graph: Graph,
    private readonly catalogue: Catalogue,
  ) {}

  /** Returns a function that adds bricks, of which the first begins a new row below all others, at `x`. */
  newRow(x: number): AddBrick {
    let start: Point | undefined = { x, y: Math.max(0, ...this.graph.nodes.map((node) => this.cornerOf(node).y)) + GAP.y }
    return (brick, config, inputs) => {
      const position = start ?? this.placeAfter(Object.values(inputs))
      start = undefined
      return this.addAt(position, brick, config, inputs)
    }
  }

  readonly add: AddBrick = (brick, config, inputs) => this.addAt(this.placeAfter(Object.values(inputs)), brick, config, inputs)

  /** Wires an output to an input, and moves the input’s brick, with all that depend on it, to the right of the output. */
  continueAt(from: PortRef, to: PortRef): void {
    const [place, now] = [this.placeAfter([from]), this.graph.nodes.find(({ id }) => id === to.node)?.position]
    const moved = new Set([to.node])
    for (const id of moved) for (const wire of this.graph.wires) if (wire.from.node === id) moved.add(wire.to.node)
    const shift = ({ x, y }: Point) => (now ? snap({ x: x + place.x - now.x, y: y + place.y - now.y }) : { x, y })
    const positions = this.graph.nodes.flatMap(({ id, position }) => (moved.has(id) ? [[id, shift(position)] as const] : []))
    this.graph = connect(moveNodes(this.graph, new Map(positions)).graph, from, to).graph
  }

  /** Moves the agree bricks into the column of one of them, so that the canvas’s zones do not overlap. */
  alignAgreements(id: string): void {
    const { nodes } = this.graph
    const x = nodes.find((node) => node.id === id)?.position.x ?? 0
    const behind = nodes.filter((node) => findBrick(this.catalogue, node.brick, node.version)?.kind === 'agree' && node.position.x < x)
    this.graph = moveNodes(this.graph, new Map(behind.map((node) => [node.id, { x, y: node.position.y }]))).graph
  }

  private addAt(position: Point, ...[name, config, inputs]: Parameters<AddBrick>): ReturnType<AddBrick> {
    const brick = newestBrick(this.catalogue, name)
    if (!brick) throw new Error(`The catalogue has no brick “${name}”.`)
    const { graph, id } = addNode(this.graph, brick, position, config)
    this.graph = Object.entries(inputs).reduce((wired, [port, from]) => connect(wired, from, { node: id, port }).graph, graph)
    return portsOf(id)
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
