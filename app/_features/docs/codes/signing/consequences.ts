import type { CodeGroup } from '../entry'

/** The warnings about what signing a version would bring about. */
export const consequenceCodes: CodeGroup = {
  id: 'consequences',
  title: 'Consequences of a version',
  text: 'The owner and the approvers see these warnings before they sign. Those that break consumers or discard state are severe.',
  codes: {
    feed_meaning_changed: {
      title: 'A feed gets another pair or unit',
      cause: 'The feed keeps its address, so its consumers would take the new values for the old pair or unit.',
      remedy: 'Undo the change, or create a new deployment.',
    },
    feed_slower: {
      title: 'A feed is updated less often',
      cause: 'A new heartbeat, schedule or condition allows a longer time between two writes. Consumers may reject the feed as stale.',
      remedy: 'Undo the change, or first raise the max age that consumers accept.',
    },
    value_rescaled: {
      title: 'A value may be off by a power of ten',
      cause: 'The new version moves the decimal point of a source’s number by another number of places.',
      remedy: 'Undo the change, unless the source has changed its unit.',
    },
    call_encoding_changed: {
      title: 'A call is encoded differently',
      cause:
        'A write’s decimals, report layout, arguments or other settings that decide its data change. Its receiver may reject it or read wrong amounts.',
      remedy: 'Undo the change, unless the receiver expects it.',
    },
    receiver_dropped: {
      title: 'A receiver gets nothing more',
      cause: 'The new version no longer sends a call, an answer or a message that a contract or a recipient gets today.',
      remedy: 'Undo the change, or make sure that nothing depends on it.',
    },
    sender_rejected: {
      title: 'Messages or requests may be rejected',
      cause: 'The new version replaces the trigger, removes one of its consumers, or changes a setting that senders must match.',
      remedy: 'Undo the change, or update the senders at the same time.',
    },
    not_compared: {
      title: 'The two versions cannot be fully compared',
      cause: 'One of them has a brick that this release of Phat Bricks lacks.',
      remedy: 'Use the same release as the installation.',
    },
    state_reset: {
      title: 'The whole state goes back',
      cause:
        'The version continues from an empty or earlier state, so counters go back, and any calls, payments or messages may be repeated.',
      remedy: 'Keep the state, unless runs are refused after a restore.',
    },
    guard_loosened: {
      title: 'The new version loosens a check',
      cause: 'A guard or a source is removed, or a limit, a condition or the validity of reports changes.',
      remedy: 'Undo the change, unless you intend it.',
    },
    output_changed: {
      title: 'A value is fetched or computed differently',
      cause: 'A setting, wire or brick before a write or a message changes, and the change is not known to be harmless.',
      remedy: 'Check that the value still means what its receivers expect.',
    },
    call_repeated: {
      title: 'A call can be made twice in one run',
      cause: 'An added brick makes the same call as an existing one.',
      remedy: 'Check that the two have different conditions or targets.',
    },
    committee_weak: {
      title: 'The committee is weak, or gets weaker',
      cause: 'It has fewer than four members, shrinks, or accepts workers with a worse confidence level.',
      remedy: 'Choose at least four members, and keep the size and the level in an upgrade.',
    },
    gateway_trusted: {
      title: 'The installation could make up a message',
      cause: 'Only the installation checks the trigger’s messages, so workers cannot verify them.',
      remedy: 'Use a sender that signs with a public key, if there is one.',
    },
    single_source: {
      title: 'A value now depends on one source',
      cause: 'Nothing in the new version would notice a wrong but plausible number from that source.',
      remedy: 'Add a second source.',
    },
    harm_refused: {
      title: 'A strict deployment was refused',
      cause: 'With --strict, phat deploy signs no version that breaks consumers or discards state.',
      remedy: 'Undo the change. To accept it, run the command once without --strict.',
    },
  },
}
