import type { CodeEntry } from '../kit'

export const codes: Record<string, CodeEntry> = {
  anonymous_event: {
    title: 'Anonymous events cannot be watched',
    cause: 'The log of an anonymous event has no topic that identifies the event, so a signature never matches it.',
    remedy: 'Choose an event that is not anonymous, or watch the contract’s state with State threshold.',
  },
  feed_proxy: {
    title: 'A feed’s proxy emits no price events',
    cause: 'The address of a price feed is a proxy. AnswerUpdated and NewRound come from the aggregator behind it.',
    remedy: 'Watch the address that aggregator() returns, or use State threshold on the proxy.',
  },
  base_units: {
    title: 'Base units and whole tokens are mixed',
    cause:
      'The workflow mixes whole tokens with base units, such as ETH with wei. For example, it reads a contract’s amount without decimals, and then treats it as whole tokens.',
    remedy: 'Set Decimals to the result of the contract’s decimals(), or to 0 if you mean base units.',
  },
  decimals_shared: {
    title: 'Two tokens are read with the same decimals',
    cause:
      'The workflow uses the amounts of both tokens of a pool or swap, and one Decimals setting applies to both. The two tokens may have different numbers of decimals.',
    remedy: 'Set the decimals of at least one of the tokens under “Decimals by name”.',
  },
  too_many_events: {
    title: 'Too many events in one trigger',
    cause: 'Chain event watches at most 200 events, counted once for each contract and filter.',
    remedy: 'List only the events that you need instead of a whole ABI, or split the workflow in two.',
  },
  decimals_guessed: {
    title: 'Decimals apply to a field that may be no amount',
    cause: 'Several events of Chain event share one Decimals setting, and it scales a field whose name does not suggest an amount.',
    remedy: 'Set that field’s decimals under “Decimals by name”: 0 for a count, such as the threshold of a Safe.',
  },
  event_repeated: {
    title: 'An event is listed twice',
    cause: 'Chain event lists one event of one contract with different field names or decimals, or both with and without a filter.',
    remedy: 'Remove one of the two, or give them the same signature and decimals.',
  },
  bad_filter: {
    title: 'The event filter is invalid',
    cause: 'A filter of Chain event names a field that the event lacks, cannot be parsed, or matches no value.',
    remedy:
      'Name the field as its output port is named. As the filter, write one value, a comma-separated list, a comparison such as != 0 or >= 1000, or a range such as 10..20.',
  },
}
