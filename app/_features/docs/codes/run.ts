import type { CodeGroup } from './entry'

/** Reasons why a run ends without a write. */
export const runCodes: CodeGroup = {
  id: 'run',
  title: 'Runs',
  text: 'A run whose result cannot be trusted is refused, by design. The run’s page shows what each worker observed.',
  codes: {
    agreement_shortfall: {
      title: 'Consensus not reached',
      cause:
        'A run needs a minimum number of workers (the quorum) whose values match by the Agree brick’s rule, such as its tolerance. Too few workers got such values before the deadline. If many workers failed in the same way, the run’s error message names the brick and its error.',
      remedy:
        'If a brick failed, follow the solution for its error. If the values differ, the run’s page shows by how much. The error says what to change in the Agree brick that you use. You can also wait for the next run, add sources, or use a larger committee.',
    },
    feed_stopped: {
      title: 'The feed is stale',
      cause: 'The feed has not been updated for longer than the workflow’s schedule and heartbeat allow.',
      remedy: 'Check the latest runs. The engine may be stopped, the chain unreachable, or the relayer out of funds.',
    },
    write_late: {
      title: 'A due write is not on its chain',
      cause: 'A run has signed a value or a call, but no transaction has delivered it in time.',
      remedy: 'The alert quotes the run’s reason. Check the chain’s RPC node, its fees and the relayer’s balance.',
    },
    run_late: {
      title: 'A run is late',
      cause: 'The sources were not read on time because runs were skipped or did not start, or a run is stuck.',
      remedy:
        'The alert quotes the run’s reason. If a feed’s runs wait for the previous one to settle, ask its operators to upgrade their nodes.',
    },
    feeds_failing: {
      title: 'Some feeds are not being updated',
      cause:
        'The workers do not agree on a feed’s value, a brick before its Feed write fails, or the feed rejects the value. The workflow’s other feeds go on.',
      remedy: 'The last run names the cause. Fix the feed’s sources or settings, or remove the feed, and deploy the new version.',
    },
    value_held: {
      title: 'A value is held',
      cause:
        'The new value differs from the last written value by more than the Jump limit brick allows, or is outside its expected range, so it is not written.',
      remedy:
        'Check the source. If the value is right, choose Release on the deployment’s page, or run “phat deployments release”. Writes also resume as soon as a run gets a value within the limit.',
    },
    fork_gas_low: {
      title: 'A gas limit may be too low for Glamsterdam',
      cause: 'The Glamsterdam fork makes new storage five times as expensive, and the deployment has writes with a fixed gas limit.',
      remedy:
        'Deploy a new version from the editor, or with the --gas-multiplier that the warning names. For first-generation contracts, ask an admin to set the chain’s Gas multiplier to 4.',
    },
    answer_gas_low: {
      title: 'Answers have too little gas on this chain',
      cause:
        'The chain charges more for answering a request than the deployment’s terms allow. On Polygon, verifying a random number costs almost three times as much as on Ethereum.',
      remedy:
        'Deploy a new version from the editor, or with the --gas-multiplier that the warning names. You can also raise “Extra gas” in the Answer brick.',
    },
    backup_overdue: {
      title: 'A backup is overdue',
      cause: 'The deployment has been live for at least 7 days, and no complete backup of the installation was made in the last 7.',
      remedy:
        'Run “phat backup FILE” on the installation’s machine, and schedule it. An admin can also waive the checklist’s item “backup”.',
    },
    committee_degraded: {
      title: 'The committee has no member to spare',
      cause:
        'So many operators are missing that the deployment has stopped, or would stop if one more failed. An operator counts as missing if its node is offline. It also counts as missing if its node refused, answered too late or had no value in the last three runs.',
      remedy:
        'A run’s page shows each operator’s error. Ask the missing operators to check “phat node status”. If an operator has left for good, replace it while enough of the others are still running to sign the change.',
    },
    engine_outage: {
      title: 'No engine was running',
      cause: 'For more than 30 seconds, every engine was stopped, hung or unable to write to the database. No run started in that time.',
      remedy:
        'An admin can look up the cause in engine.log. Run the installation as a service that restarts automatically, or run a second engine.',
    },
    trigger_behind: {
      title: 'The trigger has fallen behind',
      cause: 'A trigger that polls a price or watches a chain has not completed its checks on time, so it starts no runs.',
      remedy: 'Check that the trigger’s sources respond.',
    },
    effect_retrying: {
      title: 'A message is being retried',
      cause: 'A message or an upload has been failing for more than five minutes. Its run fails if the retries end without success.',
      remedy: 'Open the run to see the receiver’s error and the time of the next attempt.',
    },
    source_gone: {
      title: 'A source is lost',
      cause: 'For most workers, one of several sources has failed or been excluded in consecutive runs. The alert names it and its error.',
      remedy: 'Repair or replace the source. If it is confirmed, choose “Compare responses” on the deployment’s page.',
    },
    machine_slow: {
      title: 'The server was too slow',
      cause:
        'This machine did not process enough workers’ responses before the deadline. A run normally has until the next scheduled run. It always gets at least five minutes, and never more than the time for which a report is valid. The sources are not the cause.',
      remedy: 'Run fewer workflows concurrently, run them less often, use smaller committees, or close other programs.',
    },
    run_interrupted: {
      title: 'The run expired during an outage',
      cause:
        'The workers had already fetched their data when the engine, its database or a chain became unavailable. The outage lasted longer than a signed report is valid. A worker fetches data only once for each run, so the run cannot be repeated.',
      remedy:
        'Start a new run, send the message again, retry the event, or wait for the next scheduled run. If you deploy with a longer validity period for reports, runs survive longer outages.',
    },
    run_unstorable: {
      title: 'The run could not be stored',
      cause: 'The database rejected the run’s result, and a retry would fail in the same way.',
      remedy: 'Check what the run’s sources return. If their responses are plain text, report a bug and include the engine’s log.',
    },
    run_overtaken: {
      title: 'The deployment changed before the run',
      cause: 'The owner paused, closed or redeployed the deployment after the run was due, but before the workers had fetched their data.',
      remedy: 'No action is needed. The owner’s latest change applies to all later runs.',
    },
    attestation_shortfall: {
      title: 'Too few signatures',
      cause: 'The workers agreed, but fewer than a quorum of them signed the report before it would have expired.',
      remedy: 'Wait for the next run. If this keeps happening, give runs more time, or deploy with a longer validity period for reports.',
    },
    report_changed: {
      title: 'Signed report cannot be sent',
      cause:
        'The report was signed before an upgrade, and had not been sent. Today’s bricks compute another report, which the signatures do not cover. It is not signed again.',
      remedy: 'Once the report has expired, check that its receiver has not got it. Then do this work another way, and dismiss the item.',
    },
    state_unsaved: {
      title: 'The workflow does not remember a run',
      cause:
        'The run was signed before an upgrade, and has made its calls or writes. Today’s bricks compute another state for it than its members signed, so none was stored. Later runs wait, because they could repeat that work.',
      remedy:
        'Remove from the source what the run has processed, and dismiss its open item. If workers then refuse the state, sign a version with --state-from stored, or create a new deployment on the first generation of contracts.',
    },
    budget_spent: {
      title: 'Daily gas budget exhausted',
      cause:
        'A daily gas budget on this chain is used up. It may be the budget of the owner, of the deployment or of the whole installation. Runs that could write to the chain are skipped before any worker starts.',
      remedy: 'Runs resume automatically at 00:00 UTC. An admin can raise the budget on the chain’s page.',
    },
    budget_none: {
      title: 'No gas budget',
      cause: 'An admin has set the gas budget of this owner or deployment to zero on this chain.',
      remedy: 'Ask an admin for a budget, or write to another chain.',
    },
    due_missed: {
      title: 'Run missed during downtime',
      cause: 'No engine was running when this run was due, and the deployment is set to skip missed runs.',
      remedy: 'To run missed runs, set the trigger’s “After downtime” to “last” or “all”.',
    },
    due_crowded: {
      title: 'Run skipped because of overload',
      cause:
        'More runs were due than the installation can run concurrently. Deployments with a larger stake then get more of the workers’ time. This run was still waiting when the deployment’s next run became due, so it was skipped.',
      remedy: 'Increase the deployment’s stake for a larger share, run it less often, or ask an admin to add engines.',
    },
    due_too_old: {
      title: 'The missed run is too old',
      cause: 'No engine was running when this run was due, and workers reject a scheduled time that is more than a week old.',
      remedy: 'No action is needed. The next scheduled run starts as usual.',
    },
    skipped: {
      title: 'Run skipped: nothing to write',
      cause: 'The workflow decided not to write in this run, for example because the price had barely moved.',
      remedy: 'No action is needed. The next run checks again.',
    },
    bad_trigger: {
      title: 'The run does not match its trigger',
      cause: 'The run was started in a way that does not match the workflow’s trigger, so the trigger has no time to output.',
      remedy: 'Let a Cron workflow start on its schedule, and start a Manual workflow with “Run now” or the API.',
    },
    settlement_expired: {
      title: 'The report expired before settlement',
      cause: 'One or more reports did not reach their chain before they expired.',
      remedy:
        'Check that the engine was running, then check the chain and the relayer’s balance. An expired report is never resent, but the next run creates a new one.',
    },
    delivery_kept: {
      title: 'The call reverted, reason not recorded',
      cause:
        'The report is on the chain, but the call to the receiving contract reverted. The run is from an earlier release, which did not store the reason.',
      remedy: 'Start a new run. If the call still reverts, that run shows the reason.',
    },
    run_ended: {
      title: 'The run has already ended',
      cause: 'The run ended before it could be cancelled.',
      remedy: 'No action is needed. The run’s page shows its result.',
    },
    run_on_its_way: {
      title: 'Too late to cancel the run',
      cause: 'The committee has already signed what the run will write or send, and signatures cannot be revoked.',
      remedy: 'Wait for the run to end. To prevent further runs, pause the deployment.',
    },
    nothing_missing: {
      title: 'Nothing to resend',
      cause:
        'Everything that the run should write to a chain has been delivered or is being sent. If you asked to resend a message, that message has not failed permanently.',
      remedy: 'Check the run’s page to see what was written. To write a new value, start a new run.',
    },
    stopped: {
      title: 'The dry run stopped at the chosen brick',
      cause: 'The dry run was set to stop at a brick, so later bricks did not run and nothing would be written.',
      remedy: 'Start a dry run of the whole workflow to see the rest.',
    },
    until_unknown: {
      title: 'Unknown brick to stop at',
      cause: 'The dry run was set to stop at a brick that is not in the workflow, or that is disabled.',
      remedy: 'Specify an enabled brick of the workflow.',
    },
    internal: {
      title: 'Internal error',
      cause: 'An unexpected error occurred. This is a bug in Phat Bricks.',
      remedy: 'Download the run’s evidence, and include it in a bug report.',
    },
  },
}
