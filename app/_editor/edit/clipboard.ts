import { type Point, snap } from '@/app/_graph/geometry'
import { withInnerIds } from '@/app/_graph/instances'
import { adoptDefinitions, definitionsUsed, emptyGraph, type Graph, type ParsedGraph, parseGraphText, withReusables } from '@/engine/core'
import { withSample } from '../source/samples'
import { mergeParameters, parametersOf } from './copy-parameters'
import { type Edit, freeId } from './nodes'
import { groupKey, groupsOf, noteKey, notesOf, partsOf, withParts } from './parts'
import { withFreeIds } from './paste-ids'

/**
 * Returns the selection as a graph file, with the wires among its bricks and the parameters and definitions that they use. A group comes along
 * if all its bricks are selected.
 */
export function copyNodes(graph: Graph, selection: ReadonlySet<string>): Graph {
  const { bricks, notes, groups } = partsOf(graph, selection)
  const nodes = graph.nodes.filter(({ id }) => bricks.has(id))
  const ids = withInnerIds(graph, bricks)
  const copied: Graph = {
    ...emptyGraph(graph.name),
    nodes,
    wires: graph.wires.filter(({ from, to }) => bricks.has(from.node) && bricks.has(to.node)),
    meta: { summary: '', tags: [], targets: Object.fromEntries(Object.entries(graph.meta.targets).filter(([id]) => ids.has(id))) },
  }
  const reusables = { parameters: parametersOf(graph, bricks), definitions: definitionsUsed(nodes, graph.meta.definitions) }
  return withParts(withReusables(copied, reusables), {
    notes: notesOf(graph).filter(({ id }) => notes.has(id)),
    groups: groupsOf(graph).filter(({ id, nodes }) => groups.has(id) || nodes.every((node) => bricks.has(node))),
  })
}

/** The clipboard’s text for some bricks. */
export const toText = (graph: Graph): string => `${JSON.stringify(graph, null, 2)}\n`

/** Puts the bricks of another graph into this one under free ids, with their wires, parameters and definitions; `at` is where their middle goes. */
export function pasteGraph(into: Graph, pasted: Graph, at?: Point): Edit {
  const { graph: adopted, nodes: incoming } = adoptDefinitions(into, pasted)
  const { nodes: renamed, names } = withFreeIds(adopted, incoming)
  const graph = pasted.meta.parameters
    ? withReusables(adopted, { parameters: mergeParameters(adopted.meta.parameters ?? [], pasted.meta.parameters, names) })
    : adopted
  const shift = shiftOf(pasted, at)
  const nodes = renamed.map((node) => ({
    ...node,
    position: snap({ x: node.position.x + shift.x, y: node.position.y + shift.y }),
  }))
  const wires = pasted.wires.flatMap(({ from, to }) => {
    const source = names.get(from.node)
    const target = names.get(to.node)
    return source === undefined || target === undefined ? [] : [{ from: { ...from, node: source }, to: { ...to, node: target } }]
  })
  const targets = Object.fromEntries(
    Object.entries(pasted.meta.targets).flatMap(([id, list]) => (names.has(id) ? [[names.get(id) ?? id, list]] : [])),
  )
  const noteIds = new Set(notesOf(graph).map(({ id }) => id))
  const notes = notesOf(pasted).map((note) => ({
    ...note,
    id: reserveId(noteIds, note.id, 'note'),
    position: snap({ x: note.position.x + shift.x, y: note.position.y + shift.y }),
  }))
  const groupIds = new Set(groupsOf(graph).map(({ id }) => id))
  const groups = groupsOf(pasted).flatMap((group) => {
    const members = group.nodes.flatMap((id) => names.get(id) ?? [])
    return members.length > 0 ? [{ ...group, id: reserveId(groupIds, group.id, 'group'), nodes: members }] : []
  })
  let withPasted: Graph = {
    ...graph,
    nodes: [...graph.nodes, ...nodes],
    wires: [...graph.wires, ...wires],
    meta: { ...graph.meta, targets: { ...graph.meta.targets, ...targets } },
  }
  for (const [key, sample] of Object.entries(pasted.meta.samples ?? {})) withPasted = withSample(withPasted, names.get(key) ?? key, sample)
  return {
    graph:
      notes.length + groups.length > 0
        ? withParts(withPasted, { notes: [...notesOf(graph), ...notes], groups: [...groupsOf(graph), ...groups] })
        : withPasted,
    selection: [...nodes.map(({ id }) => id), ...notes.map(noteKey), ...groups.map(groupKey)],
  }
}

/** Duplicates the selection, with the wires among its bricks. */
export const duplicateNodes = (graph: Graph, ids: ReadonlySet<string>): Edit => pasteGraph(graph, copyNodes(graph, ids))

/** Returns a free id and adds it to `taken`. */
function reserveId(taken: Set<string>, id: string, base: string): string {
  const name = taken.has(id) ? freeId(taken, base) : id
  taken.add(name)
  return name
}

function shiftOf(pasted: Graph, at: Point | undefined): Point {
  const positions = [...pasted.nodes, ...notesOf(pasted)].map(({ position }) => position)
  if (!at || positions.length === 0) return { x: 32, y: 32 }
  const xs = positions.map(({ x }) => x)
  const ys = positions.map(({ y }) => y)
  return { x: at.x - (Math.min(...xs) + Math.max(...xs)) / 2, y: at.y - (Math.min(...ys) + Math.max(...ys)) / 2 }
}

/** Reads pasted text as a graph, also inside a fenced block or a sentence; undefined when it holds none. */
export const readPasted = (text: string): ParsedGraph | undefined => (text.includes('phat.graph/') ? parseGraphText(text) : undefined)
