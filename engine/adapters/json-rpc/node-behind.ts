import { Fault } from '../../../bricks/kit'
import { describeNodesBehind, NODE_BEHIND_REMEDY } from '../../protocol/health/nodes-behind'
import { NotANode } from './network-errors'

/** A node was not used, because its block is old. */
export class NodeBehind extends NotANode {
  constructor(readonly reason: string) {
    super(`is behind (${reason})`)
  }
}

/** Returns the fault for a request that no node served, if any of them is behind. `errors` has one entry for each URL, in their order. */
export function nodeBehindFault(chain: string, errors: readonly unknown[]): Fault | undefined {
  const nodes = errors.flatMap((error, index) => (error instanceof NodeBehind ? { position: index + 1, reason: error.reason } : []))
  return nodes.length > 0
    ? new Fault('node_behind', describeNodesBehind(chain, nodes), { remedy: NODE_BEHIND_REMEDY, retry: true })
    : undefined
}
