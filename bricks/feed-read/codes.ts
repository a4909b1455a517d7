import type { CodeEntry } from '../kit'

export const codes: Record<string, CodeEntry> = {
  feed_stale: {
    title: 'The feed is stale',
    cause:
      'The feed’s last update is older than “Max age”. Either its publishers or the chain have stopped, or the feed normally updates less often than that.',
    remedy:
      'Look up the feed’s heartbeat, which is the longest time between its updates. If the heartbeat is longer than “Max age”, raise “Max age”. Otherwise, use another feed.',
  },
  feed_incomplete: {
    title: 'The feed has no valid answer',
    cause:
      'The feed’s round is missing or invalid. For example, it is incomplete, has no price or has a future timestamp. The error also occurs if the contract is not of the selected “Feed type”.',
    remedy: 'Check “Contract” and “Feed type”. The feed’s next round may fix it.',
  },
  feed_other_pair: {
    title: 'The feed is for another pair',
    cause: 'The description in the feed’s contract names another pair than the settings.',
    remedy: 'Use the feed of that pair, or correct the pair.',
  },
  feed_uncertain: {
    title: 'The price is too uncertain',
    cause: 'Pyth’s confidence interval is wider than “Max uncertainty”.',
    remedy: 'Wait for calmer markets, or raise “Max uncertainty”.',
  },
  sequencer_down: {
    title: 'The rollup’s sequencer is down',
    cause: 'The sequencer is down, or came back less than the grace period ago.',
    remedy: 'Wait: the next runs try again.',
  },
  price_id_missing: {
    title: 'The Pyth price id is missing',
    cause: 'The Pyth contract holds all Pyth prices, and “Price id” does not select one.',
    remedy: 'Enter the id from Pyth’s list of price feeds.',
  },
  feed_at_limit: {
    title: 'The feed is at one of its limits',
    cause: 'The answer has reached the aggregator’s minAnswer or maxAnswer. The feed cannot report a value beyond these limits.',
    remedy: 'Use another source until the feed recovers. If the limit itself is a valid value, turn off “Check limits”.',
  },
}
