import { isDecimal } from '../../../../bricks/kit'
import type { Graph, GraphNode } from '../../graph/graph'
import { consumersOf, downstreamOf } from '../find-reader'
import type { Guards } from '../propose-guards'

const JUMP_LIMIT = { brick: 'jump-limit', version: 2 }
const AGREEMENTS = ['median', 'mean-trimmed', 'identical']
const COLUMN_WIDTH = 240

/** Returns the Jump limit that holds the proposed range of a Sources brick. */
export const findProposed = (graph: Graph, sources: string): GraphNode | undefined =>
  downstreamOf(graph, sources).find(({ brick, config }) => brick === JUMP_LIMIT.brick && config.proposed === true)

const withNode = (graph: Graph, node: GraphNode): Graph => ({
  ...graph,
  nodes: graph.nodes.map((each) => (each.id === node.id ? node : each)),
})

/** Returns the proposed range of the Jump limit after a Sources brick, if it has one. */
export function heldRangeOf(graph: Graph, sources: string): Guards['range'] {
  const { expectedMin: min, expectedMax: max } = findProposed(graph, sources)?.config ?? {}
  return isDecimal(min) && isDecimal(max) ? { min, max } : undefined
}

/**
 * Has the agreed value of a Sources brick held outside a range, except for the ends that the user has typed. Returns undefined if the value
 * does not go straight into an agreement, because the range might not fit what is computed from it.
 */
export function withHold(graph: Graph, sources: string, { min, max }: NonNullable<Guards['range']>): Graph | undefined {
  const range = { expectedMin: min, expectedMax: max, proposed: true }
  const withRange = (node: GraphNode) => withNode(graph, { ...node, ...JUMP_LIMIT, config: { ...node.config, ...range } })
  const onlyAfter = (node: string) => {
    const [next, other] = consumersOf(graph, { node, port: 'value' })
    return other || next?.disabled ? undefined : next
  }
  const proposed = findProposed(graph, sources)
  if (proposed) return withRange(proposed)
  const agreement = onlyAfter(sources)
  if (!agreement || !AGREEMENTS.includes(agreement.brick)) return undefined
  const next = onlyAfter(agreement.id)
  if (next?.brick !== JUMP_LIMIT.brick) return insertJumpLimit(graph, agreement, 'value', { percent: '', ...range })
  const { expectedMin, expectedMax } = next.config
  if (!expectedMin && !expectedMax) return withRange(next)
  return withNode(graph, { ...next, config: { ...next.config, expectedMin: expectedMin || min, expectedMax: expectedMax || max } })
}

/** Puts a Jump limit between an output and everything that it is wired to. It goes beside that brick, or else at `position`. */
export function insertJumpLimit(
  graph: Graph,
  after: GraphNode,
  port: string,
  config: GraphNode['config'],
  position = moved(after, COLUMN_WIDTH).position,
): Graph {
  let id = JUMP_LIMIT.brick
  for (let count = 2; graph.nodes.some((node) => node.id === id); count++) id = `${JUMP_LIMIT.brick}-${count}`
  const makeRoom = <Item extends Pick<GraphNode, 'position'>>(item: Item) =>
    item.position.x > position.x - COLUMN_WIDTH ? moved(item, COLUMN_WIDTH) : item
  const own = { node: id, port: 'value' }
  const wires = graph.wires.map((wire) => (wire.from.node === after.id && wire.from.port === port ? { ...wire, from: own } : wire))
  const node = { id, ...JUMP_LIMIT, config, position }
  return {
    ...graph,
    nodes: graph.nodes.flatMap((each) => (each.id === after.id ? [each, node] : makeRoom(each))),
    wires: [...wires, { from: { node: after.id, port }, to: own }],
    meta: { ...graph.meta, ...(graph.meta.notes && { notes: graph.meta.notes.map(makeRoom) }) },
  }
}

/** Removes the proposed range after a Sources brick. Its Jump limit goes too, unless the user has given it a max jump. */
export function withoutHold(graph: Graph, sources: string): Graph {
  const hold = findProposed(graph, sources)
  const input = graph.wires.find(({ to }) => to.node === hold?.id && to.port === 'value')
  if (!hold || !input) return graph
  const { expectedMin: _min, expectedMax: _max, proposed: _proposed, ...config } = hold.config
  if (config.percent !== '') return withNode(graph, { ...hold, config })

  const { id, position } = hold
  const others = graph.nodes.filter((node) => node !== hold)
  const isColumnFree = !graph.meta.notes && others.every((node) => Math.abs(node.position.x - position.x) > COLUMN_WIDTH * 0.9)
  // A signal that decided whether the hold runs now decides that for the bricks after it.
  const signal = graph.wires.find(({ to }) => to.node === id && to.port === 'run')
  const gated = signal ? consumersOf(graph, input.to).map((node) => ({ ...signal, to: { node: node.id, port: 'run' } })) : []
  const wires = graph.wires.flatMap((wire) => (wire.to.node === id ? [] : wire.from.node === id ? { ...wire, from: input.from } : wire))
  const groups = graph.meta.groups?.map((group) => ({ ...group, nodes: group.nodes.filter((each) => each !== id) }))
  return {
    ...graph,
    nodes: others.map((node) => (isColumnFree && node.position.x > position.x ? moved(node, -COLUMN_WIDTH) : node)),
    wires: [...wires, ...gated],
    meta: { ...graph.meta, ...(groups && { groups: groups.filter(({ nodes }) => nodes.length > 0) }) },
  }
}

const moved = <Item extends Pick<GraphNode, 'position'>>(item: Item, dx: number): Item => ({
  ...item,
  position: { ...item.position, x: item.position.x + dx },
})
