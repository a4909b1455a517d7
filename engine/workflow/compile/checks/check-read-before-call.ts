import type { Diagnostic } from '../../graph/diagnostic'
import type { Graph } from '../../graph/graph'
import { ownEntryOf } from '../../graph/of-node'
import { accountOfNode } from '../accounts'
import type { ResolvedNode } from '../resolve'
import { nodesBefore } from './nodes-before'

/**
 * Warns if a call depends on a read of its own chain at the time of a message. Messages that arrive together then all see the chain from
 * before the first call, so a balance may be topped up several times. A workflow without state never ordered its reads, and Perform once
 * ignores such a read. Code: `read_before_call`.
 */
export function checkReadBeforeCall(nodes: readonly ResolvedNode[], targets: Graph['meta']['targets']): Diagnostic[] {
  const bricks = nodes.map(({ brick }) => brick)
  const hasMessages = bricks.some(({ trigger }) => trigger?.delivery)
  if (!hasMessages || !bricks.some(({ stateful }) => stateful) || bricks.some(({ state }) => state?.preventsRepeats)) return []
  const reads = nodes.flatMap((write) => {
    const account = accountOfNode(write)
    const called = account
      ? [account.chain]
      : (ownEntryOf(targets, write.node.id) ?? []).flatMap(({ chain, contract }) => (contract === 'feed' ? [] : chain))
    return nodesBefore(write, nodes).filter(
      ({ brick, config }) => config && brick.source?.readsAtTrigger?.(config) && called.includes(String(config.chain)),
    )
  })
  return [...new Set(reads)].map(({ node }) => ({
    severity: 'warning',
    code: 'read_before_call',
    node: node.id,
    message:
      'This brick reads the chain as it was when the message was sent, so it may not see the calls of earlier messages. If those change what it reads, set “At block” to finalized: each message then waits for the previous call.',
  }))
}
