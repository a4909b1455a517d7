import { type Address, isAddressEqual } from 'viem'
import type { FeedWriter } from './explain-feed-writer'

/** A feed group’s state on chain. */
export interface GroupState extends FeedWriter {
  isFrozen: boolean
  /** The time of the block that last unfroze the group, or 0. */
  unfrozenAtMs: number
}

interface ReportContext {
  chainName: string
  receiver: string
  forwarder: Address
  observedAtMs: number
}

/** Returns the error code, the message and the remedy if a group in this state refuses a report, and null otherwise. */
export function explainGroupState(
  { writer, controller, isFrozen, unfrozenAtMs }: GroupState,
  { chainName, receiver, forwarder, observedAtMs }: ReportContext,
): { code: string; message: string; remedy: string } | null {
  const group = `The feed group ${receiver} on ${chainName}`
  if (!isAddressEqual(writer, forwarder))
    return {
      code: 'feed_moved',
      message: `${group} was moved: its writer is now ${writer}.`,
      remedy: `Close this deployment, or have the group’s controller ${controller} move it back to the forwarder ${forwarder}.`,
    }
  if (isFrozen)
    return {
      code: 'group_frozen',
      message: `${group} is frozen, so none of its feeds is written.`,
      remedy: `Its controller ${controller} can unfreeze it. The deployment’s page prepares that transaction.`,
    }
  // The contract compares whole seconds.
  if (observedAtMs >= unfrozenAtMs + 1_000) return null
  return {
    code: 'group_frozen',
    message: `${group} refuses these values, because they were observed before it was unfrozen at ${new Date(unfrozenAtMs).toISOString()}.`,
    remedy: 'The next run writes new values.',
  }
}
