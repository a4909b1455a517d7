import type { CodeGroup } from './entry'

/** Errors in workflows that would let a single machine decide the result. */
export const trustCodes: CodeGroup = {
  id: 'trust',
  title: 'Consensus rules',
  text: 'A value that only one machine has seen never reaches a chain, and never decides whether something is written. The compiler enforces this. The exception is Pick one, whose receiver must verify the value.',
  codes: {
    settle_unagreed: {
      title: 'Write without consensus',
      cause: 'The value that is written, or the value that decides whether to write, comes from a single worker.',
      remedy: 'Add an Agree brick, such as Median, between the source and the write.',
    },
    unverified_value: {
      title: 'One worker’s value reaches a feed or a payment',
      cause:
        'A single worker can choose the value of Pick one. It reaches an input that needs an agreed value, or decides whether such a write is made.',
      remedy: 'Use another Agree brick, or pass the value as bytes or a string to a contract that verifies it.',
    },
    receiver_must_verify: {
      title: 'The receiver must verify the value',
      cause: 'A write, message or upload depends on Pick one, whose value a single dishonest worker can invent.',
      remedy: 'Confirm the warning only if the receiver checks the value’s signature and age, or if a false value can do no harm.',
    },
    unverified_state: {
      title: 'Stored state comes from one worker',
      cause: 'A brick stored values from Pick one, and the new version uses that state as if it were agreed.',
      remedy: 'Give the brick another id, so that it starts without state.',
    },
    gateway_untrusted: {
      title: 'Only the gateway verifies the webhook',
      cause:
        'The value comes from a message that only the server that receives it (the gateway) can verify. All workers receive the same copy, so their agreement proves nothing.',
      remedy:
        'Have the trigger verify the sender’s public key, or turn on “Trust the gateway”. If you turn it on, you approve that setting when you sign the deployment.',
    },
    unguarded_wake: {
      title: 'The trigger’s condition is not verified',
      cause: 'A single machine decides that the trigger fires, and no brick between the trigger and the write checks the condition again.',
      remedy: 'Add a Deviation or Condition brick before the write, so that every worker checks the condition too.',
    },
    branch_before_agree: {
      title: 'Branch before consensus',
      cause: 'Workers could take different branches here, so their observations would not be comparable.',
      remedy: 'Merge the branches before the Agree brick, or move the Condition after it.',
    },
    optional_value_unsafe: {
      title: 'A missing value could change the result',
      cause:
        'A Median with “Skip if not agreed” leads to a brick that runs without its value, such as Fallback, Merge or On failure, or to a Stop. Or the bricks after it also depend on one that stores state, such as Hysteresis. The engine selects which observations count, so it could withhold the value to choose what the workflow does.',
      remedy:
        'Turn off “Skip if not agreed”, or disconnect that brick. To use a second source if the first fails, put Fallback before Median.',
    },
    observe_after_agree: {
      title: 'Source after consensus or stored state',
      cause:
        'A brick reads external data after an Agree brick, or after a brick that uses stored state. From that point on, only agreed values may be used, so that every worker computes the same report.',
      remedy:
        'Move the source before the Agree brick. A source cannot depend on stored state: read what it needs from a contract or an API.',
    },
    agree_after_agree: {
      title: 'Chained Agree bricks',
      cause:
        'One Agree brick uses the result of another. That is not possible, because all Agree bricks work at the same time on the values that the workers fetched.',
      remedy: 'Connect both Agree bricks to values that have not passed through another Agree brick.',
    },
    state_unagreed: {
      title: 'State stored without consensus',
      cause: 'The brick stores a value for the next run, but the value comes from a single worker.',
      remedy: 'Add an Agree brick, such as Median, before the brick that stores the value.',
    },
    write_not_tracked: {
      title: 'An unrelated write can count as the tracked one',
      cause:
        'The workflow has a Jump limit, or an Only once that leads to a feed, and also a second write that bypasses it. If only that second write succeeds, the brick wrongly records its own value as written.',
      remedy: 'Move the second write to a workflow of its own, or wire it after that brick. For a call or message, upgrade Only once.',
    },
    message_may_repeat: {
      title: 'A message behind Only once can be sent again',
      cause:
        'The message’s run also writes a feed behind Only once, or writes in a workflow that has Perform once. If that write is lost, the run’s state is not stored, so that the next run can repeat the write. That run sends the message again. Only once also cannot count a message that waits for a write’s result.',
      remedy:
        'Move the message, behind Only once, to a workflow of its own. To announce every delivered call instead, remove the message’s Only once and wire the call’s “Delivered” output to its “Run”.',
    },
    decides_nothing: {
      title: 'A Condition decides nothing yet',
      cause: 'A Condition or Switch tests a value, but no write or message waits for its result. Only the editor reports this.',
      remedy: 'Wire one of its signals to the write or message that depends on it, or remove it.',
    },
    value_not_compared: {
      title: 'Only once does not compare its value',
      cause:
        'A value enters Only once and does not leave it. The brick continues a single time, and not once for each value. Only the editor reports this.',
      remedy: 'Select the call, and choose “Once for each new value of …” under “How often?”. Otherwise remove the wire.',
    },
    never_runs: {
      title: 'A write can never happen',
      cause:
        'A write or message needs two branches of one Condition or Switch, such as its value from one and its signal from another. No run takes both. Only the editor reports this.',
      remedy: 'Wire its value and its signal from the same branch, or take the value from before the Condition or Switch.',
    },
    range_hides_event: {
      title: 'A range refuses what a branch waits for',
      cause:
        'A Condition or Switch waits for a value that is outside the range of a brick before it. That brick refuses, holds or clamps such a value, so the branch is not taken when the event happens.',
      remedy: 'Widen the range so that it includes the values that you wait for, or remove it.',
    },
    stopped_value_stored: {
      title: 'A stopped value becomes the next reference',
      cause:
        'The workflow stops a run whose value differs from the one in the Previous brick. But Previous also remembers the value of a stopped run. A wrong value is therefore stopped only once, and the right value after it is stopped too.',
      remedy:
        'Put a Jump limit before the write, set its Max jump, and delete the comparison with Previous. You can keep a comparison that only tests whether the value is unchanged.',
    },
    stop_before_agree: {
      title: 'Stop before consensus',
      cause:
        'The Stop brick depends on each worker’s own data. A worker that reaches it contributes no value, and the run continues if enough other workers agree.',
      remedy:
        'No action is needed if you intend this. To stop the whole run, move the Condition that leads to the Stop brick after an Agree brick.',
    },
    no_settle: {
      title: 'The workflow has no output',
      cause: 'The workflow runs, but no brick writes to a chain, sends a message or stores data.',
      remedy: 'Add a Feed write, Contract write or Notify brick before you deploy. A dry run works without one.',
    },
  },
}
