/** Only `failing` and `late` change a deployment’s state. A `degraded` deployment still works, and `advice` needs no hurry. */
export const LEVELS = ['failing', 'late', 'degraded', 'advice'] as const
export type Level = (typeof LEVELS)[number]

interface CauseSpec {
  level: Level
  /** One sentence on what the owner loses. A finding can replace it, and the remedy, with one that fits its deployment better. */
  harm: string
  remedy: string
  /** `recovery` is sent when the finding ends. `code` is set where the released code of the alert is not the cause’s name. */
  alert: { afterMs: number; recovery: string; code?: string | undefined } | { noneBecause: string }
}

const specOf =
  (level: Level) =>
  (alert: CauseSpec['alert'], harm: string, remedy: string): CauseSpec => ({ level, alert, harm, remedy })
const [failing, late, degraded, advice] = [specOf('failing'), specOf('late'), specOf('degraded'), specOf('advice')]
const afterMinutes = (minutes: number, recovery: string, code?: string) => ({ afterMs: minutes * 60_000, recovery, code })
const atOnce = (recovery: string, code?: string) => afterMinutes(0, recovery, code)

/** The recovery of the last cause of open items. */
export const NO_OPEN_ITEMS = 'No item is open any more.'
const NO_WRITES = 'Nothing is written to that chain.'
const NO_WORK = 'Nothing is written or sent.'
const OLD_VALUE = 'Consumers keep reading the old value.'
const WORK_WAITS = 'Its work is delayed.'
const OPEN_RUN = 'Open the run to see why.'
const rejected = (remedy: string) => failing(atOnce('Messages are no longer rejected.'), 'Their senders must send them again.', remedy)
const runLate = afterMinutes(1, 'Runs are on time again.', 'run_late')
const relayed = atOnce('No transaction of the relayer is rejected, overdue or cancelled any more.')

/**
 * Everything that can be wrong with a deployment, the most urgent first. A repeated alert is held back for an hour, so a cause that often
 * passes by itself alerts only after some minutes.
 */
export const CAUSES = {
  restore_unconfirmed: failing(
    { noneBecause: 'A copy on hold must send nothing, as the original may still run.' },
    NO_WORK,
    'An admin must confirm it on the Admin page.',
  ),
  engine_down: failing(atOnce('An engine is running again.'), NO_WORK, 'An admin can start it: npx --no-install phat start'),
  bricks_held: failing(
    atOnce('The deployment is no longer held.'),
    'Nothing is signed. Messages and events wait for up to 7 days.',
    'Choose Upgrade bricks, check the change, and sign it.',
  ),
  chain_removed: failing(atOnce('No chain is missing any more.'), NO_WRITES, 'Ask an admin to add it again, or deploy to another chain.'),
  chain_down: failing(afterMinutes(5, 'The chain responds again.', 'chain_unreachable'), NO_WRITES, 'Check its RPC node, or add another.'),
  node_behind: failing(afterMinutes(5, 'An RPC node is up to date again.'), 'Runs wait for it.', 'Restart the node, or add another.'),
  chain_stalled: failing(atOnce('The chain has new blocks again.'), 'Reads are stale, and writes wait.', 'Add or restart an RPC node.'),
  relayer_unfunded: failing(atOnce('The relayer can pay for writes again.'), NO_WRITES, 'Fund the relayer.'),
  account_not_open: failing(afterMinutes(5, 'Opening the account no longer fails.'), NO_WRITES, 'Check the relayer and the operators.'),
  budget_spent: failing(atOnce('The gas budget allows runs again.'), 'Runs are skipped until 00:00 UTC.', 'Ask an admin to raise it.'),
  trigger_missing: failing(atOnce('The trigger is available again.'), NO_WORK, 'Install the brick, or deploy with another trigger.'),
  trigger_failing: failing(afterMinutes(5, 'The trigger works again.', 'chain_not_followed'), WORK_WAITS, 'Check the chain’s RPC node.'),
  group_moved: failing(atOnce('This deployment writes its group again.'), 'Your values are rejected.', 'Its controller can move it back.'),
  group_frozen: failing(atOnce('The feed group is no longer frozen.'), OLD_VALUE, 'Its controller can unfreeze it.'),
  feed_not_moved: failing(
    atOnce('The feeds accept values again.'),
    'Consumers do not get this deployment’s values.',
    'The feed’s controller can move it here. If it left on purpose, stop writing to it.',
  ),
  safe_not_granted: failing(atOnce('The Safe permits the calls.'), 'Nothing is paid.', 'Have its signers grant the permissions.'),
  runs_failing: failing(afterMinutes(3, 'Runs succeed again.'), 'Results are not being delivered.', OPEN_RUN),
  backlog_full: rejected('An admin can add engines, or raise PHAT_MAX_BACKLOG.'),
  queue_full: rejected('Open the oldest unfinished run to see what it waits for.'),
  messages_throttled: rejected('The list of messages shows which limit to raise.'),
  operators_offline: failing(afterMinutes(2, 'Enough operators are online again.'), NO_WORK, 'Ask the others to check “phat node status”.'),
  feeds_failing: failing(afterMinutes(3, 'The feed is no longer failing.'), OLD_VALUE, OPEN_RUN),
  value_held: failing(
    atOnce('The value is no longer held.'),
    'It is held, so consumers read the old value.',
    'Check the source. If it is right, release the value.',
  ),
  safe_short_of_funds: failing(atOnce(NO_OPEN_ITEMS, 'open_items'), 'Payments wait for it.', 'Fund the Safe.'),
  // Open items come last, because they can stay for days.
  open_items: failing(atOnce(NO_OPEN_ITEMS), 'This work waits for you.', 'Fix the cause, then retry or dismiss.'),

  write_late: late(afterMinutes(1, 'No write is overdue any more.'), 'Contracts do not have it yet.', OPEN_RUN),
  run_overdue: late(runLate, WORK_WAITS, 'Ask an admin to check the engine’s load and its log.'),
  read_late: late(runLate, 'A change may go unnoticed.', 'Open the latest runs to see what they wait for.'),
  run_stuck: late(afterMinutes(1, 'No run is stuck any more.', 'run_late'), WORK_WAITS, OPEN_RUN),
  effect_retrying: late(afterMinutes(5, 'Messages and uploads are delivered again.'), 'Its receiver does not have it.', OPEN_RUN),
  queue_delayed: late(afterMinutes(1, 'The queue has caught up.'), WORK_WAITS, 'Open the oldest unfinished run to see what it waits for.'),
  trigger_behind: late(afterMinutes(1, 'The trigger is up to date again.'), 'Runs start late.', 'Check that its sources respond.'),
  write_overdue: late(afterMinutes(1, 'The feed is being written again.', 'feed_stopped'), 'Consumers may reject the feed.', OPEN_RUN),
  // Another allowance need not stop any write, so it ranks below a delay.
  safe_allowance_differs: failing(atOnce('The allowance is right.'), 'Payments can fail or exceed your limit.', 'Grant it again.'),

  read_chain_stalled: degraded(atOnce('The chain has new blocks again.', 'chain_stalled'), 'Reads are stale.', 'Add an RPC node.'),
  transaction_stuck: degraded(relayed, 'Later writes to this chain wait behind it.', 'Add another RPC node.'),
  transaction_cancelled: degraded(relayed, 'Its call is sent again while its report is valid.', 'If this persists, add another RPC node.'),
  relayer_low: degraded(atOnce('The relayer has enough funds again.'), 'Writes stop when it cannot pay for gas.', 'Fund the relayer.'),
  committee_degraded: degraded(
    atOnce('Enough operators are available again.'),
    'One more failure stops the deployment.',
    'Have missing operators check “phat node status”, or replace them while a quorum runs.',
  ),
  operator_outdated: degraded(
    atOnce('Every operator’s node is recent enough.'),
    'The installation gives such a node no work.',
    'Ask those operators to upgrade Phat Bricks, or deploy a version with other operators.',
  ),
  enclave_outdated: degraded(
    atOnce('Every enclave is up to date.'),
    'Keys and secrets there may be exposed.',
    'Keep the old nodes running, and deploy a version with new ones.',
  ),
  safe_too_wide: degraded(atOnce('The Safe grants no more than needed.'), 'More than the allowance can be spent.', 'Revoke the excess.'),
  source_gone: degraded(atOnce('The source no longer fails.'), 'The value rests on fewer sources.', 'Repair or replace the source.'),
  sources_apart: degraded(atOnce('The sources agree again.'), 'Their median is still used.', 'Correct a source, or raise “Max spread”.'),
  rate_above_limit: degraded(
    atOnce('The rate is within its limit again.'),
    'The limit is used in place of the rate.',
    'Find out why the rate rose. If it is right, confirm the source again.',
  ),
  events_skipped: degraded(atOnce('No more events are skipped.'), 'No run is made for them.', OPEN_RUN),
  settings_lost: degraded(
    { noneBecause: 'The recovery itself says so, and the alert channel is among the lost settings.' },
    'No alert is sent, and gas spending has no limit.',
    'Add a channel, and ask an admin for a budget.',
  ),
  database_failover: degraded(
    atOnce('An admin has dismissed the warning about the database’s failover.'),
    'Unless its replication is synchronous, changes from that time may be lost.',
    'Check pauses, revocations and work from that time, and repeat what is missing. An admin can then dismiss this on the Admin page.',
  ),
  check_failed: degraded(afterMinutes(10, 'The check works again.'), 'A fault there would go unnoticed.', 'Ask an admin to look into it.'),

  // The next run is due soon, so one failure alerts only an owner whose threshold is 1.
  run_failed: advice(afterMinutes(Number.POSITIVE_INFINITY, 'Runs succeed again.'), 'The next run tries again.', OPEN_RUN),
  restore_unreviewed: advice(
    atOnce('An admin has confirmed the restore.', 'restore_unconfirmed'),
    'What was paused or revoked since then may be active again.',
    'Pause this deployment if it should not run. An admin must confirm the restore.',
  ),
  bricks_changed: advice(
    atOnce('The deployment’s bricks are up to date.'),
    'The deployment goes on with the corrected bricks.',
    'Check the change. Upgrade bricks ends this notice.',
  ),
  workflow_outdated: advice(
    atOnce('The workflow passes every check again.'),
    'The deployment goes on, but its next version must pass them.',
    'Open the workflow, fix its errors, and deploy it again.',
  ),
  fork_gas_low: advice(atOnce('The warning about gas no longer applies.'), 'Writes may fail after the fork.', 'Deploy a new version.'),
  answer_gas_low: advice(atOnce('Answers have enough gas again.'), 'Requests may go unanswered.', 'Deploy a new version.'),
  backup_overdue: advice(
    atOnce('The warning about an overdue backup no longer applies.'),
    'Losing the machine would lose everything since the last backup.',
    'An admin must make a backup.',
  ),
  source_unchanged: advice(
    { noneBecause: 'Pegged prices never change.' },
    'It may have stopped updating.',
    'Check the source, and choose its timestamp if it has one.',
  ),
} satisfies Record<string, CauseSpec>

export type Cause = keyof typeof CAUSES

export const isCause = (name: unknown): name is Cause => typeof name === 'string' && Object.hasOwn(CAUSES, name)
export const CAUSE_NAMES = Object.keys(CAUSES).filter(isCause)

/** Whether a finding makes its deployment failing or late. */
export const isOutage = ({ level }: { level: Level }): boolean => level === 'failing' || level === 'late'
