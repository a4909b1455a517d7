import { findDefinition, type Graph, type Group, withReusables } from '@/engine/core'
import { type Compiled, compileGraph } from '../../state/compiled'
import { wireKey } from '../../state/store'
import { type GraphDiff, meansMore } from '../diff/diff-graphs'
import type { Sign } from '../diff/diff-words'
import { same } from '../same'

/** What happened to the parts of a drawing: bricks by id, wires by key, notes by id. What is in none of them is the same. */
export interface Marks {
  bricks: ReadonlyMap<string, Sign>
  wires: ReadonlyMap<string, Sign>
  notes: ReadonlyMap<string, Sign>
}

/** The marks of a comparison. */
export function marksOf({ added, removed, changed, wires, notes }: GraphDiff): Marks {
  const each = <T>(list: readonly T[], sign: Sign, key: (item: T) => string) => list.map((item): [string, Sign] => [key(item), sign])
  const id = (item: { id: string }) => item.id
  return {
    bricks: new Map([
      ...each(added, 'added', id),
      ...each(removed, 'removed', id),
      ...changed.map((change): [string, Sign] => [change.id, meansMore(change) ? 'changed' : 'moved']),
    ]),
    wires: new Map([...each(wires.added, 'added', wireKey), ...each(wires.removed, 'removed', wireKey)]),
    notes: new Map([
      ...each(notes.added, 'added', id),
      ...each(notes.removed, 'removed', id),
      ...each(notes.changed, 'changed', ({ after }) => after.id),
    ]),
  }
}

/** Both graphs in one: the later one, and what is gone since. Groups are open, so that nothing hides. */
export function unionGraph(before: Graph, after: Graph): Graph {
  const ids = new Set(after.nodes.map(({ id }) => id))
  const keys = new Set(after.wires.map(wireKey))
  const notes = after.meta.notes ?? []
  const noteIds = new Set(notes.map(({ id }) => id))
  const gone = (before.meta.notes ?? []).filter(({ id }) => !noteIds.has(id))
  const { definitions = [] } = after.meta
  const earlier = before.meta.definitions?.filter(({ id, version }) => !findDefinition(definitions, { brick: id, version })) ?? []
  const union = {
    ...after,
    nodes: [...after.nodes, ...before.nodes.filter(({ id }) => !ids.has(id)).map((node) => clearOf(node, after))],
    wires: [...after.wires, ...before.wires.filter((wire) => !keys.has(wireKey(wire)))],
    meta: { ...after.meta, notes: [...notes, ...gone], ...(after.meta.groups ? { groups: after.meta.groups.map(opened) } : {}) },
  }
  return withReusables(union, { definitions: [...definitions, ...earlier] })
}

/** A graph with every group open. */
export const openGroups = (graph: Graph): Graph =>
  graph.meta.groups ? { ...graph, meta: { ...graph.meta, groups: graph.meta.groups.map(opened) } } : graph

const opened = ({ collapsed: _, ...group }: Group): Group => group

/** A brick that is gone, a little aside where another one stands in its very place. */
function clearOf<T extends Graph['nodes'][number]>(node: T, { nodes }: Graph): T {
  const taken = nodes.some(({ position }) => same(position, node.position))
  return taken ? { ...node, position: { x: node.position.x + 24, y: node.position.y + 24 } } : node
}

/** Ports and zones of a union: each brick as its own graph has it, without what is wrong with either. */
export function compileUnion(before: Graph, after: Graph, catalogue: Parameters<typeof compileGraph>[1]): Compiled {
  const [was, is] = [compileGraph(before, catalogue), compileGraph(after, catalogue)]
  return quiet({ ...is, views: { ...was.views, ...is.views } })
}

/** What the compiler made of a graph, without its diagnostics: a comparison is about something else. */
export const quiet = (compiled: Compiled): Compiled => ({
  ...compiled,
  result: { ...compiled.result, diagnostics: [] },
  worst: new Map(),
})
