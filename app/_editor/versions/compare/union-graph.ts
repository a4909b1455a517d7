import { findDefinition, type Graph, type Group, withReusables } from '@/engine/core'
import { type Compiled, compileGraph } from '../../state/compiled'
import { wireKey } from '../../state/store'
import { type GraphDiff, hasContentChange } from '../diff/diff-graphs'
import type { Sign } from '../diff/diff-words'
import { same } from '../same'

/** How each part of a graph changed: bricks and notes by id, wires by key. Unchanged parts have no entry. */
export interface Marks {
  bricks: ReadonlyMap<string, Sign>
  wires: ReadonlyMap<string, Sign>
  notes: ReadonlyMap<string, Sign>
}

/** Converts a diff into the change marks (added, removed, changed, moved) that the comparison canvas draws. */
export function marksOf({ added, removed, changed, wires, notes }: GraphDiff): Marks {
  const each = <T>(list: readonly T[], sign: Sign, key: (item: T) => string) => list.map((item): [string, Sign] => [key(item), sign])
  const id = (item: { id: string }) => item.id
  return {
    bricks: new Map([
      ...each(added, 'added', id),
      ...each(removed, 'removed', id),
      ...changed.map((change): [string, Sign] => [change.id, hasContentChange(change) ? 'changed' : 'moved']),
    ]),
    wires: new Map([...each(wires.added, 'added', wireKey), ...each(wires.removed, 'removed', wireKey)]),
    notes: new Map([
      ...each(notes.added, 'added', id),
      ...each(notes.removed, 'removed', id),
      ...each(notes.changed, 'changed', ({ after }) => after.id),
    ]),
  }
}

/** Returns the later graph plus everything that was removed from the earlier one. Groups are expanded, so that no change is hidden. */
export function unionGraph(before: Graph, after: Graph): Graph {
  const ids = new Set(after.nodes.map(({ id }) => id))
  const keys = new Set(after.wires.map(wireKey))
  const notes = after.meta.notes ?? []
  const noteIds = new Set(notes.map(({ id }) => id))
  const removedNotes = (before.meta.notes ?? []).filter(({ id }) => !noteIds.has(id))
  const { definitions = [] } = after.meta
  const removedDefinitions =
    before.meta.definitions?.filter(({ id, version }) => !findDefinition(definitions, { brick: id, version })) ?? []
  const union = {
    ...after,
    nodes: [...after.nodes, ...before.nodes.filter(({ id }) => !ids.has(id)).map((node) => offsetIfOverlapping(node, after))],
    wires: [...after.wires, ...before.wires.filter((wire) => !keys.has(wireKey(wire)))],
    meta: {
      ...after.meta,
      notes: [...notes, ...removedNotes],
      ...(after.meta.groups ? { groups: after.meta.groups.map(expandGroup) } : {}),
    },
  }
  return withReusables(union, { definitions: [...definitions, ...removedDefinitions] })
}

/** Expands every group of a graph. */
export const openGroups = (graph: Graph): Graph =>
  graph.meta.groups ? { ...graph, meta: { ...graph.meta, groups: graph.meta.groups.map(expandGroup) } } : graph

const expandGroup = ({ collapsed: _, ...group }: Group): Group => group

/** Offsets a removed brick a little if another brick now has exactly its position. */
function offsetIfOverlapping<T extends Graph['nodes'][number]>(node: T, { nodes }: Graph): T {
  const isOccupied = nodes.some(({ position }) => same(position, node.position))
  return isOccupied ? { ...node, position: { x: node.position.x + 24, y: node.position.y + 24 } } : node
}

/** Returns the ports and zones for a union graph, without diagnostics. Each brick is compiled in the graph that it comes from. */
export function compileUnion(before: Graph, after: Graph, catalogue: Parameters<typeof compileGraph>[1]): Compiled {
  const [compiledBefore, is] = [compileGraph(before, catalogue), compileGraph(after, catalogue)]
  return withoutDiagnostics({ ...is, views: { ...compiledBefore.views, ...is.views } })
}

/** Removes the diagnostics from a compile result, because a comparison does not show them. */
export const withoutDiagnostics = (compiled: Compiled): Compiled => ({
  ...compiled,
  result: { ...compiled.result, diagnostics: [] },
  problems: [],
  worst: new Map(),
})
