import { type Box, type Point, snap } from '@/app/_graph/geometry'
import type { Graph } from '@/engine/core'
import type { GraphContext } from '../add-after'
import { moveNodes } from '../nodes'
import { GAP_X, GAP_Y, sizeOf } from './place-next'

type Boxes = ReadonlyMap<string, Box>

/**
 * Makes room between a brick and those that follow it. They move right only as far as they must, and other bricks that are then in their
 * way move down. Everything else stays.
 */
export function makeRoomAfter(context: GraphContext, id: string): Graph {
  const { graph } = context
  const boxes: Boxes = new Map(
    graph.nodes.map((node) => {
      const { width, height } = sizeOf(context, node)
      return [node.id, { ...node.position, width, height }]
    }),
  )
  return moveNodes(graph, settleDown(graph, boxes, shiftFollowers(graph, boxes, id))).graph
}

/** Returns the new x of each brick that must move right. A brick that a signal starts may stay in the column of its decider. */
function shiftFollowers({ wires }: Graph, boxes: Boxes, start: string): Map<string, number> {
  const shifted = new Map<string, number>()
  function shiftAfter(id: string, path: readonly string[]) {
    const box = boxes.get(id)
    if (!box) return
    const x = shifted.get(id) ?? box.x
    for (const { from, to } of wires) {
      const follower = boxes.get(to.node)
      if (from.node !== id || !follower || path.includes(to.node)) continue
      const clearX = to.port === 'run' ? x : x + box.width + GAP_X
      const wantedX = snap({ x: id === start ? clearX : Math.min(clearX, follower.x + x - box.x), y: 0 }).x
      const beginsLowerRow = follower.x + follower.width < box.x && follower.y > box.y + box.height
      if (beginsLowerRow || wantedX <= (shifted.get(to.node) ?? follower.x)) continue
      shifted.set(to.node, wantedX)
      shiftAfter(to.node, [...path, to.node])
    }
  }
  shiftAfter(start, [start])
  return shifted
}

/** Returns the positions of the shifted bricks, and of those that give way to them. A brick stays below the one that starts it. */
function settleDown({ wires }: Graph, boxes: Boxes, shifted: ReadonlyMap<string, number>): Map<string, Point> {
  // A shifted brick keeps its row, unless most of the other brick is above that row.
  const rankOf = ([id, { y, height }]: [string, Box]) => (shifted.has(id) ? y : y + height / 2)
  const positions = new Map<string, Point>()
  const descents = new Map<string, number>()
  const settled: { box: Box; hasMoved: boolean }[] = []
  for (const [id, old] of [...boxes].sort((a, b) => rankOf(a) - rankOf(b))) {
    const starter = wires.find(({ to }) => to.node === id && to.port === 'run')?.from.node
    const box = { ...old, x: shifted.get(id) ?? old.x, y: old.y + (descents.get(starter ?? id) ?? 0) }
    const hasMoved = () => box.x !== old.x || box.y !== old.y
    const findObstacle = () => settled.find((other) => (other.hasMoved || hasMoved()) && overlap(box, other.box))?.box
    for (let obstacle = findObstacle(); obstacle; obstacle = findObstacle())
      box.y = snap({ x: 0, y: obstacle.y + obstacle.height + GAP_Y }).y
    settled.push({ box, hasMoved: hasMoved() })
    descents.set(id, box.y - old.y)
    if (hasMoved()) positions.set(id, { x: box.x, y: box.y })
  }
  return positions
}

const overlap = (a: Box, b: Box): boolean => a.x < b.x + b.width && b.x < a.x + a.width && a.y < b.y + b.height && b.y < a.y + a.height
