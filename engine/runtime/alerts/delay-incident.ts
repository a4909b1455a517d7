import type { WatchedDeployment } from '../../adapters/prisma/store'
import type { Delay } from '../../protocol/health/find-delays'

/**
 * How long a deployment must have been late to raise an alert. A repeated alert is held back for an hour, so one slow block must not use
 * it up.
 */
const MIN_LATE_MS = 60_000

/** What the alert about each kind of delay advises, and what it says when it ends. */
export const DELAY_TEXTS: Record<Delay['cause'], { code: string; remedy: string; overText: string }> = {
  write_late: {
    code: 'write_late',
    remedy: 'Open that run, and check the chain’s node and the relayer’s balance.',
    overText: 'No write is overdue any more.',
  },
  read_late: {
    code: 'run_late',
    remedy: 'Open the latest runs. If a feed’s runs wait for the previous one to settle, ask its operators to upgrade their nodes.',
    overText: 'Runs are on time again.',
  },
  run_overdue: { code: 'run_late', remedy: 'Ask an admin to check the engine’s load and its log.', overText: 'Runs are on time again.' },
  run_stuck: { code: 'run_late', remedy: 'Open that run to see what it is waiting for.', overText: 'No run is stuck any more.' },
  queue_delayed: {
    code: 'queue_delayed',
    remedy: 'Open the oldest unfinished run to see what it is waiting for.',
    overText: 'The queue has caught up.',
  },
  trigger_behind: {
    code: 'trigger_behind',
    remedy: 'Check that the trigger’s sources respond.',
    overText: 'The trigger is up to date again.',
  },
  write_overdue: {
    code: 'feed_stopped',
    remedy: 'Check its runs, the chain’s node and the relayer’s balance.',
    overText: 'The feed is being written again.',
  },
}

/** Returns the delay that the owner is alerted about. An open incident lasts for as long as anything is late. */
export function alertedDelayOf(deployment: WatchedDeployment, health: { delays: readonly Delay[]; heldValues?: unknown }, nowMs: number) {
  const { hasOpenIncident, hasTriggerError, failing, alertAfter, retrying } = deployment
  return health.delays.find(({ cause, deadlineMs }) => {
    // `chainIncidents` reports a chain trigger’s error, and a retried message has an alert of its own.
    if ((cause === 'trigger_behind' && hasTriggerError) || (cause === 'run_stuck' && retrying)) return false
    if (hasOpenIncident) return true
    // A hold has its own alert, and an owner who has chosen a threshold accepts that many failed runs.
    if ((cause === 'write_overdue' && health.heldValues) || (cause === 'read_late' && failing && alertAfter !== null)) return false
    return nowMs - deadlineMs > MIN_LATE_MS
  })
}
