import { syntheticBrick } from '@/app/_graph/custom-bricks'
import type { Brick } from '@/bricks/kit'
import { addInstance, type BrickDefinition, brickOfFile, type Catalogue, type Graph, type PortRef, type Wire } from '@/engine/core'
import type { Edit } from '../../edit/nodes'

/** A custom brick that can be added: its brick file, and the `Brick` by which the editor lists and wires it. */
export interface LibraryBrick {
  file: Graph
  definition: BrickDefinition
  brick: Brick
}

/** Describes the custom brick of a brick file. Returns undefined for any other graph. */
export function libraryBrick(file: Graph, catalogue: Catalogue): LibraryBrick | undefined {
  const definition = brickOfFile(file)
  if (!definition) return undefined
  return { file, definition, brick: syntheticBrick(definition, file.meta.definitions ?? [], catalogue) }
}

/**
 * Completes an edit that added and selected `brick` like a built-in one: that node becomes an instance, and its definitions are embedded.
 * Returns undefined if the edit wired a port that the custom brick lacks, such as the `run` input of every built-in brick.
 */
export function withInstance({ file, definition }: LibraryBrick, { graph, selection = [], pendingWire }: Edit): Edit | undefined {
  const placed = graph.nodes.find(({ id }) => id === selection[0])
  if (!placed) return undefined
  if (graph.wires.some(({ to }) => to.node === placed.id && !definition.inputs.some(({ name }) => name === to.port))) return undefined
  const added = addInstance({ ...graph, nodes: graph.nodes.filter((node) => node !== placed) }, file, placed.position)
  if (!added) return undefined
  const rename = (ref: PortRef): PortRef => (ref.node === placed.id ? { ...ref, node: added.node } : ref)
  const renameEnds = ({ from, to }: Wire): Wire => ({ from: rename(from), to: rename(to) })
  return {
    graph: { ...added.graph, wires: graph.wires.map(renameEnds) },
    selection: [added.node],
    ...(pendingWire && { pendingWire: renameEnds(pendingWire) }),
  }
}
