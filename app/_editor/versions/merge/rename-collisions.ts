import { expandGraph, freeName as freeParameterName, type Graph, type Parameter, putParameter, withReusables } from '@/engine/core'
import { same } from '../same'

/**
 * Renames local additions whose id collides with a different remote addition. The remote one keeps its id, because it is already saved and
 * may be deployed.
 */
export const renameCollisions = (base: Graph, mine: Graph, theirs: Graph): Graph =>
  renameParameters(base, renameParts(base, mine, theirs), theirs)

/** Two new parameters with one name are the same parameter only if they share a setting. */
function renameParameters(base: Graph, mine: Graph, theirs: Graph): Graph {
  const find = ({ meta }: Graph, name: string) => meta.parameters?.find((parameter) => parameter.name === name)
  const overlap = (a: Parameter, b: Parameter) =>
    a.settings.some(({ node, path }) => b.settings.some((other) => other.node === node && same(other.path, path)))
  return (mine.meta.parameters ?? []).reduce((graph, { name }) => {
    const [parameter, other] = [find(graph, name), find(theirs, name)]
    if (!parameter || !other || find(base, name) || overlap(parameter, other)) return graph
    const taken = [base, graph, theirs].flatMap(({ meta }) => meta.parameters ?? []).map((one) => one.name)
    return putParameter(graph, { ...parameter, name: freeParameterName(name, taken) }, name)
  }, mine)
}

function renameParts(base: Graph, mine: Graph, theirs: Graph): Graph {
  const bricks = newNames(base.nodes, mine.nodes, theirs.nodes)
  const notes = newNames(base.meta.notes, mine.meta.notes, theirs.meta.notes)
  const groups = newNames(base.meta.groups, mine.meta.groups, theirs.meta.groups)
  if (bricks.size + notes.size + groups.size === 0) return mine
  const brick = (id: string): string => bricks.get(id) ?? id
  const nodes = mine.nodes.map((node) => (bricks.has(node.id) ? { ...node, id: brick(node.id) } : node))
  // The ids of the bricks inside a custom brick instance derive from the instance’s id, so they change too. Both expansions list them in
  // the same order.
  const renamed = [...expandGraph({ ...mine, nodes, wires: [] }).parents.keys()]
  for (const [at, id] of [...expandGraph(mine).parents.keys()].entries()) bricks.set(id, renamed[at] ?? id)
  const parameters = (mine.meta.parameters ?? []).map((parameter) => ({
    ...parameter,
    settings: parameter.settings.map((binding) => ({ ...binding, node: brick(binding.node) })),
  }))
  const rekey = <T>(record: Readonly<Record<string, T>>): Record<string, T> =>
    Object.fromEntries(Object.entries(record).map(([id, value]) => [brick(id), value]))
  const { notes: mineNotes, groups: mineGroups, pins, samples, ...meta } = mine.meta
  const graph = {
    ...mine,
    nodes,
    wires: mine.wires.map((wire) =>
      bricks.has(wire.from.node) || bricks.has(wire.to.node)
        ? { from: { ...wire.from, node: brick(wire.from.node) }, to: { ...wire.to, node: brick(wire.to.node) } }
        : wire,
    ),
    meta: {
      ...meta,
      targets: rekey(meta.targets),
      ...(pins === undefined ? {} : { pins: rekey(pins) }),
      ...(samples === undefined ? {} : { samples: rekey(samples) }),
      ...(mineNotes === undefined ? {} : { notes: mineNotes.map((note) => ({ ...note, id: notes.get(note.id) ?? note.id })) }),
      ...(mineGroups === undefined
        ? {}
        : { groups: mineGroups.map((group) => ({ ...group, id: groups.get(group.id) ?? group.id, nodes: group.nodes.map(brick) })) }),
    },
  }
  return withReusables(graph, { parameters })
}

function newNames<T extends { id: string }>(base: readonly T[] = [], mine: readonly T[] = [], theirs: readonly T[] = []) {
  const baseIds = new Set(base.map(({ id }) => id))
  const others = new Map(theirs.map((part) => [part.id, part]))
  const taken = new Set([...baseIds, ...others.keys(), ...mine.map(({ id }) => id)])
  const names = new Map<string, string>()
  for (const part of mine) {
    const other = others.get(part.id)
    if (baseIds.has(part.id) || other === undefined || same(part, other)) continue
    const name = freeName(part.id, taken)
    taken.add(name)
    names.set(part.id, name)
  }
  return names
}

function freeName(id: string, taken: ReadonlySet<string>): string {
  const stem = id.replace(/-\d+$/, '').slice(0, 56) || 'brick'
  for (let n = 2; ; n++) if (!taken.has(`${stem}-${n}`)) return `${stem}-${n}`
}
