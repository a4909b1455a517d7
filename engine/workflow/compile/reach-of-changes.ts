import type { Brick } from '../../../bricks/kit'
import type { GraphNode, Wire } from '../graph/graph'
import { portsOf } from './typed-inputs/read-input'

/** Whether a brick is a write or an effect that must not be repeated with a corrected value. */
export const isHarmfulIfRepeated = ({ kind, acceptsCorrections }: Brick): boolean =>
  (kind === 'settle' || kind === 'effect') && !acceptsCorrections

/** Returns functions that tell what a change in a node’s brick can reach. `incoming` has each node’s input wires. */
export function reachOfChanges(
  nodes: ReadonlyMap<string, GraphNode>,
  bricks: ReadonlyMap<string, Brick | undefined>,
  incoming: ReadonlyMap<string, readonly Wire[]>,
) {
  const idsWhere = (test: (brick: Brick) => boolean) => [...bricks].flatMap(([id, brick]) => (brick && test(brick) ? [id] : []))

  function withAncestors(ids: readonly string[]): Set<string> {
    const found = new Set(ids)
    for (const id of found) for (const { from } of incoming.get(id) ?? []) found.add(from.node)
    return found
  }

  /** The nodes whose failure one of these nodes handles, as Fallback does, instead of being skipped with them. */
  const handledBy = (ids: Iterable<string>) =>
    withAncestors(
      [...ids].flatMap((id) => {
        const [node, brick] = [nodes.get(id), bricks.get(id)]
        const ports = node && brick ? portsOf(brick, node.config) : {}
        return (incoming.get(id) ?? []).flatMap(({ from, to }) => (ports[to.port]?.absent === 'omit' ? from.node : []))
      }),
    )

  function canFailOnData(id: string): boolean {
    const brick = bricks.get(id)
    const isFixed = brick?.needs.length === 0 && !incoming.get(id)?.some(({ to }) => to.port !== 'run')
    return brick?.execute !== undefined && brick.kind !== 'trigger' && !isFixed
  }

  const work = idsWhere(isHarmfulIfRepeated)
  // A brick that stops the run decides about every write, without a wire.
  const beforeHarm = withAncestors(work.length > 0 ? [...work, ...idsWhere(({ flow }) => Boolean(flow?.stopsRun))] : [])
  const [handled, handledBeforeHarm] = [handledBy(nodes.keys()), handledBy(beforeHarm)]
  return {
    /** Whether a write or an effect that must not be repeated depends on the node. */
    leadsToHarm: (id: string): boolean => beforeHarm.has(id),
    /**
     * Whether a brick that only refuses other data can still change a value, because its failure selects a branch. A node that leads to a call
     * is not held for a branch that only reports its failure.
     */
    choosesBranch: (id: string): boolean => canFailOnData(id) && (beforeHarm.has(id) ? handledBeforeHarm : handled).has(id),
  }
}
