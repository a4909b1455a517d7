import type { Diagnostic } from '../../graph/diagnostic'
import { isCallOrMessageBrick } from '../frequency'
import type { ResolvedNode } from '../resolve'
import { type Conditions, canRunTogether, conditionsOf } from './conditions-of'
import { nodesBefore } from './nodes-before'

/** Warns of a message that can be sent again although it is behind Only once. Code: `message_may_repeat`. */
export function checkOnceMessages(nodes: readonly ResolvedNode[], afterWrites: ReadonlyMap<string, string>): Diagnostic[] {
  if (!nodes.some(writesOnce)) return []
  const messages = nodes.filter(({ brick }) => brick.kind === 'effect' && isCallOrMessageBrick(brick))
  const besideWrites = messages.filter(({ node }) => !afterWrites.has(node.id))
  return [...checkLostWrites(besideWrites, nodes), ...checkUncountedMessages(messages, nodes, afterWrites)]
}

/**
 * A run’s state is signed and stored as a whole. If a write that only a later run can repeat is lost, the state is dropped, and Only once
 * forgets the message too. The delivery policy names the same writes in `needsLaterRun`.
 */
function checkLostWrites(messages: readonly ResolvedNode[], nodes: readonly ResolvedNode[]): Diagnostic[] {
  const conditions = conditionsOf(nodes)
  const of = ({ node }: ResolvedNode): Conditions => conditions.get(node.id) ?? new Map()
  const repeatedWrites = nodes.flatMap((write) => {
    const guard = write.brick.kind === 'settle' && guardThatRepeats(write, nodes)
    return guard ? [{ write, guard }] : []
  })
  return messages.flatMap((message): Diagnostic[] => {
    const once = nodesBefore(message, nodes).find(writesOnce)
    const repeated = repeatedWrites.find(({ write }) => canRunTogether(of(message), of(write)))
    if (!once || !repeated) return []
    const { write, guard } = repeated
    return [
      {
        severity: 'warning',
        code: 'message_may_repeat',
        node: message.node.id,
        message: `${message.brick.title} can send again in spite of ${once.brick.title} (“${once.node.id}”). If the write of ${write.node.id} is lost, ${guard.brick.title} (“${guard.node.id}”) needs the next run to repeat it, and that run repeats this message too. Move the message, behind ${once.brick.title}, to a workflow of its own.`,
      },
    ]
  })
}

/** The state is signed before a write has a result, so Only once cannot count a message that waits for one. */
function checkUncountedMessages(
  messages: readonly ResolvedNode[],
  nodes: readonly ResolvedNode[],
  afterWrites: ReadonlyMap<string, string>,
): Diagnostic[] {
  const countable = nodes.filter(({ node, brick }) => (brick.kind === 'settle' || brick.kind === 'effect') && !afterWrites.has(node.id))
  const beforeCountable = new Set(countable.flatMap((output) => nodesBefore(output, nodes)))
  return messages.flatMap((message): Diagnostic[] => {
    const write = afterWrites.get(message.node.id)
    const once = nodesBefore(message, nodes).find((one) => writesOnce(one) && !beforeCountable.has(one))
    if (!write || !once) return []
    return [
      {
        severity: 'warning',
        code: 'message_may_repeat',
        node: message.node.id,
        message: `${once.brick.title} (“${once.node.id}”) cannot count a message that waits for the result of ${write}, so it never stops this one. Put that brick before ${write} if the call must happen once too. Otherwise send the message, behind ${once.brick.title}, from a workflow of its own.`,
      },
    ]
  })
}

const writesOnce = ({ brick }: ResolvedNode): boolean => brick.state?.writesOnce === true

/** Returns the brick because of which a lost write is left to the next run: Only once before a feed, or Perform once. */
function guardThatRepeats(write: ResolvedNode, nodes: readonly ResolvedNode[]): ResolvedNode | undefined {
  const performOnce = nodes.find(({ brick }) => brick.state?.preventsRepeats)
  // Perform once must see the result of every call of its workflow, even of one that does not depend on it.
  if (!write.brick.settle?.feed) return performOnce
  const before = nodesBefore(write, nodes)
  const once = before.find(writesOnce)
  // A feed that depends on no state stores the run’s state as soon as it is signed.
  return once ?? (before.some(({ brick }) => brick.stateful) ? performOnce : undefined)
}
