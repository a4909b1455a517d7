import type { Diagnostic } from '../../graph/diagnostic'
import type { Graph } from '../../graph/graph'
import { ownEntryOf } from '../../graph/of-node'
import type { ResolvedNode } from '../resolve'
import { nodesBefore } from './nodes-before'

/**
 * Warns of a write that does not depend on a brick which tracks what was written. A run’s state is signed and stored as a whole, so the
 * delivery of that write also stores the tracker’s value as written. Code: `write_not_tracked`.
 */
export function checkUntrackedWrites(nodes: readonly ResolvedNode[], targets: Graph['meta']['targets']): Diagnostic[] {
  const trackers = nodes.filter(({ brick }) => brick.state?.afterWrite)
  if (trackers.length === 0) return []
  const writes = nodes.flatMap((write) => (write.brick.kind === 'settle' ? { write, before: nodesBefore(write, nodes) } : []))
  // If all state only records writes, the engine drops it unless a write after the tracker is delivered.
  const isStateDropped =
    trackers.length === 1 &&
    nodes.every(({ brick }) => !brick.stateful || brick.state?.reads === 'settled') &&
    writes.some(({ before }) => before.some(({ brick }) => brick.state?.afterWrite))
  if (isStateDropped) return []
  const isFeed = ({ node, brick }: ResolvedNode) =>
    brick.settle?.feed && (ownEntryOf(targets, node.id) ?? []).every(({ contract }) => contract === 'feed')
  // A limit’s reference is the last value that was signed for its own feeds, whether or not that arrives. No other delivery changes that.
  const countsWhenSigned = (tracker: ResolvedNode) => {
    const own = writes.filter(({ before }) => before.includes(tracker))
    return tracker.brick.flow?.hold && own.length > 0 && own.every(({ write }) => isFeed(write))
  }
  // A call or message that is lost becomes an open item, from which it can be made again. A feed write cannot.
  const leavesOpenItem = (tracker: ResolvedNode) =>
    tracker.brick.state?.writesOnce && !writes.some(({ write, before }) => before.includes(tracker) && write.brick.settle?.feed)
  const awaitingDelivery = trackers.filter((tracker) => !countsWhenSigned(tracker) && !leavesOpenItem(tracker))
  return writes.flatMap(({ write, before }): Diagnostic[] => {
    const tracker = awaitingDelivery.find((one) => !before.includes(one))
    if (!tracker) return []
    const { title } = tracker.brick
    return [
      {
        severity: 'warning',
        code: 'write_not_tracked',
        node: write.node.id,
        message: `This write does not depend on ${title} (“${tracker.node.id}”). If it is delivered in a run in which everything after ${title} fails, that brick still counts its value as written. Move this write to a workflow of its own.`,
      },
    ]
  })
}
