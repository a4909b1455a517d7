import { brickLayoutOf, SIZE } from '@/app/_graph/brick-layout'
import type { Box } from '@/app/_graph/geometry'
import { type Catalogue, findBrick, type Graph, type GraphNode, type NodeView } from '@/engine/core'
import { isPlaceholderBrick } from '../../catalogue/brick-metadata'
import type { Edit } from '../nodes'
import { noteKey, notesOf } from '../parts'
import { usedPorts } from '../used-ports'
import { moveParts, shiftedBy } from './move-parts'

/** Bricks that are closer than this count as overlapping, px. */
const MIN_GAP = 8
/** The gap above a brick that had to move, which leaves room for a zone’s caption and a signal wire, px. */
const GAP_BELOW = 32
/** The assumed size of a brick whose definition has not loaded yet. */
const UNKNOWN_SIZE = { width: SIZE.wide, height: 272 }

/**
 * The placement rule for every edit that adds bricks or notes: they stay where the edit put them if that space is free, and otherwise move
 * down together until they overlap nothing. A selected brick that the edit moved counts as added.
 */
export function avoidOverlap(before: Graph, edit: Edit, catalogue: Catalogue, views: Readonly<Record<string, NodeView>> = {}): Edit {
  const { graph, selection = [] } = edit
  const used = usedPorts(graph.wires)
  const sizeOf = (node: GraphNode) => {
    const brick = findBrick(catalogue, node.brick, node.version)
    // A dry run adds a footer to each brick, so that height is reserved.
    const { width, height } =
      brick && isPlaceholderBrick(brick) ? UNKNOWN_SIZE : brickLayoutOf(node, brick, views[node.id], used(node.id), true)
    return { width, height }
  }
  const positions = new Map(
    [...before.nodes, ...notesOf(before).map((note) => ({ ...note, id: noteKey(note) }))].map((one) => [one.id, one.position]),
  )
  const added = new Map<string, Box>()
  const others: Box[] = []
  for (const { id, position, size } of [
    ...graph.nodes.map((node) => ({ ...node, size: sizeOf(node) })),
    ...notesOf(graph).map((note) => ({ ...note, id: noteKey(note) })),
  ]) {
    const box = { ...position, ...size }
    if (!positions.has(id) || (positions.get(id) !== position && selection.includes(id))) added.set(id, box)
    else others.push(box)
  }
  // Each pair in one column rules out a range of downward shifts. The smallest shift outside all ranges is taken.
  const ranges = [...added.values()].flatMap((box) =>
    others
      .filter((other) => box.x < other.x + other.width + MIN_GAP && other.x < box.x + box.width + MIN_GAP)
      .map((other) => ({ from: other.y - box.y - box.height, to: other.y + other.height - box.y })),
  )
  let shift = 0
  for (const { from, to } of ranges.sort((a, b) => a.from - b.from))
    if (shift > from - MIN_GAP && shift < to + MIN_GAP) shift = Math.ceil((to + GAP_BELOW) / 8) * 8
  return shift === 0 ? edit : { ...edit, ...moveParts(graph, shiftedBy(graph, new Set(added.keys()), { x: 0, y: shift })) }
}
