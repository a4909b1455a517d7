import type { Graph, Wire } from '@/engine/core'
import { type Edit, samePort } from './nodes'

/** Whether two wires have the same ends. */
export const sameWire = (a: Wire, b: Wire): boolean => samePort(a.from, b.from) && samePort(a.to, b.to)

/** Removes one wire, and no other that ends at the same input. */
export const withoutWire = (graph: Graph, wire: Wire): Edit => ({
  graph: { ...graph, wires: graph.wires.filter((one) => !sameWire(one, wire)) },
})
