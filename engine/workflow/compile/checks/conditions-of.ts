import { autoWirePorts } from '../../../../bricks/kit'
import type { ResolvedNode } from '../resolve'

/** Maps each brick that decides whether a node runs to the branch that it must take. */
export type Conditions = ReadonlyMap<string, string>

/** Whether two nodes can run in the same run, because they need no different branches of one brick. */
export const canRunTogether = (first: Conditions, second: Conditions): boolean =>
  [...first].every(([id, branch]) => (second.get(id) ?? branch) === branch)

/** Returns the conditions of each node. A brick that joins branches keeps only those that all of its branches share. */
export function conditionsOf(nodes: readonly ResolvedNode[]): Map<string, Conditions> {
  const byId = new Map(nodes.map((one) => [one.node.id, one]))
  const all = new Map<string, Conditions>()
  for (const { node, from, inputs } of nodes) {
    const wires = Object.entries(from).map(([port, ref]) => {
      const source = byId.get(ref.node)
      const branch = source && branchOf(source, ref.port)
      const conditions = new Map(all.get(ref.node))
      if (branch !== undefined) conditions.set(ref.node, branch)
      return { isJoined: inputs[port]?.absent === 'omit', conditions }
    })
    const joined = wires.filter(({ isJoined }) => isJoined)
    const shared = [...(joined[0]?.conditions ?? [])].filter(([id, branch]) => joined.every((wire) => wire.conditions.get(id) === branch))
    all.set(node.id, new Map([...shared, ...wires.flatMap(({ isJoined, conditions }) => (isJoined ? [] : [...conditions]))]))
  }
  return all
}

/** Returns the signal that fires whenever an output has a value, or undefined if the output always has one. */
function branchOf({ brick, outputs }: ResolvedNode, port: string): string | undefined {
  if (outputs[port] === 'signal') return brick.kind === 'trigger' && port === 'run' ? undefined : port
  if (brick.kind === 'trigger' || brick.editor?.autoWireHints?.always) return undefined
  return autoWirePorts(brick, outputs).gate
}
