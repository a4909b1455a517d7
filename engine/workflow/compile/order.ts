import type { Wire } from '../graph/graph'

/**
 * Sorts node ids topologically (Kahn’s algorithm), with ties broken by id so that array order never matters. `cyclic` lists the ids on or
 * downstream of a cycle.
 */
export function runOrder(graph: { nodes: readonly { id: string }[]; wires: readonly Wire[] }): { order: string[]; cyclic: string[] } {
  const ids = new Set(graph.nodes.map(({ id }) => id))
  const inDegree = new Map<string, number>([...ids].map((id) => [id, 0]))
  const next = new Map<string, string[]>()
  for (const { from, to } of graph.wires) {
    if (!ids.has(from.node) || !ids.has(to.node)) continue
    inDegree.set(to.node, (inDegree.get(to.node) ?? 0) + 1)
    const list = next.get(from.node)
    if (list) list.push(to.node)
    else next.set(from.node, [to.node])
  }
  const order: string[] = []
  let layer = [...ids].filter((id) => inDegree.get(id) === 0).sort()
  while (layer.length > 0) {
    const nextLayer: string[] = []
    for (const id of layer) {
      order.push(id)
      for (const to of next.get(id) ?? []) {
        const left = (inDegree.get(to) ?? 0) - 1
        inDegree.set(to, left)
        if (left === 0) nextLayer.push(to)
      }
    }
    layer = nextLayer.sort()
  }
  const done = new Set(order)
  return { order, cyclic: [...ids].filter((id) => !done.has(id)).sort() }
}

/** Compares by code units, which is the same in every locale. */
export const compareText = (a: string, b: string): number => (a < b ? -1 : a > b ? 1 : 0)

/** Sorts wires by their ports, so that diagnostics do not depend on the order in which wires were added. */
export const sortWiresByPort = (wires: readonly Wire[]): Wire[] =>
  wires
    .map((wire) => ({ wire, key: `${wire.to.node}/${wire.to.port}/${wire.from.node}/${wire.from.port}` }))
    .sort((a, b) => compareText(a.key, b.key))
    .map(({ wire }) => wire)
