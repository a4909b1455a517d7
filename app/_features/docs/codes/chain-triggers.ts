import type { CodeGroup } from './entry'

/** Errors of runs that a chain trigger starts. */
export const chainTriggerCodes: CodeGroup = {
  id: 'woken',
  title: 'Chain triggers',
  text: 'One engine detects activity on a chain, and every worker then verifies it independently.',
  codes: {
    run_needs_chain: {
      title: 'A chain trigger cannot be run manually',
      cause: 'Workers verify the event, value or block that started a run, and a manual run has none.',
      remedy: 'Cause the event on the chain, or test the workflow with a past event in a dry run.',
    },
    run_needs_schedule: {
      title: 'A draw or a payday cannot be run manually',
      cause:
        'The workflow picks random numbers, which depend on the time of the run. If manual runs were allowed, the owner could keep starting runs until one gave the result that they want. Or it pays once for each scheduled time, and a manual run would be an extra payment.',
      remedy: 'Wait for the next scheduled run, or test the workflow with a dry run. Pay a missed payday from its open item.',
    },
    beacon_unavailable: {
      title: 'No relay returned the drand round',
      cause:
        'No server (relay) of the drand randomness beacon returned the random value that the run needs. Each was unreachable, did not have the value yet, or returned an invalid signature. A run for a contract’s request waits for the value, but a scheduled run fails.',
      remedy: 'Check that the engine and the workers can reach the relays, and that their clocks are right.',
    },
    chain_behind: {
      title: 'Workers cannot see the block yet',
      cause: 'The workers’ RPC node is not responding, or does not yet report the block as final enough.',
      remedy: 'No action is needed, because the run waits. If this continues, add another RPC node on the Chains page.',
    },
    not_on_chain: {
      title: 'Workers cannot find the event on the chain',
      cause: 'The workers’ RPC node reports no such event in the block, or does not have the block.',
      remedy: 'Check the block in an explorer, and compare the chain’s RPC nodes.',
    },
    block_replaced: {
      title: 'A reorg replaced the block',
      cause: 'The chain reorganised before the workers had verified the block.',
      remedy: 'No action is needed, because events in the new blocks start their own runs. More confirmations make this less likely.',
    },
    chain_reset: {
      title: 'The watched chain was reset',
      cause: 'The Substrate chain was reset, so the last block that the trigger scanned no longer exists.',
      remedy:
        'Check that the chain’s nodes are the right ones. Then pause the deployment, and resume it without catching up, to continue from the newest block.',
    },
    blocks_left_out: {
      title: 'Blocks were skipped',
      cause:
        'The trigger did not scan some blocks. Either scanning had stopped for longer than the trigger’s “Backfill window”, or the RPC nodes have pruned these blocks or their logs.',
      remedy:
        'Check the blocks in an explorer. To prevent this, raise “Backfill window”, keep an engine running, and add an RPC node with more history.',
    },
    sighting_too_old: {
      title: 'The event expired in the queue',
      cause: 'Events arrived faster than their runs could start, or earlier runs were delayed.',
      remedy: 'Narrow the filter, or raise “Max runs per minute” or “Backfill window”. Retry the event from its open item.',
    },
    own_write: {
      title: 'A trigger loop was stopped',
      cause: 'The deployment’s own write caused the event that triggers it, directly or through other deployments.',
      remedy: 'Watch an event that the workflow does not cause, or filter out the events that it causes.',
    },
  },
}
