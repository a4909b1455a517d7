import type { Brick } from '../../../../bricks/kit'
import type { PayList } from '../../../../bricks/kit/pay-list/schema'
import { type Catalogue, findBrick } from '../../compile/catalogue'
import { runOrder } from '../../compile/order'
import type { PlanSteps } from '../../compile/pay-list/filter-fields'
import { bypass } from '../../graph/bypass'
import type { Graph, GraphNode, PortRef } from '../../graph/graph'
import { findReader, type ReaderInGraph } from '../find-reader'

/** A brick that pays a list, with its parsed settings. */
export interface Payer {
  node: GraphNode
  brick: Brick
  config: Record<string, unknown>
  list: PayList
}

/** A pay list in a graph. */
export interface ListInGraph extends Payer {
  /** The output that has the list, before the agreement. */
  origin: PortRef | undefined
  /** The readers that the list passes, the nearest first. */
  readers: ReaderInGraph[]
  /** The one that takes the rows from a response. Without it, the response is the list. */
  reader: ReaderInGraph | undefined
  /** The agree brick that the list passes, and how many of the readers come after it. */
  agreement: { id: string; laterReaders: number } | undefined
  /** The enabled bricks of the graph that have valid settings. */
  steps: PlanSteps
}

/** Returns undefined for a brick that pays no list, or whose settings are not valid. An invalid confirmation counts as none. */
export function payerOf(node: GraphNode, catalogue: Catalogue): Payer | undefined {
  const brick = findBrick(catalogue, node.brick, node.version)
  if (!brick?.data?.payList) return undefined
  const config = brick.config.safeParse(node.config).data ?? brick.config.safeParse({ ...node.config, confirmedList: undefined }).data
  const list = config && brick.data.payList(config)
  return config && list && { node, brick, config, list }
}

/** Returns the pay lists of a graph. With an `id`, they are those that this brick pays or reads. */
export function findLists(graph: Graph, catalogue: Catalogue, id?: string): ListInGraph[] {
  const lists = graph.nodes.flatMap((node) => {
    const payer = payerOf(node, catalogue)
    return payer
      ? { ...payer, steps: stepsOf(graph, catalogue), ...traceBack(graph, catalogue, { node: node.id, port: payer.list.port }) }
      : []
  })
  return lists.filter(({ node, readers }) => id === undefined || node.id === id || readers.some((reader) => reader.node.id === id))
}

function stepsOf(graph: Graph, catalogue: Catalogue): PlanSteps {
  const enabled = bypass(graph)
  return runOrder(enabled).order.flatMap((id) => {
    const node = enabled.nodes.find((each) => each.id === id)
    const config =
      node && (payerOf(node, catalogue)?.config ?? findBrick(catalogue, node.brick, node.version)?.config.safeParse(node.config).data)
    const inputs = Object.fromEntries(enabled.wires.flatMap(({ from, to }) => (to.node === id ? [[to.port, from] as const] : [])))
    return node && config ? { id, brick: node.brick, version: node.version, config, inputs } : []
  })
}

function traceBack(graph: Graph, catalogue: Catalogue, input: PortRef): Omit<ListInGraph, keyof Payer | 'steps'> {
  const wiredTo = (id: string, ports: readonly string[]) => graph.wires.find(({ to }) => to.node === id && ports.includes(to.port))?.from
  const readers: ReaderInGraph[] = []
  const seen = new Set<string>()
  let origin: PortRef | undefined
  let agreement: ListInGraph['agreement']
  for (let from = wiredTo(input.node, [input.port]); from && !seen.has(from.node); from = wiredTo(from.node, ['value', 'json'])) {
    const id = from.node
    seen.add(id)
    const node = graph.nodes.find((each) => each.id === id)
    const brick = node && findBrick(catalogue, node.brick, node.version)
    if (brick?.kind === 'agree') agreement = { id, laterReaders: readers.length }
    if (brick?.kind === 'agree' || brick?.kind === 'flow' || brick?.flow?.checksAge) continue
    origin ??= from
    const reader = findReader(graph, id)
    // A reader of one column outputs plain values, and has a confirmation of its own.
    if (!reader || reader.format === 'xml' || reader.confirmed || reader.node.config.column) break
    readers.push(reader)
    if (reader.format === 'csv') break
  }
  return { origin, agreement, readers, reader: readers.find(({ format }) => format === 'csv') ?? readers[0] }
}
