import type { Graph } from '@/engine/core'
import { isUntitled } from '../save/is-untitled'
import { pasteGraph } from './clipboard'
import type { Edit } from './nodes'
import { notesOf } from './parts'

/** More than the tallest brick with its zone’s caption, px. */
const BRICK_SPACING = 360

/** Adds a draft below the existing graph. A workflow without bricks takes the draft’s name and summary if it has none. */
export function addDraft(graph: Graph, draft: Graph): Edit {
  const bottom = Math.max(
    0,
    ...graph.nodes.map(({ position }) => position.y + BRICK_SPACING),
    ...notesOf(graph).map(({ position, size }) => position.y + size.height),
  )
  const top = Math.min(0, ...draft.nodes.map(({ position }) => position.y))
  const shiftDown = <Part extends { position: { x: number; y: number } }>(part: Part): Part => ({
    ...part,
    position: { x: part.position.x, y: part.position.y + bottom - top },
  })
  const added = pasteGraph(graph, {
    ...draft,
    nodes: draft.nodes.map(shiftDown),
    meta: { ...draft.meta, notes: notesOf(draft).map(shiftDown) },
  })
  if (graph.nodes.length > 0) return added
  const { name, meta } = added.graph
  return {
    graph: {
      ...added.graph,
      name: isUntitled({ name }) ? draft.name : name,
      meta: { ...meta, summary: meta.summary || draft.meta.summary, tags: meta.tags.length > 0 ? meta.tags : draft.meta.tags },
    },
    selection: [],
  }
}
