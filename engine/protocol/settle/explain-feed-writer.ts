import { type Address, isAddressEqual, zeroAddress } from 'viem'

/** Who may write a second-generation feed, and who may change that. */
export interface FeedWriter {
  writer: Address
  controller: Address
  /** The move that the controller has proposed, with the period in which anyone can complete it. */
  move: { to: Address; fromMs: number; untilMs: number } | null
}

interface WriterContext {
  chainName: string
  receiver: string
  /** The writer that the feed should have: the deployment’s forwarder, or with `isGroup` its feed group. */
  forwarder: Address
  isGroup?: boolean
  /** True if the feed was created for this deployment, so that only a move can have given it another writer. */
  isOwnFeed: boolean
  /** The time of the chain’s latest block. */
  nowMs: number
}

const timeOf = (ms: number): string => `${new Date(ms).toISOString().slice(0, 19).replace('T', ' ')} UTC`

/** Returns the error code, the message and the remedy for a feed that rejects a deployment’s write with `OnlyWriter`. */
export function explainFeedWriter(
  { writer, controller, move }: FeedWriter,
  { chainName, receiver, forwarder, isGroup, isOwnFeed, nowMs }: WriterContext,
): { code: string; message: string; remedy: string } {
  const feed = `The feed ${receiver} on ${chainName}`
  const role = isGroup ? 'feed group' : 'forwarder'
  const ownMove = move && isAddressEqual(move.to, forwarder) ? move : null
  if (ownMove && nowMs <= ownMove.untilMs)
    return {
      code: 'feed_move_pending',
      message: `${feed} does not accept this deployment’s writes yet: its move is pending.`,
      remedy:
        nowMs < ownMove.fromMs
          ? `Complete the move between ${timeOf(ownMove.fromMs)} and ${timeOf(ownMove.untilMs)}. Any account can call move() on the feed.`
          : `Complete the move before ${timeOf(ownMove.untilMs)}. Any account can call move() on the feed.`,
    }
  const propose = `have its controller ${controller} propose a move to the ${role} ${forwarder}`
  const hasController = controller !== zeroAddress
  if (isOwnFeed && !ownMove)
    return {
      code: 'feed_moved',
      message: `${feed} was moved: its writer is now ${writer}.`,
      remedy: `The move is complete, so close this deployment or remove this target.${hasController ? ` To get the feed back, ${propose}.` : ''}`,
    }
  const expired = ownMove ? ` The move to this deployment expired at ${timeOf(ownMove.untilMs)}.` : ''
  return {
    code: 'feed_moved',
    message: `${feed} accepts writes only from ${writer}, which is not this deployment’s ${role}.${expired}`,
    remedy: hasController
      ? `If the feed was moved on, close this deployment. Otherwise ${propose}, and complete it two days later.`
      : 'The feed has no controller, so it cannot be moved. Choose another target.',
  }
}
