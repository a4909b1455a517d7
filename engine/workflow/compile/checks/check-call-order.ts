import type { Diagnostic } from '../../graph/diagnostic'
import type { Graph } from '../../graph/graph'
import { ownEntryOf } from '../../graph/of-node'
import type { ResolvedNode } from '../resolve'
import { type Conditions, canRunTogether, conditionsOf } from './conditions-of'

/**
 * Warns where a graph suggests an order that nothing enforces: two different calls that can be due in one run, and a message that is due
 * exactly when a call is. Feeds, answers and extrinsics never count. Codes: `write_order_accidental`, `effect_beside_call`.
 */
export function checkCallOrder(
  nodes: readonly ResolvedNode[],
  afterWrites: ReadonlyMap<string, string>,
  targets: Graph['meta']['targets'],
): Diagnostic[] {
  const calls = nodes.filter(({ brick: { settle } }) => settle && !settle.feed && !settle.answers && !settle.extrinsic)
  if (calls.length === 0) return []
  const conditions = conditionsOf(nodes)
  const of = ({ node }: ResolvedNode): Conditions => conditions.get(node.id) ?? new Map()
  const chainsOf = ({ node }: ResolvedNode) => (ownEntryOf(targets, node.id) ?? []).map(({ chain }) => chain)
  const mayShareChain = (a: string[], b: string[]) => a.length === 0 || b.length === 0 || a.some((chain) => b.includes(chain))
  const functions = new Map(
    calls.map((call) => [call, `${call.brick.settle?.signature(call.config)}/${call.brick.settle?.inside?.(call.config)}`]),
  )

  const unordered = calls.flatMap((call, at): Diagnostic[] => {
    const earlier = calls
      .slice(0, at)
      .find(
        (other) =>
          functions.get(other) !== functions.get(call) &&
          mayShareChain(chainsOf(other), chainsOf(call)) &&
          canRunTogether(of(call), of(other)),
      )
    if (!earlier) return []
    const message = `This call is sent after that of ${earlier.node.id} only because of their places in the graph. Anyone can deliver them in another order, and one can fail without the other. If they depend on each other, list them in one Safe calls brick.`
    return [{ severity: 'warning', code: 'write_order_accidental', node: call.node.id, message }]
  })

  const followed = new Set(afterWrites.values())
  const messages = nodes.filter(
    ({ node, brick: { effect } }) => effect && !effect.answer && !effect.precedesSettlement && !afterWrites.has(node.id),
  )
  const premature = messages.flatMap((effect): Diagnostic[] => {
    const call = calls.findLast(
      (one) =>
        one.brick.settle?.resultOutputs &&
        !followed.has(one.node.id) &&
        of(one).size === of(effect).size &&
        [...of(one)].every(([id, branch]) => of(effect).get(id) === branch),
    )
    if (!call) return []
    const from = { node: call.node.id, port: 'delivered' }
    return [
      {
        severity: 'warning',
        code: 'effect_beside_call',
        node: effect.node.id,
        message: `${effect.brick.title} does not wait for ${call.node.id}, so it also sends when that call reverts. To announce only a call that was made, connect that brick’s “Delivered” output to “Run”.`,
        fix: { kind: 'add-wire', title: `Wait until ${call.node.id} is delivered`, from, to: { node: effect.node.id, port: 'run' } },
      },
    ]
  })
  return [...unordered, ...premature]
}
