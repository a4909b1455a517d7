import type { Diagnostic } from '../../graph/diagnostic'
import type { ResolvedNode } from '../resolve'

/**
 * Warns of a write that relies on a polling trigger’s check, which only one machine performs. The path to each write should check again,
 * with a branch or a brick that requires a move from the last settled value. Nodes are in run order. Code: `unguarded_wake`.
 */
export function checkWake(nodes: readonly ResolvedNode[]): Diagnostic[] {
  const trigger = nodes.find(({ brick }) => brick.trigger?.wake)
  if (!trigger) return []
  const guarded = new Set<string>()
  return nodes.flatMap(({ node, brick, from }): Diagnostic[] => {
    const guards = brick.kind === 'flow' || (brick.state?.reads === 'settled' && !brick.flow?.hold)
    if (guards || Object.values(from).some((ref) => guarded.has(ref.node))) guarded.add(node.id)
    if (brick.kind !== 'settle' || guarded.has(node.id)) return []
    return [
      {
        severity: 'warning',
        code: 'unguarded_wake',
        node: node.id,
        message: `The committee does not verify why ${trigger.brick.title} fired, so whoever runs the engine could trigger it at will. Add a Deviation or a Condition before this write, so that the committee checks the value itself.`,
      },
    ]
  })
}
